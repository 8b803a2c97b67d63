// Everything that a caption can say. A claim has a key and parameters, so tests/narration can check it in any language.

import type { Reason } from "../../../core/rows.ts";
import { causeWord } from "../../../state/causes.js";
import { because, lasting, listed, many, number, span, t } from "../../../words.js";
import type { Target } from "../view.ts";

type Name = { name: string };
type Names = { names: string[] };
type Zone = { zone: string };
type Count = { n: number };
type Share = { n: number; all: number };
type Params = Record<string, string | number>;

const SENTENCES = {
  // Customers
  "requests-fail": ({ n, names, needs }: Count & Names & { needs: string }) =>
    !names.length
      ? t("{n}% of requests fail.", { n })
      : needs
        ? t("Without {needs}, {n}% of requests to {names} fail.", { n, needs, names: listed(names) })
        : n < 100
          ? t("{n}% of requests to {names} fail.", { n, names: listed(names) })
          : t("Every request to {names} fails.", { names: listed(names) }),
  "requests-slow": ({ names }: Names) => t("Some requests to {names} are slow.", { names: listed(names) }),
  unaffected: () => t("Customers aren’t affected right now."),
  "all-served": () => t("Every customer is served."),
  "apps-unaffected": () => t("The apps keep running."),

  // Apps that the lab doesn't know
  "customers-may-fail": () => t("Customers’ requests may be failing."),
  "app-may-fail": (params: Name) => t("{name} may be failing.", params),
  doubt: ({ reason }: { reason: Reason }) => because(reason).replaceAll("`", ""),
  guessed: ({ names }: Names) => t("That rests on the lab’s guesses about {names}.", { names: listed(names) }),
  "guessed-capacity": (params: Name & Count) =>
    t("That rests on a guess: {name} serves {n} requests per second per core.", params),

  // Why requests fail
  "only-pod": (params: Name & { app: string }) => t("{name} lost power, and it ran the only {app} pod.", params),
  "to-lost-ingress": (params: Name & Count) => t("{n}% of requests go to its ingress controller, and fail.", params),
  "ingress-silent": () => t("An ingress controller isn’t responding."),
  "health-check": () => t("The load balancer hasn’t noticed yet."),
  "no-ingress": () => t("No ingress controller is available, so requests can’t get in."),
  "only-proxy": (params: Name) => t("{name} lost power, and it ran the Gateway’s only proxy.", params),
  "proxy-down": () => t("The Gateway is missing a working proxy."),
  "stale-proxies": () => t("Envoy Gateway’s controller is down, so its proxies get no updates."),
  "no-listener": () => t("Nothing accepts connections at the address that customers use."),
  dns: () => t("CoreDNS isn’t responding."),
  "no-pods": (params: Name) => t("The {name} Service has no pods to send requests to.", params),
  "no-service": (params: Name) => t("The {name} Service doesn’t exist.", params),
  unready: (params: Name) => t("No {name} pod is ready.", params),
  unlisted: (params: Name) => t("{name} is running, but requests don’t reach it yet.", params),
  stopping: (params: Name) => t("One of {name}’s pods is shutting down, but still gets requests.", params),
  "not-listening": (params: Name) => t("One of {name}’s pods gets requests, but isn’t listening.", params),
  cable: (params: Name) => t("A network fault is blocking the way to {name}.", params),
  overloaded: ({ name, limit }: Name & { limit?: number }) =>
    limit
      ? t("{name} gets more requests than its {limit} CPU limit allows.", { name, limit: `${limit}m` })
      : t("{name} gets more requests than its pods can handle.", { name }),
  error: ({ name, cause }: Name & { cause: string }) =>
    name
      ? t("Requests to {name} fail: {cause}.", { name, cause: causeWord(cause) })
      : t("Requests are failing: {cause}.", { cause: causeWord(cause) }),
  "unknown-host": (params: Name) => t("{name} calls a name that DNS doesn’t know.", params),
  "survivors-overloaded": ({ isThrottled }: { isThrottled: boolean }) =>
    isThrottled ? t("The remaining pods hit their CPU limit.") : t("The remaining pods are overloaded."),
  problem({ reason, name }: Name & { reason: Reason; service: string }) {
    // These sentences are written for a place beside their object, so many don't name it.
    const text = because(reason).replaceAll("`", "");
    return text.split(/[\s,.]/).includes(name) ? text : `${name}: ${text}`;
  },

  // Lost workers
  off: (params: Name) => t("{name} lost power.", params),
  booting: (params: Name) => t("{name} is booting.", params),
  cut: (params: Name) => t("{name} is cut off, but still running.", params),
  stopped: (params: Name & { process: string }) => t("{process} stopped on {name}.", params),
  "zone-off": ({ zone }: Names & Zone) => t("Zone {zone} lost power.", { zone }),
  "workers-failed": ({ names }: Names) =>
    names.length > 2
      ? t("{n} workers have failed.", { n: number(names.length) })
      : t("{names} have failed.", { names: listed(names) }),
  "not-ready": (params: Name) => t("{name} is NotReady.", params),
  evicted: (params: Name) => t("Kubernetes gave up on {name}’s pods.", params),
  unnoticed: () => t("Kubernetes hasn’t noticed yet."),
  "partly-noticed": ({ n }: Names & Count) =>
    t("Kubernetes has marked {n} of these workers NotReady.", { n: number(n) }),
  "no-controller": () => t("Kubernetes can’t react right now."),
  waits: ({ names, ms }: Names & { ms: number }) =>
    many(
      "Kubernetes waits {wait} in case it comes back.",
      "Kubernetes waits {wait} in case they come back.",
      names.length,
      { wait: lasting(ms) },
    ),
  "partly-evicted": ({ n }: Names & Count) =>
    t("Kubernetes gives up on one worker at a time: {n} so far.", { n: number(n) }),
  "too-many": () => t("So many nodes are down that Kubernetes holds off replacing their pods."),
  tolerated: () => t("The pods tolerate that without a time limit, so Kubernetes keeps waiting."),
  deleted: () => t("Its Node was deleted, so Kubernetes removes its pods in about a minute."),
  unregistered: (params: Name) => t("{name} is no longer in the cluster.", params),
  "do-not-fit": ({ n }: Count) =>
    many("{n} new pod doesn’t fit on any worker.", "{n} new pods don’t fit on any worker.", n),
  "awaits-zone": ({ n, zone }: Count & Zone) =>
    many(
      "A spread rule keeps {n} new pod waiting for zone {zone}.",
      "A spread rule keeps {n} new pods waiting for zone {zone}.",
      n,
      { zone },
    ),
  "in-one-zone": ({ names, zone }: Names & Zone) =>
    t("Every pod of {names} is now in zone {zone}.", { names: listed(names), zone }),
  "stay-in-zone": ({ names, zone, back }: Names & Zone & { back: string }) =>
    t("Zone {back} is back, but every pod of {names} stays in zone {zone}.", { names: listed(names), zone, back }),
  "not-replaced": (params: Name & { node: string }) =>
    t("{name} isn’t replaced until {node} confirms that it has stopped.", params),
  recovered: ({ n, ms }: Count & { ms: number }) =>
    n
      ? many(
          "The apps have recovered. {n} request failed in {span}.",
          "The apps have recovered. {n} requests failed in {span}.",
          n,
          { span: span(ms) },
        )
      : t("The apps recovered in {span}, and no requests failed.", { span: span(ms) }),
  "others-served": () => t("Other pods took over. Can you find a failure that hurts?"),
  unpreventable: () =>
    t("No app setting helps when an ingress controller dies. Can you find a failure that you could prevent?"),
  "no-owner": (params: Name) => t("The {name} pod has no owner, so nothing replaces it.", params),
  "pods-stay": (params: Name) => t("The new pods stay where they are, even if {name} returns.", params),

  // The control plane
  "plane-down": () => t("The control plane is down, so nothing can change."),
  "too-few-voters": ({ n, all }: Share) =>
    t("Only {up} of {all} control plane nodes can vote, so nothing can change.", { up: n, all }),
  split: (params: { quorum: number }) => t("The control plane is split, and no side has {quorum} nodes.", params),
  "cannot-save": () => t("The control plane can’t save changes."),
  "needs-majority": () => t("Changes need a majority."),
  "power-on": ({ n, names }: Count & Names) =>
    n === 1 && names.length <= 2
      ? t("Power on {names}.", { names: names[1] ? t("{a} or {b}", { a: names[0], b: names[1] }) : names[0] })
      : t("Power on {n} of these: {names}.", { n, names: names.join(", ") }),
  "nothing-replaces": ({ names }: Names) => t("Nothing replaces the pods on {name}.", { name: listed(names) }),
  "pods-keep-running": () => t("Pods keep running."),
  election: () => t("The etcd leader is gone, so the others hold an election."),
  silence: () => t("The first node whose timer runs out asks for votes."),
  requests: ({ names }: Names) =>
    many("{names} noticed first, and asks for votes.", "{names} each ask for votes.", names.length, {
      names: listed(names),
    }),
  replies: (params: { quorum: number }) => t("It takes {quorum} votes to win.", params),
  result: () => t("Nobody got a majority, so the timers start again."),
  won: (params: Name & Share) => t("{name} won the election with {n} of {all} votes.", params),
  "can-save": () => t("Changes can be saved again."),
  "works-with": ({ n, all }: Share) => t("The control plane works with {up} of {all} nodes.", { up: n, all }),
  "plane-cable": () => t("Some control plane nodes can’t reach each other."),
  spare: ({ n }: Count) =>
    n ? t("It can lose {spare} more.", { spare: n }) : t("One more failure could block all changes."),

  // Pods and workloads
  pending: ({ n }: Count) => many("{n} pod is Pending.", "{n} pods are Pending.", n),
  "app-pending": (params: Name) => t("{name} is waiting for a worker.", params),
  "no-room": ({ n, amount }: Count & { amount: string }) =>
    many(
      "{n} pod is Pending, because no available worker has {amount} unreserved.",
      "{n} pods are Pending, because no available worker has {amount} unreserved.",
      n,
      { amount },
    ),
  "drain-blocked": (params: Name) => t("The drain of {name} is stuck.", params),
  "no-scheduler": () => t("No scheduler is running to place pods."),
  "select-pending": () => t("Select a waiting pod to see why each worker rejects it."),
  "too-big": () => t("It’s bigger than any worker, so more workers won’t help."),
  "worker-booting": () => t("A worker is booting."),
  "power-on-worker": (params: Name) => t("Power on {name}, or scale down.", params),
  uncordon: (params: Name) => t("Uncordon {name}, or scale down.", params),
  "add-worker": () => t("Add a worker, or scale down."),
  scheduling: () => t("Kubernetes picks a worker for each new pod."),
  starting: () => t("New pods get requests once they’re ready."),
  "pull-fails": (params: Name & { image: string }) => t("{name} can’t download the image {image}.", params),
  "keeps-failing": (params: Name & { status: string }) => t("{name} keeps failing with {status}.", params),
  "out-of-memory": (params: Name) => t("{name} keeps running out of memory and getting OOMKilled.", params),
  "delete-to-replace": (params: Name) =>
    t("{name} still has the old image. Its StatefulSet won’t replace it until you delete the pod.", params),
  "old-pods-stay": () => t("The rollout is stuck, so the remaining old pods stay."),
  undo: (params: { command: string }) => t("The rollout is stuck. To go back, run {command}.", params),
  "undo-release": (params: { command: string }) =>
    t("The rollout is stuck. To find a revision to roll back to, run {command}.", params),
  "kubelet-retries": () => t("Kubernetes keeps retrying, with longer and longer pauses."),
  "rollout-stuck": (params: Name) => t("The rollout of {name} is stuck.", params),
  "rollout-paused": (params: Name) => t("The rollout of {name} is paused.", params),
  "pod-status": (params: Name & { status: string }) => t("The {name} pod’s status is {status}.", params),
  "new-version": (params: Params) => t("{name} is moving from {old} to {version}.", params),
  "rolling-out": (params: Params) => t("{name} is rolling out a change. Old pods left: {old}.", params),
  "old-pods-wait": () => t("An old pod stops only when enough others are ready."),
  "rolled-out": (params: Params) => t("The rollout has finished: every {name} pod runs {version}.", params),
  autoscaled: (params: Name & Count) => t("The autoscaler has scaled {name} to {n}.", params),
  "autoscaler-saw": ({ metric, ...params }: Record<"metric" | "used" | "target", string>) =>
    t("It saw {metric} at {used}, with a target of {target}.", {
      ...params,
      metric: { cpu: "CPU", memory: t("memory") }[metric] ?? metric,
    }),
  "running-in": ({ name, n }: Name & Count) =>
    many("{name} is running in {n} pod.", "{name} is running in {n} pods.", n, { name }),
  "pods-ready": ({ name, n, all }: Name & Share) =>
    t("{name} has {n} of {all} pods ready.", { name, n: number(n), all: number(all) }),
  "no-apps": () => t("The cluster is ready, but runs no apps yet."),
  "workers-run": ({ n, names }: Count & Names) =>
    many("One worker runs {names}.", "{n} workers run {names}.", n, { names: listed(names) }),
  healthy: () => t("All apps are healthy."),
  "select-worker": () => t("Select a worker to see its pods."),
  cubes: () => t("Each cube is a pod: a box that runs an app’s containers."),
  "try-power-off": () => t("Each cube is a pod: a box that runs containers. Try powering off a worker."),
};

type Sentences = typeof SENTENCES;

export interface Claim {
  key: keyof Sentences;
  params?: object;
  text: string;
}

export function claim<Key extends keyof Sentences>(
  key: Key,
  ...[params]: [...Parameters<Sentences[Key]>, evidence?: Names]
): Claim {
  return { key, params, text: (SENTENCES[key] as (params?: object) => string)(params) };
}

/** What the caption has to say about one subject. Only failing requests make it red. */
export interface Report {
  level: "" | "ok" | "warn";
  happened: Claim[];
  /** What comes next, which a lesson or a presenter may hide. */
  next?: Claim[];
  /** Follows the headline when nothing comes next. By default, it says that customers are fine, if they are. */
  otherwise?: Claim[];
  /** What Why? explains, if not the latest event. */
  subject?: Target;
  /** The story that Why? tells, if not its subject's. */
  about?: "outage" | "control-plane";
}
