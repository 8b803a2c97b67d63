// The dialog that asks before a task is reset or an attempt is submitted.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../../words.js";
import type { AttemptProps } from "./attempt.ts";
import styles from "./confirmation.module.css";
import { TaskButton } from "./parts.tsx";
import { TaskLinks } from "./task-links.tsx";
import type { TaskStatus } from "./types.ts";

export function Confirmation({ attempt }: AttemptProps): VNode | null {
  if (!attempt.confirming) return null;
  const { mode, withheld, attempts_note: attemptsNote } = attempt.state;
  const shared = { attempt, action: attempt.confirming };
  if (attempt.confirming === "reset") {
    return (
      <Dialog {...shared} title={t("Reset this task?")} label={t("Reset")}>
        {t(
          "The cluster goes back to how it was when the task started. You’ll lose your changes and files in this task.",
        )}
      </Dialog>
    );
  }
  if (withheld || attemptsNote || attempt.hasCheckLimit) {
    return (
      <Dialog {...shared} title={t("End this attempt?")} label={t("End this attempt")}>
        {t("Your cluster is graded as it is now.")} {attemptsNote} {withheld}
      </Dialog>
    );
  }
  if (mode === "practice") {
    return (
      <Dialog {...shared} title={t("Stop and see the solution?")} label={t("See the solution")}>
        {t("This ends the attempt and grades your cluster as it is now. You can try another variant afterward.")}
      </Dialog>
    );
  }
  return (
    <Dialog {...shared} title={t("Submit the exam?")} label={t("Submit")}>
      {t("Each cluster is graded as it is now. You can’t change anything after you submit.")}
      <UnfinishedTasks attempt={attempt} />
    </Dialog>
  );
}

function UnfinishedTasks({ attempt }: AttemptProps): VNode[] {
  const { tasks, number } = attempt.state;
  const unopened = tasks.filter((task) => !task.is_opened && task.number !== number);
  const untouched = tasks.filter((task) => !unopened.includes(task) && !task.has_commands);
  const groups: [TaskStatus[], string][] = [
    [tasks.filter((task) => task.is_flagged), t("Flagged tasks")],
    [
      unopened,
      unopened.length === 1
        ? t("You haven’t opened task {number}.", { number: unopened[0].number })
        : t("You haven’t opened these tasks:"),
    ],
    [
      untouched,
      untouched.length === 1
        ? t("You haven’t run any commands in task {number}.", { number: untouched[0].number })
        : t("You haven’t run any commands in these tasks:"),
    ],
  ];
  return groups
    .filter(([group]) => group.length)
    .map(([group, heading]) => (
      <section key={heading}>
        <h3>{heading}</h3>
        <TaskLinks attempt={attempt} tasks={group} />
      </section>
    ));
}

interface DialogProps extends AttemptProps {
  action: "reset" | "submit";
  title: string;
  label: string;
  children: ComponentChildren;
}

function Dialog({ attempt, action, title, label, children }: DialogProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const close = () => dialog.current?.close();
  return (
    <dialog
      ref={dialog}
      class={styles.dialog}
      aria-labelledby="confirmation-title"
      onClose={() => (attempt.confirming = null)}
    >
      <h2 id="confirmation-title">{title}</h2>
      {children}
      <footer>
        <TaskButton autofocus onClick={close}>
          {t("Keep working")}
        </TaskButton>
        <TaskButton
          look="filled"
          isBlocked={attempt.pending.includes(action)}
          onClick={() => attempt.act(action).then(close)}
        >
          {label}
        </TaskButton>
      </footer>
    </dialog>
  );
}
