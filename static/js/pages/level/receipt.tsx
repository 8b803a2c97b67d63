// What a win comes to: the requests saved, the cost, and what's next.

import type { VNode } from "preact";
import { Button } from "../../ui/button.tsx";
import { number, t } from "../../words.js";
import { describeCost } from "./bars.tsx";
import { Excerpt } from "./excerpt.tsx";
import cards from "./level.module.css";
import { Owner } from "../../ui/owner.tsx";
import styles from "./receipt.module.css";
import type { LevelData, Report } from "./types.ts";

interface Props {
  data: LevelData;
  title: string;
  file: string;
  report: Report;
  /** What the untouched shop did. */
  opening: Report | null;
  onReplay(): void;
}

export function Receipt({ data: { day, budget, lesson }, title, file, report, opening, onReplay }: Props): VNode {
  const { cost, excuse, saved } = report;
  const played = report.trials.filter((each) => each.is_played);
  // A stored receipt may not say which trial was played.
  const shown = played.length ? played : report.trials.filter(({ kind }) => kind === day?.name);
  const before = report.before ?? opening?.disaster?.worst_loss ?? 0;
  const after = Math.max(0, ...shown.map(({ lost, excused }) => lost + excused));
  const bar = (name: string, lost: number) => (
    <div data-failed={lost > 0 || undefined}>
      <dt>{name}</dt>
      <dd>
        <i style={{ width: `${(100 * lost) / Math.max(before, after, 1)}%` }} />
      </dd>
      <dd>{number(lost)}</dd>
    </div>
  );
  return (
    <section id="receipt" class={`${cards.card} ${styles.receipt}`} aria-label={t("Receipt")} tabIndex={0}>
      <h2>{day ? [day.shop, day.title].filter(Boolean).join(" · ") : title}</h2>
      {day && <Owner line={day.thanks} />}
      {report.trials.length > 0 && (
        <div class={styles.losses} data-announce>
          <h3>{t("Failed requests")}</h3>
          <dl>
            {bar(t("Before"), before)}
            {bar(t("Now"), after)}
          </dl>
          {excuse && <small>{excuse}</small>}
        </div>
      )}
      {budget && cost !== null && (
        <p data-announce>
          <b>{describeCost(cost, budget)}</b>
          {cost > budget.best
            ? t("Lowest known cost: {cost}", { cost: describeCost(budget.best, budget) })
            : cost < budget.best
              ? t("Below the lowest known cost!")
              : t("The lowest known cost")}
        </p>
      )}
      {saved && saved.length > 0 && <Excerpt file={file} lines={saved} status={t("Saved from the cluster")} />}
      {day && (
        <p class={styles.takeaway} data-announce>
          {day.takeaway}
        </p>
      )}
      <footer>
        {day?.tomorrow && !day.night && <b>{t("Tomorrow: {subject}", day.tomorrow)}</b>}
        {day && (
          <Button look="plain" onClick={onReplay}>
            {t("Keep building")}
          </Button>
        )}
        {lesson && <a href={`/lesson/${lesson}${day ? "?from=week" : ""}`}>{t("Go deeper in a lesson")}</a>}
      </footer>
    </section>
  );
}
