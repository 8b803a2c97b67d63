// The workbench's strip: a whole run as one chart that scrubs the picture, with its failures and its cost.

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import type { Store } from "../../core/store.ts";
import { number, stopwatch, t } from "../../words.js";
import { describeCost } from "./bars.tsx";
import type { Bench, Run } from "./bench.ts";
import { capacityOf, measure, type Sample } from "./measure.ts";
import styles from "./strip.module.css";
import type { Budget } from "./types.ts";

/** The chart is this many units wide and high, and the scrubber has this many positions. */
const SIZE = 100;
const HEADROOM = 1.12;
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
  const isOver = Boolean(budget && run?.cost && run.cost > budget.limit);
  return (
    <section id="strip" class={styles.strip} aria-label={t("This run")} aria-busy={isWaiting}>
      {latest ? <Chart bench={bench} store={store} app={chooseApp(latest, chosen)} /> : <div class={styles.chart} />}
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
            <dt>{t("Cost when it’s quiet")}</dt>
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

function Chart({ bench, store, app }: Pick<Props, "bench" | "store"> & { app: string }): VNode {
  const { run, ghost, atMs } = bench;
  const [now, before] = useMemo(
    () => [run, ghost].map((each) => measure(each?.moments ?? [], `default/${app}`)),
    [run, ghost, app],
  );
  const { lengthMs, trial } = (run ?? ghost)!;
  const all = [...now, ...before];
  const perPod = Math.max(1, ...all.flatMap(({ serving }) => serving.map(({ capacity }) => capacity)));
  const reach = (each: Sample) => capacityOf(each) + each.closed * perPod;
  const top = HEADROOM * Math.max(perPod, ...all.flatMap((each) => [reach(each), each.demand]));
  const [x, y] = [(ms: number) => (SIZE * ms) / lengthMs, (rate: number) => SIZE - (SIZE * rate) / top];
  const corners = (samples: Sample[], read: (each: Sample) => number) =>
    samples.flatMap((each, index) =>
      [each, samples[index + 1] ?? each].map(({ atMs: ms }) => `${x(ms).toFixed(2)},${y(read(each)).toFixed(2)}`),
    );
  const line = (samples: Sample[], read: (each: Sample) => number) => corners(samples, read).join(" ");
  const band = (low: (each: Sample) => number, high: (each: Sample) => number) =>
    [...corners(now, high), ...corners(now, low).reverse()].join(" ");
  const zones =
    trial.strikes === "zone" ? [...new Set(all.flatMap(({ serving }) => serving.map(({ zone }) => zone)))].sort() : [];
  const outages = (each: Run | null, kind: string) =>
    each?.trial.failing.map(([start, end]) => (
      <i
        key={kind + start}
        data-outage={kind}
        style={{ left: `${x(start)}%`, width: `${Math.max(OUTAGE_WIDTH_MIN, x(end - start))}%` }}
      />
    ));
  const shown = now.findLast((each) => each.atMs <= atMs);
  const key = (kind: string, name: string) => <li data-key-for={kind}>{name}</li>;
  return (
    <div class={styles.chart} style={{ "--app": appColor(store, { ns: "default", app }) }}>
      <ul aria-hidden="true">
        {zones.length
          ? zones.map((zone, index) => key(index ? "other-zone" : "pods", t("{app} in zone {zone}", { app, zone })))
          : key("pods", t("What {app}’s pods can serve", { app }))}
        {key("demand", t("Customers"))}
        {now.some(({ closed }) => closed) && key("closed", t("Closed pods"))}
        {ghost && key("ghost", t("Last try"))}
      </ul>
      <div>
        <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden="true">
          <polygon data-part="closed" points={band(capacityOf, reach)} />
          <polygon data-part="pods" points={band(() => 0, capacityOf)} />
          {zones.length > 1 && (
            <polygon data-part="other-zone" points={band((each) => capacityOf(each, zones.slice(0, 1)), capacityOf)} />
          )}
          {Array.from({ length: Math.floor(top / perPod) }, (_, index) => (
            <path key={index} data-part="pod" d={`M0 ${y((index + 1) * perPod)}H${SIZE}`} />
          ))}
          <polygon
            data-part="failing"
            points={band(
              (each) => each.demand - each.failing,
              (each) => each.demand,
            )}
          />
          <polyline data-part="ghost" points={line(before, capacityOf)} />
          <polyline data-part="capacity" points={line(now, capacityOf)} />
          <polyline data-part="demand" points={line(now.length ? now : before, (each) => each.demand)} />
        </svg>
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

const describeSample = (sample: Sample, app: string, atMs: number): string =>
  t("{time}. {app} gets {demand} requests a second, and can serve {capacity}. {failing} fail.", {
    time: stopwatch(atMs),
    app,
    demand: Math.round(sample.demand),
    capacity: Math.round(capacityOf(sample)),
    failing: Math.round(sample.failing),
  });
