// The page of a task or an exam. It shows the text right away, and opens the lab when it's ready.

import { computed, effect, untracked } from "@preact/signals";
import { render } from "preact";
import { pageData } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { say } from "../../ui/notice.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { Waiting, labAreas } from "../../workspace/lab/areas.tsx";
import type { LabSession } from "../../workspace/lab/session.ts";
import { startPage } from "../../workspace/page.tsx";
import { Workspace, type WorkspaceProps } from "../../workspace/workspace.tsx";
import { Attempt } from "./attempt.ts";
import { Clock } from "./clock.tsx";
import { Confirmation } from "./confirmation.tsx";
import { followLab, namesIn } from "./lab.ts";
import { TaskPanel } from "./task-panel.tsx";
import type { AttemptState, Task } from "./types.ts";

/** Edits are saved every second when this little time is left. */
const LAST_SAVES_S = 5;

const { url, state, task } = pageData<{ url: string; state: AttemptState; task: Task }>("task-page");
const mentioned = namesIn(task);
const attempt = new Attempt(url, state, { failed: say });
const labSession = followLab(attempt, task);

function areas(session?: LabSession): WorkspaceProps {
  const panels = [{ id: "task", label: t("Task"), content: <TaskPanel attempt={attempt} task={task} /> }];
  const guide = { panels, shown: "task", isPinned: true };
  if (!session)
    return {
      guide,
      picture: { content: <Waiting>{attempt.state.lab_error || t("Preparing your cluster…")}</Waiting> },
    };
  if (state.mode === "exam") {
    if (!phone.matches) session.tools.shown ||= "terminal";
    return { guide, tools: session.tools.area() };
  }
  const all = labAreas(session, { panels, mentioned, hasChaosTest: task.has_chaos_test, explains: attempt.mayExplain });
  const needsRoom = task.has_chaos_test && !phone.matches && all.guide.shown === "task";
  return {
    ...all,
    guide: { ...all.guide, isPinned: true, hasNews: attempt.isSolved, fits: needsRoom ? "text" : all.guide.fits },
  };
}

// On a phone, the chaos test or the inspector would hide the win.
const isSolved = computed(() => attempt.isSolved);
effect(() => {
  if (isSolved.value) untracked(() => phone.matches && labSession.value?.showTab("task"));
});
startPage(
  () => labSession.value?.lab,
  () => (
    <>
      {labSession.value && <Banner lab={labSession.value.lab} />}
      <Workspace {...areas(labSession.value)} />
      <Confirmation attempt={attempt} />
    </>
  ),
  () => attempt.pending.length > 0,
);
if (state.mode !== "exam") startTooltips();
if (state.left_s !== null) {
  render(<Clock attempt={attempt} />, document.getElementById("attempt-bar")!);
  setInterval(() => attempt.secondsLeft <= LAST_SAVES_S && attempt.editor?.save(), 1_000);
}
