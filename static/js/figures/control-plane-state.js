// What the `control-plane` figure reads from the lab's tables: connections, ballots and the latest change.

import { cutBetween } from "../state/links.js";

export const nodesOf = (store) => Object.keys(store.table("machine")).filter((name) => store.table("machine")[name].role === "control-plane").sort();

const reaches = (store, a, b) => a === b || !cutBetween(store, a, b);

function canVote(store, name) {
  const member = store.table("member")[name];
  return Boolean(member?.votes) && member.role !== "down";
}

/** Return the largest group of running voters that one of some nodes can reach. */
export function connectedVoters(store, names) {
  const groups = names.filter((name) => canVote(store, name))
    .map((name) => nodesOf(store).filter((other) => canVote(store, other) && reaches(store, name, other)));
  return groups.reduce((best, group) => (group.length > best.length ? group : best), []);
}

/** Divide the nodes between two buildings: along the partition if there is one, and otherwise in half. */
export function buildingsOf(store) {
  const names = nodesOf(store);
  const near = names.filter((name) => reaches(store, names[0], name));
  const isCut = near.length < names.length;
  const first = isCut ? near : names.slice(0, Math.floor(names.length / 2));
  return { isCut, sides: [first, names.filter((name) => !first.includes(name))].filter((side) => side.length) };
}

/** Return the nodes that are in no building, and then three buildings, each with the nodes in its pool. */
export function sitesOf(store) {
  const sites = ["a", "b", "c"];
  const siteOf = (name) => sites.find((site) => site === store.table("node")[name]?.pool) ?? "";
  return ["", ...sites].map((site) => [site, nodesOf(store).filter((name) => siteOf(name) === site)]);
}

/** Return whom a node voted for in the current election, or "". A pre-candidate has given up on that election. */
export function ballotOf(store, name) {
  const member = store.table("member")[name];
  return canVote(store, name) && member.role !== "pre-candidate" ? member.vote : "";
}

/**
 * Return the latest kubectl command that tried to change something. A power change makes it old news, and the result null.
 * @returns {{command: string, status: "waiting" | "accepted" | "failed", error: string, voters: string[]} | null}
 */
export function changeOf(store) {
  const since = Math.max(store.settings.opened, ...nodesOf(store).map((name) => store.table("machine")[name].since));
  const events = Object.values(store.table("story")).filter(({ at, reason }) => at >= since && ["asked", "asked-in-vain"].includes(reason.key));
  if (!events.length) return null;
  const { subject, reason: { key, params } } = events.at(-1);
  const wasSent = events.some((event) => event.subject === subject && event.reason.key === "asked");
  const { voters = [], committed = false } = (wasSent && store.table("office").etcd?.change) || {};
  const status = key === "asked-in-vain" ? "failed" : committed ? "accepted" : "waiting";
  return { command: params.command, status, error: params.text ?? "", voters };
}
