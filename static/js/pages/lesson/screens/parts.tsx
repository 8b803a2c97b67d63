// What several kinds of screens have in common.

import type { ComponentChildren, VNode } from "preact";
import { t } from "../../../words.js";
import { mainButton } from "../../../workspace/text/prose.tsx";
import { CoachCard } from "../coach/coach-card.tsx";
import type { Player } from "../player.ts";
import styles from "./screens.module.css";

export const continueButton = (player: Player, label: ComponentChildren = t("Continue")): VNode => mainButton(label, () => player.act("next"));

/** Draw a button that's an alternative to the main one. */
export const offer = (label: string, onClick: () => unknown): VNode => <button type="button" class={styles.offer} data-offer onClick={onClick}>{label}</button>;

/** Draw the way back to a step's editor or terminal, after it was closed. */
export function reopenButton({ dock }: Player): VNode | false {
  return !dock.showsWanted && offer(dock.wanted.file ? t("Open the file again") : t("Open the terminal again"), () => dock.reopen());
}

/** The place for feedback, and for the hints in `children`. It has a fixed height, so nothing around it moves when a message appears. */
export function Feedback({ player, children }: { player: Player; children?: ComponentChildren }): VNode {
  const { dock, coach, isPhone } = player;
  // A phone keeps its terminal closed beside controls.
  const ran = isPhone && !dock.shown && !coach.message && dock.controlLine;
  return (
    <div class={styles.feedback} data-fixed={Boolean(children) || undefined}>
      <div>
        {ran && <button type="button" class={styles.ran} onClick={() => dock.show("terminal")}>$ {ran}</button>}
        <CoachCard player={player} />
        {children}
      </div>
    </div>
  );
}
