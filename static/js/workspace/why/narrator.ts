// Why? and the rematch take over a lab's picture and its time bar. Their code loads when they start.

import type { ComponentChildren } from "preact";
import type { View } from "../../views/stage/view.ts";

export interface Narrator {
  /** What to draw differently. */
  readonly picture: Partial<
    Pick<
      View,
      | "caption"
      | "captionActions"
      | "light"
      | "hasSpotlight"
      | "setup"
      | "controls"
      | "hidesFaults"
      | "newSince"
      | "select"
      | "isProjected"
    >
  >;
  /** Replaces the time bar. */
  bar(): ComponentChildren;
  /** Replaces "Break something" while there's no bar. */
  button?(): ComponentChildren;
}
