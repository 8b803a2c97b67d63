// Saves the editor's files before a task is graded. Leaving a task grades it too.

import { sleep } from "../../core/clock.ts";
import type { InputQueue } from "../../core/input-queue.ts";
import { say } from "../../ui/notice.ts";
import { t } from "../../words.js";
import type { LabFiles } from "../../workspace/editor/files.ts";

const SAVE_TIMEOUT_MS = 10_000;

/**
 * Hold back links until earlier input is applied and the edits are saved, and return a function that does the same for other actions. If a save
 * fails, only the first try is stopped, so that a learner can always submit.
 */
export function guardUnsavedEdits(files: LabFiles, inputs: InputQueue, showEditor: () => void): () => Promise<boolean> {
  let warnedText: string | null = null;

  async function mayProceed(): Promise<boolean> {
    // A warning only lets the next try through.
    const wasWarned = warnedText === files.text;
    warnedText = null;
    if (!files.unsavedNames.length) return true;
    await Promise.race([files.save(), sleep(SAVE_TIMEOUT_MS)]);
    if (!files.unsavedNames.length || wasWarned) return true;
    warnedText = files.text;
    showEditor();
    say(
      t(
        "Your edits to {name} aren’t saved, so they won’t be graded. Check the editor, or try again to continue without them.",
        { name: files.unsavedNames.join(", ") },
      ),
    );
    return false;
  }

  document.addEventListener("click", async (event) => {
    const link = (event.target as Element).closest<HTMLAnchorElement>("a[href]:not([target], [download])");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey || !(files.unsavedNames.length || inputs.pending))
      return;
    event.preventDefault();
    if (await inputs.add(mayProceed)) location.assign(link.href);
  });
  return mayProceed;
}
