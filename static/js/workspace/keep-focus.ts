import { rememberPlace } from "../views/arrow-keys.ts";

const PANELS = "#story, #inspector, #controls, #hints, [data-caption]:not([data-present] *)";

/**
 * Draw, and if that removes the focused element, focus its panel. A second Enter mustn't press the button that took its place.
 * A picture is too large for that, so the focus goes to a nearby object.
 */
export function keepFocus(draw: () => void): void {
  const focused = document.activeElement as HTMLElement | null;
  const panel = focused?.closest<HTMLElement>(PANELS);
  const returnToPicture = focused?.matches(".cluster-viewport .pick") && rememberPlace(focused);
  draw();
  const { activeElement, body } = document;
  // A pod that joins a stack is only hidden, and has the focus until the next frame.
  if (returnToPicture && (activeElement === body || (activeElement === focused && !focused!.offsetWidth)))
    returnToPicture({ preventScroll: true });
  if (!panel || focused!.isConnected || activeElement !== body) return;
  if (!panel.hasAttribute("tabindex")) panel.tabIndex = -1;
  panel.focus({ preventScroll: true });
}
