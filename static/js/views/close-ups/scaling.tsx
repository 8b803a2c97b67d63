// An autoscaler: each pod's usage against the target, and the number of pods that follows from it.

import type { ComponentChildren, VNode } from "preact";
import { useRef } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import { statusWord } from "../../cluster/status.ts";
import { namesOf } from "../../state/names.js";
import { t } from "../../words.js";
import { healthAt, rateAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, type KeyedPod, nameOf, percent, useView } from "../figures/kit/view.ts";
import { Cube, MissingCube, PodCube, Signpost } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { lastPulled, Lever, Line, useLevers } from "./kit/lever.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { Desk, Formula } from "./scaling-desk.tsx";
import {
  claimOf,
  entranceLine,
  type Metric,
  metricOf,
  type Scaling,
  scalingOf,
  switchLines,
  TOLERANCE,
  workloadOf,
} from "./scaling-model.ts";
import styles from "./scaling.module.css";
import { subjectOf } from "./subjects.ts";
import { TrafficLever } from "./traffic-lever.tsx";

export const isCloseUp = true;

/** Further pods are only counted. */
const GAUGES_MAX = 12;
/** A lesson's traffic stays low, so its lever is coarser and shorter. */
const LESSON_RANGE = { max: 600, step: 20 };
/** The gauges end at the first of these that holds every pod's usage, as a share of its request or of twice the target. */
const TOPS = [1, 1.25, 1.5, 2, 3];

/** A longer name doesn't fit on the signpost. The office still spells out the app's. */
const SIGN_LENGTH_MAX = 5;

const signOf = (name: string): string => (name.length > SIGN_LENGTH_MAX ? t("Service") : name);

export default function AutoscalerCloseUp({ words }: FigureProps): VNode {
  const { store, explains } = useView();
  const subject = subjectOf(words);
  // Switching an autoscaler off deletes the subject, and its workload stays.
  const found = useRef<Record<string, string>>({}).current;
  const key = subject ? (found[subject.key] ??= workloadOf(store, subject)) : `default/Deployment/${words[0]}`;
  const scaling = scalingOf(store, key);
  const { autoscaler, pods, rate, service } = scaling;
  const metric = metricOf(scaling);
  const claim = claimOf(store, scaling, metric, explains);
  const color = appColor(store, { ns: key.split("/")[0], app: nameOf(key), system: false });
  const shown = pods.slice(0, GAUGES_MAX).map(([key, pod]) => ({ ...pod, key }));
  const usageOf = (pod: KeyedPod) => (pod.state === "ok" ? metric.usageOf(pod.key, pod) : null);
  const highest = Math.max(metric.target * (1 + TOLERANCE), ...shown.map((pod) => usageOf(pod) ?? 0));
  const top = metric.full * (TOPS.find((each) => each * metric.full >= highest) ?? TOPS.at(-1)!);
  const missing = Math.max(0, Math.min(scaling.needed, GAUGES_MAX) - pods.length);
  const rooms = [...new Set(shown.map(({ node }) => node))].toSorted((a, b) =>
    a && b ? a.localeCompare(b, "en", { numeric: true }) : b.length - a.length,
  );
  const { level, trouble } = service ? healthAt(store, service) : { level: "", trouble: "" };
  const roads = shown.flatMap(({ key }): Road[] => {
    const rps = (rate?.pods.find(([pod]) => pod === key)?.[1] ?? 0) / 1000;
    return rps ? [{ stops: [STREET, `aisle ${key}`, key], color, rate: rps }] : [];
  });
  if (level === "bad") roads.push({ stops: [STREET, "gate"], color, rate: rateAt(store, service).errors, fails: true });
  const isExplained = !subject || store.hasDetails;
  const showsRequest = metric.isPercent && claim.key !== "no-request";
  // The workers only matter to a beginner once one is down, or none has room.
  const hasRooms = store.hasDetails || shown.some(({ node, state }) => !node || state === "ghost");
  // Pods that share the work evenly would all repeat one number.
  const isRepeat = (pod: KeyedPod) => !isExplained && shown.find((each) => usageOf(each) === usageOf(pod)) !== pod;
  const gaugeOf = (pod: KeyedPod) => (
    <Gauge
      key={pod.key}
      {...{ pod, top, metric }}
      usage={usageOf(pod)}
      isRepeat={isRepeat(pod)}
      isFailing={level === "bad"}
    />
  );
  const gaps = Array.from({ length: pods.length && missing }, (_, i) => (
    <div key={i} class={styles.column} data-missing>
      <div class={styles.gauge} />
      <MissingCube />
    </div>
  ));
  const spoken = shown.map((pod) => (usageOf(pod) === null ? statusWord(pod.state) : metric.format(usageOf(pod)!)));
  return (
    <Frame
      part="office"
      claim={claim.text}
      level={claim.level}
      spoken={`${metric.caption}: ${spoken.join(", ")}.`}
      lever={<Levers scaling={scaling} isLesson={!subject} hasSlider={words.includes("slider")} />}
    >
      <div
        class={styles.scene}
        data-rooms={hasRooms || undefined}
        data-failing={level === "bad" || undefined}
        style={{ "--app": color, "--columns": Math.max(1, shown.length + missing), "--target": metric.target / top }}
      >
        {autoscaler && <Formula scaling={scaling} metric={metric} isBrief={!isExplained} />}
        <Roads roads={roads} class={styles.shop}>
          {!showsRequest && <b class={styles.axis}>{metric.label}</b>}
          <div class={styles.street}>
            <Stop end="gate" class={styles.gate} />
            {service && (
              <Signpost name={signOf(nameOf(service))} names={[`service/${nameOf(service)}`]} class={styles.sign}>
                {trouble && <b data-level={level}>{trouble}</b>}
              </Signpost>
            )}
          </div>
          {hasRooms
            ? rooms.map((node) => {
                const here = shown.filter((pod) => pod.node === node);
                return (
                  <Room key={node} name={node || "Pending"} count={here.length} isOpen={!node}>
                    {here.map(gaugeOf)}
                  </Room>
                );
              })
            : shown.map(gaugeOf)}
          {hasRooms && gaps.length > 0 ? (
            <Room name="" count={missing} isOpen>
              {gaps}
            </Room>
          ) : (
            gaps
          )}
          {!pods.length && scaling.wanted > 0 && <Average scaling={scaling} metric={metric} top={top} />}
          {pods.length > shown.length && <b class={styles.more}>+{pods.length - shown.length}</b>}
          <div class={styles.lines}>
            {showsRequest && (
              <p data-line-of="request" style={{ bottom: percent(metric.full / top) }}>
                <span data-term="requests">
                  {isExplained ? t("100% of request") : t("{resource} request", { resource: metric.name })}
                </span>
              </p>
            )}
            {metric.target > 0 && (
              <p data-line-of="target" style={{ "--band": isExplained ? (2 * TOLERANCE * metric.target) / top : 0 }}>
                <span>
                  {t("target")} {metric.format(metric.target)}
                </span>
              </p>
            )}
          </div>
        </Roads>
        <Desk scaling={scaling} metric={metric} showsSpec={isExplained} />
      </div>
    </Frame>
  );
}

