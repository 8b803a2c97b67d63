// Something heads for a barrier, and gets through or bounces off.

import type { ComponentChildren, VNode } from "preact";
import styles from "./attempt.module.css";

/** An attempt that's "idle" isn't being made. */
export type Outcome = "passes" | "slowed" | "bounces" | "idle";

interface Props {
  outcome: Outcome;
  /** Says in words what happens. */
  description: string;
  color: string;
  toward: "left" | "right";
  /** Drawn at the far edge. It has a gap if the attempt gets through. */
  barrier?: "gate" | "wall" | false;
  /** Opens the barrier even for an attempt that isn't made. */
  isOpen?: boolean;
  /** Shown where the path would be. */
  children?: ComponentChildren;
}

export function Attempt({ outcome, description, color, toward, barrier, isOpen, children }: Props): VNode {
  return (
    <div
      class={styles.attempt}
      style={{ "--path": color }}
      role="img"
      aria-label={description}
      title={description}
      data-outcome={outcome}
    >
      <span class={styles.drawing} data-toward={toward}>
        {barrier && <i class={styles.barrier} data-barrier={barrier} data-open={isOpen || undefined} />}
        {!children && <i key={outcome} class={styles.path} />}
        {outcome === "bounces" && <i class={styles.impact} />}
      </span>
      {children}
    </div>
  );
}
