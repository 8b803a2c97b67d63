// The messages of a class's socket. clusterlab/classroom/screens/ builds them. Times are in seconds unless they're lab times.

import type { Selection } from "../core/lab.ts";
import type { Choice } from "../views/view-picker.tsx";
import type { Overlay as LabOverlay } from "../workspace/lab/session.ts";
import type { Text, Values } from "../workspace/text/sentences.ts";

/** By language. */
export type Localized<Value = Text[]> = Record<string, Value>;

export type LabLink = Record<"id" | "ws" | "page", string>;

export interface Question {
  id: number;
  key: string;
  text: Localized;
  answers: Localized<[letter: string, text: Text][]>;
  stage: "asking" | "closed" | "talking" | "shown" | "decided";
  round: number;
  answered: number;
  of: number;
  /** The votes by letter, once this screen may know them. */
  spread?: Record<string, number>;
  /** The answer that came true, and how long that took. */
  came: string;
  took: number | null;
}

export interface Cue {
  n: number;
  of: number;
  step: string;
  /** The title of its scene, if the class has scenes. */
  scene: Record<string, string> | null;
  show: Localized;
  /** Whether the shop's owner says that text. */
  is_owner: boolean;
  /** Whether its text goes beside the question. */
  beside: boolean;
  /** A command whose output to show, and the start of the line to mark. */
  terminal: string;
  mark: string;
  display: { name: string; text: string; lines: number[] } | null;
  highlight: Selection | null;
  close_up: Selection | null;
  url: string;
}

export interface Progress {
  /** Empty if the work has no end. */
  goal: "" | "task" | "challenge" | "chaos" | "alert";
  done: number;
  working: number;
  of: number;
}

export interface ClassState extends Record<
  "demo" | "rehearsal" | "locked" | "started" | "ended" | "poster" | "frozen" | "has_goal" | "has_alert",
  boolean
> {
  /** Empty until the class has ended. */
  homework: { title: Localized<string>; url: string }[];
  /** The step number. The server refuses a press that was meant for another step. */
  n: number;
  now: number;
  begun: number;
  title: Localized<string>;
  code: string;
  minutes: number;
  people: number;
  mode: "together" | "own";
  lesson: string;
  /** The position in the lesson at which students wait for the class. */
  until: string;
  /** The student who controls the shared lab. */
  lead: { id: number; name: string } | null;
  stop: Localized | null;
  task: Localized | null;
  /** How often copies have been handed out. */
  copies: number;
  values: Values;
  cue: Cue;
  picture: Choice;
  lab: LabLink | null;
  question: Question | null;
  progress?: Progress;
}

export interface CueSummary extends Record<"copy" | "reveal" | "dismiss", boolean> {
  cue: number;
  minute: number | null;
  kind: "ask" | "run" | "recall" | "own" | "say" | "act";
  about: Localized;
  shown: Localized;
  lines: string[];
  bookmark: string;
  revisit: string;
}

export type NextCue =
  | (CueSummary & { do: "go"; note: Localized; together: boolean })
  | {
      do:
        | "start"
        | "go-on"
        | "close"
        | "experiment"
        | "talk"
        | "show"
        | "ask-again"
        | "diagnoses"
        | "cause"
        | "wait"
        | "end";
      note?: Localized;
      minute?: number | null;
    };

export interface Bookmark {
  id: number;
  name: string;
  /** Null until the lab has saved it. */
  time: number | null;
  /** The last command before it, if any. */
  after: string;
  /** Whether it keeps a state that the class left by rewinding. */
  is_automatic: boolean;
  /** False in another lab, or in a future that the class has returned from. */
  on_timeline: boolean;
}

/** A student's request to come back on another device. */
export interface ReturnRequest {
  id: number;
  number: number;
  name: string;
  seat: string;
  member: number | null;
  joined: number | null;
}

