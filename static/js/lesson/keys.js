// Keyboard shortcuts of the lesson page.

import { UNKNOWN } from "./sentences.js";

export function startKeys(page) {
  for (const handler of [tabToAction, typeInTerminal, typeInGap, chooseByKey]) document.addEventListener("keydown", (event) => handler(event, page));
}

/** Tab goes from the sentence straight to the next action. Shift-Tab reaches the glossary terms. */
function tabToAction(event) {
  if (event.key !== "Tab" || event.shiftKey || !event.target.matches?.(".sentence")) return;
  const next = [...document.querySelectorAll("#column input:checked, #column input, #column .main, #control .main, #dock .main, #dock .apply")]
    .find((each) => !each.matches(".off") && (each.offsetParent || each.matches("input")));
  const target = next?.matches("button, a, input") ? next : next?.querySelector("button");
  if (!target) return;
  event.preventDefault();
  target.focus();
}

/** While a command is prefilled, Enter runs it and typing goes to the terminal. */
function typeInTerminal(event, page) {
  if (!page.isDoing || page.dock.shown !== "terminal" || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  if (!event.target.matches?.("body, .sentence")) return;
  if (event.key === "Enter" && page.dock.line) {
    event.preventDefault();
    page.dock.submit();
    // It may have to be changed.
    if (page.run.phase.draft) page.dock.focusTerminal();
  } else if (event.key.length === 1 || event.key === "ArrowLeft" || event.key === "ArrowUp") page.dock.focusTerminal();
}

/** A gap in the editor looks selected, so typing replaces it. */
function typeInGap(event, page) {
  if (!page.isDoing || page.dock.shown !== "editor" || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.target.matches?.("body, .sentence") && /^(\S|Backspace|Delete)$/.test(event.key)) page.dock.editor.view?.focusGap();
}

/** An answer's letter chooses it, wherever the focus is. Escape clears the selection. */
function chooseByKey(event, page) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("textarea, input:not([type=radio])")) return;
  if (event.key === "Escape" && page.lab.store.selection) page.selection.select(null, "", true);
  if (!page.run.isQuestion) return;
  // A prediction has two buttons, so Enter only submits the other questions.
  if (event.key === "Enter" && event.target.matches("input:checked")) document.querySelector("#column button.main:not(.off)")?.click();
  const letter = event.key === UNKNOWN ? UNKNOWN : event.key.toLowerCase();
  const input = document.getElementById("column").querySelector(`input[value="${CSS.escape(letter)}"]`);
  if (!input) return;
  event.preventDefault();
  page.choose(letter);
  input.focus();
}
