// Connects a task to its lab: records the learner's commands, and keeps their work.

import type { Redraw } from "../../core/redraw.ts";
import { Lab } from "../../net/lab.js";
import type { Attempt } from "../../practice/attempt.js";
import { keepOutput } from "../../practice/output.js";
import { LabSession } from "../../workspace/lab/session.ts";
import { guardUnsavedEdits } from "./save-guard.ts";

const ignore = () => {};

/** Open the attempt's current lab. `view` is the picture to start with. */
export function openLab(attempt: Attempt, redraw: Redraw, view: string): LabSession {
  const { mode, lab: { id, ws } } = attempt.state;
  Object.assign(document.body.dataset, { lab: id, ws });
  const checkSoon = () => attempt.checkSoon();
  const lab = new Lab(ws, { changed: redraw.soon, moved: () => location.reload(), gone: () => attempt.poll(), pressed: checkSoon });
  const session = new LabSession(id, lab, redraw, view);
  const { tools, tools: { files, host } } = session;

  function recordChange(line: string, file: string): void {
    attempt.act("command", { line, file });
    checkSoon();
  }

  host.isExam = mode === "exam";
  host.sent = recordChange;
  host.stored = checkSoon;
  host.loaded = (screen) => keepOutput(screen, `clusterlab.task-output.${id}`);
  host.listener = {
    typed: ignore, printed: ignore, cleared: ignore, edited: ignore,
    ended({ line, isReadOnly }) {
      if (isReadOnly) attempt.act("command", { line, file: "" });
      else recordChange(line, line.includes(files.target.name) ? files.text : "");
    },
  };
  Object.assign(attempt, { saveEdits: () => files.save(), maySubmit: guardUnsavedEdits(files, () => tools.show("editor")) });
  tools.keepTab(`clusterlab.task-draft.${id}`);
  return session;
}
