// The inspector's panel for a node and its machine.

import { h } from "preact";
import { between, quantity, span, t } from "../words.js";
import { networkOf } from "../diagram/links.js";
import { quorumSentence, roleWord } from "../diagram/members.js";
import { silence } from "../diagram/notes.js";
import { lookOf } from "../diagram/workers.js";
import { act, outcome } from "../panels/act.js";
import { cables } from "../panels/cable.js";
import { log } from "../panels/entry.js";
import { explained } from "../panels/terms.js";
import { breakable, kv, tiles } from "./parts.js";
import { power, powerWord } from "./power.js";

/** Longer than etcd's election timeout, so a leader with such a disk loses its leadership. */
const SLOW_FSYNC_MS = 3000;

export function node(store, actions, name, now) {
  const machine = store.table("machine")[name];
  const row = store.table("node")[name];
  if (!machine && !row) return null;
  const member = store.table("member")[name];
  const pods = Object.entries(store.table("pod")).filter(([, p]) => p.node === name && !p.system);
  const look = lookOf(row, machine);
  const cp = machine?.role === "control-plane";
  const place = `node ${name}`;
  const cut = machine?.cut || Boolean(networkOf(store, name));
  return [
    h("header", null, h("b", { class: "mono" }, name),
      h("small", { "data-term": cp ? "control-plane" : "worker" },
        cp ? t("Control plane node (formerly “master”)") : t("Worker node"), machine && [" · ", h("span", { "data-term": "zone" }, t("zone {zone}", { zone: machine.zone }))])),
    machine && h("div", { class: "acts" },
      power(store, actions, name, machine, false),
      act(store, actions, {
        place, danger: !cut, term: cut ? "heal" : "cut", disabled: machine.power !== "on" && !cut,
        label: cut ? t("Restore the network") : t("Cut the network"),
        command: `${cut ? "heal" : "cut"} ${name}`, body: { do: cut ? "heal" : "cut", a: name, b: "" },
      })),
    outcome(store, `power ${name}`), outcome(store, place),
    machine && cables(store, actions, name),
    machine && member && memberActs(store, actions, name, member),
    machine && processes(store, actions, name, machine, cp),
    kv(
      machine && [t("Machine"), `${powerWord(machine)}${machine.power === "on" ? "" : ` · ${span(between(machine.since, now))}`}`, "machine-clock"],
      row && [t("Cluster’s view"), h("span", { class: look.isBad ? "bad" : "" }, look.word, typeof row.heartbeat === "number" && ` · ${silence(row, now)}`), "belief-clock"],
      member && [t("etcd"), `${roleWord(member.role)} · ${t("term")} ${member.term}`, "etcd"],
      member && [t("Log"), t("last index {n}, committed through {commit}", { n: member.last, commit: member.commit }), "log"],
      member && [t("Voted for"), member.vote ? t("{name} in term {term}", { name: member.vote, term: member.term }) : t("no one in term {term}", { term: member.term }), "vote"],
      member && [t("Current leader"), member.leader || t("unknown"), "role-leader"],
      member?.timer && [t("Starts election after"), !member.leader
        ? t("{n} ms, unless it hears from a leader", { n: Math.max(0, Math.round(member.timer.from + member.timer.timeout - now)) })
        : t("{n} ms without a heartbeat", { n: member.timer.timeout }), "election-timer"],
      member && [t("Quorum"), quorumSentence(store), "quorum"],
      row && [t("Requested"), `${row.requested_cpu}m / ${row.allocatable_cpu}m CPU · ${quantity(row.requested_memory)}`, "requested"],
      // A large lab tells it of the machine that is looked into, a moment later.
      machine && [t("Used"), machine.used_cpu === undefined ? "…" : `${machine.used_cpu}m / ${machine.cpu}m CPU · ${quantity(machine.used_memory)}`, "used"],
      row?.taints.length > 0 && [t("Taints"), h("ul", { class: "mono taints" }, row.taints.map((each) => h("li", null, breakable(each)))), "taint"],
      row && [t("Version"), row.version],
    ),
    pods.length > 0 && h("div", { class: "tiles" }, tiles(store, actions, pods)),
    !cp && machine && returned(machine, row, pods) && h("p", { class: "explain" },
      explained(t("This node is empty. Kubernetes never moves running pods, so only new pods can be scheduled here."))),
  ];
}

/** What only a control plane node has: a member of etcd with a log, and a disk that it waits for. */
function memberActs(store, actions, name, member) {
  const place = `disk ${name}`;
  const isSlow = member.fsync_ms > 0;
  const ms = isSlow ? 0 : SLOW_FSYNC_MS;
  return [
    log(actions, member),
    h("div", { class: "acts" }, act(store, actions, {
      place, danger: !isSlow, term: "slow-disk",
      label: isSlow ? t("Restore disk speed") : t("Slow down the disk"),
      command: `slow-disk ${name} ${ms}ms`, body: { do: "slow-disk", node: name, ms },
    })),
    outcome(store, place),
  ];
}

const SERVICES = ["kubelet", "container-runtime", "kube-proxy"];
const CONTROL_PLANE = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/** Single processes: each can die while the machine goes on. Static pods come back by themselves. */
function processes(store, actions, name, machine, cp) {
  const all = cp ? [...CONTROL_PLANE, ...SERVICES] : SERVICES;
  const stopped = machine.stopped ?? [];
  const verb = cp ? "remove-control-plane" : "remove-worker";
  return h("details", { class: "pairs", key: `processes ${name}`, open: stopped.length > 0 },
    h("summary", { "data-term": "process" }, t("Kill a process")),
    h("div", { class: "acts" }, all.map((process) => {
      const isDown = stopped.includes(process);
      const returns = isDown && CONTROL_PLANE.includes(process);
      const act_ = isDown ? "start-process" : "kill-process";
      return act(store, actions, {
        place: `process ${name} ${process}`, danger: !isDown, disabled: returns || machine.power !== "on",
        label: returns ? t("{process} is restarting", { process }) : isDown ? t("Start {process}", { process }) : t("Kill {process}", { process }),
        command: `${act_} ${name} ${process}`, body: { do: act_, node: name, process },
      });
    })),
    all.map((process) => outcome(store, `process ${name} ${process}`)),
    h("div", { class: "acts" }, act(store, actions, {
      place: `remove ${name}`, danger: true, term: verb,
      label: t("Remove {name} from the cluster", { name }), command: `${verb} ${name}`, body: { do: verb, node: name },
    })),
    outcome(store, `remove ${name}`));
}

function returned(machine, row, pods) {
  return machine.power === "on" && row?.ready === "True" && pods.length === 0;
}
