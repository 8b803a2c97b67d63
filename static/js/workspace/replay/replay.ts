// Plays a recorded run (simulation/scenarios/recording.py) into a store, which any picture can draw.

import { withFacts } from "../../core/older-frames.ts";
import { tracked } from "../../core/signals.ts";
import { Store } from "../../core/store.ts";
import { apply } from "../../state/fold.js";

const FRAME_MS = 180;
/** A command stays on screen for this long before its effect appears. */
const COMMAND_MS = 1_200;
/** A replay that has to hurry skips frames instead of drawing them faster than this. */
const FRAME_MS_MIN = 150;

export interface Recording {
  frames: [at: number, delta: Parameters<typeof apply>[1]][];
  commands: [at: number, line: string][];
}

export class Replay {
  /** One for each recording. */
  readonly stores: Store[];
  @tracked accessor index = 0;
  @tracked accessor isPlaying = false;
  #timer = 0;
  #speed = 1;
  /** The time of every frame in any of the recordings, counted from that recording's start. */
  readonly #times: number[];
  readonly #frames: { at: number; tables: object }[][];
  readonly #commands: Recording["commands"];

  /** The `others` play alongside the first recording, on the same timeline. */
  constructor(recording: Recording, ...others: Recording[]) {
    this.#frames = [recording, ...others].map(({ frames }) => {
      let tables = {};
      return frames.map(([at, delta]) => ({ at, tables: (tables = apply(tables, delta)) }));
    });
    this.#times = [...new Set(this.#frames.flatMap((frames) => frames.map(({ at }) => at - frames[0].at)))].sort(
      (a, b) => a - b,
    );
    this.#commands = recording.commands.map(([at, line]) => [at - recording.frames[0][0], line]);
    this.stores = this.#frames.map(() => new Store("viewer"));
    for (const store of this.stores) store.setConnection("open");
    this.seek(0, true);
  }

  get store(): Store {
    return this.stores[0];
  }

  get lastIndex(): number {
    return this.#times.length - 1;
  }

  /** Return the first frame at or after a time. */
  indexAt(elapsedMs: number): number {
    return Math.min(this.lastIndex, this.#times.filter((at) => at < elapsedMs).length);
  }

  get elapsedMs(): number {
    return this.#timeOf(this.index);
  }

  /** The commands that ran most recently, or that run before the next frame. */
  get commands(): string[] {
    const started = this.#commands.filter(([at]) => at < this.#timeOf(this.index + 1));
    return started.filter(([at]) => at === started.at(-1)![0]).map(([, line]) => line);
  }

  /** Show a frame, and stay there unless it `plays` on. */
  seek(index: number, plays = false): void {
    const now = this.#timeOf(index);
    clearTimeout(this.#timer);
    this.index = index;
    this.isPlaying = plays && index < this.lastIndex;
    this.stores.forEach((store, number) => {
      const frames = this.#frames[number];
      const { at, tables } = frames.filter((frame) => frame.at - frames[0].at <= now).at(-1)!;
      store.show(at, withFacts(tables));
    });
    let [next, delay] = [index, 0];
    while (next < this.lastIndex && delay < FRAME_MS_MIN) delay += this.#shownMs(next++) / this.#speed;
    if (this.isPlaying) this.#timer = setTimeout(() => this.seek(next, true), delay);
  }

  /** Play from the start, fast enough to end within some time, which `slowdown` stretches. Return how long it will take. */
  playWithin(ms: number, slowdown = 1): number {
    const usual = this.#times.slice(0, -1).reduce((sum, _, index) => sum + this.#shownMs(index), 0);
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

  #shownMs(index: number): number {
    return this.#commands.some(([at]) => this.#timeOf(index) <= at && at < this.#timeOf(index + 1))
      ? COMMAND_MS
      : FRAME_MS;
  }

  #timeOf(index: number): number {
    return this.#times[index] ?? Infinity;
  }
}
