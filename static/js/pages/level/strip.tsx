// The workbench's strip: a whole run as one timeline that scrubs the picture, with its failures and its cost.

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import type { Store } from "../../core/store.ts";
import { number, stopwatch, t } from "../../words.js";
import { describeCost, isOverBudget } from "./bars.tsx";
import type { Bench, Run } from "./bench.ts";
import { nameEvent } from "./events.ts";
import { measure, type Sample } from "./measure.ts";
import styles from "./strip.module.css";
import type { Budget } from "./types.ts";

/** The chart is this many units wide and high, and the scrubber has this many positions. */
const SIZE = 100;
const HEADROOM = 1.05;
/** Narrower outages would be invisible. */
const OUTAGE_WIDTH_MIN = 0.8;

const lossOf = ({ trial }: Run) => trial.lost + trial.excused;

interface Props {
  bench: Bench;
  store: Store;
  budget: Budget | null;
  /** The apps that the dial turns. */
  chosen: string[];
}

export function Strip({ bench, store, budget, chosen }: Props): VNode | null {
  const { run, ghost, isWaiting } = bench;
  const latest = run ?? ghost;
  if (!run && !isWaiting) return null;
  const isOver = isOverBudget(run?.cost, budget);
  return (
    <section
      id="strip"
      class={styles.strip}
      aria-label={t("This run")}
      aria-busy={isWaiting}
      data-chart={hasChart(latest) || undefined}
    >
      {latest ? <Timeline bench={bench} store={store} app={chooseApp(latest, chosen)} /> : <div class={styles.chart} />}
      <dl>
        <div data-bad={(run && !run.trial.is_survived) || undefined} data-good={run?.trial.is_survived || undefined}>
          <dt>{t("Failed requests")}</dt>
          <dd data-announce={Boolean(run && ghost) || undefined}>
            <b data-spoken={run && `${t("Failed requests")}: ${number(lossOf(run))}`}>
              {run ? number(lossOf(run)) : "…"}
            </b>
          </dd>
          <dd>{ghost && t("was {value}", { value: number(lossOf(ghost)) })}</dd>
        </div>
        {budget && (
          <div id="budget" data-bad={isOver || undefined}>
            <dt>{t("Usual cost")}</dt>
            <dd>
              <b>{run?.cost ? describeCost(run.cost, budget) : "…"}</b>
            </dd>
            <dd>{t("budget {value}", { value: budget.limit / 1_000 })}</dd>
          </div>
        )}
      </dl>
    </section>
  );
}

/** The chart follows the dial to an app that has customers. Otherwise it shows the app that the run is about. */
function chooseApp({ trial, moments }: Run, chosen: string[]): string {
  const hasService = chosen.length === 1 && moments[0].state.service?.[`default/${chosen[0]}`];
  return hasService ? chosen[0] : trial.app.split("/").at(-1)!;
}

/** A rush is a race between two rates, so it gets a chart. Any other run is told by its events. */
const hasChart = (run: Run | null): boolean => run?.events[0]?.kind === "rush";

function Timeline({ bench, store, app }: Pick<Props, "bench" | "store"> & { app: string }): VNode {
  const { run, ghost, atMs } = bench;
  const [now, before] = useMemo(
    () => [run, ghost].map((each) => measure(each?.moments ?? [], `default/${app}`)),
    [run, ghost, app],
  );
  const latest = (run ?? ghost)!;
  const { lengthMs, events } = latest;
  const x = (ms: number) => (SIZE * ms) / lengthMs;
  const outages = (each: Run | null, kind: string) =>
    each?.trial.failing.map(([start, end]) => (
      <i
        key={kind + start}
        data-outage={kind}
        style={{ left: `${x(start)}%`, width: `${Math.max(OUTAGE_WIDTH_MIN, x(end - start))}%` }}
      />
    ));
  const shown = now.findLast((each) => each.atMs <= atMs);
  const key = (kind: string, name: string, rate?: number) => (
    <li data-key-for={kind}>
      {name} {rate !== undefined && <b>{t("{n}/s", { n: Math.round(rate) })}</b>}
    </li>
  );
  return (
    <div class={styles.chart} style={{ "--app": appColor(store, { ns: "default", app }) }}>
      {hasChart(latest) && (
        <ul aria-hidden="true">
          {key("demand", t("Customers"), shown?.demand)}
          {key("pods", t("{app} can serve", { app }), shown?.capacity)}
          {ghost && key("ghost", t("Last try"))}
        </ul>
      )}
      <div>
        {hasChart(latest) && <Chart now={now} before={before} x={x} />}
        <ol aria-hidden="true">
          {events.map((event, index) => {
            const end = x(events[index + 1]?.atMs ?? lengthMs);
            return (
              <li
                key={index}
                data-event={event.kind}
                style={{ right: `${SIZE - end}%`, width: `${end - x(event.atMs)}%` }}
              >
                {nameEvent(event)}
              </li>
            );
          })}
        </ol>
        <p aria-hidden="true">
          {outages(ghost, "ghost")}
          {outages(run, "now")}
        </p>
        <input
          type="range"
          max={SIZE}
          value={x(atMs)}
          aria-label={t("Time in this run")}
          aria-valuetext={shown && describeSample(shown, app, atMs)}
          onInput={({ currentTarget }) => bench.scrub((currentTarget.valueAsNumber * lengthMs) / SIZE)}
        />
        {store.isPast && (
          <span class={styles.cursor} style={{ "--at": `${Math.min(SIZE, x(atMs))}%` }} aria-hidden="true">
            <b>{stopwatch(atMs)}</b>
          </span>
        )}
      </div>
    </div>
  );
}

function Chart({ now, before, x }: { now: Sample[]; before: Sample[]; x(ms: number): number }): VNode {
  type Reader = (each: Sample) => number;
  const top = HEADROOM * Math.max(1, ...[...now, ...before].flatMap(({ capacity, demand }) => [capacity, demand]));
  const y = (rate: number) => SIZE - (SIZE * rate) / top;
  const corners = (samples: Sample[], read: Reader) =>
    samples.flatMap((each, index) =>
      [each, samples[index + 1] ?? each].map(({ atMs }) => `${x(atMs).toFixed(2)},${y(read(each)).toFixed(2)}`),
    );
  const line = (samples: Sample[], read: Reader) => corners(samples, read).join(" ");
  const band = (low: Reader, high: Reader) => [...corners(now, high), ...corners(now, low).reverse()].join(" ");
  const capacity: Reader = (each) => each.capacity;
  const demand: Reader = (each) => each.demand;
  return (
    <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden="true">
      <polygon data-part="pods" points={band(() => 0, capacity)} />
      <polygon data-part="failing" points={band((each) => each.demand - each.failing, demand)} />
      <polyline data-part="ghost" points={line(before, capacity)} />
      <polyline data-part="capacity" points={line(now, capacity)} />
      <polyline data-part="demand" points={line(now.length ? now : before, demand)} />
    </svg>
  );
}

const describeSample = (sample: Sample, app: string, atMs: number): string =>
  t("{time}. {app} gets {demand} requests a second, and can serve {capacity}. {failing} fail.", {
    time: stopwatch(atMs),
    app,
    demand: Math.round(sample.demand),
    capacity: Math.round(sample.capacity),
    failing: Math.round(sample.failing),
  });
