// Recordings from before engine 13 lack the rows in fact-rows.ts. This adds the ones that their frames prove.

import type { HarmRow, LostRow, ObstacleRow, OutageRow, QuorumRow } from "./fact-rows.ts";
import type { PodRow, State } from "./rows.ts";

type OldPod = PodRow & { reality: string };
const { entries, fromEntries, keys, values } = Object;

export function withFacts(state: State): State {
  if (state.quorum || !state.member) return state;
  const quorum = quorumOf(state);
  const lost = fromEntries(keys(state.machine ?? {}).flatMap((name) => lostEntry(state, name, quorum)));
  const pod = fromEntries(entries(state.pod ?? {}).map(([key, row]) => [key, podOf(row as OldPod, lost[row.node])]));
  const known = { ...state, pod, lost, quorum: { etcd: quorum }, outage: outagesOf(state) };
  return { ...known, ...harmsOf(known) };
}

const isCut = ({ link = {} }: State, a: string, b: string): boolean =>
  a !== b && [`${a}|${b}`, `${b}|${a}`, `*|${a}`, `*|${b}`].some((key) => link[key]?.cut);

function quorumOf(state: State): QuorumRow {
  const voters = entries(state.member!).filter(([, { votes }]) => votes !== false);
  const up = voters.filter(([, { role }]) => role !== "down").map(([name]) => name);
  const reaches = fromEntries(up.map((name) => [name, up.filter((other) => !isCut(state, name, other))]));
  const [sizes, quorum] = [values(reaches).map(({ length }) => length), Math.floor(voters.length / 2) + 1];
  const connected = Math.max(0, ...sizes);
  const has = connected >= quorum && state.office?.etcd?.writes !== false;
  const spare = has ? Math.min(...sizes.filter((size) => size >= quorum)) - quorum : 0;
  return { all: voters.length, up: up.length, connected, quorum, has, spare, reaches };
}

function lostEntry(state: State, name: string, { has }: QuorumRow): [string, LostRow][] {
  const [{ power, cut, stopped = [] }, node, latest] = [state.machine![name], state.node?.[name], state.clocks?.fault];
  const isAlone = cut || keys(state.member!).every((member) => isCut(state, name, member));
  const process = (["container-runtime", "kubelet"] as const).find((each) => stopped.includes(each));
  const fault = power !== "on" ? power : isAlone ? "cut" : process;
  if (!fault || !node) return [];
  const pods = values(state.pod ?? {}).filter((pod) => pod.node === name && !pod.system);
  const isEvicted = pods.some(({ deleting }) => deleting !== null) || state.tile?.[name]?.pods.includes("t");
  const hasPods = pods.length > 0 || Boolean(state.tile?.[name]);
  const phase = node.ready === "True" ? "unnoticed" : isEvicted ? "evicted" : hasPods ? "waiting" : "empty";
  const due = has ? (node.judged_at ?? node.evicts_at ?? null) : null;
  const toleration = state.settings!.lab.toleration_s * 1000;
  const areReady = values(state.workload ?? {}).every(({ system, ready, wanted }) => system || ready >= wanted);
  const isOver = areReady || (latest?.machine === name && latest.over_at !== null);
  const recovered = phase === "empty" || (phase === "evicted" && isOver);
  return [[name, { fault, phase, due, toleration, recovered, stalled: has ? "" : "no-controller" }]];
}

function podOf(pod: OldPod, lost?: LostRow): PodRow {
  const isOff = lost?.fault === "off" || lost?.fault === "booting";
  const runs = !isOff && pod.reality === "running";
  const states: [PodRow["state"], unknown][] = [
    ["orphan", runs && lost && (lost.fault === "cut" || !pod.ready)],
    ["gone", pod.deleting !== null],
    ["pend", !pod.node],
    ["ghost", isOff && pod.phase === "Running"],
    ["done", pod.phase === "Succeeded"],
    ["bad", pod.phase === "Failed" || /Err|BackOff|Failed|Evicted|OOMKilled|Invalid/.test(pod.status)],
    ["ok", pod.ready],
    ["unready", pod.phase === "Running"],
  ];
  return { ...pod, runs, state: states.find(([, applies]) => applies)?.[0] ?? "start" };
}

/** Only the latest fault was tracked, so its cost is only known to be whole if nothing else has failed. */
function outagesOf({ clocks, totals }: State): Record<string, OutageRow> {
  const { fault } = clocks ?? {};
  const all = (totals?.users.failed_parts ?? 0) / 1_000_000 - (totals?.users.failed.unreachable ?? 0);
  if (!fault?.over_at || fault.role === "control-plane" || all > fault.users.failed + 2) return {};
  const { fault_at: start, over_at: end, users } = fault;
  const lists = { actions: [], nodes: [fault.machine], phases: [], hurt: {} };
  return { 1: { start, end, failed: users.failed, failing_ms: end - start, ...lists } };
}

/** Only a lost worker can be blamed. Other failures keep their own error as their cause. */
function harmsOf({ route = {}, service = {}, pod = {}, lost = {} }: State): Pick<State, "harm" | "obstacle"> {
  const [harm, obstacle]: [Record<string, HarmRow>, Record<string, ObstacleRow>] = [{}, {}];
  const isDead = (key: string) => pod[key] && (!pod[key].runs || lost[pod[key].node]?.fault === "cut");
  for (const [name, { service: key, failed, rps, pods: served }] of entries(route)) {
    const { endpoints = [], selector = {}, ns } = service[key] ?? {};
    const own = keys(pod).filter(
      (each) => pod[each].ns === ns && entries(selector).every(([k, v]) => pod[each].labels[k] === v),
    );
    const add = (at: ObstacleRow["at"], cause: string, rate: number, pods: string[]) =>
      (obstacle[`${name} ${cause}`] = { route: name, service: at === "ingress" ? "" : key, at, cause, rate, pods });
    const dead = endpoints.filter(isDead);
    if (served.length && dead.length) add("pod", "retried", (rps * dead.length) / endpoints.length, dead);
    for (const [error, rate] of entries(failed)) {
      const controllers = keys(pod).filter((each) => pod[each].ns === "ingress-nginx" && isDead(each));
      const isAtIngress = controllers.length > 0 && (!key || (error === "connect-timeout" && served.length > 0));
      const isAtPod = dead.length > 0 && ["connect-timeout", "gave-up", "refused"].includes(error);
      const behind = error === "no-endpoints" ? "service" : isAtPod ? "pod" : "unknown";
      add(isAtIngress || !key ? "ingress" : behind, error, rate, dead);
      const pods = (isAtIngress ? controllers : own).filter((each) => lost[pod[each].node]?.recovered === false);
      const cause = !pods.length ? error : !isAtIngress ? "node" : error === "unreachable" ? "no-ingress" : "ingress";
      const id = pods.length ? cause : `${cause} ${key}`;
      const only = isAtIngress ? pods.length === 1 : !harm[id] && own.length === 1;
      const row = (harm[id] ??= { cause, service: key, failed: {}, nodes: [], pods, only });
      row.failed[name] = (row.failed[name] ?? 0) + rate;
      Object.assign(row, { only, nodes: [...new Set([...row.nodes, ...pods.map((each) => pod[each].node)])] });
    }
  }
  return { harm, obstacle };
}
