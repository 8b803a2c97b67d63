// What the learner selected in a lesson's picture, and the inspector for it.

import type { ComponentChildren } from "preact";
import { drawNow } from "../../core/draw.ts";
import { hasServers, type Selection, type Store } from "../../core/lab.ts";
import { Live } from "../../core/signals.ts";
import { SCALABLE_KINDS, scaler } from "../../inspect/scaler.js";
import { inspector } from "../../inspect/inspector.js";
import { serversInspector } from "../../inspect/servers.js";
import { t } from "../../words.js";
import { type ObjectActions, objectActions } from "../../workspace/actions.ts";
import { SelectionFocus } from "../../workspace/inspector/inspector.tsx";
import type { Player } from "./player.ts";

/** Only a task that offers every control has panels for these, because they do little but change the lab. */
const MACHINE_KINDS = ["Cluster", "Container", "Group", "Machine"];

export class LessonSelection {
  /** Whether the inspector covers the other tools. */
  isInFront = false;
  readonly #focus = new SelectionFocus();

  constructor(private readonly player: Player) {}

  select = (kind: string | null, key = "", byKey = false): void => {
    const { lab: { store }, controls } = this.player;
    const name = key.split("/").at(-1)!;
    const control = controls.areEnabled && controls.find("tap", name);
    if (control) return void controls.choose(control, name);
    this.isInFront = Boolean(kind);
    this.#focus.around(Boolean(kind), byKey, () => {
      store.select(kind, key);
      drawNow();
    });
  };

  /** Return the inspector's content, or null if there's nothing to inspect. */
  details(): ComponentChildren {
    const { lab: { store: { selection } }, mayInspect, free } = this.player;
    return selection && (free || (mayInspect && !MACHINE_KINDS.includes(selection.kind))) ? <Live draw={() => this.#drawInspector()} /> : null;
  }

  #drawInspector(): ComponentChildren {
    const { lab, lab: { store, store: { selection } }, run, dock, mayChange } = this.player;
    if (!selection) return null;
    const actions = objectActions(lab, dock, this.select);
    if (hasServers(store)) return serversInspector(store, actions);
    // Whatever the step's own solutions use stays in view.
    const taught = run.lesson.taught && [...run.lesson.taught, ...run.phase.about ?? []];
    const options = { taught, hasOverview: selection.kind === "Cluster", explains: run.explains, extra: mayChange && ownerScaler(store, selection, actions) };
    const content = inspector(store, actions, store.now(), options);
    // The object no longer exists.
    if (!content) queueMicrotask(() => store.selection === selection && this.select(null));
    return content;
  }
}

/** Not every picture draws workloads, so the panel of a pod or a Service can scale the workload behind it. */
function ownerScaler(store: Store, { kind, key }: Selection, actions: ObjectActions): ComponentChildren {
  const pods: string[] = { Pod: [key], Service: store.table("service")[key]?.endpoints }[kind] ?? [];
  const [workload, ...others] = new Set(pods.map((each) => store.table("pod")[each]?.workload));
  const owner = store.table("workload")[workload];
  return !others.length && SCALABLE_KINDS.includes(owner?.kind) && (
    <div class="line" key="owner">
      <button type="button" class="name" onClick={() => actions.select(owner.kind, `${owner.ns}/${owner.name}`)}><b>{t("Number of {name} pods", { name: owner.name })}</b></button>
      {scaler(store, actions, owner)}
    </div>
  );
}
