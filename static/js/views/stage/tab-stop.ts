// Makes the stage one tab stop. The arrow keys move between its buttons. Those in the caption have their own stops.

import { useLayoutEffect, useRef } from "preact/hooks";

/** Return the handler for focus changes. The stop is whatever has the focus, or else what a lesson highlights, or else where the focus last was. */
export function useOneTabStop(root: { current: HTMLElement | null }): (event: FocusEvent) => void {
  const chosen = useRef<Element>(null);
  const part = useRef<Element>(null);

  function update(): void {
    const buttons = [...root.current!.querySelectorAll<HTMLButtonElement>("button:not([data-caption] *)")];
    const isUsable = (button?: HTMLButtonElement) =>
      button && !button.disabled && !button.closest("[data-fit~=stacks] [data-repeat]");
    const within = (selector: string) => buttons.find((each) => each.closest(selector));
    // A silhouette gives way to what was in the dark, which inherits its focus.
    if (chosen.current?.isConnected === false && chosen.current.matches("[data-light=dark]")) {
      chosen.current = null;
      const lit = buttons.filter((each) => part.current?.contains(each) && each.dataset.light);
      if (document.activeElement === document.body) lit.at(-1)?.focus({ preventScroll: true });
    }
    const stop =
      buttons.find((each) => each === document.activeElement) ??
      [
        within(".lit"),
        buttons.find((each) => each === chosen.current),
        within("[data-cursor]"),
        within("[data-part=workers]"),
        ...buttons,
      ].find(isUsable);
    for (const button of buttons) {
      const index = button === stop ? "0" : "-1";
      if (button.getAttribute("tabindex") !== index) button.setAttribute("tabindex", index);
    }
  }

  useLayoutEffect(update);
  return ({ target }) => {
    chosen.current = target as Element;
    part.current = chosen.current.closest("[data-part]");
    update();
  };
}
