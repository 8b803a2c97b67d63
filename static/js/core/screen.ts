// What kind of screen the page is on.

import { useLayoutEffect, useState } from "preact/hooks";

/** A phone that shows less than this while a field has the focus has its keyboard open. */
const ABOVE_KEYBOARD_PX = 540;

export const phone = matchMedia("(max-width: 700px)");

/** Whether a field can take the focus without opening a keyboard over the picture. */
export const hasKeyboard = (): boolean => matchMedia("(hover: hover)").matches;

/** Return whether a phone's keyboard is open, and fit the page into the space above it. */
export function useIsTyping(): boolean {
  const [isTyping, setIsTyping] = useState(false);
  useLayoutEffect(() => {
    const viewport = visualViewport!;
    const update = () => {
      const height = viewport.height * viewport.scale;
      const isOpen = phone.matches && height < ABOVE_KEYBOARD_PX && Boolean(document.activeElement?.closest("input:not([type=radio]), textarea, #terminal, #editor"));
      document.body.toggleAttribute("data-typing", isOpen);
      document.body.style.height = isOpen ? `${height}px` : "";
      // iOS keeps the page's size and scrolls it instead.
      if (isOpen && viewport.scale === 1) scrollTo(0, 0);
      setIsTyping(isOpen);
    };
    const listeners = new AbortController();
    for (const type of ["resize", "scroll"]) viewport.addEventListener(type, update, { signal: listeners.signal });
    // A focus event would move the buttons between the start of a tap and its end.
    for (const type of ["click", "input"]) document.addEventListener(type, update, { signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  return isTyping;
}
