// CodeMirror extensions for manifests: completion, explanations and live errors.

import { acceptCompletion, autocompletion, completionStatus, pickedCompletion } from "@codemirror/autocomplete";
import { forEachDiagnostic, setDiagnostics } from "@codemirror/lint";
import { Prec } from "@codemirror/state";
import { EditorView, ViewPlugin, activateHover, hoverTooltip, keymap, showPanel, tooltips } from "@codemirror/view";
import { h, render } from "preact";

import "../../css/editor-help.css";
import { check } from "./check.js";
import { complete } from "./complete.js";
import { explain } from "./explain.js";
import { helpBar, nextError } from "./help-bar.js";
import { isGap } from "./schema.js";

const CHECK_DELAY_MS = 600;
const MARGIN_PX = 6;

async function suggest({ state, pos, explicit }) {
  const found = await complete(state.doc.toString(), pos, explicit);
  if (!found?.options.length) return null;
  const apply = (view, option, from, to) => view.dispatch({
    changes: { from, to, insert: option.insert },
    selection: { anchor: from + option.insert.length },
    annotations: pickedCompletion.of(option),
    userEvent: "input.complete",
    scrollIntoView: true,
  });
  return { ...found, filter: !isGap(state.sliceDoc(found.from, found.to)), options: found.options.map((option) => ({ ...option, apply })) };
}

const explanations = hoverTooltip(async (view, position) => {
  const field = await explain(view.state.doc.toString(), position);
  if (!field) return null;
  const dom = Object.assign(document.createElement("div"), { className: "field-help" });
  render([
    h("p", null, h("b", null, field.name), " ", h("span", null, field.type)),
    h("p", null, field.text),
    field.values && h("p", null, h("span", null, field.values.join(" · "))),
  ], dom);
  return { pos: field.from, end: field.to, above: true, create: () => ({ dom }) };
}, { hideOnChange: true });

function explainCursor(view) {
  activateHover(view, view.state.selection.main.head, 1, { until: (change) => change.docChanged || Boolean(change.selection) });
  return true;
}

/** Checks the text when typing pauses. The API server's errors stay until their line is edited. */
const liveErrors = ViewPlugin.define((view) => {
  let timer;
  const schedule = () => {
    clearTimeout(timer);
    timer = setTimeout(run, CHECK_DELAY_MS);
  };
  async function run() {
    // A word that has suggestions is unfinished, not wrong.
    if (completionStatus(view.state)) return schedule();
    const { doc } = view.state;
    const problems = await check(doc.toString());
    if (doc !== view.state.doc) return;
    const marks = problems.map((each) => ({ ...each, severity: "error", isLive: true }));
    forEachDiagnostic(view.state, (mark, from, to) => {
      if (!mark.isLive && (mark.severity !== "error" || mark.lineText === doc.lineAt(from).text)) marks.push({ ...mark, from, to });
    });
    view.dispatch(setDiagnostics(view.state, marks));
  }
  schedule();
  return { update: (update) => update.docChanged && schedule(), destroy: () => clearTimeout(timer) };
});

/** Return the part of the window that a phone's keyboard doesn't cover. */
function tooltipSpace() {
  const { offsetLeft: left, offsetTop: top, width, height } = visualViewport;
  return { left: left + MARGIN_PX, top: top + MARGIN_PX, right: left + width - MARGIN_PX, bottom: top + height - MARGIN_PX };
}

export const assist = [
  // Below the cursor, the suggestions would cover the help bar.
  autocompletion({ override: [suggest], icons: false, aboveCursor: true, activateOnCompletion: (option) => Boolean(option.continues) }),
  explanations,
  liveErrors,
  showPanel.of(helpBar),
  // Inside the editor, which is often only a few lines tall, tooltips would be clipped.
  tooltips({ parent: document.body, tooltipSpace }),
  Prec.high(keymap.of([{ key: "Tab", run: acceptCompletion }, { key: "F1", run: explainCursor }, { key: "F8", run: nextError }])),
  EditorView.contentAttributes.of({ "aria-keyshortcuts": "Control+Space F1 F8" }),
];
