// The "Break something" menu. It closes after one press, and the stage shows what happens.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { whyNot } from "../../cluster/action.ts";
import { Outcome } from "../../cluster/outcome.tsx";
import { KUBECTL_VERBS } from "../../core/commands.ts";
import { hasServers } from "../../core/lab.ts";
import { storage } from "../../storage.js";
import { closeMenu } from "../../ui/menu.ts";
import { say } from "../../ui/notice.ts";
import { Crown, Cube, Icon } from "../../views/stage/icons.tsx";
import { t } from "../../words.js";
import type { LabSession } from "../lab/session.ts";
import { type Fault, type FaultName, faultsFor } from "./catalog.ts";
import styles from "./fault-menu.module.css";
import { WhatIfForm } from "./what-if.tsx";

const PLACE = "fault menu";

const outline = (path: string) => () => (
  <svg class={styles.outline} viewBox="0 0 24 24" aria-hidden="true">
    <path d={path} />
  </svg>
);
const Bolt = outline("M13.5 2.5 5 13.5h6l-.5 8L19 10.5h-6z");
const Undo = outline("M9 4 4 9l5 5M4 9h10a5.5 5.5 0 0 1 0 11h-3");
const Copy = outline("M9 9h11v11H9zM15 4H4v11");
const ICONS: Record<FaultName, () => VNode> = {
  power: () => <Icon name="power" />,
  zone: () => <Icon name="power" />,
  network: outline("M2 12h6m8 0h6M11 6l-3 12m8-12-3 12"),
  kubelet: outline("M2 12h4l3-7 4 14 2-7h7"),
  pool: outline("M10 4H4v16h6m0-8h11m-4-4 4 4-4 4"),
  leader: Crown,
  quorum: outline("M10 3h4v4h-4zM3 15l6 6m0-6-6 6m12-6 6 6m0-6-6 6"),
  rollout: Cube,
  capacity: outline("M4 14h6v6H4zm10 0h6v6h-6zM9 4h6v6H9z"),
};

export function FaultMenu({ session }: { session: LabSession }): VNode {
  const { store } = session.lab;
  const [isOpen, setIsOpen] = useState(false);
  const state = store.askedAt(PLACE)?.state;
  return (
    <>
      <details
        id="faults"
        class={styles.menu}
        data-menu
        onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}
      >
        <summary
          aria-label={t("Break something")}
          title={t("Break something")}
          aria-busy={state === "asked" || state === "waiting"}
        >
          <Bolt />
          <span>{t("Break something")}</span>
        </summary>
        {isOpen && <Choices session={session} />}
      </details>
      <div class={styles.outcome} hidden={isOpen}>
        <Outcome store={store} place={PLACE} />
      </div>
    </>
  );
}

function Choices({ session }: { session: LabSession }): VNode {
  const { store } = session.lab;
  const scaleUpKey = `clusterlab.scale-up.${session.id}`;

  function run({ commands, scaleUp }: Fault): void {
    if (scaleUp) storage.setItem(scaleUpKey, JSON.stringify(scaleUp));
    for (const command of commands) session.actions.command(command, PLACE);
    if (!store.isPlaying && !session.isPresented && KUBECTL_VERBS.includes(commands[0].do))
      say(t("The lab is paused. Press Play to continue."));
  }

  return (
    <div class={styles.choices} onClickCapture={close}>
      {faultsFor(store, JSON.parse(storage.getItem(scaleUpKey) ?? "null")).map((fault) => {
        const Shape = fault.isRepair ? Undo : ICONS[fault.name];
        return (
          <button
            key={fault.name}
            type="button"
            data-fault={fault.name}
            data-repair={fault.isRepair}
            disabled={!store.mayCommand}
            title={whyNot(store)}
            onClick={() => run(fault)}
          >
            <Shape />
            {fault.label}
          </button>
        );
      })}
      <hr />
      {!hasServers(store) && (
        <button
          type="button"
          onClick={() =>
            session.testsEditor
              ? session.offerEditorTest()
              : session.showOverlay({ name: "chaos", ...(!session.isPresented && { starts: true }) })
          }
        >
          <Bolt />
          {t("Chaos test")}
        </button>
      )}
      <WhatIfForm store={store}>
        <button type="submit">
          <Copy />
          {t("Copy lab")}
        </button>
      </WhatIfForm>
    </div>
  );
}

function close(event: MouseEvent): void {
  closeMenu(event);
  // The second half of a double click would press whatever the menu covered.
  addEventListener("click", (next) => next.detail > 1 && next.stopPropagation(), { capture: true, once: true });
}