/** A worker, with the pods that it runs. One that `isOpen` has no building. */
function Room(props: { name: string; count: number; isOpen: boolean; children: ComponentChildren }): VNode {
  const isOff = useView().store.table("machine")[props.name]?.power === "off";
  return (
    <div
      class={styles.room}
      style={{ flexGrow: props.count + 0.3 }}
      data-open={props.isOpen || undefined}
      data-off={isOff || undefined}
    >
      <small>
        <span>{props.name}</span>
      </small>
      {props.children}
    </div>
  );
}

function Tube({ usage, top, text }: { usage: number | null; top: number; text: string }): VNode {
  return (
    <div class={styles.gauge} style={{ "--usage": Math.min(1, (usage ?? 0) / top) }}>
      <i />
      <b data-word={text.length > 5 || undefined}>{text}</b>
    </div>
  );
}

function Gauge(props: {
  pod: KeyedPod;
  usage: number | null;
  top: number;
  metric: Metric;
  isRepeat: boolean;
  isFailing: boolean;
}): VNode {
  const { store } = useView();
  const { pod, usage, top, metric } = props;
  const text =
    pod.state !== "ok" ? statusWord(pod.state) : usage === null ? "?" : props.isRepeat ? "" : metric.format(usage);
  const isOverTarget = metric.target > 0 && (usage ?? 0) > metric.target * (1 + TOLERANCE);
  const isBusy = isOverTarget || (pod.cpu > 0 && pod.cpu_now > pod.cpu);
  return (
    <div class={styles.column}>
      <Tube usage={usage} top={top} text={pod.node ? text : ""} />
      <PodCube
        pod={pod}
        load={!isBusy ? "serving" : props.isFailing ? "overloaded" : "busy"}
        names={[...namesOf(store, "Pod", pod.key), ...(pod.node ? [] : ["queue"])]}
        onSelect={undefined}
      >
        <Stop end={`aisle ${pod.key}`} class={styles.aisle} />
      </PodCube>
    </div>
  );
}

/** A large lab doesn't list its pods, so one gauge stands for all of them. */
function Average({ scaling, metric, top }: { scaling: Scaling; metric: Metric; top: number }): VNode {
  const usage = metric.sum && !metric.sum.trouble ? metric.fromSum(metric.sum.measured) : null;
  return (
    <Room name={t("average")} count={1} isOpen>
      <div class={styles.column}>
        <Tube usage={usage} top={top} text={usage === null ? "?" : metric.format(usage)} />
        <Cube count={scaling.wanted} />
      </div>
    </Room>
  );
}

/** A lesson has its traffic lever while a task highlights the customers. */
function Levers({ scaling, isLesson, hasSlider }: { scaling: Scaling; isLesson: boolean; hasSlider: boolean }): VNode {
  const view = useView();
  const { store, light } = view;
  const levers = useLevers();
  const lab = levers ?? (isLesson && (hasSlider || light.includes("users")) ? view.lab : null);
  const { route, rate, autoscaler } = scaling;
  const [lines, entrance] = [switchLines(scaling), entranceLine(store, scaling)];
  const metrics = [...(autoscaler?.live ?? []), ...(autoscaler?.sums ?? [])].map(({ metric }) => metric);
  const follows = (name: string) => metrics.length > 0 && metrics.every((metric) => metric === name);
  return (
    <div class={styles.levers} data-name="users">
      {route && lab ? (
        <TrafficLever
          store={store}
          route={route}
          label={t("Customers")}
          range={isLesson ? LESSON_RANGE : undefined}
          line={(text, place) => <Line place={place} text={text} />}
          send={(command, place) => lab.press(command, (lastPulled.value = place))}
        />
      ) : rate ? (
        <span>
          {t("Customers")} <b data-rate>{t("{n}/s", { n: Math.round(rate.rps / 1000) })}</b>
        </span>
      ) : (
        entrance && (
          <Lever label={t("Customers")} isMomentary choices={[{ label: t("Add an Ingress"), line: entrance }]} />
        )
      )}
      <Lever
        label={t("Autoscaler")}
        choices={[
          { label: t("Off"), line: lines.off, isOn: !autoscaler },
          { label: "CPU", line: lines.cpu, isOn: follows("cpu") },
          { label: t("Memory"), line: lines.memory, isOn: follows("memory") },
        ]}
      />
    </div>
  );
}
