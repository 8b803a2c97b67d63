// The panel beside the lab. Practice has hints and checks, and an exam has links to its other tasks.

import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { say } from "../../ui/notice.ts";
import { many, t } from "../../words.js";
import type { AttemptProps } from "./attempt.ts";
import { Checks } from "./checks.tsx";
import { Hints } from "./hints.tsx";
import { CopyableText, Note, TaskButton, pointsLabel } from "./parts.tsx";
import { TaskLinks } from "./task-links.tsx";
import styles from "./task-panel.module.css";
import type { Task } from "./types.ts";

type Props = AttemptProps & { task: Task };

export function TaskPanel({ attempt, task }: Props): VNode {
  const isPractice = attempt.state.mode === "practice";
  return (
    <section id="task" class={styles.panel} aria-labelledby="task-title">
      {!isPractice && <Navigation attempt={attempt} />}
      <div class={styles.body} data-scrolls tabIndex={0} role="group" aria-labelledby="task-title">
        <Statement attempt={attempt} task={task} />
        {isPractice && (
          <>
            <Hints attempt={attempt} language={task.language} />
            <Checks attempt={attempt} language={task.language} />
            <PracticeButtons attempt={attempt} />
          </>
        )}
      </div>
      {!isPractice && <TimedButtons attempt={attempt} />}
    </section>
  );
}

function Navigation({ attempt }: AttemptProps): VNode {
  const row = useRef<HTMLElement>(null);
  // On a phone, the numbers are in one row that scrolls.
  useEffect(() => {
    const current = row.current!.querySelector<HTMLElement>("[aria-current]")!;
    row.current!.scrollTo(current.offsetLeft - innerWidth / 2, 0);
  }, []);
  return (
    <nav ref={row} class={styles.row} aria-label={t("Tasks")}>
      <TaskLinks attempt={attempt} tasks={attempt.state.tasks} />
    </nav>
  );
}

function Statement({ attempt: { state }, task }: Props): VNode {
  const isPractice = state.mode === "practice";
  const requirements = state.requirements ?? task.requirements;
  const facts = [
    isPractice
      ? task.job && t("Job {number}", { number: task.job })
      : t("Task {number} of {count}", { number: state.number, count: state.tasks.length }),
    pointsLabel(state.max_points),
    many("about {n} minute", "about {n} minutes", task.minutes),
  ];
  return (
    <div id="task-text" class={styles.statement}>
      <header>
        <h1 id="task-title" lang={task.language}>
          {task.title}
        </h1>
        <Note>{facts.filter(Boolean).join(" · ")}</Note>
      </header>
      {task.homework_url && (
        <p>
          <b>{t("This practice attempt doesn’t count toward your grade.")}</b>{" "}
          <a href={task.homework_url}>{t("Open the assignment")}</a>
        </p>
      )}
      {task.paragraphs.map((text) => (
        <p lang={task.language}>
          <CopyableText text={text} />
        </p>
      ))}
      {task.origin && <Note>{task.origin}</Note>}
      {requirements.length > 0 && (
        <ul lang={task.language}>
          {requirements.map((text) => (
            <li>
              <CopyableText text={text} />
            </li>
          ))}
        </ul>
      )}
      {!isPractice && (
        <Note>
          {t("Click a name to copy it.")}{" "}
          {t("Each task has its own cluster and terminal, so variables and aliases don’t carry over.")}
        </Note>
      )}
    </div>
  );
}

function LabButtons({ attempt }: AttemptProps): VNode {
  const { state, pending } = attempt;

  async function fastForward(): Promise<void> {
    if (!(await attempt.act("fast-forward"))) return;
    say(t("Fast-forwarding the cluster by one minute."));
    attempt.checkSoon();
  }

  return (
    <>
      <TaskButton aria-haspopup="dialog" isBlocked={!state.lab} onClick={() => (attempt.confirming = "reset")}>
        {t("Reset this task")}
      </TaskButton>
      <TaskButton
        title={t("Fast-forward the cluster by one minute")}
        isBlocked={!state.lab || pending.includes("fast-forward")}
        onClick={fastForward}
      >
        {t("Fast-forward")}
      </TaskButton>
    </>
  );
}

function PracticeButtons({ attempt }: AttemptProps): VNode {
  return (
    <div class={styles.row}>
      <LabButtons attempt={attempt} />
      {!attempt.isSolved && (
        <TaskButton aria-haspopup="dialog" onClick={() => (attempt.confirming = "submit")}>
          {attempt.state.withheld || attempt.hasCheckLimit ? t("End this attempt") : t("Solution")}
        </TaskButton>
      )}
    </div>
  );
}

function TimedButtons({ attempt }: AttemptProps): VNode {
  const { number, tasks } = attempt.state;
  const isFlagged = tasks[number - 1].is_flagged;
  return (
    <footer class={styles.row}>
      <TaskButton
        aria-pressed={isFlagged}
        isBlocked={attempt.pending.includes("flag")}
        onClick={() => attempt.act("flag", { on: !isFlagged })}
      >
        {t("Flag")}
      </TaskButton>
      <LabButtons attempt={attempt} />
      {number < tasks.length ? (
        <a class={styles.nextTask} href={attempt.taskUrl(number + 1)}>
          {t("Next task")}
        </a>
      ) : (
        <TaskButton look="filled" aria-haspopup="dialog" onClick={() => (attempt.confirming = "submit")}>
          {t("Review and submit")}
        </TaskButton>
      )}
    </footer>
  );
}
