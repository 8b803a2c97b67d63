// What the vote's close-up says: who can vote, who has saved the latest change, and whether that's a majority.

import { namesOf, scalableWorkloads } from "../../cluster/inventory.ts";
import { type Beat, isElection } from "../../core/beats.ts";
import { connectedVoters, quorumOf } from "../../core/quorum.ts";
import type { Tables } from "../../core/rows.ts";
import { many, t } from "../../words.js";
import type { Level } from "../figures/kit/view.ts";
import { election } from "../stage/caption/plane.ts";
import { buildingsOf, type Change, changeOf } from "../stage/model/votes.ts";

type Store = Tables & { beat?: Beat | null };
type Count = Record<"n" | "all", number>;
type Needs = Count & { quorum: number };

/** The votes that some nodes can gather. There's a seat for every voter, including those that are down. */
export interface Tally {
  names: string[];
  voters: string[];
  /** The voters have saved the change. Otherwise, they could vote on one. */
  isSaved: boolean;
  hasMajority: boolean;
}

export interface Vote {
  all: number;
  quorum: number;
  /** The nodes on each side of the cable. */
  sides: string[][];
  isCut: boolean;
  /** One for each side while the cable is cut. */
  tallies: Tally[];
  change: Change | null;
  claim: { key: string; params: object; text: string; level: Level };
}

const SENTENCES = {
  saved: (params: Count) => t("{n} of {all} nodes saved the change. That’s a majority.", params),
  barely: (params: Count) => t("{n} of {all} nodes saved the change: a majority, with none to spare.", params),
  waiting: (params: Needs) => t("{n} of {all} nodes have saved the change. It takes {quorum}.", params),
  "can-lose": ({ spare, ...params }: Omit<Needs, "n"> & { spare: number }) =>
    many(
      "A change needs {quorum} of {all} votes, so {n} node can fail.",
      "A change needs {quorum} of {all} votes, so {n} nodes can fail.",
      spare,
      params,
    ),
  "no-spare": (params: Count) => t("{n} of {all} nodes can vote. One more failure could stop all changes.", params),
  "one-side": (params: Count) => t("Only the side with {n} of {all} votes can save changes.", params),
  "too-few": (params: Needs) => t("{n} of {all} nodes can vote, but a change needs {quorum}.", params),
  split: (params: Omit<Needs, "n">) =>
    t("Neither side has {quorum} of the {all} votes, so nothing can change.", params),
  accepts: () => t("The control plane accepts changes."),
  refuses: () => t("The control plane can’t save changes."),
};

const state = <Key extends keyof typeof SENTENCES>(
  level: Level,
  key: Key,
  ...[params = {} as never]: Parameters<(typeof SENTENCES)[Key]>
): Vote["claim"] => ({ key, params, level, text: (SENTENCES[key] as (params: object) => string)(params) });

export const quorumFor = (all: number): number => Math.floor(all / 2) + 1;

/** Unless the picture `explains`, the claim leaves out how many votes it takes. */
export function voteOf(store: Store, { explains = true, showsChange = true } = {}): Vote {
  const { all, quorum, has } = quorumOf(store);
  const { sides, isCut } = buildingsOf(store);
  const leader = store.table("office").etcd?.holder;
  const groups = (isCut ? sides : [namesOf(store).members]).map((names) => {
    const followers = names.includes(leader) ? connectedVoters(store, [leader]) : [];
    return { names, connected: followers.length >= quorum ? followers : connectedVoters(store, names) };
  });
  const latest = showsChange ? changeOf(store) : null;
  const savers = latest?.voters.filter((name) => store.table("member")[name]?.votes) ?? [];
  const hasSavers = ({ connected }: (typeof groups)[number]) =>
    latest?.status !== "failed" && savers.length > 0 && savers.every((name) => connected.includes(name));
  // A change from before the cable was cut says nothing about now.
  const change = latest?.status === "accepted" && !(has && groups.some(hasSavers)) ? null : latest;
  const tallies = groups.map((group): Tally => {
    const isSaved = Boolean(change) && hasSavers(group);
    const voters = group.names.filter((name) => (isSaved ? savers : group.connected).includes(name));
    return { names: group.names, voters, isSaved, hasMajority: voters.length >= quorum };
  });
  const vote = { all, quorum, sides, isCut, tallies, change };
  return { ...vote, claim: claimOf(store, vote, explains) };
}

