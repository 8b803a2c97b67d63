// What a survival level has below its picture: the budget, its buttons, and the result of each trial.

import type { ComponentChildren, VNode } from "preact";
import { t } from "../../words.js";
import { PanelButton } from "../../workspace/lab/bottom-bar.tsx";
import type { LabSession } from "../../workspace/lab/session.ts";
import styles from "./level.module.css";
import type { Budget, TrialResult } from "./types.ts";

/** The track has this much room beyond the budget. */
const SCALE = 1.25;

export function BudgetMeter({ budget: { limit, best, unit }, cost }: { budget: Budget; cost?: number | null }): VNode {
  const amount = (value: number) => String(unit === "cpu" ? value / 1_000 : value);
  const numbers = { cost: typeof cost === "number" ? amount(cost) : "…", limit: amount(limit) };
  const used = unit === "cpu" ? t("{cost} of {limit} cores", numbers) : t("{cost} of {limit} workers", numbers);
  const share = (value: number) => `${(100 * value) / Math.max(SCALE * limit, cost ?? 0)}%`;
  const isOver = (cost ?? 0) > limit;
  return (
    <div id="budget" class={styles.budget} data-over={isOver || undefined}>
      <b class={styles.wide}>{t("Budget")}</b>
      <span class={styles.track} aria-hidden="true">
        <i style={{ width: share(cost ?? 0) }} />
        <i style={{ left: share(best) }} />
        <i style={{ left: share(limit) }} />
      </span>
      <span class={styles.amount} data-announce={typeof cost === "number" || undefined}>
        <span data-spoken={isOver ? t("Over budget: {used}", { used }) : t("Budget used: {used}", { used })}>
          {used}
        </span>
      </span>
      <small>{t("Best known: {cost}", { cost: amount(best) })}</small>
    </div>
  );
}

export function LevelBar({
  session,
  meter,
  children,
}: {
  session: LabSession;
  meter: ComponentChildren;
  children: ComponentChildren;
}): VNode {
  return (
    <section id="controls" class={styles.bar} aria-label={t("Challenge")}>
      {meter}
      {children}
      <PanelButton session={session} id="editor" label={t("Editor")} />
      <PanelButton session={session} id="terminal" label={t("Terminal")} />
    </section>
  );
}

export function TrialList({ trials, meter }: { trials: TrialResult[]; meter: ComponentChildren }): VNode {
  return (
    <div class={styles.summary}>
      {meter}
      <ul id="trials" aria-label={t("Failures tested")} data-announce>
        {trials.length > 1 &&
          trials.map(({ title, name, is_survived: isSurvived, is_played: isPlayed }) => (
            <li key={title} title={title} data-survived={isSurvived} aria-current={isPlayed}>
              <span role="img" aria-label={isSurvived ? t("Survived") : t("Failed")}>
                {isSurvived ? "✓" : "✕"}
              </span>{" "}
              {name}
            </li>
          ))}
      </ul>
    </div>
  );
}
