// What the server sends about a level or a day. See practice/level_data.py, series/workspace.py and practice/survival/tries.py.

import type { NextStep } from "../../core/next-step.ts";
import type { Losses, RecordedTrial } from "../../workspace/why/trial.ts";
import type { Text } from "../../workspace/text/sentences.ts";

export interface Budget {
  limit: number;
  best: number;
  /** CPU is in millicores. */
  unit: "cpu" | "workers";
}

export type PieceName = "replicas" | "spread" | "autoscaler" | "probe" | "budget" | "pre-stop" | "priority";
/** A dial's position, or null if the app doesn't have the piece. */
export type DialValue = number | string | null;
export type Line = [number: number, text: string];

export interface Piece {
  name: PieceName;
  stops: (number | string)[];
  initial: number | string;
  /** What it does. Only a day says. */
  about?: string;
}

export interface Day {
  name: string;
  title: string;
  subject: string;
  owner: string;
  /** The first days hand over their piece. After that, finding the right one is the puzzle. */
  piece: PieceName | null;
  thanks: string;
  takeaway: string;
  /** The name that the learner gave their shop, or "". */
  shop: string;
  /** A release names the app that it replaces, so there's nothing to guess. */
  is_release: boolean;
  /** What each app is for. */
  apps: Record<string, string>;
  /** What the owner wrote into the learner's file. */
  changes: Line[];
  /** The latest win of this attempt. */
  receipt: Report | null;
  /** The alert that comes before tomorrow, until the learner has taken it. */
  night: NextStep | null;
  tomorrow: { name: string; title: string; subject: string } | null;
}

export interface LevelData {
  goal: string;
  /** The name of the lesson that teaches this, or "". */
  lesson: string;
  rules: Text[];
  budget: Budget | null;
  pieces: Piece[];
  day?: Day;
}

export interface TrialResult extends Losses {
  id: string;
  kind: string;
  title: string;
  /** A shorter title. */
  name: string;
  /** The failed requests that no design could have saved. `lost` leaves them out. */
  excused: number;
  /** The kind of failure, such as "node" or "zone". A day's `kind` is its name. */
  strikes: string;
  /** The key of the app that it hurts most. */
  app: string;
  is_survived: boolean;
  is_played: boolean;
}

export interface Stamp {
  id: string;
  name: string;
  /** Undefined until its trials have run. */
  isSurvived?: boolean;
}

/** Chooses a trial: one in the group `kind` that hits `app`, preferably `failure`. */
export interface Disaster {
  failure: string;
  kind: string;
  app: string;
}

/** One trial of a shop. It has none if an app doesn't start. */
export interface Preview extends Partial<RecordedTrial> {
  trials: TrialResult[];
  /** Only a day's recordings have this. `detail` says why it failed, or else why its failed requests don't count. */
  run?: { shop: string; detail: string; broken_rule: string; cost: number | null };
}

/** The first part of a try. */
export interface FirstPart extends Preview {
  stamps: Stamp[];
}

/** It has no recording if an app was down before any failure, or if its trial was the first part. */
export interface Report extends Preview {
  /** Only an opening can be "survived". */
  outcome: "won" | "lost" | "over-budget" | "disallowed" | "survived";
  headline: string;
  detail: string;
  /** An overloaded app's traffic, and what a pod can serve. */
  demand?: string;
  /** The rest of the opening's and a try's fields differ. */
  disaster?: Disaster & { victims: string[]; worst_loss: number };
  moment?: [number, number];
  cost: number | null;
  /** The requests that no design could have saved, and why. */
  excuse?: string;
  /** The most requests that the untouched shop lost, in a stored receipt. Its lab may since have been replaced. */
  before?: number;
  /** A won day's manifests, and the lines in them that the learner had only typed into the cluster. */
  shop?: string;
  saved?: Line[];
  dial?: [piece: PieceName, apps: string[]] | null;
}
