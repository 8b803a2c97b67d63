// The control plane's nodes and API server, in as much detail as is asked for.

import { namesOf } from "../../../cluster/inventory.ts";
import { isElection } from "../../../core/beats.ts";
import type { Tables } from "../../../core/rows.ts";
import { cutBetween } from "../../../state/links.js";
import { connectedVoters, quorumOf } from "../../../core/quorum.ts";
import { many, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { isRunning, memberOf, spareMember } from "./members.ts";
import { type Card, type Group, type Plane, present, type Span, type Tally } from "./scene.ts";
import { ballotOf, buildingsOf, type Change, changeOf, sitesOf } from "./votes.ts";
import { isMemberName } from "./workers.ts";

/** A command's error soon gives its room back. */
const FAILURE_SHOWN_MS = 30_000;

/** Return whether the viewer has opened the control plane, by selecting it or one of its nodes. */
function isInspected(view: View): boolean {
  const { selection } = view.store;
  return (
    has(view, "leaders") &&
    (selection?.kind === "Cluster" || (selection?.kind === "Node" && selection.key in view.store.table("member")))
  );
}

export function buildPlane(given: View): { plane: Plane; cards: Card[] } {
  const view: View =
    isInspected(given) && !isElection(given.store.beat)
      ? { ...given, setup: { ...given.setup, layers: [...given.setup.layers, "etcd", "count"] } }
      : given;
  const { store } = view;
  const isBlocked = !quorumOf(store).has;
  const change = changeOf(store);
  const hasFailed =
    isBlocked &&
    has(view, "api", "recovery") &&
    change?.status !== "accepted" &&
    store.readAt - (change?.at ?? 0) < FAILURE_SHOWN_MS;
  const showsChange = has(view, "votes") || (change && (has(view, "etcd") || hasFailed));
  const { groups, cable } = groupsOf(view, has(view, "votes") ? change : null);
  const plane: Plane = {
    isBlocked,
    groups,
    cable,
    isOpen: groups.some(({ tallies, heading }) => tallies.length || heading) || Boolean(electionOf(view)),
    isElecting: Boolean(electionOf(view)) && !isBlocked,
    ballots: electionOf(view)?.ballots ?? [],
    isListed: has(view, "etcd"),
    links: has(view, "etcd", "sites") ? [] : groups.flatMap((group) => linksOf(store, group)),
    title: titleCard(view),
    api: has(view, "api") ? apiCard(view) : undefined,
    hasDragControl: has(view, "sites") && Boolean(view.dragControl?.()),
  };
  return { plane, cards: present(showsChange && changeCard(change), has(view, "sizes") && sizesCard(store)) };
}

/** Return the election that's playing, in a picture whose viewer knows about leaders. */
function electionOf(view: View) {
  const { beat } = view.store;
  return isElection(beat) && has(view, "members") && has(view, "leaders", "election", "buildings") && !has(view, "etcd")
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
  const isElecting =
    has(view, "leaders", "election", "buildings") && !voters.includes(store.table("office").etcd?.holder);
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
  const status =
    verdict.level !== "ok" || (has(view, "count", "votes", "sites") && !has(view, "etcd"))
      ? verdict
      : has(view, "details", "etcd") && count;
  return {
    key: "plane",
    names: ["control-plane"],
    target: { kind: "Cluster", key: "" },
    look: "bare",
    lines: [
      present<Span>(
        { text: has(view, "basics") ? t("Kubernetes") : t("Control plane"), look: "title", term: "control-plane" },
        !has(view, "buildings") && status,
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

function groupsOf(view: View, change: Change | null): Pick<Plane, "groups" | "cable"> {
  const {
    store,
    setup: { machines = [] },
  } = view;
  const { members } = namesOf(store);
  if (!has(view, "members")) return { groups: [] };
  const group = (key: string, names: string[]): Group => ({
    key,
    members: names.map((name) => memberOf(view, name, change, electionOf(view))),
    tallies: talliesOf(view, names, change),
  });
  const title = (text: string): Span => ({ text, look: "title" });
  if (has(view, "buildings")) {
    const { sides, isCut } = buildingsOf(store);
    return {
      groups: sides.map((names, side) => {
        const verdict = verdictOf(view, names);
        return {
          ...group("AB"[side], names),
          level: verdict.level,
          heading: [title(t("Building {name}", { name: "AB"[side] })), verdict],
        };
      }),
      cable: {
        key: "cable",
        term: "cable",
        look: "bare",
        level: isCut ? "bad" : "",
        lines: present<Span[]>([{ text: t("Cable") }], isCut && [{ text: t("cut"), level: "bad" }]),
      },
    };
  }
  if (has(view, "sites")) {
    const sites = sitesOf(store).filter(([site, names]) => site || names.length);
    return {
      groups: sites.map(([site, names]) => ({
        ...group(site, names),
        heading: [title(site ? t("Building {name}", { name: site.toUpperCase() }) : t("No building"))],
      })),
    };
  }
  const all = group("all", members);
  const spares = machines.filter((name) => isMemberName(name) && !store.table("machine")[name]).map(spareMember);
  return { groups: [{ ...all, members: [...all.members, ...spares] }] };
}

const neighborsOf = (names: string[]): string[][] =>
  names
    .map((from, i) => [from, names[(i + 1) % names.length]])
    .slice(0, names.length > 2 ? undefined : Math.max(0, names.length - 1));

/** Each node is linked to its two neighbors in the ring. The ring closes again around nodes that are off. */
function linksOf(store: Tables, { members }: Group): Plane["links"] {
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
function talliesOf(view: View, names: string[], change: Change | null): Tally[] {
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
  if (
    (countsBallots && has(view, "election", "count")) ||
    (electionOf(view) && connected >= quorum && !has(view, "buildings", "count", "votes"))
  )
    return [tally(0, level)];
  const voters = has(view, "buildings")
    ? []
    : (change?.voters.filter((name) => store.table("member")[name]?.votes) ?? []);
  return has(view, "count", "votes", "buildings") || (has(view, "leaders") && !hasQuorum)
    ? [tally(voters.length || connected, level)]
    : [];
}

function changeCard(change: Change | null): Card {
  const title: Span = { text: t("Latest change"), look: "title" };
  if (!change) return { key: "change", look: "vacant", lines: [[{ text: t("No change requested") }]] };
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

function sizesCard(store: Tables): Card {
  const counts = Array.from({ length: quorumOf(store).all }, (_, index) => index + 1);
  const needed = (count: number) => Math.floor(count / 2) + 1;
  return {
    key: "sizes",
    lines: [],
    table: [
      [t("Control plane nodes"), ...counts],
      [t("Votes needed"), ...counts.map(needed)],
      [t("Nodes it can lose"), ...counts.map((count) => count - needed(count))],
    ],
  };
}
