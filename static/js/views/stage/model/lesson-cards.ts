// The control plane's cards that each explain one thing in a lesson: a controller's decision, a timer or the workers' cost.

import { countFailures } from "../../../cluster/failures.ts";
import { namesOf } from "../../../cluster/inventory.ts";
import { nameSuffix } from "../../../cluster/status.ts";
import type { AppRow } from "../../../core/app-rows.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { between, lasting, many, number, span, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { activeGroups, latestDecision, rolloutActions } from "./deployment-history.ts";
import { byAge, imageTag, isFinished } from "./pods.ts";
import { type Card, present, type Span } from "./scene.ts";
import { progress, type Timer, timersOf, tolerationMs } from "./timers.ts";
import { followedNode } from "./workers.ts";

const ROLLOUT_STEPS_MAX = 8;
/** An example price for a small cloud machine. */
const WORKER_DOLLARS_PER_MONTH = 70;

const title = (text: string, term?: string): Span => ({ text, look: "title", term });
const podsOf = (store: Tables, app?: string): PodRow[] =>
  Object.values(store.table("pod")).filter((pod) => pod.app === app);
const isActive = (pod: PodRow): boolean => Boolean(pod.owner) && pod.deleting === null && !isFinished(pod);

export function lessonCards(view: View): Card[] {
  const app = view.store.table("app")[`default/Deployment/${view.setup.subject}`];
  return present<Card>(
    app && has(view, "controller") && controllerCard(view, app),
    ...(app && has(view, "replicasets")
      ? app.groups.toReversed().map((group) => replicaSetCard(view.store, app, group))
      : []),
    app && has(view, "rollout") && rolloutCard(view.store, app),
    ...(has(view, "timers") ? timerCards(view) : []),
    has(view, "timers") && !has(view, "follow") && replacementCard(view),
    ...(has(view, "cost") ? costCards(view.store) : []),
  );
}

/** The controller explains the outcome, so its steps stay hidden while a question is open. */
function controllerCard(view: View, app: AppRow): Card {
  const { store, explains } = view;
  const card = { key: "controller", names: ["controller"] };
  const heading = title(t("Controller"), "controller");
  if (store.table("office")["kube-controller-manager"]?.lost !== false)
    return { ...card, level: "bad", lines: [[heading], [{ text: `✕ ${t("stopped")}`, level: "bad" }]] };
  if (!explains) return { ...card, look: "vacant", lines: [[{ text: "?" }]] };
  const decision = latestDecision(store, app, store.readAt);
  const counted = podsOf(store, app.name).filter(isActive).length;
  const what =
    decision &&
    (decision.pods.length > 1 || !has(view, "suffixes")
      ? many("{n} pod", "{n} pods", decision.pods.length)
      : nameSuffix(decision.pods[0]));
  const outcome = !what
    ? counted === app.wanted
      ? t("nothing to do")
      : t("waiting")
    : decision.verb === "created"
      ? t("created {what}", { what })
      : t("deleted {what}", { what });
  // During a rollout, each decision is about one version.
  const group = activeGroups(app).length > 1 && app.groups.find(({ name }) => name === decision?.replicaset);
  const steps = [
    t("wants {n}", { n: decision?.wanted ?? app.wanted }),
    t("counted {n}", { n: decision?.counted ?? counted }),
    outcome,
  ];
  return {
    ...card,
    lines: [
      present(heading, group && { text: imageTag(group.image), look: "code" }),
      [{ text: steps.join(" → "), level: decision ? "ok" : "" }],
    ],
  };
}

function replicaSetCard(store: Tables, app: AppRow, group: AppRow["groups"][number]): Card {
  const pods = podsOf(store, app.name).filter((pod) => pod.owner === `ReplicaSet/${group.name}` && isActive(pod));
  const failure = pods.find((pod) => pod.state === "bad")?.status;
  const count = t("wants {wanted}, has {count} ready", {
    wanted: group.wanted,
    count: pods.filter((pod) => pod.ready).length,
  });
  return {
    key: group.name,
    names: ["replicasets"],
    target: { kind: "ReplicaSet", key: `${app.ns}/${group.name}` },
    level: failure ? "bad" : "",
    lines: [
      [{ text: "ReplicaSet", term: "replicaset" }, title(imageTag(group.image))],
      present<Span>({ text: count }, failure && { text: failure, level: "bad" }),
    ],
  };
}

function rolloutCard(store: Tables, app: AppRow): Card {
  const steps = rolloutActions(store, app)
    .slice(0, ROLLOUT_STEPS_MAX)
    .map(({ verb, isNew }, i): Span => ({
      text: `${i + 1}. ${verb === "created" ? "+" : "−"} ${isNew ? t("new pod") : t("old pod")}`,
      look: verb === "created" ? "pill" : "standby",
    }));
  return {
    key: "rollout",
    names: ["rollout"],
    look: steps.length ? undefined : "vacant",
    lines: [[title(t("Rollout"), "rollout")], steps.length ? steps : [{ text: t("Not started") }]],
  };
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
