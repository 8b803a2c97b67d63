// What a level has below its picture: the budget, the stamps of a try, and the way on.

import type { VNode } from "preact";
import { csrfToken } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { listed, t } from "../../words.js";
import styles from "./level.module.css";
import type { Show } from "./show.ts";
import type { Budget } from "./types.ts";

/** The track has this much room beyond the budget. */
const SCALE = 1.25;
/** The guess that all three apps will break. */
export const EVERYTHING = "*";

const amountOf = (value: number, { unit }: Budget) => String(unit === "cpu" ? value / 1_000 : value);

export const describeCost = (value: number, budget: Budget): string =>
  budget.unit === "cpu" ? t("{n} cores", { n: amountOf(value, budget) }) : t("{n} workers", { n: value });

export const isOverBudget = (cost: number | null | undefined, budget: Budget | null): boolean =>
  (cost ?? 0) > (budget?.limit ?? Infinity);

export function BudgetMeter({ budget, cost }: { budget: Budget; cost?: number | null }): VNode {
  const { limit, unit } = budget;
  const numbers = { cost: typeof cost === "number" ? amountOf(cost, budget) : "…", limit: amountOf(limit, budget) };
  const used = unit === "cpu" ? t("{cost} of {limit} cores", numbers) : t("{cost} of {limit} workers", numbers);
  const share = (value: number) => `${(100 * value) / Math.max(SCALE * limit, cost ?? 0)}%`;
  const isOver = isOverBudget(cost, budget);
  return (
    <div id="budget" class={styles.budget} data-over={isOver || undefined}>
      <span data-announce={typeof cost === "number" || undefined}>
        <span data-spoken={isOver ? t("Over budget: {used}", { used }) : t("Budget used: {used}", { used })}>
          <b>{isOver ? t("Over budget") : t("Budget")}</b> {used}
        </span>
      </span>
      <span class={styles.track} aria-hidden="true">
        <i style={{ width: share(cost ?? 0) }} />
        <i style={{ left: share(limit) }} />
      </span>
    </div>
  );
}

export function Stamps({ show }: { show: Show }): VNode {
  return (
    <ul id="trials" class={styles.stamps} aria-label={t("Failures tested")} data-announce>
      {show.stamps.map((stamp) => (
        <li
          key={stamp.id}
          data-survived={stamp.isSurvived}
          aria-current={show.isOnScreen(stamp)}
          aria-hidden={stamp.isSurvived === undefined}
        >
          {stamp.isSurvived !== undefined && (
            <span role="img" aria-label={stamp.isSurvived ? t("Survived") : t("Failed")}>
              {stamp.isSurvived ? "✓" : "✕"}
            </span>
          )}{" "}
          {stamp.name}
        </li>
      ))}
    </ul>
  );
}

/** `guess` is the app that the learner expected to break, or "" for none. */
export function Guess({ guess, victims }: { guess: string; victims: string[] }): VNode {
  const [isAll, apps] = [victims.length > 2, listed(victims)];
  const isRight = guess === EVERYTHING ? isAll : victims.join() === guess;
  const answer = isAll ? t("All three broke.") : victims.length ? t("It was {apps}.", { apps }) : "";
  const miss = `${victims.includes(guess) ? t("Partly.") : t("Not quite.")} ${answer}`;
  return (
    <ul class={styles.stamps} data-announce>
      <li data-survived={isRight || undefined} aria-current={!isRight}>
        {isRight ? t("You called it.") : miss}
      </li>
    </ul>
  );
}

export interface Step {
  label: string;
  isQuiet?: boolean;
  isBusy?: boolean;
  onClick?(): void;
  /** Without `onClick`, the button posts these fields to `url`. */
  url?: string;
  fields?: Record<string, string>;
}

/** It's one element from the morning to the receipt, so that it keeps the focus. */
export function MainButton({ label, isQuiet, isBusy, onClick, url, fields = {} }: Step): VNode {
  function onSubmit(event: Event): void {
    if (url && !onClick) return;
    event.preventDefault();
    onClick?.();
  }

  return (
    <form method="post" action={url} onSubmit={onSubmit}>
      {Object.entries({ ...fields, csrfmiddlewaretoken: csrfToken() }).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <Button
        type="submit"
        look={isQuiet ? "outlined" : "filled"}
        data-rematch
        data-main
        data-ready={!isQuiet || undefined}
        aria-busy={isBusy}
        data-announce
      >
        {label}
      </Button>
    </form>
  );
}
