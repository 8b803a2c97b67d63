// The shop's surroundings: the gateway that customers walk through, and the trees beside the street.

import type { VNode } from "preact";
import styles from "./traffic.module.css";

const STRIPES = [0, 1, 2, 3, 4];

/** The Ingress or a Gateway. Every request from outside passes under its awning. */
export const Awning = (): VNode => (
  <svg class={styles.awning} viewBox="0 0 60 66" preserveAspectRatio="none" aria-hidden="true">
    <path d="M6 18h5v47H6zM49 18h5v47h-5z" />
    {STRIPES.map((i) => (
      <path key={i} d={`M${7.5 + 9 * i} 2h9L${12.6 + 11.6 * i} 17a5.8 6 0 0 1-11.6 0z`} data-stripe={i % 2} />
    ))}
  </svg>
);

export const Tree = (): VNode => (
  <svg class={styles.tree} viewBox="0 0 40 52" aria-hidden="true">
    <ellipse cx="20" cy="49" rx="14" ry="2.8" />
    <path d="M11 33a9 9 0 0 1-3-17a12 12 0 0 1 24 0a9 9 0 0 1-3 17z" />
    <path d="M20 49V24M20 34l-5-5M20 30l5-5" />
  </svg>
);
