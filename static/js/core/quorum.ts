import type { QuorumRow } from "./fact-rows.ts";
import type { Tables } from "./rows.ts";

const NO_CONTROL_PLANE: QuorumRow = { all: 0, up: 0, connected: 0, quorum: 1, has: false, spare: 0, reaches: {} };

/** Return the quorum's counts, which are also a sentence's parameters. */
export function quorumOf(store: Tables): Omit<QuorumRow, "reaches"> {
  const { all, up, connected, quorum, has, spare } = store.table("quorum").etcd ?? NO_CONTROL_PLANE;
  return { all, up, connected, quorum, has, spare };
}

/** Return the largest group of voters that one of some nodes reaches. */
export const connectedVoters = (store: Tables, names: string[]): string[] =>
  names
    .map((name) => store.table("quorum").etcd?.reaches[name] ?? [])
    .reduce((best, group) => (group.length > best.length ? group : best), []);
