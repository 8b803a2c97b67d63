// What the caption says about lost workers, from the fault to the recovery.

import { namesOf } from "../../../cluster/inventory.ts";
import { wholeSeconds } from "../../../core/clock.ts";
import type { LostRow } from "../../../core/fact-rows.ts";
import type { Tables } from "../../../core/rows.ts";
import { present } from "../model/scene.ts";
import { replacements } from "./apps.ts";
import { type Claim, claim, type Report } from "./claims.ts";
import { reassurance, slowRequests } from "./customers.ts";

/** How long a recovery stays news once its workers are back, in lab time. */
const NEWS_MS = 120_000;
/** Pods that a zone's outage has left in one place stay news for longer, because the next outage would take them all. */
const ZONE_NEWS_MS = 600_000;
const NAMED_APPS_MAX = 3;

const lostWorkers = (store: Tables, isWanted: (row: LostRow) => boolean): string[] =>
  namesOf(store).workers.filter((name) => store.table("lost")[name] && isWanted(store.table("lost")[name]));

/** Return all the lost workers of a zone that has lost power, if some workers are in one. */
function widenToZone(store: Tables, names: string[]): string[] | undefined {
  const machines = store.table("machine");
  const zone = namesOf(store).workers.filter((name) => machines[name].zone === machines[names[0]].zone);
  const isOff = Object.values(machines).every((each) => each.zone !== machines[names[0]].zone || each.power === "off");
  return zone.length > 1 && isOff && names.every((name) => zone.includes(name)) ? zone : undefined;
}

/** A count of failed workers includes those that hurt nobody, or it would rise and fall while none recovers. */
const widenToAll = (store: Tables, names: string[]): string[] =>
  names.length > 1 ? [...new Set([...lostWorkers(store, ({ fault }) => fault !== "booting"), ...names])] : names;

export function describeLoss(store: Tables, names: string[], tellsFault = false): Claim {
  const [name, zone] = [names[0], widenToZone(store, names)];
  if (zone) return claim("zone-off", { zone: store.table("machine")[name].zone, names: zone });
  if (names.length > 1) return claim("workers-failed", { names: widenToAll(store, names) });
  const { fault, phase } = store.table("lost")[name];
  if (!tellsFault && fault !== "booting" && store.table("node")[name]) {
    if (phase === "waiting") return claim("not-ready", { name });
    if (phase === "evicted") return claim("evicted", { name });
  }
  const isProcess = fault === "kubelet" || fault === "container-runtime";
  return isProcess ? claim("stopped", { name, process: fault }) : claim(fault, { name });
}

/** Say what Kubernetes is doing about some lost workers. It has to be true of all of them. */
export function reactionTo(store: Tables, workers: string[], apps?: string[]): Claim[] {
  const names = widenToZone(store, workers) ?? widenToAll(store, workers);
  const rows = names.map((name) => store.table("lost")[name]);
  const inPhase = (phase: LostRow["phase"]) => rows.filter((row) => row.phase === phase);
  const [unnoticed, waiting, evicted] = [inPhase("unnoticed"), inPhase("waiting"), inPhase("evicted")];
  if (rows.some(({ fault }) => fault === "booting")) return names.length > 1 ? [claim("worker-booting")] : [];
  if (rows.some(({ stalled }) => stalled === "no-controller")) return [claim("no-controller")];
  // A deleted Node is neither marked NotReady nor waited for, so no sentence fits both kinds.
  const listed = names.filter((name) => store.table("node")[name]).length;
  if (listed && listed < names.length && unnoticed.length + waiting.length) return [];
  if (unnoticed.length === rows.length) return [claim("unnoticed", { names })];
  if (unnoticed.length) return [claim("partly-noticed", { names, n: rows.length - unnoticed.length })];
  // Apps can have different tolerations, and the wait that matters is that of the ones that are hurt.
  const waits = waiting.flatMap(({ tolerations, toleration }) =>
    apps?.every(Boolean) && tolerations
      ? apps.filter((app) => app in tolerations).map((app) => tolerations[app])
      : [toleration],
  );
  if (!waits.length) {
    const short = Object.entries(store.table("workload")).filter(
      ([, { ready, wanted, system }]) => ready < wanted && !system,
    );
    return replacements(store, apps ?? short.map(([key]) => key));
  }
  const counting = waiting.find(({ stalled }) => !stalled || stalled === "queued");
  if (counting && evicted.length) return [claim("partly-evicted", { names, n: evicted.length })];
  const ms = Math.min(...waits.map((each) => each ?? Infinity));
  if (counting) return [ms < Infinity ? claim("waits", { names, ms }) : claim("tolerated", { names })];
  const [{ stalled }] = waiting;
  return stalled && stalled !== "queued" ? [claim(stalled, { names })] : [];
}

