// Says in plain words what a line has shown: the first thing that's wrong, or else that all is well.

import { listed, many, t } from "../../../words.js";
import type { Level, Span } from "../../../views/stage/model/scene.ts";
import * as read from "../readings.ts";
import type { Line } from "../types.ts";
import { appOf, isSystem, stateOf } from "./rows.ts";
import { Sight, type Sighting } from "./sight.ts";

/** A reboot restarts every pod on its machine once. */
const USUAL_RESTARTS = 1;

/** What's wrong with an object: a word for its badge, and a sentence. */
export interface Trouble {
  level: Level;
  badge: string;
  sentence: string;
  term?: string;
}

const trouble = (level: Level, badge: string, sentence: string, term?: string): Trouble => ({
  level,
  badge,
  sentence,
  term,
});

function troubleOfPod(pod: Sighting): Trouble | undefined {
  const { status = "", restarts = 0 } = pod;
  const params = { app: appOf(pod), status };
  if (/ImagePull/.test(status)) return trouble("bad", t("no image"), t("A {app} pod can’t get its image.", params));
  if (/^(CrashLoopBackOff|Error)$/.test(status))
    return trouble("bad", t("Keeps exiting"), t("A {app} pod keeps exiting.", params));
  if (status === "OOMKilled") return trouble("bad", t("out of memory"), t("A {app} pod ran out of memory.", params));
  switch (stateOf(pod)) {
    case "bad":
      return trouble("bad", status, t("A {app} pod isn’t running ({status}).", params));
    case "unready":
      return trouble("warn", t("not ready"), t("A {app} pod is running, but isn’t ready for requests.", params));
    case "pend":
      return trouble("warn", t("waiting"), t("A {app} pod is still waiting for a worker.", params));
    case "start":
      return trouble("warn", t("starting"), t("A {app} pod hasn’t started yet.", params));
    case "gone":
      return trouble("warn", t("stopping"), t("A {app} pod is being deleted.", params));
    default:
      if (restarts <= USUAL_RESTARTS) return undefined;
      return trouble(
        "warn",
        many("{n} restart", "{n} restarts", restarts),
        t("A {app} pod has restarted {n} times.", { ...params, n: restarts }),
      );
  }
}

function troubleOfWorkload({ name, ready, wanted }: Sighting): Trouble | undefined {
  if (wanted === 0) return trouble("warn", t("wants no pods"), t("{name} is set to run no pods.", { name }));
  if (ready === undefined || wanted === undefined || ready >= wanted) return undefined;
  const params = { name, ready, wanted };
  return trouble(
    ready ? "warn" : "bad",
    t("{ready} of {wanted} ready", params),
    t("{name} has {ready} of its {wanted} pods ready.", params),
  );
}

function troubleOfNode({ name, status, is_disk_full: isFull, is_cordoned: isCordoned }: Sighting): Trouble | undefined {
  if (status === "NotReady") return trouble("bad", status, t("{name} isn’t healthy (NotReady).", { name }), "notready");
  if (isFull) return trouble("warn", t("Low on disk space"), t("{name} is low on disk space.", { name }));
  return isCordoned ? trouble("warn", t("cordoned"), t("{name} takes no new pods.", { name }), "cordon") : undefined;
}

function troubleOfMachine({ name, is_reachable: isReachable, stopped = [] }: Sighting): Trouble | undefined {
  if (isReachable === false) return trouble("bad", t("unreachable"), t("{name} doesn’t respond at all.", { name }));
  const params = { name, process: stopped[0] };
  return stopped.length
    ? trouble("bad", t("{process} stopped", params), t("{process} isn’t running on {name}.", params))
    : undefined;
}

const TROUBLES: Record<string, (each: Sighting) => Trouble | undefined> = {
  Machine: troubleOfMachine,
  Node: troubleOfNode,
  Pod: troubleOfPod,
  Service: ({ name, endpoints }) =>
    endpoints === 0
      ? trouble("bad", t("no ready pods"), t("The name {name} leads to no pod.", { name }), "endpoint")
      : undefined,
  Deployment: troubleOfWorkload,
  StatefulSet: troubleOfWorkload,
};

export const troubleOf = (each: Sighting): Trouble | undefined => TROUBLES[each.kind]?.(each);

/** Return a sentence about objects that have no trouble, as far as their facts go. */
function describeHealth(sight: Sight): string | undefined {
  const [pods, nodes, workloads] = [sight.all("Pod"), sight.all("Node"), sight.all("Deployment", "StatefulSet")];
  const services = sight.all("Service").filter((each) => each.key !== "default/kubernetes" && !isSystem(each));
  if (sight.all("Gateway").length) return t("Customers can come in through a Gateway.");
  const backends = sight.all("Ingress").flatMap(({ rules = [] }) => rules.map(([, , service]) => service));
  const running = pods.filter((pod) => stateOf(pod) !== "done");
  if (running.length && running.every((pod) => stateOf(pod) === "ok"))
    return many("This pod is listed as ready.", "All {n} pods are listed as ready.", running.length);
  if (nodes.length && nodes.every(({ status }) => status === "Ready"))
    return nodes.length > 1 ? t("Every machine is healthy.") : t("{name} is healthy.", { name: nodes[0].name });
  if (workloads.length && workloads.every(({ ready, wanted }) => ready !== undefined && wanted !== undefined))
    return t("No pod is missing from {names}.", { names: listed(workloads.map(({ name }) => name)) });
  if (services.length === 1 && services[0].endpoints) {
    const [{ name, endpoints }] = services;
    return many("The name {name} leads to {n} pod.", "The name {name} leads to {n} pods.", endpoints, { name });
  }
  if (services.length > 1) return t("The Services are {names}.", { names: listed(services.map(({ name }) => name)) });
  return backends.length
    ? t("The Ingress sends customers on to {names}.", { names: listed([...new Set(backends)]) })
    : undefined;
}

/** Output that says nothing about the picture is quoted instead. */
export function findingOf(line: Line): Span & { text: string } {
  const sight = new Sight([line]);
  const troubles = sight.all(...Object.keys(TROUBLES)).flatMap((each) => troubleOf(each) ?? []);
  const worst = troubles.find(({ level }) => level === "bad") ?? troubles[0];
  if (worst) return { text: worst.sentence, level: worst.level };
  if (/^curl .*-i\b[^|]*$/.test(line.text)) return { text: read.responseStatus(line.output) };
  if (line.output.startsWith("No resources found")) return { text: t("There are none.") };
  if (line.output.includes("(NotFound)")) return { text: t("Nothing has that name now.") };
  const health = describeHealth(sight);
  const rows = line.output.trimEnd().split("\n").length;
  // A table's last row is no more important than the others.
  if (!health && rows > 1 && /^(kubectl|k) (get|describe) /.test(line.text))
    return { text: t("The output has {n} rows.", { n: rows }) };
  const quote = read.lastRows(line.output, 1);
  return health ? { text: health } : quote ? { text: quote, look: "code" } : { text: t("done") };
}
