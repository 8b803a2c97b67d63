// Feeds a replay's frames to a store, as a live lab would, so that the director gives each change its beats.

import { batch } from "@preact/signals";
import { isElection } from "../../core/beats.ts";
import { foldFrames, FrameCursor } from "../../core/frame-cursor.ts";
import { hasServers } from "../../core/lab.ts";
import { withFacts } from "../../core/older-frames.ts";
import type { Moment } from "../../core/past.ts";
import type { State } from "../../core/rows.ts";
import { tracked } from "../../core/signals.ts";
import { Store } from "../../core/store.ts";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { momentOf } from "../../workspace/why/step-picture.ts";
import type { Chapter, Replay, StoryStop } from "./format.ts";
import { isInterlude, narrate, stepAt, stopsOf } from "./stops.ts";

/** A command is on screen for this long before it takes effect. */
const COMMAND_MS = 700;
const BEAT_POLL_MS = 100;
/** The pause after a chapter or a step of Why? depends on how much there is to read. */
const READING_MS = { least: 1_500, character: 25, most: 7_000 };

/** A cursor in the current chapter. It sets its own pace, because it waits for the director and at each stop. */
export class Playback extends FrameCursor {
  readonly store = new Store("viewer");
  /** The nodes that the viewer can power off. */
  readonly choices: string[];
  /** The chapters that follow from the viewer's choice. */
  @tracked accessor chapters: Chapter[] = [];
  @tracked accessor chapterIndex = 0;
  @tracked accessor isBlank = false;
  /** The tables before each chapter. */
  #starts: State[] = [];
  /** The current chapter's frames, as they were recorded. */
  #moments: Moment[] = [];
  /** Whether it plays past the next stop. */
  #playsAll = false;

  constructor(readonly replay: Replay) {
    super();
    this.choices = [...new Set(replay.chapters.map(({ choice }) => choice).filter(Boolean))];
    this.store.setConnection("open");
    this.#follow(this.choices[0]);
    this.jump(0, 0);
  }

  get chapter(): Chapter {
    return this.chapters[this.chapterIndex];
  }

  get at(): number {
    return this.chapter.frames[this.index][0];
  }

  get elapsed(): number {
    return Math.max(0, this.at - this.store.settings.opened);
  }

  get step(): StoryStop | undefined {
    return stepAt(this.chapter, this.index);
  }

  get narration(): ReturnType<typeof narrate> {
    return narrate(this.chapter, this.index, hasServers(this.store) ? undefined : captionOf(this.store));
  }

  /** The commands and output that belong beside the picture, and how many lines have been printed so far. */
  get terminal(): Pick<Chapter, "commands" | "output"> & { printed: number } {
    const { commands, output } = this.index && isInterlude(this.chapter) ? { commands: [], output: [] } : this.chapter;
    return { commands, output, printed: output.filter(([at]) => at <= this.at || this.isChapterOver).length };
  }

  override get lastIndex(): number {
    return stopsOf(this.chapter).at(-1)!;
  }

  get isChapterOver(): boolean {
    return this.index === this.lastIndex;
  }

  get isAtStart(): boolean {
    return !this.chapterIndex && !this.index;
  }

  get isOver(): boolean {
    return this.isChapterOver && this.chapterIndex === this.chapters.length - 1;
  }

  get isChoosing(): boolean {
    return !this.chapter.choice && Boolean(this.chapters[this.chapterIndex + 1]?.choice);
  }

  choose(node: string): void {
    this.#follow(node);
    this.open(this.chapterIndex + 1, true);
  }

