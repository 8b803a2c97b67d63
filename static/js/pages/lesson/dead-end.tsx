// The way out of a wait whose outcome can't happen. The server decides that (clusterlab/lessons/runs/forecast.py).

import type { VNode } from "preact";
import { mainButton, sentence } from "../../lesson/parts.js";
import { t } from "../../words.js";
import type { Player } from "./player.ts";

/** `reason` is the lesson's own text, once the wait has timed out. */
export function DeadEnd({ player, reason }: { player: Player; reason?: unknown }): VNode {
  const { fault } = player.run.told;
  return (
    <div role="alert">
      {reason ?? sentence(t("What this step is waiting for can’t happen anymore."))}
      <p class="more">{fault || (!reason && t("A change to the lab has ruled it out."))} {t("Undo takes you back to the start of this step. Your file edits are kept.")}</p>
      {mainButton(t("Undo"), () => player.act("undo"))}
    </div>
  );
}
