// Which kinds of new pods the `placement` figure sends to each worker, and what happens to them there.

import type { PlacementRow, Tables } from "../../core/rows.ts";

const APPLICANTS_MAX = 3;

/** A new pod of one workload, or of any workload that has no placement rules. */
export interface Applicant {
  /** Empty if it stands for several workloads. */
  app: string;
  kind: string;
  rules: PlacementRow;
}

export const hasRules = ({ tolerations, selector, required, preferred }: PlacementRow): boolean =>
  [tolerations, selector, required, preferred].some((rules) => rules.length > 0);

export function applicantsOf(store: Tables, subject?: string): Applicant[] {
  const all = Object.entries(store.table("placement"))
    .filter(([key]) => key.startsWith("default/"))
    .map(([key, rules]) => ({ kind: key.split("/")[1], app: key.split("/")[2], rules }));
  const named = all.filter(({ app, rules }) => (subject ? app === subject : hasRules(rules)));
  // A DaemonSet has tolerations that its manifest doesn't list, so it can't stand for the others.
  const plain = all.filter((each) => !named.includes(each) && !hasRules(each.rules) && each.kind !== "DaemonSet");
  const shown = named.slice(0, APPLICANTS_MAX - 1);
  const standsForRest = plain.length > 1 && all.every((each) => shown.includes(each) || !hasRules(each.rules));
  return [...shown, ...plain.slice(0, 1).map((each) => (standsForRest ? { ...each, app: "" } : each))];
}

export type Reception = PlacementRow["verdicts"][string] | "discouraged";

/** A pod that's allowed in spite of a taint that it doesn't tolerate has met `PreferNoSchedule`. */
export function receptionAt(node: string, { verdicts, tolerated }: PlacementRow): Reception | undefined {
  const verdict = verdicts[node];
  return ["allowed", "preferred"].includes(verdict) && tolerated[node]?.includes(false) ? "discouraged" : verdict;
}
