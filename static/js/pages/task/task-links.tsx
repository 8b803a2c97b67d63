// Numbered links to the tasks of an exam.

import type { VNode } from "preact";
import { t } from "../../words.js";
import type { AttemptProps } from "./attempt.ts";
import styles from "./task-links.module.css";
import type { TaskStatus } from "./types.ts";

export function TaskLinks({ attempt, tasks }: AttemptProps & { tasks: TaskStatus[] }): VNode[] {
  return tasks.map(({ number, is_flagged: isFlagged, is_opened: isOpened }) => {
    const isCurrent = number === attempt.state.number;
    const label = [
      t("Task {number}", { number }),
      isFlagged && t("flagged"),
      !isOpened && !isCurrent && t("not opened"),
    ];
    return (
      <a
        key={number}
        class={styles.link}
        href={attempt.taskUrl(number)}
        data-opened={isOpened}
        data-flagged={isFlagged}
        aria-label={label.filter(Boolean).join(", ")}
        aria-current={isCurrent ? "page" : undefined}
      >
        {number}
        {isFlagged && (
          <svg viewBox="0 0 12 12" aria-hidden="true">
            <path d="M1.5 0H11L8.5 3.5 11 7H3v5H1.5z" fill="currentColor" />
          </svg>
        )}
      </a>
    );
  });
}
