// What the server tells a lesson's page (clusterlab/lessons/pages/lesson_page.py).

import type { NextStep } from "../../core/next-step.ts";
import type { Choice, Picture } from "../../views/view-picker.tsx";
import type { Text, Values } from "../../workspace/text/sentences.ts";
import type { Result } from "../../workspace/text/verdict.tsx";
import type { Pieces } from "./builder/pieces.ts";
import type { Result as TestResult, Tradeoff } from "./challenge/result.ts";

export type PhaseName =
  "say" | "recall" | "predict" | "do" | "run" | "see" | "after" | "challenge" | "debrief" | "rule" | "simplified";

export interface Question {
  text: Text[];
  answers: [letter: string, text: Text][];
}

export interface Stop {
  text: Text[];
  light: string[];
}

/** The fields of all kinds of phases. The server only sends those of a phase's own kind. */
export interface Phase extends Question {
  light?: string[];
  hints: Text[];
  /** What the shop's owner says. */
  owner?: string;

  // A task
  control: string;
  terminal: string;
  prints: string;
  draft: string;
  commands: string[];
  line: string;
  solutions?: string[];
  about?: string[];
  near: Record<string, Text[]>;
  /** The near misses that mean progress. */
  progress?: string[];
  slips: Record<string, string>;
  files: Record<string, string>;
  needs_edit?: boolean;

  // A challenge
  slowdown?: number;
  /** A pattern for the commands after which the picture may name causes. */
  reveals?: string;

  // A wait
  for?: number | null;
  limit?: number | null;
  asks?: boolean;
  /** The mark from which its stops are timed. */
  from?: string;
  stops: Record<string, Stop>;
  ways: Record<string, Text[]>;
  late?: Text[];
  waiting?: Text[];
  since?: Text | null;
  button?: Text | null;

  // An observation
  wrong?: Text[];
  /** The stop to look at again after a wrong answer. */
  replay?: string;

  // A rule
  terms: Text[];
  /** What the lesson's second part is about, if this rule ends the first. */
  next: Text[];
}

export interface Step extends Picture, Partial<Record<Exclude<PhaseName, "debrief">, Partial<Phase>>> {
  id: string;
  /** 0 for a step that the progress bar leaves out. */
  number: number;
  explanations: "auto" | "always" | "never";
  /** The phases that come after the step's last question or task. */
  settled: PhaseName[];
  /** The phase in which the lab is rewound. */
  resets?: PhaseName;
  predict?: Question & { times?: Record<string, number> };
  run?: Partial<Phase> & { times: [mark: string, text: Text][] };
}

export interface Lesson {
  name: string;
  title: string;
  /** Only the lessons of the first course have numbers. */
  number: number;
  /** The lesson's language, if it has only one. */
  only: string;
  /** The glossary terms of the course so far, or null outside a course. */
  taught: string[] | null;
  steps: Step[];
  /** What the learner has named their shop. */
  shop_name?: string;
  has_challenge: boolean;
  /** The learner builds one thing throughout, so every task has both tools. */
  keeps_work: boolean;
  optional: Text | null;
  /** A lesson of the second course that can be taken now. */
  early: Pick<Offer, "title" | "href"> | null;
  offer: Offer | null;
  next: NextStep | null;
  is_from_week: boolean;
  /** Whether the learner writes their shop's page here, which the ending then shows. */
  builds_page: boolean;
}

export type Offer = Record<"title" | "text" | "label" | "href", string>;

/** See clusterlab/lessons/runs/verdicts.py. */
export interface Verdict {
  step?: string;
  phase: PhaseName;
  result: Result;
  question: Text;
  mine: Text | null;
  right: Text;
  /** The author's reply to the learner's answer. */
  said?: Text | null;
}

export interface Review extends Question {
  verdict: Verdict | null;
  after: Text[] | null;
  /** The text that introduced a missed prediction. */
  context?: Text[];
  step?: string;
  values?: Values;
  from?: { number: number; title: string; skipped?: boolean };
  picture?: StillPicture | null;
}

export interface Option {
  value: string;
  label: string;
  run: string[];
}

export interface Control {
  name: string;
  kind: "button" | "tap" | "text" | "power" | "switch" | "choice" | "slider" | "drag";
  label: string;
  has_items: boolean;
  run: string[];
  options: Option[];
}

