// What several kinds of screens have in common.

import type { ComponentChildren, VNode } from "preact";
import { t } from "../../../words.js";
import { mainButton } from "../../../workspace/text/prose.tsx";
import { CoachCard } from "../coach/coach-card.tsx";
import { ControlResult } from "../controls/control-result.tsx";
import type { Player } from "../player.ts";
import styles from "./screens.module.css";

export const continueButton = (player: Player, label: ComponentChildren = t("Continue")): VNode =>
  mainButton(label, () => player.act("next"), { "data-announce": true });

/** Draw a button that's an alternative to the main one. */
export const offer = (label: string, onClick: () => unknown): VNode => (
  <button type="button" class={styles.offer} data-offer onClick={onClick}>
    {label}
  </button>
);

/** Draw the way back to a step's editor or terminal, after it was closed. */
export function reopenButton({ dock }: Player): VNode | false {
  if (dock.file.isExplained && !dock.shown) return offer(t("Open the file again"), () => dock.show("editor"));
  return (
    !dock.showsWanted &&
    offer(dock.wanted.file ? t("Open the file again") : t("Open the terminal again"), () => dock.reopen())
  );
}

/** One message at a time: the hint in `children` while that's open, or else the coach's. */
export function Feedback({ player, children }: { player: Player; children?: ComponentChildren }): VNode {
  // A long error would push the advice about it out of view.
  const { hasFailed } = player.controls;
  // News of progress has replaced that error.
  const isPast = player.isPhone && player.coach.message?.tone === "progress";
  return (
    <>
      {!hasFailed && <ControlResult player={player} />}
      {player.hint && children ? children : <CoachCard player={player} />}
      {hasFailed && !isPast && <ControlResult player={player} />}
    </>
  );
}
