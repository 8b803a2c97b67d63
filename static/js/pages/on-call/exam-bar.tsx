// An exam's clock and its other tasks, above an alert that's one of them.

import { effect } from "@preact/signals";
import { render } from "preact";
import { say } from "../../ui/notice.ts";
import { t } from "../../words.js";
import { Attempt } from "../task/attempt.ts";
import { Clock } from "../task/clock.tsx";
import { Confirmation } from "../task/confirmation.tsx";
import { TaskLinks } from "../task/task-links.tsx";
import type { AttemptState } from "../task/types.ts";
import styles from "./exam-bar.module.css";

export interface Exam {
  url: string;
  state: AttemptState;
}

export function showExamBar({ url, state }: Exam): void {
  const attempt = new Attempt(url, state, { failed: say });
  effect(() => void (attempt.state.is_finished && location.replace(attempt.state.results_url)));
  // The dialog lists the tasks without commands, and this task's are stored by the investigation.
  effect(() => void (attempt.confirming && attempt.poll()));
  const Tasks = () => (
    <>
      <nav class={styles.tasks} aria-label={t("Tasks")}>
        <TaskLinks attempt={attempt} tasks={attempt.state.tasks} />
      </nav>
      <Confirmation attempt={attempt} />
    </>
  );
  render(<Clock attempt={attempt} />, document.getElementById("attempt-bar")!);
  render(<Tasks />, document.getElementById("exam-tasks")!);
}
