// The time bar after "Break it again": both tries on one axis, and the next step.

import type { VNode } from "preact";
import { csrfToken } from "../../core/lab.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { number, t } from "../../words.js";
import styles from "./bar.module.css";
import { Bar } from "./bar.tsx";
import type { SecondTry, Try } from "./second-try.ts";

interface Props {
  attempt: SecondTry;
  /** The survival challenge that a win leads to, unless all are solved. */
  next: string;
  onRetry(): void;
  onClose(): void;
}

export function ResultBar({ attempt, next, onRetry, onClose }: Props): VNode {
  const { isOver, elapsedMs, lengthMs, verdict } = attempt;
  const span = (start: number, end: number) => (
    <i style={{ left: `${(100 * start) / lengthMs}%`, width: `${(100 * (end - start)) / lengthMs}%` }} />
  );
  const row = (name: string, { lost, failing }: Try, until: number) => (
    <>
      <dt>{name}</dt>
      <dd class={styles.track}>
        {span(0, until)}
        {failing.map(([start, end]) => start < until && span(start, Math.min(end, until)))}
      </dd>
      <dd data-failed={lost > 0 || undefined}>{until === lengthMs && t("{n} failed", { n: number(lost) })}</dd>
    </>
  );

  function onSubmit(event: Event): void {
    if (isOver && verdict.outcome === "won") return;
    event.preventDefault();
    if (isOver) onRetry();
  }

  return (
    <Bar label={t("Result")}>
      <IconButton icon="close" label={t("Keep exploring")} onClick={onClose} />
      <dl class={styles.tries}>
        {row(t("Before"), verdict.tries[0], lengthMs)}
        {row(t("This try"), verdict.tries[1], elapsedMs)}
      </dl>
      <form method="post" action="/tasks/start" onSubmit={onSubmit}>
        <input type="hidden" name="csrfmiddlewaretoken" value={csrfToken()} />
        <input type="hidden" name="mode" value="practice" />
        <input type="hidden" name="task" value={next || "incident"} />
        <Button type="submit" look={isOver ? "filled" : "outlined"} data-main aria-busy={!isOver}>
          {!isOver ? t("Testing…") : verdict.outcome === "won" ? t("Next challenge") : t("Try again")}
        </Button>
      </form>
    </Bar>
  );
}
