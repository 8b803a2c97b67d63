// What the projector and the students' screens show: what the instructor is doing, or else what the cue asks for. Pure.

import type { Selection } from "../../core/lab.ts";
import type { ClassState, Command, Cue, Mirror, Overlay, Panel } from "../types.ts";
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
  Boolean(overlay || panel || selection || highlight || close_up || why) || typeof past === "number";

export type Topic = "lobby" | "stop" | "question" | "text" | "task" | "lab";

/** Return what goes beside the picture: one thing at a time. An overlay needs the text's room. */
export function topicOf(state: ClassState, overlay?: Overlay | null): Topic {
  if (!state.started) return "lobby";
  if (hasText(state.stop)) return "stop";
  if (state.question) return "question";
  if (overlay) return "lab";
  if (state.mode === "own") return "task";
  return hasText(state.cue.show) ? "text" : "lab";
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
  picture: ClassState["picture"] & { isWholeLab: boolean };
  selection: Selection | null;
  highlight: Selection | null;
  closeUp?: Selection | null;
  panel: Panel | null;
  overlay?: Overlay;
  past?: number | null;
  /** What the instructor asked "Why?" about. */
  why?: Selection | { entry: number } | null;
  hidesForecasts?: boolean;
}

/** Combine the class's state with the mirror of the instructor's lab, and with the result of the cue's own command. */
export function screenOf(state: ClassState, mirror: Mirror, cueCommand: Command | null): Screen {
  const picture = { ...state.picture, isWholeLab: !state.lesson };
  if (!state.started || state.ended) return { picture, selection: null, highlight: null, panel: null };
  if (mirror.overlay)
    return {
      picture,
      selection: null,
      highlight: null,
      panel: mirroredPanel(mirror, state.cue),
      overlay: mirror.overlay,
    };
  const { view, selection, highlight, past, why } = mirror;
  return {
    picture: view ? { ...picture, view, figures: [], rows: [], columns: ALL_COLUMNS, isWholeLab: true } : picture,
    selection,
    closeUp: mirror.close_up ?? state.cue.close_up,
    past,
    why: !why || isVoting(state.question) ? null : why === "selection" ? selection : { entry: Number(why) },
    hidesForecasts: mirror.hides_forecasts,
    highlight: highlight ?? state.cue.highlight ?? null,
    panel: mirroredPanel(mirror, state.cue) ?? cuePanel(state.cue, cueCommand),
  };
}

function mirroredPanel({ panel, terminal: commands, typing, prompt, editor, browser }: Mirror, cue: Cue): Panel | null {
  if (panel === "editor" && editor) return { kind: "file", ...editor, lines: [editor.line] };
  if (panel === "browser" && browser) return { kind: "browser", ...browser };
  if (panel !== "terminal") return null;
  const last = commands.at(-1);
  // Applying the file that a cue shows doesn't take it off the screen.
  if (cue.display?.name && !typing && last?.line.split(/\s+/).includes(cue.display.name)) {
    return { kind: "file", ...cue.display, status: last.output.trim(), failed: last.failed };
  }
  return { kind: "terminal", commands, typing: last?.running && !typing ? null : typing, prompt, mark: cue.mark };
}

function cuePanel({ display, url, mark }: Cue, cueCommand: Command | null): Panel | null {
  if (cueCommand) return { kind: "terminal", commands: [cueCommand], typing: null, mark };
  if (display?.name) return { kind: "file", ...display, status: "", failed: false };
  if (display)
    return {
      kind: "terminal",
      commands: [{ line: display.text.trimEnd(), output: "", failed: false }],
      typing: null,
      mark: "",
    };
  return url ? { kind: "browser", url, n: 0 } : null;
}
