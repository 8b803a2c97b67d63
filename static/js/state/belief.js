// What the control plane believes of the workers, in one sentence: its picture's only words.

import { between, lasting, t } from "../words.js";
import { quorumOf } from "./quorum.js";

/** So long it is news that a node is NotReady. */
const NEWS_MS = 4_000;

/** Heartbeats come every ten seconds. */
export const MISSING_MS = 12_000;

/**
 * Return the sentence, its tone, and what a node still counts as though nothing is heard of it.
 * @param {boolean} [isBrief] whether there is little room
 * @returns {{said: string, tone: "" | "bad", still: string}}
 */
export function belief(state, now, isBrief = false) {
  const quorum = quorumOf(state);
  const machines = state.table("machine");
  const starting = Object.keys(machines).find((name) => machines[name].role === "control-plane" && machines[name].power === "booting");
  if (!quorum.has && starting) return { said: t("waiting for {node} to start", { node: starting }), tone: "bad", still: "" };
  if (!quorum.has && quorum.up >= quorum.quorum) {
    return { said: t("network split: can’t make changes"), tone: "bad", still: "" };
  }
  if (!quorum.has && isBrief) return { said: t("can’t make changes"), tone: "bad", still: "" };
  if (!quorum.up) return { said: t("0 of {all} up: can’t make changes", { all: quorum.all }), tone: "bad", still: "" };
  if (!quorum.has) {
    return { said: t("{up} of {all} up: can’t make changes", { up: quorum.up, all: quorum.all }), tone: "bad", still: "" };
  }
  const workers = Object.entries(state.table("node")).filter(([name]) => machines[name]?.role !== "control-plane");
  const unheard = workers.filter(([, node]) => node.heartbeat !== null || node.ready === "Unknown");
  // Of several at once it is news when one heartbeat is missing: who is cut off may find another API server.
  const silent = unheard.length > 1
    ? unheard.filter(([, node]) => node.heartbeat === null || now - node.heartbeat > MISSING_MS) : unheard;
  // Who says so itself is heard: most often it has just joined.
  const unready = workers.filter(([, node]) => node.ready === "False").map(([name]) => name);
  if (!silent.length && unready.length) {
    return { said: unready.length > 1 ? t("{n} workers aren’t ready", { n: unready.length }) : t("{name} isn’t ready", { name: unready[0] }), tone: "", still: "" };
  }
  if (!silent.length) return { said: t("all {n} workers responding", { n: workers.length }), tone: "", still: "" };
  if (silent.length > 1) {
    return { said: t("{n} workers not responding", { n: silent.length }), tone: "bad", still: "" };
  }
  return ofOne(state, now, isBrief, ...silent[0]);
}

/** Return how many members of etcd are up, and what follows: not why, for that is what a lesson asks. */
export function membersSentence(state) {
  const { up, all, has } = quorumOf(state);
  const params = { up, all };
  return has ? t("{up} of {all} up: accepting changes", params) : t("{up} of {all} up: rejecting changes", params);
}

function ofOne(state, now, isBrief, name, node) {
  const { machine, fault_at: faulty, not_ready_at: at } = state.table("clocks").fault ?? {};
  // Between two heartbeats a node is silent as well: it is news from the fault on.
  const last = Math.max(node.heartbeat, machine === name ? faulty : 0);
  const since = node.heartbeat === null ? "" : lasting(between(last, now));
  const params = { name, span: since };
  const silence = !since ? t("{name} is NotReady", params)
    : isBrief ? t("{name} silent {span}", params) : t("{name} silent for {span}", params);
  if (node.ready === "True") return { said: silence, tone: "bad", still: isBrief ? t("still Ready") : t("still listed as Ready") };
  if (isGivenUp(state, name)) return { said: t("evicted pods on {name}", { name }), tone: "", still: "" };
  const isNews = machine === name && at !== null && now - at < NEWS_MS;
  return { said: isNews ? t("{name} is now NotReady", { name }) : silence, tone: "bad", still: "" };
}

/** Tell whether the pods of a node were given up: those that daemons keep there stay. */
function isGivenUp(state, name) {
  const pods = Object.values(state.table("pod")).filter((pod) => pod.node === name && !pod.system);
  return pods.length > 0 && pods.every((pod) => pod.deleting !== null);
}
