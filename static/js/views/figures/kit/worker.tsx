// A worker with all of its pods, and the pods that have no worker. The stage decides how each pod looks.

import type { ComponentChildren, VNode } from "preact";
import { isStuck, namesOf, queuedPods } from "../../../cluster/inventory.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { t } from "../../../words.js";
import { blockMaker } from "../../stage/model/pods.ts";
import type { Block } from "../../stage/model/scene.ts";
import { Pods } from "../../stage/pods.tsx";
import { MACHINE } from "../../stage/presets.ts";
import type { View } from "../../stage/view.ts";
import { Machine } from "./machine.tsx";
import { Card, Note, Row } from "./parts.tsx";
import { podsOf, useView } from "./view.ts";

/** With more pods than this, those that look alike share a tile. */
const SEPARATE_PODS_MAX = 4;
const WORKERS_MAX = 12;

export interface Focus {
  /** The pods of other apps are muted. */
  app?: string;
  markOf?(pod: string): Block["marks"][number] | false;
}

/** Split a figure's arguments into its app and its workers. With `only`, those are just the named workers. */
export function parseNames(store: Tables, words: string[]): { app?: string; workers: string[] } {
  const named = words.filter((word) => MACHINE.test(word));
  const existing = words.includes("only") ? [] : namesOf(store).workers.slice(0, WORKERS_MAX);
  return {
    app: words.find((word) => !["only", "symptoms", ...named].includes(word)),
    workers: [...new Set([...existing, ...named])],
  };
}

function PodTiles({ pods, focus, isStacked }: { pods: PodRow[]; focus?: Focus; isStacked: boolean }): VNode {
  const { store, explains, light, actions } = useView();
  const setup = { layers: [], apps: focus?.app ? [focus.app] : [] };
  const view: View = { store, explains, light, setup, select: actions?.select };
  const blocks = pods.map(blockMaker(view, "cpu")).map((block) => {
    const mark = focus?.markOf?.(block.key);
    return mark ? { ...block, marks: [...block.marks, mark] } : block;
  });
  return (
    <div data-fit={isStacked ? "chips stacks" : "chips"}>
      <Pods view={view} blocks={blocks} />
    </div>
  );
}

interface Props {
  name: string;
  focus?: Focus;
  children?: ComponentChildren;
}

export function Worker({ name, focus, children }: Props): VNode {
  const { store } = useView();
  if (!store.table("machine")[name])
    return (
      <Card names={[name]} isVacant>
        <b>{name}</b> <Note>{t("not added yet")}</Note>
      </Card>
    );
  const pods = podsOf(store).filter((pod) => pod.node === name);
  return (
    <Machine name={name} style={{ "--bay": "start" }}>
      <PodTiles pods={pods} focus={focus} isStacked={pods.length > SEPARATE_PODS_MAX} />
      {children}
    </Machine>
  );
}

/** Wires find it as `queue`. */
export function Unplaced({ focus }: { focus?: Focus }): VNode | null {
  const { store } = useView();
  const pods = queuedPods(store).filter((pod) => !pod.system && isStuck(pod, store.readAt));
  return pods.length ? (
    <Row names={["queue"]} end="queue">
      <Note>{t("Not placed")}</Note>
      <PodTiles pods={pods} focus={focus} isStacked />
    </Row>
  ) : null;
}
