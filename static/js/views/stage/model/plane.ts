// The control plane's nodes and API server, in as much detail as is asked for.

import { namesOf } from "../../../cluster/inventory.ts";
import { isElection } from "../../../core/beats.ts";
import type { Tables } from "../../../core/rows.ts";
import { cutBetween } from "../../../state/links.js";
import { connectedVoters, quorumOf } from "../../../core/quorum.ts";
import { many, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { isRunning, memberOf, spareMember } from "./members.ts";
import { type Card, type Member, type Plane, present, type Span, type Tally } from "./scene.ts";
import { ballotOf, type Change, changeOf } from "./votes.ts";
import { isMemberName } from "./workers.ts";

/** A command's error soon gives its room back. */
const FAILURE_SHOWN_MS = 30_000;

export function buildPlane(view: View): { plane: Plane; cards: Card[] } {
  const { store } = view;
  const isBlocked = !quorumOf(store).has;
  const change = changeOf(store);
  const hasFailed =
    isBlocked &&
    has(view, "api", "recovery") &&
    change?.status !== "accepted" &&
    store.readAt - (change?.at ?? 0) < FAILURE_SHOWN_MS;
  const showsChange = change && (has(view, "etcd") || hasFailed);
  const members = membersOf(view);
  const tallies = members.length ? talliesOf(view, namesOf(store).members) : [];
  const plane: Plane = {
    isBlocked,
    members,
    tallies,
    isOpen: tallies.length > 0 || Boolean(electionOf(view)),
    isElecting: Boolean(electionOf(view)) && !isBlocked,
    ballots: electionOf(view)?.ballots ?? [],
    isListed: has(view, "etcd"),
    links: has(view, "etcd") ? [] : linksOf(store, members),
    title: titleCard(view),
    api: has(view, "api") ? apiCard(view) : undefined,
  };
  return { plane, cards: present(showsChange && changeCard(change)) };
}

/** Return the election that's playing, in a picture whose viewer knows about leaders. */
function electionOf(view: View) {
  const { beat } = view.store;
  return isElection(beat) && has(view, "members") && has(view, "leaders", "election") && !has(view, "etcd")
    ? beat
    : undefined;
}

/** Say whether some nodes accept changes. A picture that shows the leader also shows that changes wait for one. */
function verdictOf(view: View, names: string[]): Span {
  const { store } = view;
  const { has: hasQuorum, quorum } = quorumOf(store);
  const voters = connectedVoters(store, names);
  if (names.every((name) => store.table("machine")[name].power === "off"))
    return { text: t("powered off"), level: "bad" };
  if (!hasQuorum || voters.length < quorum)
    return { text: has(view, "recovery") ? t("No quorum") : t("Can’t accept changes"), level: "bad", term: "quorum" };
  const isElecting = has(view, "leaders", "election") && !voters.includes(store.table("office").etcd?.holder);
  return isElecting ? { text: t("No leader yet"), level: "warn" } : { text: t("Accepting changes"), level: "ok" };
}

function titleCard(view: View): Card {
  const { store } = view;
  const { connected: up, all, spare } = quorumOf(store);
  const verdict = verdictOf(view, namesOf(store).members);
  const count: Span = {
    text:
      spare > 0
        ? t("{up} of {all} up, can lose {spare}", { up, all, spare })
        : t("{up} of {all} up, none to spare", { up, all }),
    look: "detail",
    term: "quorum",
  };
  const status = verdict.level !== "ok" ? verdict : has(view, "details", "etcd") && count;
  return {
    key: "plane",
    names: ["control-plane"],
    target: { kind: "Cluster", key: "" },
    look: "bare",
    lines: [
      present<Span>(
        { text: has(view, "basics") ? t("Kubernetes") : t("Control plane"), look: "title", term: "control-plane" },
        status,
      ),
    ],
  };
}

function apiCard(view: View): Card {
  const { store } = view;
  const { length } = namesOf(store).members.filter((name) => isRunning(store, name, "kube-apiserver"));
  const status: Span = !length
    ? { text: t("stopped"), level: "bad" }
    : quorumOf(store).has
      ? { text: many("on {n} node", "on {n} nodes", length) }
      : { text: t("can’t save"), level: "bad" };
  return {
    key: "api",
    names: ["api-server"],
    term: "api",
    level: status.level,
    lines: [present<Span>({ text: t("API server"), look: "title" }, (status.level || has(view, "details")) && status)],
  };
}

function membersOf(view: View): Member[] {
  const {
    store,
    setup: { machines = [] },
  } = view;
  if (!has(view, "members")) return [];
  const spares = machines.filter((name) => isMemberName(name) && !store.table("machine")[name]).map(spareMember);
  return [...namesOf(store).members.map((name) => memberOf(view, name, electionOf(view))), ...spares];
}

const neighborsOf = (names: string[]): string[][] =>
  names
    .map((from, i) => [from, names[(i + 1) % names.length]])
    .slice(0, names.length > 2 ? undefined : Math.max(0, names.length - 1));

/** Each node is linked to its two neighbors in the ring. The ring closes again around nodes that are off. */
function linksOf(store: Tables, members: Member[]): Plane["links"] {
  const names = members.map(({ key }) => key).filter((name) => store.table("machine")[name]);
  const running = names.filter((name) => store.table("machine")[name].power === "on");
  const pairs = new Map([...neighborsOf(names), ...neighborsOf(running)].map((pair) => [pair.toSorted().join(), pair]));
  return [...pairs.values()].map(([from, to]) => ({
    from,
    to,
    isDown: Boolean(cutBetween(store, from, to)) || !running.includes(from) || !running.includes(to),
  }));
}

/** Count each candidate's votes during an election, and otherwise the nodes that could vote. */
function talliesOf(view: View, names: string[]): Tally[] {
  const { store } = view;
  const { all, quorum, has: hasQuorum } = quorumOf(store);
  const tally = (n: number, level: Tally["level"], candidate = ""): Tally => {
    const count = view.explains
      ? t("{n} of {all} votes, needs {quorum}", { n, all, quorum })
      : t("{n} of {all} votes", { n, all });
    return { taken: n, all, level, text: candidate ? `${candidate}: ${count}` : count };
  };
  const connected = connectedVoters(store, names).length;
  const level = view.explains && connected < quorum ? "bad" : "";
  // Without a leader, a count of the nodes that could vote would look like a majority that has voted.
  const countsBallots =
    has(view, "election") || (has(view, "leaders") && hasQuorum && store.table("office").etcd?.lost);
  const ballots = countsBallots
    ? names
        .filter((name) => ballotOf(store, name) === name)
        .map((name) => [name, names.filter((each) => ballotOf(store, each) === name)] as const)
    : [];
  const candidates = electionOf(view)
    ? Object.entries(electionOf(view)!.votes).filter(([name]) => names.includes(name))
    : ballots;
  // Without a majority, one round follows another, so the tally holds still.
  if (candidates.length && (connected >= quorum || has(view, "election")))
    return candidates.map(([name, voters]) => tally(voters.length, level, candidates.length > 1 ? name : ""));
  if (has(view, "election") || (electionOf(view) && connected >= quorum)) return [tally(0, level)];
  return has(view, "leaders") && !hasQuorum ? [tally(connected, level)] : [];
}

function changeCard(change: Change): Card {
  const title: Span = { text: t("Latest change"), look: "title" };
  const status: Span = {
    waiting: { text: t("Waiting for votes…"), level: "warn" as const },
    accepted: { text: `✓ ${t("Accepted")}`, level: "ok" as const },
    failed: { text: `✕ ${t("Failed")}`, level: "bad" as const },
  }[change.status];
  return {
    key: "change",
    level: change.status === "failed" ? "bad" : "",
    lines: [
      present(!change.error && title, status, change.error && { text: change.error }),
      [{ text: change.command, look: "code" }],
    ],
  };
}
