// The caption while requests fail: the engine's worst harm, its cause, and what comes next.

import { quorumOf } from "../../../core/quorum.ts";
import type { HarmRow } from "../../../core/fact-rows.ts";
import type { Tables } from "../../../core/rows.ts";
import { RATE_MIN } from "../../../words.js";
import { problemOfApp } from "../model/pods.ts";
import { percent } from "../model/traffic.ts";
import { failingPod, newPods, pendingPods, problemReport } from "./apps.ts";
import { type Claim, claim, type Report } from "./claims.ts";
import { failingRate, failingRequests, nameOf, perSecond } from "./customers.ts";
import { wayToQuorum } from "./plane.ts";
import { describeLoss, reactionTo } from "./workers.ts";

type Story = Omit<Report, "level">;

const rateOf = ({ failed }: HarmRow): number => perSecond(Object.values(failed));

const isDependency = (store: Tables, { service, failed }: HarmRow): boolean =>
  Boolean(service) &&
  Object.keys(failed).every(
    (name) => ![store.table("route")[name].service, store.table("route")[name].canary].includes(service),
  );

const whoIsHurt = (store: Tables, harm: HarmRow): Claim =>
  failingRequests(store, Object.keys(harm.failed), isDependency(store, harm) ? nameOf(harm.service) : "");

export function worstHarm(store: Tables): Report | undefined {
  if (failingRate(store) < RATE_MIN) return undefined;
  const [harm] = Object.values(store.table("harm")).sort((a, b) => rateOf(b) - rateOf(a));
  const story = harm
    ? (aboutCluster(store, harm) ?? aboutService(store, harm))
    : { happened: [failingRequests(store)] };
  // The load balancer is outside the cluster, so it needs no quorum.
  const isStuck = quorumOf(store).all > 0 && !quorumOf(store).has && harm?.cause !== "ingress";
  return {
    level: "warn",
    about: "outage",
    ...story,
    ...(isStuck && { next: [claim("cannot-save"), ...wayToQuorum(store)] }),
  };
}

function aboutCluster(store: Tables, harm: HarmRow): Story | undefined {
  const { cause, nodes, only, service } = harm;
  const [name] = nodes;
  const hurt = whoIsHurt(store, harm);
  const [loss, next] = name ? [[describeLoss(store, nodes)], reactionTo(store, nodes, harm.apps)] : [[], []];
  if (cause === "no-controller" || cause === "no-listener")
    return { next, happened: [claim(cause === "no-listener" ? cause : "stale-proxies"), failingRequests(store)] };
  if (harm.proxy) {
    const isOnlyProxy = only && loss[0]?.key === "off";
    const failure = isOnlyProxy ? [claim("only-proxy", { name })] : [...loss, claim("proxy-down")];
    return { next, happened: [...failure, failingRequests(store)] };
  }
  switch (cause) {
    case "node": {
      const isOnlyPod = only && loss[0].key === "off";
      const overload = harm.overloaded ? [claim("survivors-overloaded", { isThrottled: Boolean(harm.cpu_limit) })] : [];
      const happened = isOnlyPod ? [claim("only-pod", { name, app: nameOf(service) })] : [...loss, ...overload];
      return { next, happened: isOnlyPod && !isDependency(store, harm) ? happened : [...happened, hurt] };
    }
    case "ingress": {
      const n = percent(rateOf(harm), perSecond(Object.values(store.table("route")).map(({ rps }) => rps)));
      const happened =
        name && only ? [claim("to-lost-ingress", { name, n })] : [claim("ingress-silent"), failingRequests(store)];
      return { happened: [...loss, ...happened], next: [claim("health-check")] };
    }
    case "no-ingress":
      return { next, happened: [...loss, claim("no-ingress")] };
    case "dns":
      return { next, happened: [...loss, claim("dns"), hurt] };
    default:
      return undefined;
  }
}

function aboutService(store: Tables, harm: HarmRow): Story {
  const [name, pod] = [nameOf(harm.service), store.table("pod")[harm.pods[0]]];
  const hurt = whoIsHurt(store, harm);
  const subject = pod && { kind: "Pod", key: harm.pods[0] };
  const { cause, apps = [] } = harm;
  if (cause === "failing" && pod && pod.status !== "Running") {
    const report = failingPod(store, pod);
    return { ...report, happened: [...report.happened, hurt] };
  }
  if (cause === "pending") {
    const next = (pod && pendingPods(store, [pod])?.next) ?? newPods(store, apps);
    return { subject, next, happened: [claim("app-pending", { name }), hurt] };
  }
  if (cause === "overloaded") return { subject, happened: [claim(cause, { name, limit: harm.cpu_limit }), hurt] };
  if (cause === "stopping" || cause === "cable") return { subject, happened: [claim(cause, { name }), hurt] };
  // A problem names the field at fault.
  const problem =
    Object.values(store.table("problem")).find(
      ({ level, service, at }) => level === "bad" && (harm.service ? service === harm.service : at === "source"),
    ) ?? apps.flatMap((app) => problemOfApp(store, app) ?? [])[0];
  if (problem) return { ...problemReport(problem), otherwise: [hurt] };
  switch (cause) {
    case "failing":
    case "unready":
      return { subject, happened: [claim("unready", { name }), hurt], next: newPods(store, apps) };
    case "no-pods":
    case "no-service":
    case "unknown-host":
    case "unlisted":
    case "not-listening":
      return { subject, happened: [claim(cause, { name }), hurt] };
    default:
      return { happened: [claim("error", { name, cause })], otherwise: [hurt] };
  }
}
