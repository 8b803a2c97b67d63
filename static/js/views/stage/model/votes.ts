// What the control plane's nodes are doing: their connections, their ballots and the latest change.

import { namesOf } from "../../../cluster/inventory.ts";
import type { Tables } from "../../../core/rows.ts";
import { cutBetween } from "../../../state/links.js";
import { connectedVoters, quorumOf } from "../../../core/quorum.ts";

const SITES = ["a", "b", "c"];

/** Divide the nodes between two buildings: along the partition if every link across it is cut, and otherwise in half. */
export function buildingsOf(store: Tables): { isCut: boolean; sides: string[][] } {
  const names = namesOf(store).members;
  const near = new Set(names.slice(0, 1));
  for (const name of near) for (const other of names) if (!cutBetween(store, name, other)) near.add(other);
  const isCut = near.size < names.length;
  const first = isCut ? names.filter((name) => near.has(name)) : names.slice(0, Math.floor(names.length / 2));
  return { isCut, sides: [first, names.filter((name) => !first.includes(name))].filter((side) => side.length) };
}

/** Return three buildings, each with the nodes in its pool, and then the nodes that are in none. */
export function sitesOf(store: Tables): [string, string[]][] {
  const siteOf = (name: string) => SITES.find((site) => site === store.table("node")[name]?.pool) ?? "";
  return [...SITES, ""].map((site) => [site, namesOf(store).members.filter((name) => siteOf(name) === site)]);
}

/** Return whom a node voted for in the current election, or "". A vote for a leader that's gone is from the last one. */
export function ballotOf(store: Tables, name: string): string {
  const member = store.table("member")[name];
  return connectedVoters(store, [name]).includes(member?.vote) && member.role !== "pre-candidate" ? member.vote : "";
}

export interface Change {
  at: number;
  command: string;
  status: "waiting" | "accepted" | "failed";
  error: string;
  voters: string[];
}

/** Return the latest kubectl command that tried to change something. A power change makes it old news, and the result null, unless it would still fail. */
export function changeOf(store: Tables): Change | null {
  const since = Math.max(...namesOf(store).members.map((name) => store.table("machine")[name].since));
  const events = Object.values(store.table("story")).filter(
    ({ at, reason }) => at >= store.table("settings").lab.opened && ["asked", "asked-in-vain"].includes(reason.key),
  );
  if (!events.length) return null;
  const {
    at,
    subject,
    reason: { key, params },
  } = events.at(-1)!;
  if (at < since && (key === "asked" || quorumOf(store).has)) return null;
  const wasSent = at >= since && events.some((event) => event.subject === subject && event.reason.key === "asked");
  const { voters = [], committed = false } = (wasSent && store.table("office").etcd?.change) || {};
  const status = key === "asked-in-vain" ? "failed" : committed ? "accepted" : "waiting";
  return { at, command: params.command, status, error: params.text ?? "", voters };
}