function claimOf(store: Store, { tallies, change, isCut }: Omit<Vote, "claim">, explains: boolean): Vote["claim"] {
  const { all, quorum, has, up, connected, spare } = quorumOf(store);
  const [{ voters, isSaved }] = tallies.toSorted((a, b) => b.voters.length - a.voters.length);
  const n = voters.length;
  if (!has) {
    if (!explains || connected >= quorum) return state("bad", "refuses");
    return up < quorum || !isCut
      ? state("bad", "too-few", { n: connected, all, quorum })
      : state("bad", "split", { all, quorum });
  }
  const [news] = election(store, isElection(store.beat) ? store.beat : undefined)?.happened ?? [];
  if (news) return { key: news.key, params: news.params ?? {}, text: news.text, level: "" };
  if (!explains) return state("", "accepts");
  if (isSaved && change!.status !== "accepted") return state("", "waiting", { n, all, quorum });
  if (isSaved) return state("", spare || n > quorum || all === 1 ? "saved" : "barely", { n, all });
  if (isCut) return state("", "one-side", { n, all });
  return spare ? state("", "can-lose", { all, quorum, spare }) : state("", "no-spare", { n, all });
}

/** These verbs take a name without a kind. */
const NAME_FIRST = ["run", "cordon", "uncordon", "drain"];
const VALUED_FLAGS = / (-[cflnos]|--(image|namespace|port|replicas|selector|server|type)) \S+/g;
const CHANGES: [RegExp, (params: { name: string; n: number }) => string][] = [
  [/^scale$/, ({ name, n }) => many("Run {n} {name} pod", "Run {n} {name} pods", n, { name })],
  [/^(create|run)$/, (params) => t("Create {name}", params)],
  [/^delete$/, (params) => t("Delete {name}", params)],
  [
    /^(annotate|autoscale|cordon|drain|edit|expose|label|patch|rollout|set|taint|uncordon)$/,
    (params) => t("Change {name}", params),
  ],
];

/** Say in a few words what a kubectl command changes. */
export function summaryOf(command: string): string {
  const plain = command
    .replace(/ (-p|--patch|--)[ =].*/s, "")
    .replace(VALUED_FLAGS, "")
    .replace(/ -\S+/g, "");
  const [, verb, ...rest] = plain.split(" ").filter((word) => !word.includes("="));
  const [kind = "", next] = rest.slice(["set", "rollout"].includes(verb) ? 1 : 0);
  // `create secret generic NAME` has a type before the name.
  const name =
    kind.split("/")[1] ?? (verb === "create" ? next && rest.at(-1) : (next ?? (NAME_FIRST.includes(verb) && kind)));
  const n = Number(command.match(/--replicas[ =](\d+)/)?.[1]);
  const say = CHANGES.find(([pattern]) => pattern.test(verb))?.[1];
  return say && name && !(verb === "scale" && Number.isNaN(n)) ? say({ name, n }) : `kubectl ${verb}`;
}

/** Return something harmless to vote on: one more pod for the first app, or else a label. */
export function proposalOf(store: Tables & { readAt: number }): string {
  const [, app] = scalableWorkloads(store).find(([, { kind, ns }]) => kind === "Deployment" && ns === "default") ?? [];
  return app
    ? `kubectl scale deployment ${app.name} --replicas=${app.wanted + 1}`
    : `kubectl label namespace default note=${Math.floor(store.readAt / 1000)} --overwrite`;
}

/** Return the command that cuts the cable between the two sides, or those that repair it. */
export function cableLine(store: Tables, { sides, isCut }: Pick<Vote, "sides" | "isCut">): string {
  const partition = `partition ${sides.map((names) => names.join(",")).join(" ")}`;
  const isolated = sides.flat().filter((name) => store.table("machine")[name].cut);
  return isCut ? [...isolated.map((name) => `heal ${name}`), `${partition} --heal`].join("\n") : partition;
}

/** etcd changes one member at a time, so return the next command on the way to a size. A node that's off goes first. */
export function resizeLine(store: Tables, size: number): string {
  const { members } = namesOf(store);
  const leaving = members.findLast((name) => store.table("machine")[name].power === "off") ?? members.at(-1);
  return size > members.length ? "add-control-plane" : `remove-control-plane ${leaving}`;
}
