// Tells a student whether an assigned lesson counts: at its end, and after they redo a graded step.

import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { exchange } from "../../../core/requests.ts";
import type { Player } from "../player.ts";
import { PostButton } from "../recap/post-button.tsx";
import type { Run } from "../run.ts";

interface Notice {
  counts: boolean;
  title: string;
  text: string;
  label: string;
  href: string;
  redo: { url: string; field: string; step: string; label: string } | null;
}

/** See templates/courses/assigned_lesson.html. */
export const assignment = (): DOMStringMap | undefined => document.getElementById("assigned")?.dataset;

/** Return whether this is a graded step that the student hasn't solved alone yet. */
export const needsSolving = ({ state }: Run): boolean => Boolean(assignment()?.steps!.split(" ").includes(state.step));

export function Credit(): ComponentChildren {
  const [notices, setNotices] = useState<Notice[]>([]);

  async function load(assigned: DOMStringMap): Promise<void> {
    const response = await exchange(assigned.url!).catch(() => null);
    if (!response?.ok) return;
    const credit = await response.json();
    assigned.steps = credit.steps;
    if (credit.isFinished) setNotices(credit.notices);
  }

  useEffect(() => void (assignment() && load(assignment()!)), []);
  return notices.map(({ counts, title, text, redo, label, href }) => (
    <section class={`ending-offer credit ${counts ? "counts" : ""}`} data-announce>
      <div>
        <h3>{title}</h3>
        {text && <p>{text}</p>}
      </div>
      {redo && (
        <PostButton url={redo.url} class="main" name={redo.field} value={redo.step}>
          {redo.label}
        </PostButton>
      )}
      <a class="ending-other" href={href}>
        {label}
      </a>
    </section>
  ));
}

/** Check the credit after a graded task. The notice stays through the next step, because a task may end its own. */
export function TaskCredit({ player: { run, isDoing, progress } }: { player: Player }): ComponentChildren {
  const latest = useRef(NaN);
  const { number, done } = run.state;
  const isSolving = (isDoing || progress.isReading) && needsSolving(run);
  if (isSolving) latest.current = number;
  return !isSolving && !done && [latest.current, latest.current + 1].includes(number) && <Credit />;
}
