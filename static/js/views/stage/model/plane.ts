// The control plane's nodes and API server, in as much detail as is asked for.

import { namesOf, SPARE } from "../../../cluster/inventory.ts";
import { nodeStatus } from "../../../cluster/status.ts";
import { roleWord } from "../../../cluster/wording.ts";
import type { Tables } from "../../../core/rows.ts";
import { quorumOf } from "../../../state/quorum.js";
import { many, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { type Card, type Group, type Plane, present, type Span, type Tally } from "./scene.ts";
import { ballotOf, buildingsOf, type Change, changeOf, connectedVoters, sitesOf } from "./votes.ts";
import { isMemberName } from "./workers.ts";

const LOG_ENTRIES = 6;

const processWords = () => ({ "kube-scheduler": t("scheduler"), "kube-controller-manager": t("controllers") });

/** Return whether the viewer has opened the control plane, by selecting it or one of its nodes. */
function isInspected(view: View): boolean {
  const { selection } = view.store;
  return has(view, "leaders") && (selection?.kind === "Cluster" || (selection?.kind === "Node" && selection.key in view.store.table("member")));
}

/** A command's error soon gives its room back to the workers. */
const FAILURE_SHOWN_MS = 30_000;

export function buildPlane(given: View): { plane: Plane; cards: Card[] } {
  const view: View = isInspected(given) ? { ...given, setup: { ...given.setup, layers: [...given.setup.layers, "etcd", "count"] } } : given;
  const { store } = view;
  const { members } = namesOf(store);
  const isBlocked = !quorumOf(store).has;
  const isOpen = has(view, "count", "votes", "election", "etcd", "buildings", "sites");
  const change = changeOf(store);
  const showsChange = has(view, "votes") || (change && (has(view, "etcd") || (isBlocked && has(view, "api") && change.status !== "accepted" && store.readAt - change.at < FAILURE_SHOWN_MS)));
  const plane: Plane = {
    isBlocked, isOpen,
    title: titleCard(view),
    isCalm: !isOpen && has(view, "leaders") && members.every((name) => !nodeStatus(store, name).real && !view.powerButton?.(name) && name !== view.pointedAt) && !isBlocked,
    api: has(view, "api") ? apiCard(store) : undefined,
    hasDragControl: has(view, "sites") && Boolean(view.dragControl?.()),
    ...groupsOf(view, isOpen, has(view, "votes") ? change : null),
  };
  return { plane, cards: present(showsChange && changeCard(change), has(view, "sizes") && sizesCard(store)) };
}

function accepts(store: Tables, names: string[]): boolean {
  const { has: hasQuorum, quorum } = quorumOf(store);
  return hasQuorum && connectedVoters(store, names).length >= quorum;
}

/** Say whether some nodes accept changes. A picture that shows the leader also shows that changes wait for one. */
function verdictOf(view: View, names: string[]): Span {
  const { store } = view;
  if (names.every((name) => store.table("machine")[name].power === "off")) return { text: t("powered off"), level: "bad" };
  if (!accepts(store, names)) return { text: t("Can’t accept changes"), brief: t("No changes"), level: "bad" };
  const isElecting = has(view, "leaders", "election", "buildings") && !connectedVoters(store, names).includes(store.table("office").etcd?.holder);
  return isElecting ? { text: t("No leader yet"), level: "warn" } : { text: t("Accepting changes"), brief: t("Working"), level: "ok" };
}

function titleCard(view: View): Card {
  const { store } = view;
  const { up, all, quorum, has: hasQuorum } = quorumOf(store);
  const card = { key: "plane", names: ["control-plane"], target: { kind: "Cluster", key: "" }, look: "bare" as const, width: 12 };
  const title: Span = { text: has(view, "basics") ? t("Kubernetes") : t("Control plane"), look: "title", term: "control-plane" };
  if (!has(view, "members")) return { ...card, lines: [[title], [!hasQuorum ? verdictOf(view, namesOf(store).members) : { text: t("watches every worker") }]] };
  if (has(view, "buildings")) return { ...card, lines: [[title]] };
  const params = { up, all, quorum, spare: up - quorum };
  const count = !view.explains ? t("{up} of {all} up", params) : up > quorum ? t("{up} of {all} up, can lose {spare}", params) : up < quorum ? t("only {up} of {all} up", params) : t("{up} of {all} up, none to spare", params);
  const status: Span = has(view, "leaders") ? { text: count, brief: t("{up} of {all} up", params), term: "quorum", level: !hasQuorum ? "bad" : up < all ? "warn" : "" } : verdictOf(view, namesOf(store).members);
  return { ...card, lines: [[title], [status]] };
}

const isRunning = (store: Tables, name: string, process: string): boolean =>
  store.table("machine")[name].power === "on" && !store.table("machine")[name].stopped.includes(process);

function apiCard(store: Tables): Card {
  const { length } = namesOf(store).members.filter((name) => isRunning(store, name, "kube-apiserver"));
  const running = { text: many("on {n} node", "on {n} nodes", length), brief: t("running") };
  const status: Span = !length ? { text: t("stopped"), level: "bad" } : quorumOf(store).has ? running : { text: t("can’t save"), level: "bad" };
  return { key: "api", names: ["api-server"], term: "api", width: 6.4, level: status.level, lines: [[{ text: t("API server"), look: "title" }], [status]] };
}

function groupsOf(view: View, isOpen: boolean, change: Change | null): Pick<Plane, "groups" | "cable"> {
  const { store, setup: { machines = [] } } = view;
  const { members } = namesOf(store);
  if (!has(view, "members")) return { groups: [] };
  const cards = (names: string[]) => names.map((name) => (isOpen ? openMember(view, name, change) : closedMember(view, name)));
  const heading = (key: string, title: string, status?: Span): Card =>
    ({ key, look: "bare", width: 8, level: status?.level, lines: present([{ text: title, look: "title" }], status && [status]) });
  if (has(view, "buildings")) {
    const { sides, isCut } = buildingsOf(store);
    return {
      groups: sides.map((names, side): Group => ({
        key: "AB"[side], members: cards(names), tally: tallyOf(view, t("Connected nodes"), connectedVoters(store, names)),
        heading: heading("AB"[side], t("Building {name}", { name: "AB"[side] }), verdictOf(view, names)),
      })),
      cable: { key: "cable", term: "cable", width: 3, level: isCut ? "bad" : "", lines: present<Span[]>([{ text: t("Cable") }], isCut && [{ text: t("cut"), level: "bad" }]) },
    };
  }
  if (has(view, "sites")) {
    const sites = sitesOf(store).filter(([site, names]) => site || names.length);
    return { groups: sites.map(([site, names]) => ({ key: site, members: cards(names), heading: heading(site, site ? t("Building {name}", { name: site.toUpperCase() }) : t("No building")) })) };
  }
  const voters = change?.voters.filter((name) => store.table("member")[name]?.votes) ?? [];
  const tally = voters.length ? tallyOf(view, t("Votes for this change"), voters) : tallyOf(view, t("Nodes that can vote"), connectedVoters(store, members));
  const spares = machines.filter((name) => isMemberName(name) && !store.table("machine")[name]).map(spareMember);
  return { groups: [{ key: "all", members: [...cards(members), ...spares], tally: has(view, "count", "votes") ? tally : undefined }] };
}

function tallyOf({ store, explains }: View, title: string, voters: string[]): Tally {
  const { all, quorum } = quorumOf(store);
  const params = { n: voters.length, all, quorum };
  return { title, all, taken: voters.length, quorum: explains ? quorum : 0, count: explains ? t("{n} of {all}, needs {quorum}", params) : t("{n} of {all}", params) };
}

function memberCard(view: View, name: string, width: number, ...lines: (Span[] | false)[]): Card {
  const { store } = view;
  const { power } = store.table("machine")[name];
  const member = store.table("member")[name];
  const { real } = nodeStatus(store, name);
  const isLeader = member?.role === "leader" && has(view, "leaders", "election", "buildings");
  const fault = real && !(has(view, "symptoms", "buildings") && power === "on") ? real : null;
  return {
    key: name, names: [name], target: { kind: "Node", key: name }, machine: name, width,
    look: power === "off" ? "off" : isLeader ? "leader" : undefined,
    level: fault?.level,
    label: present(name, fault?.text, member && has(view, "leaders") && `${roleWord(member.role)}, ${t("term")} ${member.term}`).join(", "),
    lines: [[{ text: name, look: "title" }], ...present(...lines)],
  };
}

const powerWord = (store: Tables, name: string): Span | undefined =>
  ({ on: undefined, off: { text: t("Off"), level: "bad" as const }, booting: { text: t("Booting"), level: "warn" as const } })[store.table("machine")[name].power];

/** The etcd leader is only one of three leaders. The scheduler and the controller manager elect their own. */
function closedMember(view: View, name: string): Card {
  const { store } = view;
  const member = store.table("member")[name];
  const { real } = nodeStatus(store, name);
  const fault = powerWord(store, name) ?? (real && !has(view, "symptoms") ? { ...real, brief: t("faulty") } : undefined);
  if (fault || !has(view, "leaders")) return memberCard(view, name, has(view, "leaders") ? 8.6 : 6.6, [fault ?? { text: t("On") }]);
  const leases = Object.entries(processWords()).filter(([key]) => store.table("office")[key]?.holder === name && !store.table("office")[key].lost)
    .map(([key, text]): Span => ({ text: t("active {component}", { component: text }), brief: text, term: `office-${key}`, isOptional: true }));
  const role: Span | false = member?.role === "leader" ? { text: t("etcd leader"), term: "office-etcd" }
    : !member?.votes ? { text: t("Joining"), term: "role-learner" }
      : !member.leader && { text: quorumOf(store).has ? t("seeks votes") : t("too few votes to lead"), brief: t("no leader"), level: "warn", term: `role-${member.role}` };
  const duties = present(role, ...leases).map((span, i) => (i ? { ...span, text: `· ${span.text}`, brief: `· ${span.brief}` } : { ...span, isOptional: false }));
  return memberCard(view, name, 8.6, duties.length ? duties : [{ text: t("standby"), term: "role-follower" }]);
}

function openMember(view: View, name: string, change: Change | null): Card {
  const { store } = view;
  const member = store.table("member")[name];
  const isElection = has(view, "election");
  const hasVoted = Boolean(change?.voters.includes(name));
  const status = powerWord(store, name) ?? (!member?.votes ? { text: t("Joining") } : hasVoted ? { text: `✓ ${t("Saved")}`, level: "ok" } : roleOf(view, name));
  const ballot = ballotOf(store, name);
  const { all, quorum } = quorumOf(store);
  const votes = namesOf(store).members.filter((each) => ballotOf(store, each) === name).length;
  const card = memberCard(view, name, isElection || has(view, "etcd") ? 9.2 : 6.6,
    [status],
    (isElection || has(view, "etcd")) && [{ text: !ballot ? "\u00a0" : ballot === name ? t("Voted for itself") : t("Voted for {name}", { name: ballot }), term: "vote" }],
    isElection && [{ text: view.explains ? t("{n} of {all} votes, needs {quorum}", { n: votes, all, quorum }) : t("{n} of {all}", { n: votes, all }), level: votes >= quorum ? "ok" : "" }],
    has(view, "etcd") && componentsOf(store, name));
  if (isElection) return { ...card, gauge: () => votes / all };
  if (has(view, "etcd")) return { ...card, log: (member?.log ?? []).slice(-LOG_ENTRIES).map(([, , isCommitted]) => isCommitted) };
  return { ...card, isProminent: !has(view, "workers") };
}

function roleOf(view: View, name: string): Span {
  const { role, leader, timer, term } = view.store.table("member")[name];
  if (has(view, "etcd")) return { text: `${roleWord(role)} · ${t("term")} ${term}`, term: `role-${role}` };
  if (!has(view, "election", "buildings")) return { text: t("On") };
  if (role === "leader") return { text: t("Leader"), term: "role-leader" };
  if (leader) return { text: t("Follows {name}", { name: leader }), brief: t("Follower"), term: "role-follower" };
  const waitMs = (now: number) => (timer && has(view, "election") ? timer.from + timer.timeout - now : 0);
  return { text: (now) => (waitMs(now) > 0 ? t("Retries in {n} s", { n: (waitMs(now) / 1000).toFixed(1) }) : t("No leader")), term: "election-timer" };
}

/** Every node runs each component, but only the scheduler and the controller manager that hold a lease are active. */
function componentsOf(store: Tables, name: string): Span[] {
  return Object.entries({ "kube-apiserver": t("API server"), etcd: "etcd", ...processWords() }).map(([process, text]): Span => {
    const lease = process === "etcd" ? undefined : store.table("office")[process];
    if (!isRunning(store, name, process)) return { text: `✕ ${text}`, look: "standby", level: "bad" };
    return { text, look: !lease || (lease.holder === name && !lease.lost) ? "pill" : "standby", term: lease ? `office-${process}` : process === "etcd" ? "etcd" : "api" };
  });
}

const spareMember = (name: string): Card => ({
  key: name, names: [name, SPARE], target: { kind: "Node", key: SPARE }, look: "vacant", width: 6.6,
  lines: [[{ text: name.endsWith(SPARE) ? SPARE : name, look: "title" }], [{ text: t("not added yet") }]],
});

function changeCard(change: Change | null): Card {
  const card = { key: "change", width: 30 };
  const title: Span = { text: t("Latest change"), look: "title" };
  if (!change) return { ...card, lines: [[title], [{ text: t("No change requested") }]] };
  const status: Span = {
    waiting: { text: t("Waiting for votes…"), level: "warn" as const },
    accepted: { text: `✓ ${t("Accepted")}`, level: "ok" as const },
    failed: { text: `✕ ${t("Failed")}`, level: "bad" as const },
  }[change.status];
  return { ...card, level: change.status === "failed" ? "bad" : "", lines: [present(!change.error && title, status, change.error && { text: change.error }), [{ text: change.command, look: "code" }]] };
}

function sizesCard(store: Tables): Card {
  const counts = Array.from({ length: quorumOf(store).all }, (_, index) => index + 1);
  const needed = (count: number) => Math.floor(count / 2) + 1;
  return {
    key: "sizes", width: 24, lines: [],
    table: [[t("Control plane nodes"), ...counts], [t("Votes needed"), ...counts.map(needed)], [t("Nodes it can lose"), ...counts.map((count) => count - needed(count))]],
  };
}
