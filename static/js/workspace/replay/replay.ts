// Plays a recorded run (simulation/scenarios/recording.py) into a store, which any picture can draw.

import { apply } from "../../state/fold.js";
import { Playhead } from "../../state/playhead.js";
import { Store } from "../../state/store.js";

const FRAME_MS = 180;
/** A command stays on screen for this long before its effect appears. */
const COMMAND_MS = 1_200;

export interface Recording {
  frames: [at: number, delta: Parameters<typeof apply>[1]][];
  commands: [at: number, line: string][];
}

export class Replay {
  readonly store = new Store("viewer");
  index = 0;
  isPlaying = false;
  #timer = 0;
  readonly #tables: object[];

  constructor(private readonly recording: Recording, changed: () => void) {
    let tables = {};
    this.#tables = recording.frames.map(([, delta]) => (tables = apply(tables, delta)));
    this.store.onChange(changed);
    this.store.connected("open");
    this.seek(0, true);
  }

  get lastIndex(): number {
    return this.#tables.length - 1;
  }

  get elapsedMs(): number {
    return this.#timeOf(this.index) - this.#timeOf(0);
  }

  /** The commands that ran most recently, or that run before the next frame. */
  get commands(): string[] {
    const started = this.recording.commands.filter(([at]) => at < this.#timeOf(this.index + 1));
    return started.filter(([at]) => at === started.at(-1)![0]).map(([, line]) => line);
  }

  /** Show a frame, and stay there unless it `plays` on. */
  seek(index: number, plays = false): void {
    const [now, next] = [this.#timeOf(index), this.#timeOf(index + 1)];
    clearTimeout(this.#timer);
    this.index = index;
    this.isPlaying = plays && index < this.lastIndex;
    // A playhead never goes back in time.
    this.store.playhead = new Playhead();
    this.store.frame({ t: "snapshot", at: now, pace: { paused: true } }, this.#tables[index]);
    const hasCommand = this.recording.commands.some(([at]) => now <= at && at < next);
    if (this.isPlaying) this.#timer = window.setTimeout(() => this.seek(index + 1, true), hasCommand ? COMMAND_MS : FRAME_MS);
  }

  toggle(): void {
    this.seek(this.index === this.lastIndex ? 0 : this.index, !this.isPlaying);
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #timeOf(index: number): number {
    return this.recording.frames[index]?.[0] ?? Infinity;
  }
}
