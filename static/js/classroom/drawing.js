// A class's pages have clocks of their own, so they keep ticking while the lab is paused.

import { createRedraw } from "../core/redraw.ts";

/** Keep a page drawn, and return the function to call when something has changed. */
export function keepDrawn(draw) {
  const { soon } = createRedraw(draw, () => true);
  soon();
  return soon;
}
