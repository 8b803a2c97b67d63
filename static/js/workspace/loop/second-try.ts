// Plays a rematch's recording in the lab's picture. See simulation/rematch/report.py.

import type { Moment, Past } from "../../core/past.ts";
import { prefersReducedMotion } from "../../core/reduced-motion.ts";
import { tracked } from "../../core/signals.ts";
import { apply } from "../../state/fold.js";
import type { Recording } from "../replay/replay.ts";

/** The lab before the failure, and the failure itself, each stay for this long. */
const OPENING_MS = 1_200;
const FRAME_MS = 160;
const FRAMES_MAX = 24;

export interface Hint {
  cause: string;
  advice: string;
  light: string[];
}

export interface Try {
  lost: number;
  /** When requests failed, counted from the start of the failure. */
  failing: [start: number, end: number][];
}

export interface Verdict {
  outcome: "won" | "better" | "same" | "worse" | "stuck";
  headline: string;
  detail: string;
  hint: Hint | null;
  light: string[];
  tries: Try[];
  /** The moment that shows best why the try went as it did. The replay stops there. */
  decisive_ms: number;
  recording: Recording;
}

export class SecondTry {
  @tracked accessor elapsedMs = 0;
  @tracked accessor isOver = false;
  readonly lengthMs: number;
  readonly #moments: Moment[];
  #timer = 0;

  constructor(
    private readonly past: Past,
    readonly verdict: Verdict,
  ) {
    let state = {};
    const { frames } = verdict.recording;
    const [[start]] = frames;
    const shown = frames.filter(([at], index) => index < 2 || at <= start + verdict.decisive_ms);
    this.#moments = shown.map(([at, delta]) => ({ at, state: (state = apply(state, delta)) }));
    this.lengthMs = frames.at(-1)![0] - start;
    this.#play(prefersReducedMotion() ? Infinity : 0);
  }

  #finish(): void {
    this.past.show(this.#moments.at(-1)!);
    this.elapsedMs = this.lengthMs;
    this.isOver = true;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #play(index: number): void {
    const moment = this.#moments[index];
    if (!moment) return this.#finish();
    this.past.show(moment);
    this.elapsedMs = moment.at - this.#moments[0].at;
    const next = index + (index ? Math.ceil(this.#moments.length / FRAMES_MAX) : 1);
    this.#timer = setTimeout(() => this.#play(next), index < 2 ? OPENING_MS : FRAME_MS);
  }
}
