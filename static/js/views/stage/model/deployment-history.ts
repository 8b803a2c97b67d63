// What the controllers did to a Deployment's pods, read from the lab's recorded events.

import type { AppRow } from "../../../core/app-rows.ts";
import type { StoryRow, Tables } from "../../../core/rows.ts";

/** The pods of one decision are created or deleted within this time. */
const DECISION_MS = 1_000;
/** After this long, the controller goes back to showing that there's nothing to do. */
const RECENT_MS = 300_000;
const VERBS: Record<string, Action["verb"] | undefined> = {
  "replicaset-creates": "created",
  "replicaset-deletes": "deleted",
};

interface Action {
  at: number;
  verb: "created" | "deleted";
  pod: string;
  replicaset: string;
  wanted: string;
  counted: string;
}

export type Decision = Action & { pods: string[] };

const eventsOf = (store: Tables): StoryRow[] => Object.values(store.table("story"));

const deploymentOf = (replicaset: string): string => replicaset.replace(/-[^-]*$/, "");

/** Return each pod that one Deployment's ReplicaSets, or any, created or deleted, oldest first. */
function actionsOf(store: Tables, name?: string): Action[] {
  return eventsOf(store)
    .filter(
      ({ reason, subject }) =>
        VERBS[reason.key] &&
        subject.startsWith("Pod/default/") &&
        (!name || deploymentOf(reason.params.replicaset) === name),
    )
    .map(
      ({
        at,
        subject,
        reason: {
          key,
          params: { replicaset, wanted, have },
        },
      }) => ({ at, verb: VERBS[key]!, pod: subject.split("/").at(-1)!, replicaset, wanted, counted: have }),
    );
}

/** Return the latest decision of any ReplicaSet, if it was made after a time and after the lab opened. */
export function recentDecision(store: Tables, since: number): (Action & { deployment: string }) | undefined {
  const last = actionsOf(store).at(-1);
  return last && last.at >= Math.max(since, store.table("settings").lab.opened)
    ? { ...last, deployment: deploymentOf(last.replicaset) }
    : undefined;
}

/** Return a row's ReplicaSets, without the empty one that a finished rollout leaves. */
export const activeGroups = (row: AppRow): AppRow["groups"] =>
  row.groups.filter((group, i) => !i || group.wanted || group.pods.length);

/** Return the controller's latest decision about one of a row's ReplicaSets, or null if it has been idle. */
export function latestDecision(store: Tables, row: AppRow, now: number): Decision | null {
  const actions = actionsOf(store, row.name);
  const last = actions.at(-1);
  if (!last || last.at < store.table("settings").lab.opened || now - last.at > RECENT_MS) return null;
  if (!activeGroups(row).some((group) => group.name === last.replicaset)) return null;
  const isSame = (action: Action) =>
    last.at - action.at < DECISION_MS &&
    (["replicaset", "wanted", "counted"] as const).every((field) => action[field] === last[field]);
  // Two quick deletions lead to two decisions with the same numbers.
  return {
    ...last,
    pods: actions
      .filter(isSame)
      .map((action) => action.pod)
      .slice(-Math.abs(Number(last.wanted) - Number(last.counted))),
  };
}

/** Return the actions of the latest rollout, or none if the Deployment was never updated. Clearing away an abandoned rollout doesn't count. */
export function rolloutActions(store: Tables, row: AppRow): (Action & { isNew: boolean })[] {
  const all = (...keys: string[]) =>
    eventsOf(store)
      .filter(({ reason }) => keys.includes(reason.key) && reason.params.deployment === row.name)
      .map(({ at }) => at);
  const [starts, ends] = [all("rollout-begins", "rollout-returns"), all("rollout-finished")];
  const [start, previous] = starts.toReversed();
  if (start === undefined || row.groups[0]?.revision === 1) return [];
  const actions = actionsOf(store, row.name);
  const isAbandoned = previous > store.table("settings").lab.opened && !ends.some((at) => at > previous && at <= start);
  const leftovers = actions
    .filter(({ verb, at }) => isAbandoned && verb === "created" && at >= previous && at < start)
    .map(({ pod }) => pod);
  const until = ends.find((at) => at > start) ?? Infinity;
  return actions
    .filter(({ at, pod }) => at >= start && at <= until && !leftovers.includes(pod))
    .map((action) => ({ ...action, isNew: action.replicaset === row.groups[0]?.name }));
}