export interface StaffState extends ClassState, Record<"has_own_labs" | "skipping" | "cue_failed", boolean> {
  note: Localized;
  /** The note of the cue that's running. */
  before: Localized;
  next: NextCue;
  cues: CueSummary[];
  visited: number[];
  scenes: { cue: number; title: Record<string, string>; minutes: number }[];
  /** The cues that start with a new lab, which the class can skip to. */
  jumps: { cue: number; is_challenge: boolean }[];
  /** Where the class was before it went back. */
  left: CueSummary | null;
  right: string;
  /** The cause of the alert that was handed out. */
  cause: Localized | null;
  /** The command that the current question is about, if the lab will mark it. */
  experiment: string;
  /** The revealed questions, and the key of the one that's on screen again. */
  told: { key: string; text: Localized }[];
  recalled: string;
  returns: ReturnRequest[];
  moments: Bookmark[];
  actions: { time: number; line: string }[];
  projector: string;
}

export interface GoalStatus {
  is_checking: boolean;
  /** Why the copy didn't meet the goal at its last check. */
  shortfall: Localized<Text> | null;
}

interface Member {
  id: number;
  name: string;
  seat: string;
  /** When they raised their hand, and their question. */
  hand: number | null;
  asks: string;
  choice: string;
  help: "" | "looking" | "taken";
  finished: boolean;
  /** Set while they work toward a hand-out's goal. */
  goal: GoalStatus | null;
}

/** What only one student is told. */
export interface You extends Member {
  hint: { n: number; text: string } | null;
  /** Set while they control the shared lab. */
  lab: LabLink | null;
  /** The ID of their work on the latest hand-out, if that's an alert. */
  investigation: string;
  score?: { correct: number; of: number };
}

export interface LessonText {
  text: Localized;
  values: Values;
  step: string;
}

/** A row of the instructor's dashboard. */
export interface Student
  extends Member, Record<"here" | "disrupted" | "done" | "solved" | "answered" | "lab", boolean> {
  need: "" | "hand" | "failed" | "stuck";
  left: number | null;
  since: number | null;
  step: number;
  of: number;
  phase: string;
  challenge: { result: string; tests: number; passed: number; of: number } | null;
  has_test: boolean;
  /** Set once they've opened the alert that was handed out. The diagnosis is empty for "I don't know". */
  alert: { is_restored: boolean; is_right: boolean; diagnosis: Localized | null } | null;
  near: LessonText | null;
  last: { line?: string; n: number; client?: string; act?: Record<string, string> } | null;
  error: string;
  failing: number;
  screen: (LessonText & { lab: string }) | null;
}

export interface Command {
  line: string;
  output: string;
  failed: boolean;
  running?: boolean;
  prompt?: string;
}

/** A student's last test. It starts again whenever `n` changes. */
export type TestOverlay = { name: "test"; member: number; n: number };
export type Overlay = LabOverlay | TestOverlay;

/** What the instructor is doing in the shared lab (clusterlab/runtime/mirror/mirror_store.py). */
export interface Mirror {
  view: "" | "nodes" | "apps";
  overlay: Overlay | null;
  selection: Selection | null;
  highlight: Selection | null;
  close_up: Selection | null;
  why: string;
  hides_forecasts: boolean;
  details: boolean;
  panel: string;
  terminal: Command[];
  typing: string;
  prompt: string;
  editor: { name: string; text: string; line: number; status: string; failed: boolean } | null;
  browser: { url: string; n: number } | null;
  past: number | null;
  past_by: string;
}

export type TerminalPanel = { kind: "terminal"; commands: Command[]; typing: string; prompt?: string; mark: string };
export type FilePanel = { kind: "file"; name: string; text: string; lines: number[]; status: string; failed: boolean };
export type CodePanel = TerminalPanel | FilePanel;
export type DocumentPanel = FilePanel | { kind: "browser"; url: string; n: number };

/** What the server writes into a class's page. */
export interface ClassData<State = ClassState> {
  id: string;
  role: string;
  ws: string;
  title: string;
  /** A student's own name. */
  name: string;
  /** Where students join. If other devices can't connect, it's empty, and `how` is the command that fixes that. */
  join: string;
  how: string;
  state: State;
}
