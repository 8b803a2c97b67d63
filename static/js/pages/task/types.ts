// What the server sends about a task. See `show_task` and `attempts.state` in clusterlab/practice.

import type { Text } from "../../workspace/text/sentences.ts";

export interface Task {
  title: string;
  paragraphs: Text[];
  requirements: Text[];
  minutes: number;
  language: string;
  view: string;
  job: number;
  /** Where the manifests that a job starts with came from. */
  origin: string;
  /** The file that the editor starts with, or "". */
  file: string;
  has_chaos_test: boolean;
  is_protected: boolean;
  is_assigned: boolean;
  homework_url: string;
}

export interface TaskStatus {
  number: number;
  is_flagged: boolean;
  is_opened: boolean;
  has_commands: boolean;
}

export interface Check {
  id: string;
  /** A check without points is required. */
  points: number;
  expected: Text;
  passed: boolean | null;
  found: Text | null;
  /** It didn't pass, but only because it couldn't measure anything. */
  is_unmeasured?: boolean;
  /** Whether it's a rule of a survival challenge. */
  is_rule?: boolean;
  /** A shared check only appears when it fails, and then it costs one point. */
  is_shared?: boolean;
  /** The failure in the chaos test that broke it. */
  failure?: string;
  lesson?: string;
}

export interface AttemptState {
  mode: "practice" | "exam";
  number: number;
  tasks: TaskStatus[];
  left_s: number | null;
  is_paused: boolean;
  is_finished: boolean;
  is_closed_by_exam: boolean;
  results_url: string;
  lab: { id: string; ws: string } | null;
  lab_error: string;
  hints: Text[];
  hints_left: number;
  /** These three say why the hints, the last hint or the solution can't be shown, or are "". */
  hints_withheld: string;
  last_hint_withheld: string;
  withheld: string;
  is_checking: boolean;
  checks: Check[];
  checks_left: number | null;
  check_error: string;
  /** Replaces the task's requirements after a regrade. */
  requirements: Text[] | null;
  points: number | null;
  max_points: number;
  cost: { numbers: string; verdict: string } | null;
  credit: string;
  attempts_note: string;
}
