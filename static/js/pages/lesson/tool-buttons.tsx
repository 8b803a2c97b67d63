// The buttons that lead to a step's tool and run its command.

import type { ComponentChildren } from "preact";
import { t } from "../../words.js";
import type { Player } from "./player.ts";

/** Draw the way back to a step's editor or terminal, after it was closed. */
export function reopenButton({ dock }: Player): ComponentChildren {
  return !dock.showsWanted && (
    <button type="button" class="offer" onClick={() => dock.reopen()}>{dock.wanted.file ? t("Open the file again") : t("Open the terminal again")}</button>
  );
}

/** Draw the button that runs the prefilled command. */
export function runButton({ dock, run }: Player): ComponentChildren {
  const { draft, commands }: { draft?: string; commands: string[] } = run.phase;
  // Finished commands beside a draft are the easier way, so its button steps back.
  const [start, afterGap] = (draft || "").split("___");
  const isSecondary = draft && commands.some((each) => afterGap === undefined || each.startsWith(start));
  return dock.line && (
    <button type="button" class={`main run ${isSecondary ? "secondary" : ""}`} data-run onClick={() => dock.submit()}>{t("Run")}</button>
  );
}
