// One control plane node. A healthy follower shows only its name.

import { SPARE } from "../../../cluster/inventory.ts";
import { type Badge, nodeStatus } from "../../../cluster/status.ts";
import { roleWord } from "../../../cluster/wording.ts";
import type { ElectionBeat } from "../../../core/beats.ts";
import { timersOf } from "../../../core/elections.ts";
import type { Tables } from "../../../core/rows.ts";
import { quorumOf } from "../../../core/quorum.ts";
import { t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Member, present, type Span } from "./scene.ts";
import { ballotOf } from "./votes.ts";

const LOG_ENTRIES = 6;

const processWords = () => ({ "kube-scheduler": t("scheduler"), "kube-controller-manager": t("controllers") });

export const isRunning = (store: Tables, name: string, process: string): boolean =>
  store.table("machine")[name].power === "on" && !store.table("machine")[name].stopped.includes(process);

const holdsLease = (store: Tables, name: string, process: string): boolean =>
  store.table("office")[process]?.lost === false && store.table("office")[process].holder === name;

/** Without a quorum, the scheduler and the controller manager lose their leases and exit. That isn't their node's fault. */
export function faultOf(store: Tables, name: string): Badge | null {
  const { power, stopped, cut, joining } = store.table("machine")[name];
  if (power !== "on" || cut || joining || !stopped.length) return nodeStatus(store, name).real;
  const words: Record<string, string | undefined> = { "kube-apiserver": t("API server"), ...processWords() };
  const processes = stopped.filter((process) => quorumOf(store).has || !(process in processWords()));
  return processes.length
    ? {
        level: "bad",
        text: t("{process} stopped", { process: processes.map((process) => words[process] ?? process).join(", ") }),
      }
    : null;
}

/** A lesson about elections can pause in the middle of one. */
function pausedTimers(view: View): ElectionBeat["timers"] {
  const { store } = view;
  return has(view, "election") && store.table("office").etcd?.lost
    ? timersOf(Object.entries(store.table("member")), store.readAt)
    : {};
}

export function memberOf(view: View, name: string, election?: ElectionBeat): Member {
  const { store } = view;
  const { power } = store.table("machine")[name];
  const member = store.table("member")[name];
  const real = faultOf(store, name);
  const isLeader = member?.role === "leader" && has(view, "leaders", "election");
  const fault = real && !(has(view, "symptoms") && power === "on") ? real : null;
  const status: Span | false =
    power !== "off" &&
    (fault ||
      (!member?.votes && { text: t("Joining"), term: "role-learner" }) ||
      (isLeader && has(view, "leaders") && !has(view, "etcd") && { text: t("etcd leader"), term: "office-etcd" }));
  const hasLog = Boolean(member) && power === "on" && has(view, "etcd", "details");
  return {
    key: name,
    name,
    names: [name],
    target: { kind: "Node", key: name },
    level: fault?.level,
    look: power === "off" ? "off" : isLeader ? "leader" : election?.votes[name] ? "candidate" : undefined,
    timer: power === "on" && !election?.winner ? (election?.timers ?? pausedTimers(view))[name] : undefined,
    label: present(
      name,
      fault?.text,
      member && has(view, "leaders") && `${roleWord(member.role)}, ${t("term")} ${member.term}`,
    ).join(", "),
    lines: present(
      status && [status],
      ...(!hasLog
        ? []
        : has(view, "etcd")
          ? etcdLines(store, name)
          : [[{ text: `${t("term")} ${member.term}`, look: "detail" as const, term: "term" }]]),
    ),
    log: hasLog ? member.log.slice(-LOG_ENTRIES).map(([, , isCommitted]) => isCommitted) : undefined,
  };
}

/** The etcd leader is only one of three leaders. The scheduler and the controller manager elect their own. */
export function leaseHolder(view: View, process: "kube-scheduler" | "kube-controller-manager"): Span | undefined {
  const name = view.store.table("office")[process]?.holder;
  const text =
    process === "kube-scheduler" ? t("active on {name}", { name }) : t("controllers active on {name}", { name });
  return has(view, "details") && holdsLease(view.store, name, process)
    ? { text, look: "detail", term: `office-${process}` }
    : undefined;
}

/** Every node runs each component, but only the scheduler and the controller manager that hold a lease are active. */
export function etcdLines(store: Tables, name: string): Span[][] {
  const { role, term } = store.table("member")[name];
  const ballot = ballotOf(store, name);
  const components = Object.entries({ "kube-apiserver": t("API server"), etcd: "etcd", ...processWords() }).map(
    ([process, text]): Span => {
      if (!isRunning(store, name, process)) return { text: `✕ ${text}`, look: "standby", level: "bad" };
      if (!(process in processWords())) return { text, look: "pill", term: process === "etcd" ? "etcd" : "api" };
      return { text, look: holdsLease(store, name, process) ? "pill" : "standby", term: `office-${process}` };
    },
  );
  const vote: Span | "" = ballot && {
    text: ballot === name ? t("Voted for itself") : t("Voted for {name}", { name: ballot }),
    look: "detail",
    term: "vote",
  };
  return [
    present<Span>({ text: `${roleWord(role)} · ${t("term")} ${term}`, look: "detail", term: `role-${role}` }, vote),
    components,
  ];
}

export const spareMember = (name: string): Member => ({
  key: name,
  name: name.endsWith(SPARE) ? SPARE : name,
  names: [name, SPARE],
  look: "vacant",
  lines: [[{ text: t("not added yet") }]],
});