export interface Check {
  id: string;
  expected: Text;
  passed: boolean | null;
  found: Text | null;
  /** It didn't pass, but only because it couldn't measure anything. */
  is_unmeasured?: boolean;
  /** A shared check is only listed once it has failed. */
  is_shared?: boolean;
}

export interface GradedCheck {
  id: string;
  passed: boolean;
  is_played: boolean;
}

/** See clusterlab/lessons/pages/challenge_page.py. */
export interface Challenge {
  title: string;
  text: Text[];
  requirements: Text[];
  view?: Pick<Picture, "figures" | "rows">;
  files: string[];
  /** Whether the solution takes more than the step's controls. */
  needs_typing: boolean;
  about: string[];
  is_open: boolean;
  checks: Check[];
  /** The checks that make something happen, so they're worth watching after a pass too. */
  staged: string[];
  /** The checks to play after the latest test. */
  played: string[];
  /** The recording that ends in the state that a pass describes. */
  final_scene: string;
  /** What a running test has found so far. */
  graded: GradedCheck[];
  result: TestResult | null;
  tradeoff: Tradeoff | null;
  /** Whether the learner has passed, and is trying for a lower cost. */
  is_improving: boolean;
  tests: number;
  is_unchanged: boolean;
  is_retest: boolean;
  passed: boolean;
  hints: Text[];
  hint_count: number;
  outcome: string;
  solution: { text: Text[]; commands: string[] } | null;
  /** Why the solution can't be opened, if it can't. */
  withheld?: string;
}

export type StillPicture = Choice & { url: string; isQuestionOpen?: boolean };

export interface WrittenFile {
  name: string;
  text: string;
  is_challenge: boolean;
  /** Whether it never completed a step or passed a test. */
  is_draft: boolean;
}

/** See clusterlab/lessons/pages/review.py. */
export interface Recap {
  number: number;
  title: string;
  url: string;
  rule: Text[];
  also: Text[];
  terms: Text[];
  links: { title: string; href: string }[];
  picture: StillPicture | null;
  predictions: Verdict[];
  challenge: string;
  values: Values;
  commands: string[];
  files?: WrittenFile[];
}

type Destination = { step: string; phase: string };

/** Where a learner is in a lesson, and what they have done there. */
export interface RunState {
  /** Where actions are sent. */
  url: string;
  lesson: string;
  /** STEP/PHASE, or STEP/PHASE/STOP. */
  at: string;
  step: string;
  phase: PhaseName;
  stop: string;
  number: number;
  of: number;
  done: boolean;
  lab: { id: string; ws: string };
  fork: { of: string; at: number } | null;
  /** By STEP/PHASE. */
  answers: Record<string, { choice: string; sure: boolean | null }>;
  hints: Record<string, number>;
  values: Values;
  /** Instants in lab time, by name. */
  marks: Record<string, number>;
  /** The lab time at which a wait started, once the lab has reported it. */
  begun: number | null;
  step_started_at: number;
  verdicts: Verdict[];
  debrief: Verdict[];
  recall: Review | null;
  /** The questions that the ending asks, by step. */
  reviews: Record<string, Review>;
  controls: Control[];
  challenge: Challenge | null;
  /** What a phone's builder offers. */
  pieces?: Pieces[];
  /** The learner's shop, on the endings of the first course. */
  shop: { page: string } | null;
  recap: Recap | null;
  /** The links to a finished project. */
  keep: { download: string; lab: string } | null;
  files: Record<string, string>;
  file_copies: Record<string, string>;

  visited: string[];
  steps_reached: number;
  back: Destination | null;
  forward: Destination | null;

  /** Whether the learner has started a wait that waits for them. */
  asked: boolean;
  /** Whether an observation was answered wrongly. */
  wrong: boolean;
  answered: boolean;
  solved: boolean;
  solving: boolean;
  skipping: boolean;
  /** Whether the task's goal is out of reach. */
  retry: boolean;
  /** Whether Undo would do anything, apart from the commands that the latest action listed as `failed`. */
  can_undo: boolean;
  /** The command that the latest action took back. */
  undone?: string;
  /** Whether a challenge's lab has changed since its latest test. */
  is_test_outdated: boolean;
  dead_end: boolean;
  /** Whether the step ended in another way than its explanation describes. */
  differed: boolean;
  /** Whether the learner has caught up with their class. */
  waits: boolean;
  /** Says that an instructor injected a fault. */
  fault: string;
  job: string;
  job_error: string;
  forecasting: boolean;
}
