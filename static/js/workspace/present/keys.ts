// Present's keyboard shortcuts, including the keys of a presentation remote.

import { useLayoutEffect } from "preact/hooks";
import { keyName } from "../../core/keys.ts";
import { enterFullScreenOnF5, toggleFullScreen } from "../../core/screen.ts";
import { BACK, FORWARD } from "../../remote.js";
import { deleteSelectedPod } from "./pod-menu.tsx";
import type { Presentation } from "./presentation.ts";

export interface Controls {
  presentation: Presentation;
  onBack(): void;
  onForward(): void;
  onUndo?(): void;
  onBlank?(): void;
  onExit?(): void;
}

type Action = (() => void) | undefined;

/** A lever is radio buttons or a slider, and the remote has to work after a pull. */
const FIELDS = "input:not([type=radio], [type=range]), textarea, select, dialog, #editor";

/** Close one thing, starting with the innermost. */
function closeOne({ presentation, onExit }: Controls, target: HTMLElement): void {
  const {
    lab: { store },
    actions,
  } = presentation.session;
  if (store.selection) actions.select(null);
  else if (presentation.tool) presentation.toggleTerminal();
  else if (store.isPast) actions.look(null);
  else if (target.closest("[data-present]")) target.blur();
  else onExit?.();
}

function shortcutOf(controls: Controls, key: string, target: HTMLElement): Action {
  const { presentation } = controls;
  const [pause, remove] = [() => presentation.togglePause(), () => deleteSelectedPod(presentation)];
  const shortcuts: Record<string, Action> = {
    " ": pause,
    p: pause,
    b: controls.onBlank,
    ".": controls.onBlank,
    Delete: remove,
    Backspace: remove,
    z: controls.onUndo,
    f: toggleFullScreen,
    "/": () => presentation.openTerminal(),
    h: () => presentation.toggleForecasts(),
    w: () => presentation.explain(),
    v: () => presentation.toggleView(),
    Escape: () => closeOne(controls, target),
  };
  if (shortcuts[key]) return shortcuts[key];
  if (BACK.has(key)) return controls.onBack;
  if (FORWARD.has(key)) return controls.onForward;
  // A lab opens its terminal on any other character.
  return key.length === 1 ? () => {} : undefined;
}

/** Whether the focused element needs a key. In the picture, Space still pauses, because Enter presses the buttons. */
function isTaken(key: string, target: HTMLElement): boolean {
  if (key.startsWith("Arrow")) return Boolean(target.closest("#picture, [role=slider], [role=tab], [data-scrolls]"));
  return (
    Boolean(target.closest("button, a, summary")) && (key === "Enter" || (key === " " && !target.closest("#picture")))
  );
}

/** Vim and the list of completions need Escape for themselves. */
function closesEditor({ session: { tools } }: Presentation, key: string): boolean {
  const editor = tools.editorElement;
  return (
    key === "Escape" &&
    editor.matches(":focus-within") &&
    !tools.files.target.usesVim &&
    !editor.querySelector(".cm-tooltip-autocomplete")
  );
}

function actionOf(controls: Controls, key: string, target: HTMLElement): Action {
  const { presentation } = controls;
  if (presentation.isBlank) return () => (presentation.isBlank = false);
  if (closesEditor(presentation, key)) return () => presentation.toggleTerminal();
  if (!target.closest("#terminal"))
    return target.closest(FIELDS) || isTaken(key, target) ? undefined : shortcutOf(controls, key, target);
  const { line, shell } = presentation.session.tools.terminal!;
  // Some browsers keep Escape for leaving full screen, so a second slash closes the command line too.
  if (key === "Escape" || (key === "/" && !line.text && !shell.remote && !shell.unfinished))
    return () => presentation.toggleTerminal();
  // A remote keeps working, unless the command line covers the picture and its keys are needed for scrolling.
  return key.startsWith("Page") && !presentation.isExpanded ? shortcutOf(controls, key, target) : undefined;
}

/** A clicked button doesn't keep the focus, or the remote's next key would go to that button. */
export function dropFocus(event: MouseEvent): void {
  if ((event.target as Element).closest("input, textarea, select, dialog, #terminal, #editor")) return;
  event.preventDefault();
  (document.activeElement as HTMLElement | null)?.blur();
}

export function useKeys(controls: Controls): void {
  function onKeyDown(event: KeyboardEvent): void {
    enterFullScreenOnF5(event);
    // An open menu has already taken Escape.
    if (event.ctrlKey || event.metaKey || event.altKey || event.cancelBubble) return;
    const action = actionOf(controls, keyName(event), event.target as HTMLElement);
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    // Elsewhere Shift+Z means redo, so it must not undo another action.
    if (!event.repeat && !(event.shiftKey && action === controls.onUndo)) action();
  }

  useLayoutEffect(() => {
    document.addEventListener("keydown", onKeyDown, true);
    return () => document.removeEventListener("keydown", onKeyDown, true);
  });
}
