// Plays a recorded run (simulation/scenarios/recording.py) into a store, which any picture can draw.

import { FrameCursor, foldFrames, type Recording } from "../../core/frame-cursor.ts";
import { withFacts } from "../../core/older-frames.ts";
import type { Moment } from "../../core/past.ts";
import { Store } from "../../core/store.ts";

const FRAME_MS = 180;
/** A command stays on screen for this long before its effect appears. */
const COMMAND_MS = 1_200;

export class Replay extends FrameCursor {
  /** One for each recording. */
  readonly stores: Store[];
  /** The time of every frame in any of the recordings, counted from that recording's start. */
  readonly #times: number[];
  readonly #frames: Moment[][];
  readonly #commands: Recording["commands"];

  /** The `others` play alongside the first recording, on the same timeline. */
  constructor(recording: Recording, ...others: Recording[]) {
    super();
    this.#frames = [recording, ...others].map(({ frames }) => foldFrames(frames));
    this.#times = [...new Set(this.#frames.flatMap((frames) => frames.map(({ at }) => at - frames[0].at)))].sort(
      (a, b) => a - b,
    );
    this.#commands = recording.commands.map(([at, line]) => [at - recording.frames[0][0], line]);
    this.durations = this.#times.map((time, index) =>
      this.#commands.some(([at]) => time <= at && at < this.#timeOf(index + 1)) ? COMMAND_MS : FRAME_MS,
    );
    this.stores = this.#frames.map(() => new Store("viewer"));
    for (const store of this.stores) store.setConnection("open");
    this.seek(0, true);
  }

  get store(): Store {
    return this.stores[0];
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

  protected show(index: number): void {
    this.stores.forEach((store, number) => {
      const frames = this.#frames[number];
      const { at, state } = frames.findLast((frame) => frame.at - frames[0].at <= this.#timeOf(index))!;
      store.show(at, withFacts(state));
    });
  }

  #timeOf(index: number): number {
    return this.#times[index] ?? Infinity;
  }
}
