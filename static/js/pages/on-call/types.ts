// What the server sends. See clusterlab/on_call/state.py.

import type { NextStep } from "../../core/next-step.ts";
import type { Frame } from "../../core/frame-cursor.ts";
import type { Exam } from "./exam-bar.tsx";

export interface Alert {
  name: string;
  title: string;
  /** Set for an alert in the learner's own shop. `after` is the day or the job that can start it again, or "". */
  night: { after: string } | null;
  /** Set if a course assigned it. */
  assignment_url?: string;
  routes: string[];
  /** The lines that "Choose words" offers. */
  commands: string[];
}

/** What a line has printed about an object. simulation/kubectl/printed_facts.py explains each field. */
export interface Facts
  extends
    Partial<Record<"status" | "workload" | "node" | "ip", string>>,
    Partial<Record<"ready" | "wanted" | "restarts" | "endpoints", number>>,
    Partial<Record<"is_cordoned" | "is_disk_full" | "is_reachable", boolean>>,
    Partial<Record<"addresses" | "stopped", string[]>> {
  labels?: Record<string, string>;
  containers?: [name: string, image: string][];
  ports?: (number | string)[];
  rules?: [host: string, path: string, service: string][];
}

export interface Line {
  key: string;
  at: number;
  prompt?: string;
  text: string;
  output: string;
  shown?: string[];
  /** By the ID of a shown object. */
  facts?: Record<string, Facts>;
  is_undone?: boolean;
}

/** How much of a line the server takes: characters of its text and its output, and objects that it showed. */
export type LineLimits = Record<"text" | "output" | "shown", number>;

export type Mark = "clue" | "relief" | "harm" | "repair";

export interface MarkedLine extends Line {
  marks: Mark[];
  notes: string[];
  /** Where each clue starts and ends in the output, in code points. */
  clues: [number, number][];
}

/** The lab at one line. `failed` counts the requests that had failed by then. */
export interface Picture {
  key: string;
  frame: Frame;
  failed: number;
}

export type Sample = [at: number, errorPercent: number, latencyMs: number];
/** By route, in time order. */
export type Series = Record<string, Sample[]>;

/** The samples since the alert. Only the review's graph says how customers fared. */
export interface Graph {
  routes: Series;
  until: number;
  was_hurt?: boolean;
  /** The time on the alert's clock at which the harm ended, if it did. */
  recovered_after?: number;
}

export interface Advice {
  text: string;
  lines: string[];
}

/** Some output that speaks for an object, or shows its fault. */
export interface Rebuttal {
  reason: "alibi" | "fault";
  object: string;
  text: string;
  rows: string[];
}

/** Objects are `Kind/name` or `Kind/namespace/name`. `object` is "" for "I don't know". */
export interface Answer {
  object: string;
  others?: string[];
  /** The objects that were at fault, but whose rows didn't show it. */
  unproven?: string[];
  rebuttals?: Rebuttal[];
}

export interface Review {
  cause: string;
  rule: string;
  /** The object that was at fault. */
  object: string;
  verdicts: Record<"restored" | "explained" | "intact", boolean>;
  answer: Answer;
  damage: string[];
  lines: MarkedLine[];
  /** The keys of the line that completed the clues, and of the one that restored service. */
  last_clue: string | null;
  repair: string | null;
  /** The time on the alert's clock at which the cause was removed, if it was. */
  removed_after: number | null;
  has_rematch: boolean;
  repeats_alert: boolean;
  includes_all: boolean;
  next_step: NextStep | null;
  lesson: { title: string; url: string };
}

/** While a worker prepares the lab, there's only the phase. */
export interface State {
  phase: "preparing" | "failed" | "open" | "answered" | "held" | "review" | "submitted";
  /** Where an assigned alert leads once its attempt has ended. */
  results_url?: string;
  lab?: { id: string; ws: string } | null;
  /** A night only knows it once its shop has been prepared. */
  goal: string;
  opened_at: number;
  /** The lab time that undos have taken back. */
  rewound: number;
  /** Runs from before authors were stored have none. */
  changes: { object: string; at: number; by?: string }[];
  own_changes: { key: string; text: string; at: number; rewound: number }[];
  /** The samples from before the alert. */
  routes: Series;
  hints: {
    taken: number;
    /** Set for an assigned alert. */
    allowed?: number;
    start: { kind: string; lines: string[] } | null;
    evidence: Advice | null;
    clues: string[];
    repair: Advice | null;
  };
  is_pending: boolean;
  status: "firing" | "checking" | "unchecked" | "restored";
  /** The lab time at which a fix that works has taken effect. */
  recovers_at: number;
  can_undo: boolean;
  review?: Review | null;
}

export interface Page {
  url: string;
  share_url?: string;
  exam?: Exam;
  alert: Alert;
  limits: LineLimits;
  /** The latency from which customers count as hurt. */
  slow_ms: number;
  state: State;
  lines: Line[];
}