function lossReport(store: Tables, names: string[]): Report | undefined {
  if (!names.length) return undefined;
  const effect = slowRequests(store, names)?.happened ?? reassurance(store, true);
  return {
    level: "warn",
    about: "outage",
    happened: [describeLoss(store, names), ...effect],
    next: reactionTo(store, names),
    otherwise: [],
  };
}

/** Report the workers that Kubernetes hasn't given up on. */
export const awaitedWorkers = (store: Tables): Report | undefined =>
  lossReport(
    store,
    lostWorkers(store, ({ recovered, phase }) => !recovered && (phase === "unnoticed" || phase === "waiting")),
  );

/** Report a worker that still runs pods, although its Node was deleted. */
export function unregisteredWorker(store: Tables): Report | undefined {
  const name = Object.values(store.table("pod")).find(
    ({ node, runs, system }) => runs && !system && !store.table("node")[node],
  )?.node;
  return name ? { level: "warn", happened: [claim("unregistered", { name })], next: [claim("deleted")] } : undefined;
}

export const evictedWorkers = (store: Tables): Report | undefined =>
  lossReport(
    store,
    lostWorkers(store, ({ recovered }) => !recovered),
  );

/** Say where the pods are, if a zone's outage has left some apps in one other zone. */
function whereTheyEndedUp(store: Tables): Claim[] {
  const [machines, { workers }] = [store.table("machine"), namesOf(store)];
  const nodes = Object.values(store.table("outage")).at(-1)?.nodes ?? [];
  const back = machines[nodes[0]]?.zone;
  const hit = workers.filter((name) => machines[name].zone === back);
  if (hit.length < 2 || !hit.every((name) => nodes.includes(name))) return [];
  const pods = Object.values(store.table("pod")).filter((pod) => !pod.system && pod.deleting === null);
  const apps = Object.entries(store.table("workload")).flatMap(([key, { name }]) => {
    const [zone, ...others] = new Set(
      pods.filter((pod) => pod.workload === key).map((pod) => machines[pod.node]?.zone),
    );
    return zone && zone !== back && !others.length ? [{ name, zone }] : [];
  });
  if (!apps.length) return [];
  const [{ zone }] = apps;
  const names = apps.flatMap((app) => (app.zone === zone ? app.name : [])).slice(0, NAMED_APPS_MAX);
  const isBack = hit.every((name) => machines[name].power === "on" && !store.table("lost")[name]);
  return [isBack ? claim("stay-in-zone", { names, zone, back }) : claim("in-one-zone", { names, zone })];
}

/** Report what the latest outage cost, or else the nodes that are still lost. */
export function aftermath(store: Tables, now: number, needsWorker: boolean, suggests: boolean): Report | undefined {
  const lost = Object.keys(store.table("lost")).filter((name) => store.table("lost")[name].fault !== "booting");
  const outage = Object.values(store.table("outage")).at(-1);
  const name = outage?.nodes.find((each) => lost.includes(each));
  const isNews =
    outage?.end && (name || now - outage.end <= NEWS_MS) && (outage.nodes.length || (outage.failed && !needsWorker));
  // An outage also ends if its customers stop coming, but that's no recovery.
  if (!isNews || Object.keys(outage.hurt).some((route) => route && !store.table("route")[route]?.rps)) {
    const workers = lostWorkers(store, ({ fault }) => fault !== "booting");
    const names = workers.length ? workers : lost.slice(0, 1);
    if (names.length) return { level: "warn", happened: [describeLoss(store, names, true)] };
    const happened = outage?.end && now - outage.end <= ZONE_NEWS_MS ? whereTheyEndedUp(store) : [];
    return happened.length ? { level: "ok", happened, otherwise: [] } : undefined;
  }
  const bare = Object.values(store.table("pod")).find(
    (pod) => outage.nodes.includes(pod.node) && !pod.owner && !pod.system && pod.deleting !== null,
  );
  const ms = Math.max(1_000, wholeSeconds(outage.failed ? outage.failing_ms : outage.end! - outage.start));
  const wereEvicted = name && store.table("lost")[name].phase === "evicted";
  const hasCustomers = Object.values(store.table("route")).some(({ rps }) => rps);
  const suggestion =
    suggests &&
    wereEvicted &&
    hasCustomers &&
    outage.preventable === false &&
    claim(outage.failed ? "unpreventable" : "others-served");
  return {
    level: "ok",
    about: "outage",
    happened: [claim("recovered", { n: outage.failed, ms }), ...whereTheyEndedUp(store)],
    next: present(
      bare && claim("no-owner", { name: bare.name }),
      suggestion,
      wereEvicted && claim("pods-stay", { name }),
    ).slice(0, 1),
    otherwise: [],
  };
}
