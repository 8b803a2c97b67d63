// Keyboard shortcuts of the lesson page.

import { keyName } from "../../core/keys.ts";
import type { Player } from "./player.ts";

type Handler = (event: KeyboardEvent, target: HTMLElement, player: Player) => void;

const ACTIONS =
  "[data-solved] button, #column input:checked, #column input, #column .main, #diagram .lit [data-power], #step-controls :is(button, input)";
/** The focus is here until the learner moves it. */
const RESTING = "body, #step-start, .sentence";

/** Changes whenever the lesson asks for something else. */
const requestOf = ({ moment }: Player) => `${moment} ${document.querySelector("#column .main")?.textContent}`;
/** What the lesson was asking for when the focus last moved. */
let arrival: { target: EventTarget | null; request: string } | undefined;

/**
 * Tab goes from the start of a step straight to the next action. Shift-Tab reaches the glossary terms.
 * It does so from a tool too, but only if the lesson has moved on meanwhile, or it could never get past that tool.
 */
const tabToAction: Handler = (event, target, player) => {
  if (event.key !== "Tab" || event.shiftKey || event.defaultPrevented) return;
  const isLeftBehind = target.closest("#terminal, #editor") && arrival?.request !== requestOf(player);
  if (!isLeftBehind && !target.matches("#step-start, .sentence")) return;
  const { isDoing } = player;
  const next = [...document.querySelectorAll<HTMLElement>(isDoing ? `${ACTIONS}, #terminal textarea` : ACTIONS)].find(
    (each) => !each.matches(".off") && (each.offsetParent || each.matches("input")),
  );
  const action = next?.matches("button, a, input, textarea") ? next : next?.querySelector("button");
  if (!action || action === target) return;
  event.preventDefault();
  action.focus();
};

/** While a command is prefilled, Enter runs it and typing goes to the terminal. */
const typeInTerminal: Handler = (event, target, { isDoing, dock, run }) => {
  if (!isDoing || dock.shown !== "terminal" || event.defaultPrevented || !target.matches(RESTING)) return;
  if (event.key === "Enter" && dock.prompt.line) {
    event.preventDefault();
    dock.prompt.submit();
    // A draft may need another try.
    if (run.phase.draft) dock.focusTerminal();
  } else if (keyName(event).length === 1 || event.key === "ArrowLeft" || event.key === "ArrowUp") {
    dock.focusTerminal();
  }
};

/** A gap in the editor looks selected, so typing replaces it. */
const typeInGap: Handler = (event, target, { isDoing, dock }) => {
  if (isDoing && dock.shown === "editor" && target.matches(RESTING) && /^(\S|Backspace|Delete)$/.test(keyName(event)))
    dock.editor.view?.focusGap();
};

/** An answer's letter chooses it, wherever the focus is. Escape clears the selection. */
const chooseByKey: Handler = (event, target, player) => {
  if (target.closest("textarea, input:not([type=radio])")) return;
  if (event.key === "Escape" && player.lab.store.selection) player.selection.select(null, "", true);
  if (!player.run.isQuestion) return;
  if (event.key === "Enter" && target.matches("input:checked"))
    document.querySelector<HTMLElement>("#column button.main:not(.off)")?.click();
  const input = document.querySelector<HTMLInputElement>(`#column input[value="${CSS.escape(keyName(event))}"]`);
  if (!input) return;
  event.preventDefault();
  player.choose(input.value);
  input.focus();
};

export function startKeys(player: Player): void {
  document.addEventListener("focusin", ({ target }) => {
    // Coming back from another window doesn't count.
    if (target !== arrival?.target) arrival = { target, request: requestOf(player) };
  });
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !(event.target instanceof Element)) return;
    for (const handle of [tabToAction, typeInTerminal, typeInGap, chooseByKey])
      handle(event, event.target as HTMLElement, player);
  });
}
