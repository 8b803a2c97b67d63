// Feeds a replay's frames to a store, as a live lab would, so that the director gives each change its beats.

import { batch } from "@preact/signals";
import { isElection } from "../../core/beats.ts";
import { hasServers } from "../../core/lab.ts";
import { withFacts } from "../../core/older-frames.ts";
import type { State } from "../../core/rows.ts";
import { tracked } from "../../core/signals.ts";
import { Store } from "../../core/store.ts";
import { apply } from "../../state/fold.js";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { momentOf } from "../../workspace/loop/step-picture.ts";
import type { Chapter, Replay, StoryStop } from "./format.ts";
import { isInterlude, narrate, stepAt, stopsOf } from "./stops.ts";

/** A command is on screen for this long before it takes effect. */
const COMMAND_MS = 700;
const BEAT_POLL_MS = 100;
/** The pause after a chapter or a step of Why? depends on how much there is to read. */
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
  @tracked accessor isBlank = false;
  /** The tables before each chapter. */
  #starts: State[] = [];
  /** The current frame's tables, as they were recorded. */
  #tables: State = {};
  #timer = 0;

  constructor(readonly replay: Replay) {
    this.choices = [...new Set(replay.chapters.map(({ choice }) => choice).filter(Boolean))];
    this.store.setConnection("open");
    this.#follow(this.choices[0]);
    this.seek(0, 0);
  }

  get chapter(): Chapter {
    return this.chapters[this.index];
  }

  get at(): number {
    return this.chapter.frames[this.frame][0];
  }

  get elapsed(): number {
    return Math.max(0, this.at - this.store.settings.opened);
  }

  get step(): StoryStop | undefined {
    return stepAt(this.chapter, this.frame);
  }

  get narration(): ReturnType<typeof narrate> {
    return narrate(this.chapter, this.frame, hasServers(this.store) ? undefined : captionOf(this.store));
  }

  /** The commands and output that belong beside the picture, and how many lines have been printed so far. */
  get terminal(): Pick<Chapter, "commands" | "output"> & { printed: number } {
    const { commands, output } = this.frame && isInterlude(this.chapter) ? { commands: [], output: [] } : this.chapter;
    return { commands, output, printed: output.filter(([at]) => at <= this.at || this.isChapterOver).length };
  }

  get lastFrame(): number {
    return stopsOf(this.chapter).at(-1)!;
  }

  get isChapterOver(): boolean {
    return this.frame === this.lastFrame;
  }

  get isAtStart(): boolean {
    return !this.index && !this.frame;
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
    this.seek(index, 0);
    this.playing = playing;
    if (isInterlude(this.chapter)) return this.#arrive(0);
    this.#after(this.chapter.commands.length ? COMMAND_MS : 0, () => this.#advance());
  }

  /** Play to the next stop, or skip there if it's already playing. */
  next(): void {
    const isLast = this.index === this.chapters.length - 1;
    const hasMoreToShow =
      this.chapter !== this.replay.chapters[0] && !this.isChapterOver && this.chapter.frames.length > 2;
    if (!isLast && !hasMoreToShow) return this.open(this.index + 1, "step");
    if (this.playing || this.isOver) return this.seek(this.index, this.#stop);
    this.playing = "step";
    this.#advance();
  }

  back(): void {
    const stop = stopsOf(this.chapter).findLast((each) => each < this.frame);
    if (stop !== undefined) this.seek(this.index, stop);
    else if (this.index) this.showEnd(this.index - 1);
    else this.rewind();
  }

  rewind(): void {
    this.seek(0, 0);
  }

  showEnd(index: number): void {
    this.seek(index, stopsOf(this.chapters[index]).at(-1)!);
  }

  toggle(): void {
    if (this.playing) return this.seek(this.index, this.frame);
    if (this.isOver) return this.choices.length ? this.rewind() : this.open(0, "all");
    if (this.isChapterOver || this.isChoosing) return this.open(this.index + 1, "all");
    this.playing = "all";
    this.#advance();
  }

  blank(): void {
    this.seek(this.index, this.frame);
    this.isBlank = true;
  }

  /** Cut to a frame, and pause there. */
  seek(index: number, frame: number): void {
    clearTimeout(this.#timer);
    batch(() => {
      [this.index, this.frame, this.playing] = [index, frame, ""];
      const { store, at, step } = this;
      const { frames, steps = [] } = this.chapter;
      this.#tables = fold(this.#starts[index], frames.slice(0, frame + 1));
      store.past.leave();
      store.show(at, withFacts(this.#tables));
      if (!step) return;
      const [since] = frames[(steps[steps.indexOf(step) - 1] ?? step).frame];
      store.past.show(momentOf(step, frame, store.live, since, at));
    });
  }

  get #stop(): number {
    return stopsOf(this.chapter).find((each) => each > this.frame) ?? this.frame;
  }

  #follow(node?: string): void {
    const all = this.replay.chapters.filter(({ choice }) => !choice || choice === node);
    const starts: State[] = [{}];
    for (const { frames } of all) starts.push(fold(starts.at(-1)!, frames));
    this.#starts = all.flatMap(({ is_dropped }, number) => (is_dropped ? [] : [starts[number]]));
    this.chapters = all.filter(({ is_dropped }) => !is_dropped);
  }

  #advance(): void {
    const stop = this.#stop;
    const step = stepAt(this.chapter, stop);
    // An election's steps replace its animation.
    if (step && (step.election || stop === this.frame + 1)) return this.#arrive(stop);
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
      store.past.leave();
      this.#tables = apply(this.#tables, delta);
      store.update({
        at,
        tables: withFacts(this.#tables),
        messages: messages[frame],
        pace: { mode: "auto", speed: 1, running_at: speed, paused: false, waiting },
      });
    });
    const pauses = this.isChapterOver || (frame === stop && this.playing === "step");
    this.#after(ms, () => (pauses ? this.#arrive(stop) : this.#advance()));
  }

  /** Show a stop. If the whole replay is playing, go on once there has been time to read. */
  #arrive(frame: number): void {
    const playsAll = this.playing === "all";
    this.seek(this.index, frame);
    if (!playsAll || this.isOver || this.isChoosing) return;
    this.playing = "all";
    const { happened = "", next = "" } = this.narration.caption ?? {};
    const { length } = happened + next + this.terminal.output.map(([, line]) => line).join("");
    this.#timer = setTimeout(
      () => (this.isChapterOver ? this.open(this.index + 1) : this.#advance()),
      Math.min(READING_MS.most, READING_MS.least + length * READING_MS.character),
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
