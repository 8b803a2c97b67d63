// Turns the outcome of a command into the editor's status line and its list of problems.

import { FIRST_APPLIED, isImmutable, plainly } from "../../state/plain.js";
import { findYamlMistake } from "../../state/yaml-mistakes.js";
import { t } from "../../words.js";
import type { Mark } from "./code-view.ts";

const POSITION = /(?:line\s+(\d+))(?:[,:]?\s*(?:column|col)\s+(\d+))?/i;
const PROBLEMS_MAX = 12;

export interface Outcome {
  lines: { stream: string; text: string }[];
  /** The errors that the API server could trace to a place in the file. */
  problems: { text: string; line?: number; column?: number }[];
  status: number;
}

export interface Problem {
  text: string;
  /** The same in plain words. */
  explanation?: string;
  mark?: Mark;
  /** Whether the list shows the mark's line and column before the text. */
  showsPosition?: boolean;
  /** A note isn't an error. */
  isNote?: boolean;
}

export type Advice = { symptom: string; cause?: string };

export interface Report {
  message: string;
  tone?: "good" | "bad" | "paused" | "outdated";
  problems: Problem[];
  /** Whether the only errors are about fields that can't change. */
  isImmutable?: boolean;
  isFromKubectl?: boolean;
  /** Whether kubectl accepted the file with a warning that is worth reading. */
  hasWarning?: boolean;
  advice?: Advice;
}

/** A lesson marks one mistake at a time, and folds all of kubectl's output under it. */
export function lessonMarks({ problems, advice }: Report): Mark[] {
  const { mark, explanation } = problems.find((each) => each.mark) ?? {};
  const message = advice?.symptom || explanation || t("kubectl rejected this line.");
  return mark ? [{ ...mark, message, cause: advice?.cause, output: problems.map(({ text }) => text).join("\n") }] : [];
}

/** The text that was sent. An exam gets no explanations. */
type Context = { text: string; isExam?: boolean };

function describe(error: string, line: number, column: number, { text: source, isExam }: Context): Problem {
  // The whole warning would take up half of a small editor.
  const text = FIRST_APPLIED.exec(error)?.[0].concat("…") ?? error;
  const mistake = isExam ? null : findYamlMistake(text, line, source);
  if (mistake)
    return { text, explanation: mistake.text, mark: { line: mistake.line, column: 1, message: mistake.text } };
  return {
    text,
    explanation: isExam ? "" : plainly(text),
    ...(line > 0 && { mark: { line, column, message: text }, showsPosition: true }),
  };
}

/** Report an error's lines. Those that name no position of their own get `fallback`. */
export function reportError(
  error: string,
  context: Context,
  fallback: { line?: number; column?: number } = {},
): Report {
  const problems = error
    .split("\n")
    .filter((each) => each.trim())
    .slice(0, PROBLEMS_MAX)
    .map((text) => {
      const [, line = fallback.line ?? 0, column = fallback.column ?? 1] = POSITION.exec(text) ?? [];
      return describe(text, Number(line), Number(column), context);
    });
  return { message: t("Couldn’t apply"), tone: "bad", problems };
}

export function reportOutcome({ lines, problems, status }: Outcome, context: Context): Report {
  const stderr = lines.filter(({ stream }) => stream === "stderr").map(({ text }) => text);
  const stdout = lines.filter(({ stream }) => stream !== "stderr").map(({ text }) => text);
  const located = context.isExam
    ? []
    : problems.flatMap(({ text, line, column }) => (line ? describe(text, line, column || 1, context) : []));
  if (status === 0) {
    // Explaining the harmless warning would make a real one look harmless too.
    const important = stderr.filter((text) => !FIRST_APPLIED.test(text));
    const warnings = (important.length ? important : stderr).map((text) => ({
      ...describe(text, 0, 1, context),
      isNote: true,
    }));
    return {
      message: stdout.slice(-3).join(" · ") || t("applied"),
      tone: "good",
      isFromKubectl: true,
      hasWarning: important.length > 0,
      problems: [...located, ...warnings],
    };
  }
  const errors = located.length ? located.map(({ text }) => text) : stderr.slice(0, 1);
  const report = reportError(located.length ? "" : stderr.join("\n"), context);
  return {
    ...report,
    isFromKubectl: true,
    problems: [...located, ...report.problems],
    isImmutable: errors.length > 0 && errors.every(isImmutable),
  };
}