  /** Play from the start of a chapter. */
  open(index: number, playsAll = this.isPlaying && this.#playsAll): void {
    this.jump(index, 0);
    [this.isPlaying, this.#playsAll] = [true, playsAll];
    if (isInterlude(this.chapter)) return this.#arrive(0);
    this.#afterBeats(this.chapter.commands.length ? COMMAND_MS : 0, () => this.#advance());
  }

  /** Play to the next stop, or skip there if it's already playing. */
  next(): void {
    const isLast = this.chapterIndex === this.chapters.length - 1;
    const hasMoreToShow =
      this.chapter !== this.replay.chapters[0] && !this.isChapterOver && this.chapter.frames.length > 2;
    if (!isLast && !hasMoreToShow) return this.open(this.chapterIndex + 1, false);
    if (this.isPlaying || this.isOver) return this.seek(this.#stop);
    [this.isPlaying, this.#playsAll] = [true, false];
    this.#advance();
  }

  back(): void {
    const stop = stopsOf(this.chapter).findLast((each) => each < this.index);
    if (stop !== undefined) this.seek(stop);
    else if (this.chapterIndex) this.showEnd(this.chapterIndex - 1);
    else this.rewind();
  }

  rewind(): void {
    this.jump(0, 0);
  }

  showEnd(index: number): void {
    this.jump(index, stopsOf(this.chapters[index]).at(-1)!);
  }

  override toggle(): void {
    if (this.isPlaying) return this.seek(this.index);
    if (this.isOver) return this.choices.length ? this.rewind() : this.open(0, true);
    if (this.isChapterOver || this.isChoosing) return this.open(this.chapterIndex + 1, true);
    this.isPlaying = this.#playsAll = true;
    this.#advance();
  }

  blank(): void {
    this.seek(this.index);
    this.isBlank = true;
  }

  /** Cut to a frame of any chapter, and pause there. */
  jump(chapterIndex: number, frame: number): void {
    this.#moments = foldFrames(this.chapters[chapterIndex].frames, this.#starts[chapterIndex]);
    const { close_up: closeUp, steps } = this.chapters[chapterIndex];
    const [kind, key = ""] = closeUp ?? [];
    batch(() => {
      // The viewer's own close-up stays open, unless a chapter needs the picture.
      if (kind || steps?.length || this.chapter?.close_up) this.store.closeUp = kind ? { kind, key } : null;
      this.chapterIndex = chapterIndex;
      this.seek(frame);
    });
  }

  protected show(frame: number): void {
    const { store, at, step } = this;
    const { frames, steps = [] } = this.chapter;
    store.past.leave();
    store.show(at, withFacts(this.#moments[frame].state));
    if (!step) return;
    const [since] = frames[(steps[steps.indexOf(step) - 1] ?? step).frame];
    store.past.show(momentOf(step, frame, store.live, since, at));
  }

  get #stop(): number {
    return stopsOf(this.chapter).find((each) => each > this.index) ?? this.index;
  }

  #follow(node?: string): void {
    const all = this.replay.chapters.filter(({ choice }) => !choice || choice === node);
    const starts: State[] = [{}];
    for (const { frames } of all) starts.push(foldFrames(frames, starts.at(-1)).at(-1)!.state);
    this.#starts = all.flatMap(({ is_dropped }, number) => (is_dropped ? [] : [starts[number]]));
    this.chapters = all.filter(({ is_dropped }) => !is_dropped);
  }

  #advance(): void {
    const stop = this.#stop;
    const step = stepAt(this.chapter, stop);
    // An election's steps replace its animation.
    if (step && (step.election || stop === this.index + 1)) return this.#arrive(stop);
    const {
      store,
      chapter: { frames, messages, shown_ms },
      at: before,
    } = this;
    const frame = this.index + 1;
    const { at, state } = this.#moments[frame];
    const gap = (frames[frame + 1]?.[0] ?? at) - at;
    const ms = Math.min(gap, shown_ms[frame]);
    // The director drops its beats if time passes faster than the pace explains. The clock must not pass the next frame.
    const speed = Math.max(1, ms && gap / ms, (at - before) / 1_000);
    const waiting = { reason: { key: "", params: {} }, since: at, due: at + gap };
    batch(() => {
      this.index = frame;
      store.past.leave();
      store.update({
        at,
        tables: withFacts(state),
        messages: messages[frame],
        pace: { mode: "auto", speed: 1, running_at: speed, paused: false, waiting },
      });
    });
    const pauses = this.isChapterOver || (frame === stop && !this.#playsAll);
    this.#afterBeats(ms, () => (pauses ? this.#arrive(stop) : this.#advance()));
  }

  /** Show a stop. If the whole replay is playing, go on once there has been time to read. */
  #arrive(frame: number): void {
    this.seek(frame);
    if (!this.#playsAll || this.isOver || this.isChoosing) return;
    this.isPlaying = true;
    const { happened = "", next = "" } = this.narration.caption ?? {};
    const { length } = happened + next + this.terminal.output.map(([, line]) => line).join("");
    const ms = Math.min(READING_MS.most, READING_MS.least + length * READING_MS.character);
    this.after(ms, () => (this.isChapterOver ? this.open(this.chapterIndex + 1) : this.#advance()));
  }

  /** Wait for some time, and then for the director. An election that nobody wins may go on forever, so it doesn't count. */
  #afterBeats(ms: number, action: () => void): void {
    this.after(ms, () => {
      const { beat, tables, live } = this.store;
      if (beat && (!isElection(beat) || beat.winner || tables !== live)) this.#afterBeats(BEAT_POLL_MS, action);
      else action();
    });
  }
}
