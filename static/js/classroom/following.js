// What the projector and the students' screens show: what the instructor is doing, or else what the cue asks for. Pure.

import { shownOf } from "./shown.js";

const ALL_COLUMNS = ["sources", "services", "uses"];
/** The mirror while the instructor shows nothing in particular. */
export const NOTHING_SHOWN = { overlay: null, panel: "", selection: null, highlight: null, past: null };

/** Return whether the instructor is showing the class something in the shared lab. */
export const isShowingLab = (mirror) => Object.entries(NOTHING_SHOWN).some(([field, nothing]) => (mirror?.[field] ?? nothing) !== nothing);

/** Return whether the task and the class's progress replace the projector's picture. */
export const showsProgress = (state, mirror) => shownOf(state) === "own" && !state.poster && !state.ended && !isShowingLab(mirror);

/**
 * @typedef {{kind: string, key: string}} Target
 * @typedef {{line: string, output: string, failed: boolean, running?: boolean, prompt?: string}} Command
 * @typedef {{kind: "terminal", commands: Command[], typing: string | null, prompt?: string, mark: string}} TerminalPanel `typing` is null if there's no prompt
 * @typedef {{kind: "file", name: string, text: string, lines: number[], status: string, failed: boolean}} FilePanel
 * @typedef {{kind: "browser", url: string, n: number}} BrowserPanel
 * @typedef {TerminalPanel | FilePanel | BrowserPanel} Panel
 */

/**
 * Combine the class's state with the mirror of the instructor's lab.
 * @param {Command | null} typed the result of the cue's own terminal command
 * @returns {{picture: any, selection: Target | null, highlight: Target | null, panel: Panel | null, overlay?: {name: string}, past?: number | null}}
 */
export function follow(state, mirror, typed) {
  const picture = { ...state.picture, isWholeLab: !state.lesson };
  if (!state.started || state.ended) return { picture, selection: null, highlight: null, panel: null };
  if (mirror?.overlay) return { picture, selection: null, highlight: null, panel: mirroredPanel(mirror, state.cue), overlay: mirror.overlay };
  const { view, selection = null, highlight, past } = mirror ?? {};
  return {
    picture: view ? { ...picture, view, figures: [], rows: [], columns: ALL_COLUMNS, isWholeLab: true } : picture,
    selection,
    past,
    highlight: highlight ?? state.cue.highlight ?? null,
    panel: mirroredPanel(mirror ?? {}, state.cue) ?? cuePanel(state.cue, typed),
  };
}

function mirroredPanel({ panel, terminal: commands, typing, prompt, editor, browser }, cue) {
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

function cuePanel({ display, url, mark }, typed) {
  if (typed) return { kind: "terminal", commands: [typed], typing: null, mark };
  if (display?.name) return { kind: "file", ...display, status: "", failed: false };
  if (display) return { kind: "terminal", commands: [{ line: display.text.trimEnd(), output: "", failed: false }], typing: null, mark: "" };
  return url ? { kind: "browser", url, n: 0 } : null;
}
