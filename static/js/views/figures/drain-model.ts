// The latest drain, the budget in its way, and whether its evictions get through.

import type { DrainRow, Tables } from "../../core/rows.ts";

export interface Drain extends Pick<DrainRow, "nodes" | "state"> {
  wasRefused: boolean;
  /** Unknown for a drain that a script ran. */
  refusals?: number;
}
export type Budget = DrainRow & { key: string };

/** The lab forgets a script's command when it ends, but the lab's story still has it. */
function drainInStory(store: Tables): Drain | undefined {
  const reason = Object.values(store.table("story")).findLast(
    ({ reason: { key, params } }) => key.startsWith("asked") && /^kubectl drain (?!.*--dry-run)/.test(params.command),
  )?.reason;
  return (
    reason && {
      nodes: reason.params.command.split(/[ /]/).filter((word) => Object.hasOwn(store.table("node"), word)),
      state: reason.key === "asked" ? "drained" : "failed",
      wasRefused: /error when evicting .*global timeout/.test(reason.params.text ?? ""),
    }
  );
}

/** A drain stays in the picture until its nodes are uncordoned. */
export function latestDrain(store: Tables): Drain | undefined {
  const { command } = store.table("drain");
  const drain = command ? { ...command, wasRefused: command.refusals > 0 } : drainInStory(store);
  if (!drain) return undefined;
  // A drain with a selector names no nodes.
  const nodes = (drain.nodes.length ? drain.nodes : Object.keys(store.table("node"))).filter(
    (name) => store.table("node")[name]?.unschedulable,
  );
  return nodes.length ? { ...drain, nodes } : undefined;
}

export const budgetsOf = (store: Tables): Budget[] =>
  Object.entries(store.table("drain")).flatMap(([key, row]) => (key === "command" ? [] : { ...row, key }));

/** Return the workers that have pods that a budget protects. */
export function protectedNodes(store: Tables, { pods }: Budget): string[] {
  const rows = pods.map((key) => store.table("pod")[key]).filter((pod) => pod?.node && pod.deleting === null);
  return [...new Set(rows.map(({ node }) => node))];
}

const isInTheWay = (store: Tables, budget: Budget, drain: Drain): boolean =>
  protectedNodes(store, budget).some((node) => drain.nodes.includes(node));

/** Return the budget that holds up a drain, or else an app's own. */
export function budgetToShow(store: Tables, app?: string, drain?: Drain): Budget | undefined {
  const budgets = budgetsOf(store);
  return (
    budgets.find((each) => drain?.wasRefused && !each.allowed && isInTheWay(store, each, drain)) ??
    budgets.find(({ pods }) => app && pods.some((key) => store.table("pod")[key]?.app === app)) ??
    // A budget with the app's name is probably meant for it, even if its selector is wrong.
    budgets.find(({ key }) => key === `default/${app}`)
  );
}

export function evictionOutcome(store: Tables, drain?: Drain, budget?: Budget): "passes" | "bounces" | "idle" {
  if (!drain) return "idle";
  if (budget && isInTheWay(store, budget, drain)) return drain.wasRefused && !budget.allowed ? "bounces" : "idle";
  return drain.state === "running" || drain.state === "drained" ? "passes" : "idle";
}
