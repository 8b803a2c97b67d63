// Feeds a replay's frames to a store, as a live lab would, so that the director gives each change its beats.

import { batch } from "@preact/signals";
import { isElection } from "../../core/beats.ts";
import { withFacts } from "../../core/older-frames.ts";
import type { State } from "../../core/rows.ts";
import { tracked } from "../../core/signals.ts";
import { Store } from "../../core/store.ts";
import { apply } from "../../state/fold.js";
import { type Chapter, localize, type Replay, stopsOf } from "./format.ts";

/** A command is on screen for this long before it takes effect. */
const COMMAND_MS = 700;
const BEAT_POLL_MS = 100;
/** The pause between two chapters depends on how much there is to read. */
const READING_MS = { least: 1_500, character: 25, most: 7_000 };

export class Playback {
  readonly store = new Store("viewer");
  /** The nodes that the viewer can power off. */
  readonly choices: string[];
  /** The chapters that follow from the viewer's choice. */
  @tracked accessor chapters: Chapter[] = [];
  @tracked accessor index = 0;
  @tracked accessor frame = 0;
  /** How far it plays before it stops. */
  @tracked accessor playing: "" | "step" | "all" = "";
  /** The tables before each chapter. */
  #starts: State[] = [];
  /** The current frame's tables, as they were recorded. */
  #tables: State = {};
  #timer = 0;
  /** The frame that a step ends at. */
  #stepEnd = 0;

  constructor(readonly replay: Replay) {
    this.choices = [...new Set(replay.chapters.map(({ choice }) => choice).filter(Boolean))];
    this.store.setConnection("open");
    this.#follow(this.choices[0]);
    this.#seek(0, 0);
  }

  get chapter(): Chapter {
    return this.chapters[this.index];
  }

  get at(): number {
    return this.chapter.frames[this.frame][0];
  }

  get isChapterOver(): boolean {
    return this.frame === this.chapter.frames.length - 1;
  }

  get isOver(): boolean {
    return this.isChapterOver && this.index === this.chapters.length - 1;
  }

  get isChoosing(): boolean {
    return !this.chapter.choice && Boolean(this.chapters[this.index + 1]?.choice);
  }

  choose(node: string): void {
    this.#follow(node);
    this.open(this.index + 1, "all");
  }

  /** Play from the start of a chapter. */
  open(index: number, playing = this.playing || "step"): void {
    this.#seek(index, 0);
    this.#play(playing);
    this.#after(this.chapter.commands.length ? COMMAND_MS : 0, () => this.#step());
  }

  /** Play to the next stop, or skip there if it's already playing. */
  next(): void {
    const isLast = this.index === this.chapters.length - 1;
    const hasMoreToShow = this.index > 0 && !this.isChapterOver && this.chapter.frames.length > 2;
    if (!isLast && !hasMoreToShow) return this.open(this.index + 1, "step");
    if (this.playing || this.isOver) return this.#seek(this.index, this.#stop);
    this.#play("step");
    this.#step();
  }

  back(): void {
    const stop = stopsOf(this.chapter).findLast((each) => each < this.frame);
    if (stop) this.#seek(this.index, stop);
    else if (this.index) this.showEnd(this.index - 1);
    else this.rewind();
  }

  rewind(): void {
    this.#seek(0, 0);
  }

  showEnd(index: number): void {
    this.#seek(index, this.chapters[index].frames.length - 1);
  }

  toggle(): void {
    if (this.playing) return this.#seek(this.index, this.frame);
    if (this.isOver) return this.choices.length ? this.rewind() : this.open(0, "all");
    if (this.isChapterOver || this.isChoosing) return this.open(this.index + 1, "all");
    this.playing = "all";
    this.#step();
  }

  get #stop(): number {
    return stopsOf(this.chapter).find((each) => each > this.frame) ?? this.frame;
  }

  #play(playing: Playback["playing"]): void {
    [this.playing, this.#stepEnd] = [playing, this.#stop];
  }

  #follow(node?: string): void {
    this.chapters = this.replay.chapters.filter(({ choice }) => !choice || choice === node);
    this.#starts = [{}];
    for (const { frames } of this.chapters) this.#starts.push(fold(this.#starts.at(-1)!, frames));
  }

  #seek(index: number, frame: number): void {
    clearTimeout(this.#timer);
    batch(() => {
      [this.index, this.frame, this.playing] = [index, frame, ""];
      this.#tables = fold(this.#starts[index], this.chapter.frames.slice(0, frame + 1));
      this.store.show(this.at, withFacts(this.#tables));
    });
  }

  #step(): void {
    if (this.isChapterOver) return this.#endChapter();
    if (this.playing === "step" && this.frame === this.#stepEnd) return this.#seek(this.index, this.frame);
    const {
      store,
      chapter: { frames, messages, shown_ms },
      at: before,
    } = this;
    const frame = this.frame + 1;
    const [at, delta] = frames[frame];
    const gap = (frames[frame + 1]?.[0] ?? at) - at;
    const ms = Math.min(gap, shown_ms[frame]);
    // The director drops its beats if time passes faster than the pace explains. The clock must not pass the next frame.
    const speed = Math.max(1, ms && gap / ms, (at - before) / 1_000);
    const waiting = { reason: { key: "", params: {} }, since: at, due: at + gap };
    batch(() => {
      this.frame = frame;
      this.#tables = apply(this.#tables, delta);
      store.update({
        at,
        tables: withFacts(this.#tables),
        messages: messages[frame],
        pace: { mode: "auto", speed: 1, running_at: speed, paused: false, waiting },
      });
    });
    this.#after(ms, () => this.#step());
  }

  #endChapter(): void {
    if (this.playing !== "all" || this.isOver || this.isChoosing) return this.showEnd(this.index);
    const { length } = localize(this.chapter.caption) + this.chapter.output.map(([, line]) => line).join("");
    this.#after(Math.min(READING_MS.most, READING_MS.least + length * READING_MS.character), () =>
      this.open(this.index + 1),
    );
  }

  /** Wait for some time, and then for the director. An election that nobody wins may go on forever, so it doesn't count. */
  #after(ms: number, action: () => void): void {
    this.#timer = setTimeout(() => {
      const { beat, tables, live } = this.store;
      if (beat && (!isElection(beat) || beat.winner || tables !== live)) this.#after(BEAT_POLL_MS, action);
      else action();
    }, ms);
  }
}

const fold = (start: State, frames: Chapter["frames"]): State =>
  frames.reduce<State>((tables, [, delta]) => apply(tables, delta), start);
