// The time bar after "Break it again": both tries on one axis, and the next step.

import type { ComponentChildren, VNode } from "preact";
import { type NextStep, takeStep } from "../../core/next-step.ts";
import { Button } from "../../ui/button.tsx";
import { number, t } from "../../words.js";
import styles from "./bar.module.css";
import { Bar } from "./bar.tsx";
import type { Losses, Trial } from "./trial.ts";

interface Props {
  trial: Trial;
  tries: [before: Losses | undefined, now: Losses];
  /** Where a win leads, or null after a loss. */
  next: Pick<NextStep, "label" | "href" | "start" | "fields"> | null;
  onRetry(): void;
  /** Comes before the bars. */
  children?: ComponentChildren;
}

export function ResultBar({ trial, tries: [before, now], next, onRetry, children }: Props): VNode {
  const { isOver, elapsedMs, lengthMs } = trial;
  const axisMs = Math.max(lengthMs, ...(before?.failing.map(([, end]) => end) ?? []));
  const span = (start: number, end: number) => (
    <i style={{ left: `${(100 * start) / axisMs}%`, width: `${(100 * (end - start)) / axisMs}%` }} />
  );
  const row = (name: string, { lost, failing }: Losses, until: number) => (
    <>
      <dt>{name}</dt>
      <dd class={styles.track}>
        {span(0, until)}
        {failing.map(([start, end]) => start < until && span(start, Math.min(end, until)))}
      </dd>
      <dd data-failed={lost > 0 || undefined}>{until >= lengthMs && t("{n} failed", { n: number(lost) })}</dd>
    </>
  );

  const onClick = () => isOver && (next ? takeStep(next) : onRetry());

  return (
    <Bar label={t("Result")}>
      {children}
      <dl class={styles.tries}>
        {before && row(t("Before"), before, axisMs)}
        {row(t("This try"), now, elapsedMs)}
      </dl>
      <Button look={isOver ? "filled" : "outlined"} data-main aria-busy={!isOver} onClick={onClick}>
        {isOver ? (next?.label ?? t("Try again")) : t("Testing…")}
      </Button>
    </Bar>
  );
}
