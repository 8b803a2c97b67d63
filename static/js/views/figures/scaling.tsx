// The `scaling` figure: a Deployment's customers, a bar for each pod's usage, and its autoscaler's formula.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { statusWord } from "../../cluster/status.ts";
import type { Rows } from "../../core/rows.ts";
import { namesOf } from "../../state/names.js";
import { scalingOf } from "../../state/scaling.js";
import { Slider, useDraggedValue } from "../../ui/slider.tsx";
import { number, t } from "../../words.js";
import { Diagram } from "./kit/diagram.tsx";
import { Card, Columns, Note, Row, Stack, Thing, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { Customers, Service, colorOf, healthAt } from "./kit/traffic.tsx";
import { type FigureProps, type KeyedPod, useView } from "./kit/view.ts";
import { decimal, type Metric, metricOf, resultOf, type Scaling, statusOf, TOLERANCE } from "./scaling-model.ts";
import styles from "./scaling.module.css";

/** How many bars there's room for when no autoscaler sets a maximum, and at most. */
const SLOTS = { usual: 8, max: 24 };
/** Without a target, a pod counts as overloaded above this CPU usage. */
const BUSY_PERCENT = 85;
const SLIDER = { place: "traffic", max: 600, step: 20 };

export default function ScalingFigure({ words: [name, ...options] }: FigureProps): VNode {
  const { store } = useView();
  const scaling = scalingOf(store, name) as Scaling;
  const { autoscaler, pods, rate } = scaling;
  const [metric, service] = [metricOf(scaling), `default/${name}`];
  const slots = Math.min(SLOTS.max, Math.max(autoscaler?.max ?? SLOTS.usual, pods.length));
  const isFailing = healthAt(store, service).level === "bad";
  const look = { color: colorOf(store, service), state: rate?.rps ? "flowing" : "idle" } as const;
  const branches = (rate?.pods ?? []).map(
    ([key, rps]) => rps > 0 && { from: `service ${service}`, to: `bar ${key}`, ...look },
  );
  return (
    <Diagram
      class={styles.scaling}
      wires={[{ from: "users", to: `service ${service}`, isStraight: true, ...look }, ...branches]}
    >
      {rate ? (
        <div class={styles.demand}>
          <Row names={["users"]} end="users" class={styles.customers}>
            <Customers service={service} names={[]} end={undefined}>
              {rate.rps > 0 && !isFailing && <Note>{t("wait {n} ms", { n: rate.latency_ms })}</Note>}
            </Customers>
            <Load route={scaling.route} rate={rate} isAlwaysOn={options.includes("slider")} />
          </Row>
          <Service service={service} level={isFailing && "bad"} />
        </div>
      ) : (
        <Title kind="Deployment" name={name} names={[`service/${name}`]} />
      )}
      <Stack names={[`deployment/${name}`]} class={styles.chart}>
        <Columns class={styles.bars}>
          {Array.from({ length: slots }, (_, i) =>
            pods[i] ? (
              <UsageBar
                key={pods[i][0]}
                pod={{ ...pods[i][1], key: pods[i][0] }}
                metric={metric}
                isFailing={isFailing}
              />
            ) : (
              <Thing key={i} class={styles.bar} isVacant />
            ),
          )}
          {metric.target > 0 && <i class={styles.target} style={{ "--share": metric.heightOf(metric.target) / 100 }} />}
        </Columns>
        <Row>
          <Note>{metric.caption}</Note>{" "}
          {metric.target > 0 && (
            <span class={styles.legend}>
              <Note>
                {t("target")} {metric.format(metric.target)}
              </Note>
            </span>
          )}
        </Row>
      </Stack>
      {autoscaler && (
        <Card names={["formula"]} class={styles.calculation}>
          <Formula metric={metric} min={autoscaler.min} />
          <Status scaling={scaling} metric={metric} />
        </Card>
      )}
    </Diagram>
  );
}

/** Unless it `isAlwaysOn`, there's only a slider while a task highlights the customers. */
function Load({ route, rate, isAlwaysOn }: { route: string; rate: Rows["route"]; isAlwaysOn: boolean }): VNode {
  const { lab, light } = useView();
  const rps = rate.rps / 1000;
  const command = (value: number) => ({ do: "load", route, rps: value, ...(rate.keeps && { keeps: true }) });
  const [shown, move] = useDraggedValue(rps, (value) => lab!.press(command(value), SLIDER.place));
  const n = number(shown);
  const range = {
    min: 0,
    max: Math.max(SLIDER.max, rps),
    step: SLIDER.step,
    "aria-label": t("Customers"),
    "aria-valuetext": t("{n} requests per second", { n }),
  };
  return (
    <div class={styles.load}>
      <b data-load>{t("{n}/s", { n })}</b>
      {lab && (isAlwaysOn || light.includes("users")) && <Slider value={shown} onMove={move} {...range} />}
    </div>
  );
}

function UsageBar({ pod, metric, isFailing }: { pod: KeyedPod; metric: Metric; isFailing: boolean }): VNode {
  const { store } = useView();
  const status = pod.state;
  const usage = status === "ok" ? metric.usageOf(pod.key, pod) : 0;
  const isOver = (usage ?? 0) > (metric.target * (1 + TOLERANCE) || BUSY_PERCENT);
  return (
    <div class={styles.column}>
      <Thing
        end={`bar ${pod.key}`}
        class={styles.bar}
        level={isOver && (isFailing ? "bad" : "warn")}
        style={{ "--app": appColor(store, pod) }}
      >
        <i style={{ height: `${metric.heightOf(usage ?? 0)}%` }} />
        <b data-word={status !== "ok" || undefined}>
          {status !== "ok" ? statusWord(status) : usage === null ? "?" : metric.format(usage)}
        </b>
      </Thing>
      <Pod
        pod={pod}
        form="cube"
        names={[...namesOf(store, "Pod", pod.key), ...(pod.node ? [] : ["queue"])]}
        onSelect={undefined}
      />
    </div>
  );
}

function Formula({
  metric: { sum, label, format, formatSum = format, fromSum },
  min,
}: {
  metric: Metric;
  min: number;
}): VNode | null {
  if (!sum || sum.trouble) return null;
  const { replicas, adjustment } = resultOf(sum, min);
  const term = (value: string | number, caption: string) => (
    <span>
      <b>{value}</b> <Note>{caption}</Note>
    </span>
  );
  return (
    <div class={styles.formula}>
      {term(sum.pods, t("pods"))}×{term(formatSum(fromSum(sum.used)), label)}÷
      {term(formatSum(fromSum(sum.target)), t("target"))}={adjustment && <>{term(decimal(sum.exact), adjustment)}→</>}
      <span>
        <b data-needed>{replicas}</b> <Note>{t("needed")}</Note>
      </span>
    </div>
  );
}

function Status({ scaling, metric }: { scaling: Scaling; metric: Metric }): VNode {
  const { now, explains } = useView();
  return (
    <Row>
      <Note>{statusOf(scaling, metric.sum, now, explains)}</Note>
    </Row>
  );
}
