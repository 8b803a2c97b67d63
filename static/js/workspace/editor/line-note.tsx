// Explains one mistake directly below its line: the API server's if there is one, or else the first that was found while typing.

import { forEachDiagnostic } from "@codemirror/lint";
import { type EditorState, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, WidgetType } from "@codemirror/view";
import { render } from "preact";
import { withCode } from "../../cluster/problems.js";
import { t } from "../../words.js";
import type { LineDiagnostic } from "./code-view.ts";
import styles from "./line-note.module.css";

class Note extends WidgetType {
  constructor(readonly mistake: LineDiagnostic) {
    super();
  }

  override eq({ mistake }: Note): boolean {
    return JSON.stringify(mistake) === JSON.stringify(this.mistake);
  }

  toDOM(view: EditorView): HTMLElement {
    const dom = Object.assign(document.createElement("div"), { className: styles.place });
    this.updateDOM(dom, view);
    return dom;
  }

  /** Typing above a note moves it. In a new element, it would be announced again. */
  override updateDOM(dom: HTMLElement, view: EditorView): boolean {
    const { message, cause, output, fix, from, to } = this.mistake;
    const measure = () => view.requestMeasure();

    function applyFix(): void {
      view.dispatch({ changes: { from, to, insert: fix } });
      view.focus();
    }

    render(
      <div key={message} class={styles.note} data-announce data-line-note>
        <p>
          {withCode(message)}{" "}
          {fix && (
            <button type="button" onClick={applyFix}>
              {t("Fix it")}
            </button>
          )}
        </p>
        {cause && (
          <details onToggle={measure}>
            <summary>{t("What’s wrong?")}</summary>
            <p>{withCode(cause)}</p>
          </details>
        )}
        {output && (
          <details onToggle={measure}>
            <summary>{t("What kubectl said")}</summary>
            <samp>{output}</samp>
          </details>
        )}
      </div>,
      dom,
    );
    return true;
  }
}

function decorate(state: EditorState, typedLine: number): DecorationSet {
  const mistakes: LineDiagnostic[] = [];
  forEachDiagnostic(state, (each: LineDiagnostic, from, to) => {
    const line = state.doc.lineAt(from);
    const isUnfinished = each.isLive && !each.fix && line.number === typedLine;
    if (each.severity === "error" && each.lineText === line.text && !isUnfinished) mistakes.push({ ...each, from, to });
  });
  const mistake = mistakes.find(({ output }) => output) ?? mistakes[0];
  if (!mistake) return Decoration.none;
  const { from, to } = state.doc.lineAt(mistake.from);
  return Decoration.set(
    [
      Decoration.line({ class: styles.line }).range(from),
      Decoration.widget({ widget: new Note(mistake), block: true, side: 1 }).range(to),
    ],
    true,
  );
}

export const lineNote = StateField.define({
  create: () => ({ typedLine: 0, decorations: Decoration.none }),
  update(previous, { state, docChanged }) {
    const { number } = state.doc.lineAt(state.selection.main.head);
    const typedLine = docChanged || number === previous.typedLine ? number : 0;
    return { typedLine, decorations: decorate(state, typedLine) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ decorations }) => decorations),
});
