// What the projector and the students' screens show: what the instructor is doing, or else what the cue asks for. Pure.

import type { Selection } from "../../core/lab.ts";
import type { ClassState, Command, Cue, DocumentPanel, Mirror, Overlay, TerminalPanel } from "../types.ts";
import { isChart, isVoting } from "./questions.ts";
import { hasText } from "./text.ts";

const ALL_COLUMNS = ["sources", "services", "uses"];
/** The mirror while the instructor shows nothing in particular. */
export const NOTHING_SHOWN = {
  overlay: null,
  panel: "",
  selection: null,
  highlight: null,
  close_up: null,
  past: null,
  why: "",
};

/** Return whether the instructor is showing the class something in the shared lab. */
export const isShowingLab = ({ overlay, panel, selection, highlight, close_up, past, why }: Mirror): boolean =>
  Boolean(overlay || panel || selection || highlight || close_up?.kind || why) || typeof past === "number";

export type Topic = "lobby" | "stop" | "question" | "text" | "task" | "lab";

/** Return what the class reads: one thing at a time. What the instructor opens over the cue's picture replaces the cue's text too. */
export function topicOf(state: ClassState, { overlay, close_up: opened }: Partial<Mirror> = {}): Topic {
  if (!state.started) return "lobby";
  if (hasText(state.stop)) return "stop";
  if (state.question) return "question";
  if (overlay) return "lab";
  if (state.mode === "own") return "task";
  const { show, close_up: cued } = state.cue;
  const isElsewhere = opened?.kind && (opened.kind !== cued?.kind || opened.key !== cued.key);
  return hasText(show) && !isElsewhere ? "text" : "lab";
}

/** Return whether the task and the class's progress replace the projector's picture. */
export const showsProgress = (state: ClassState, mirror: Mirror): boolean =>
  topicOf(state) === "task" && !state.poster && !state.ended && !isShowingLab(mirror);

/** Return whether a chart of diagnoses replaces the picture. Only a demo has the broken cluster, once the cause is revealed. */
export function showsChartAlone(state: ClassState, mirror: Mirror): boolean {
  const { question, demo, poster, ended } = state;
  if (!question || !isChart(question) || topicOf(state) !== "question" || poster || ended) return false;
  return !(demo && question.stage === "decided") && !isShowingLab(mirror);
}

export interface Screen {
  topic: Topic;
  /** Whether the class has a sentence to read or a vote to cast. The picture's own sentence would compete, or give the answer away. */
  hasHeadline: boolean;
  picture: ClassState["picture"] & { isWholeLab: boolean };
  selection: Selection | null;
  highlight: Selection | null;
  closeUp?: Selection | null;
  terminal: TerminalPanel | null;
  document: DocumentPanel | null;
  overlay?: Overlay;
  past?: number | null;
  /** What the instructor asked "Why?" about. */
  why?: Selection | { entry: number } | null;
  hidesForecasts?: boolean;
}

/** Combine the class's state with the mirror of the instructor's lab, and with the result of the cue's own command. */
export function screenOf(state: ClassState, mirror: Mirror, cueCommand: Command | null): Screen {
  const picture = { ...state.picture, isWholeLab: !state.lesson };
  const topic = topicOf(state, mirror);
  const hasHeadline = topic === "question" ? isVoting(state.question) : topic !== "lab";
  const plain = { topic, hasHeadline, picture, selection: null, highlight: null, terminal: null, document: null };
  if (!state.started || state.ended) return plain;
  const [terminal, document] = [mirroredTerminal(mirror, state.cue), mirroredDocument(mirror)];
  if (mirror.overlay) return { ...plain, terminal, document, overlay: mirror.overlay };
  const { view, selection, highlight, past, why } = mirror;
  return {
    ...plain,
    picture: view ? { ...picture, view, figures: [], rows: [], columns: ALL_COLUMNS, isWholeLab: true } : picture,
    selection,
    closeUp: mirror.close_up ?? state.cue.close_up,
    past,
    why: !why || isVoting(state.question) ? null : why === "selection" ? selection : { entry: Number(why) },
    hidesForecasts: mirror.hides_forecasts,
    highlight: highlight ?? state.cue.highlight ?? null,
    terminal: terminal ?? cueTerminal(state.cue, cueCommand),
    document: document ?? cueDocument(state.cue),
  };
}

function mirroredTerminal({ panel, terminal: commands, typing, prompt }: Mirror, { mark }: Cue): TerminalPanel | null {
  if (panel !== "terminal" || !(commands.length || typing)) return null;
  return { kind: "terminal", commands, typing, prompt, mark };
}

function mirroredDocument({ panel, editor, browser }: Mirror): DocumentPanel | null {
  if (panel === "editor" && editor) return { kind: "file", ...editor, lines: [editor.line] };
  return panel === "browser" && browser ? { kind: "browser", ...browser } : null;
}

function cueTerminal({ display, mark }: Cue, cueCommand: Command | null): TerminalPanel | null {
  const command =
    cueCommand ?? (display && !display.name && { line: display.text.trimEnd(), output: "", failed: false });
  return command ? { kind: "terminal", commands: [command], typing: "", mark } : null;
}

function cueDocument({ display, url }: Cue): DocumentPanel | null {
  if (display?.name) return { kind: "file", ...display, status: "", failed: false };
  return url ? { kind: "browser", url, n: 0 } : null;
}
