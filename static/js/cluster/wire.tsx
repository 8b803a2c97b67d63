// The path that requests take. Beads move along it while they flow, and a cross marks where they fail.

import type { VNode } from "preact";
import { classes } from "./box.tsx";
import styles from "./wire.module.css";

interface Look {
  /** A lookup is the dashed line between a Service and its endpoints. */
  state?: "flowing" | "idle" | "broken" | "lookup";
  color?: string;
}

/** Draw a wire along a path, inside an SVG element whose units are pixels. */
export function WirePath({ d, state = "flowing", color }: Look & { d: string }): VNode {
  return (
    <g class={styles.wire} style={{ "--app": color }} data-wire={state}>
      <path d={d} />
    </g>
  );
}

/** A straight part of a wire, in pixels and degrees. `traveled` is the length of the wire before it. */
export interface Stretch {
  x: number;
  y: number;
  length: number;
  angle: number;
  traveled: number;
}

/** With a common start, a bead that leaves one stretch enters the next. */
function synchronize({ target }: AnimationEvent): void {
  for (const animation of (target as Element).getAnimations()) animation.startTime = 0;
}

/** Draw beads over a stretch of a WirePath. They're a sliding strip of HTML, which a browser moves without painting it again. */
export function Beads({ x, y, length, angle, traveled, color }: Stretch & Pick<Look, "color">): VNode {
  const style = { left: `${x}px`, top: `${y}px`, width: `${length}px`, rotate: `${angle}deg`, "--traveled": `${traveled}px`, "--app": color };
  return <span class={styles.beads} style={style} onAnimationStart={synchronize}><span /></span>;
}

export function Cross({ x, y }: { x: number | string; y: number | string }): VNode {
  const d = "M-4-4l8 8m0-8l-8 8";
  return (
    <svg x={x} y={y} width="1em" height="1em" viewBox="0 0 13 13" class={styles.cross}>
      <path d={d} />
      <path d={d} />
    </svg>
  );
}

/** Draw a straight wire between two HTML elements. Set `--wire-length` or a class to change its length. */
export function Wire({ state = "flowing", color, direction = "right", class: extra }: Look & { direction?: "right" | "down"; class?: string }): VNode {
  const ends = direction === "right" ? { x1: 0, x2: "100%", y1: "50%", y2: "50%" } : { x1: "50%", x2: "50%", y1: 0, y2: "100%" };
  return (
    <span class={classes(styles.wire, styles[direction], extra)} style={{ "--app": color }} data-wire={state} aria-hidden="true">
      <svg>
        <line {...ends} />
        {state === "broken" && <Cross x="50%" y="50%" />}
      </svg>
      {state === "flowing" && <span class={styles.beads}><span /></span>}
    </span>
  );
}
