// A chaos test's table (simulation/chaos/wording.py), and how it compares with the previous one.

export type Status = "survived" | "failed" | "broken" | "not-tested" | "pending";

export interface Explanation {
  key: string;
  text: string;
  lesson: string;
}

export interface Cell {
  status: Status;
  /** Whether it only passed because its outage is allowed. */
  accepted: boolean;
  lost: number;
  lost_to_cluster: number;
  /** Whether the cluster kept failing its requests for longer than a failover takes. */
  cluster_outage: boolean;
  summary: string[];
  cause: Explanation | null;
  cluster_cause: Explanation | null;
  outages: { start: number; end: number; is_cluster: boolean }[];
}

export interface Failure {
  id: string;
  title: string;
  status: Status;
  why_not_tested: string | null;
  cluster_weaknesses: Explanation[];
  /** By the app's key. */
  cells: Record<string, Cell | undefined>;
}

export interface Report {
  id: string;
  /** The lab time that was tested. */
  at: number;
  status: Status;
  /** How many failures had each outcome. */
  counts: { survived: number; accepted: number; cluster_outages: number; failed: number; not_tested: number };
  /** The student whose design was tested in front of a class, if any. */
  author: string;
  /** In a survival challenge, what the tested design costs, in millicores or in workers. */
  budget?: { unit: "cpu" | "workers"; cost: number; limit: number; best: number };
  is_running: boolean;
  is_canceled: boolean;
  apps: { key: string; name: string; broken: string | null }[];
  /** A change has no text if another app is to blame. A survival challenge gets no fixes. */
  fixes: { app: string; name: string; changes: { text: string | null; cause: Explanation }[] }[];
  warnings: string[];
  /** The warnings by which an app may not work even without a failure. Older tests lack them. */
  doubts?: string[];
  not_tested: string[];
  failures: Failure[];
  notes: string[];
  assumptions: string[];
}

/** The IDs of a failure and an app. */
export interface Place {
  failure: string;
  app: string;
}

/** What the user is looking at. A class follows its instructor's. */
export interface Watched extends Partial<Place> {
  /** The ID of the test whose cell is playing. */
  test?: string;
  isCompared?: boolean;
  /** Where the user last paused, resumed or moved the replay. */
  frame?: number;
  isPaused?: boolean;
  /** Counts those actions, so that playing from the same frame again is a change too. */
  seeks?: number;
  /** How far the table is scrolled, from 0 to 1. */
  x?: number;
  y?: number;
}

/** A screen that follows an instructor. */
export type Audience = "projector" | "student";

/** Timing alone changes the numbers a little between two runs. */
const CLEARLY_MORE = 1.5;

export const wasPlayed = (cell?: Cell): boolean => cell?.status === "survived" || cell?.status === "failed";

export const byline = ({ author }: Report): string => author && `${author} · `;

export function cellAt(report: Report | null, { failure, app }: Place): Cell | undefined {
  return report?.failures.find(({ id }) => id === failure)?.cells[app];
}

export function compare(before?: Cell, now?: Cell): "fixed" | "worse" | undefined {
  if (!before || !now || !wasPlayed(before) || !wasPlayed(now) || now.accepted) return undefined;
  if (before.status !== now.status) return now.status === "survived" ? "fixed" : "worse";
  const [was, is] = [before, now].map((cell) => cell.lost - cell.lost_to_cluster);
  return now.status === "failed" && is > was * CLEARLY_MORE + 10 ? "worse" : undefined;
}

/** Pick a survived cell that's worth watching: one that was just fixed, or else the one that was hit hardest. */
export function findSurvived(current: Report, previous: Report | null): Place | undefined {
  const places = current.failures
    .flatMap(({ id }) => current.apps.map(({ key }) => ({ failure: id, app: key })))
    .filter((place) => cellAt(current, place)?.status === "survived")
    .sort((a, b) => cellAt(current, b)!.lost - cellAt(current, a)!.lost);
  return places.find((place) => cellAt(previous, place)?.status === "failed") ?? places.at(0);
}
