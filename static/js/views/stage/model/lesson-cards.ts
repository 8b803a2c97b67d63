// The control plane's cards that each explain one thing in a lesson: a timer or the workers' cost.

import { countFailures } from "../../../cluster/failures.ts";
import { namesOf } from "../../../cluster/inventory.ts";
import { nameSuffix } from "../../../cluster/status.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { between, lasting, number, span, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { byAge } from "./pods.ts";
import { type Card, present, type Span } from "./scene.ts";
import { progress, type Timer, timersOf, tolerationMs } from "./timers.ts";
import { followedNode } from "./workers.ts";

/** An example price for a small cloud machine. */
const WORKER_DOLLARS_PER_MONTH = 70;

const title = (text: string, term?: string): Span => ({ text, look: "title", term });
const podsOf = (store: Tables, app?: string): PodRow[] =>
  Object.values(store.table("pod")).filter((pod) => pod.app === app);

export function lessonCards(view: View): Card[] {
  return present<Card>(
    ...(has(view, "timers") ? timerCards(view) : []),
    has(view, "timers") && !has(view, "follow") && replacementCard(view),
    ...(has(view, "cost") ? costCards(view.store) : []),
  );
}

/** Unless the learner knows it already, the second timer stays a question mark until it starts. */
function timerCards(view: View): Card[] {
  const { store } = view;
  const { name, pod } = followedNode(view);
  if (!name) return [];
  const [detection, eviction] = timersOf(store, name, pod);
  const waitMs = tolerationMs(store, pod);
  const card = (
    key: string,
    timer: Timer,
    heading: string,
    note: string,
    words: { idle: string; running: (left: string) => string; waiting: string; done: string },
  ): Card => {
    const level = ({ idle: "", waiting: "warn", running: "warn", done: "bad" } as const)[timer.stage];
    const text =
      timer.stage === "running" ? (now: number) => words.running(span(between(now, timer.due))) : words[timer.stage];
    return {
      key,
      names: ["timers", "heartbeats"],
      look: "timer",
      level,
      gauge: (now) => progress(timer, now),
      lines: [[title(heading), { text: note }], [{ text, level }]],
    };
  };
  const givesUp = (left: string) => t("Gives up in {span}", { span: left });
  return [
    card("detection", detection, t("1. Wait for a heartbeat"), t("from {node}", { node: name }), {
      idle: t("Ready"),
      waiting: t("Not started"),
      running: (left) => t("NotReady in {span}", { span: left }),
      done: t("Marked NotReady"),
    }),
    eviction.stage === "idle" && !pod && !has(view, "known")
      ? { key: "eviction", names: ["timers"], look: "vacant", lines: [[{ text: t("2. Then what?") }]] }
      : card("eviction", eviction, t("2. Wait for the node"), t("for up to {span}", { span: lasting(waitMs) }), {
          idle: t("Not counting"),
          waiting: /^(queued)?$/.test(store.table("lost")[name]?.stalled) ? givesUp(span(waitMs)) : t("Not counting"),
          running: givesUp,
          done: t("Pods evicted"),
        }),
  ];
}

/** Compare an evicted pod with the pod that replaces it, once that has an IP address. */
function replacementCard({ store, setup }: View): Card | undefined {
  const pods = podsOf(store, setup.subject).sort(byAge);
  const [old, fresh] = [pods.find((pod) => pod.deleting !== null), pods.findLast((pod) => pod.deleting === null)];
  const line = (heading: string, { app, name, ip, node }: PodRow): Span[] => [
    title(heading),
    ...[`${app}-…-${nameSuffix(name)}`, ip].map((text): Span => ({ text, look: "code" })),
    { text: node },
  ];
  return old && fresh?.ip
    ? { key: "replacement", lines: [line(t("Old pod"), old), line(t("New pod"), fresh)] }
    : undefined;
}

function costCards(store: Tables): Card[] {
  const { length: workers } = namesOf(store).workers;
  const price = t("${n} a month", { n: number(workers * WORKER_DOLLARS_PER_MONTH) });
  return [
    {
      key: "cost",
      names: ["cost"],
      lines: [
        [title(t("Node autoscaler"), "node-autoscaler")],
        [{ text: `${workers} × $${WORKER_DOLLARS_PER_MONTH} = ${price}` }],
      ],
    },
    { key: "lost", lines: [[title(t("Failed so far"))], [{ text: (now) => number(countFailures(store, now)) }]] },
  ];
}
