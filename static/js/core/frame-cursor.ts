// The one way to step through recorded frames: in Why?, the rematch, survival, challenges, the chaos test and replays.

import { batch } from "@preact/signals";
import { apply } from "../state/fold.js";
import type { Moment } from "./past.ts";
import type { State } from "./rows.ts";
import { tracked } from "./signals.ts";

/** A cursor that has to hurry skips frames instead of drawing them faster than this. */
const FRAME_MS_MIN = 150;

export type Frame = [at: number, delta: Parameters<typeof apply>[1]];

/** See simulation/scenarios/recording.py. */
export interface Recording {
  frames: Frame[];
  commands: [at: number, line: string][];
}

/** Return the tables after each frame. */
export function foldFrames(frames: Frame[], start: State = {}): Moment[] {
  let state = start;
  return frames.map(([at, delta]) => ({ at, state: (state = apply(state, delta)) }));
}

export abstract class FrameCursor {
  @tracked accessor index = 0;
  @tracked accessor isPlaying = false;
  /** How long each frame stays on screen while they play. */
  protected durations: number[] = [];
  #timer = 0;
  #speed = 1;

  protected abstract show(index: number): void;

  get lastIndex(): number {
    return this.durations.length - 1;
  }

  /** Show a frame, and stay there unless it `plays` on. */
  seek(index: number, plays = false): void {
    this.close();
    batch(() => {
      this.index = index;
      this.isPlaying = plays && index < this.lastIndex;
      this.show(index);
    });
    if (!this.isPlaying) return;
    const shownMs = (frame: number) => this.durations[frame] / this.#speed;
    let [next, delay] = [index + 1, shownMs(index)];
    while (next < this.lastIndex && Math.max(delay, shownMs(next)) < FRAME_MS_MIN) delay += shownMs(next++);
    this.after(delay, () => this.seek(next, true));
  }

  /** Play from the start, fast enough to end within some time, which `slowdown` stretches. Return how long it will take. */
  playWithin(ms: number, slowdown = 1): number {
    const usual = this.durations.slice(0, -1).reduce((sum, each) => sum + each, 0);
    this.#speed = Math.max(1, usual / ms) / slowdown;
    this.seek(0, true);
    return usual / this.#speed;
  }

  toggle(): void {
    this.seek(this.index === this.lastIndex ? 0 : this.index, !this.isPlaying);
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  /** Schedule the next move. Seeking or closing cancels it. */
  protected after(ms: number, move: () => void): void {
    this.#timer = setTimeout(move, ms);
  }
}
