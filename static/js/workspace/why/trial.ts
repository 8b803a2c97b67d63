// Plays a trial in the lab's picture, up to the moment that decides it. See simulation/rematch/playback.py.

import { batch, effect } from "@preact/signals";
import { FrameCursor, foldFrames, type Recording } from "../../core/frame-cursor.ts";
import type { Moment } from "../../core/past.ts";
import { prefersReducedMotion } from "../../core/reduced-motion.ts";
import type { LabSession } from "../lab/session.ts";

/** The lab before the failure stays for this long, and so does the first effect of each command. */
const HOLD_MS = 1_200;
const REST_MS = 2_600;
const HOLDS_MS_MAX = 5_000;
/** The first failed requests are shown slowly, because that's when their cause is in the picture. */
const SLOW_FRAMES = 3;
const SLOW_MS = 800;
const FRAME_MS = 160;
/** All the other frames together. */
const PASSING_MS_MAX = 4_000;
const MOVE_MS = 400;

export interface Losses {
  lost: number;
  /** When requests failed, counted from the start of the trial. */
  failing: [start: number, end: number][];
}

export interface RecordedTrial {
  recording: Recording;
  decisive_ms: number;
  /** What a survival level does before every trial. */
  setup?: Recording;
  /** When each part of a day's disaster begins, and its sentence. */
  beats?: [at: number, sentence: string][];
}

const placesOf = ({ state }: Moment): string =>
  Object.entries(state.pod ?? {})
    .map(([key, { node }]) => key + node)
    .join();

/** Return the indexes of the moments at which pods came or went. */
const findMoves = (moments: Moment[]): number[] =>
  moments.flatMap((each, index) => (index && placesOf(each) !== placesOf(moments[index - 1]) ? index : []));

/** Return a setup's first moment and its moves. There are none if no pod moved. */
function listMoves(setup?: Recording): Moment[] {
  const moments = foldFrames(setup?.frames ?? []);
  const moves = findMoves(moments);
  return moves.length ? [0, ...moves].map((index) => moments[index]) : [];
}

export class Trial extends FrameCursor {
  readonly lengthMs: number;
  readonly #moments: Moment[];
  readonly #moves: number;
  readonly #beats: NonNullable<RecordedTrial["beats"]>;

  constructor(
    private readonly session: LabSession,
    { recording: { frames, commands }, decisive_ms, setup, beats = [] }: RecordedTrial,
    losses?: Losses & { is_survived: boolean },
    showsRepair = false,
  ) {
    super();
    const [[start]] = frames;
    const moves = listMoves(setup);
    // A survived script plays to its end, where Kubernetes has finished the repairs.
    const end = showsRepair || (beats.length && losses?.is_survived) ? Infinity : start + decisive_ms;
    const shown = foldFrames(frames.filter(([at], index) => index < 2 || at <= end));
    const lastBy = (time: number) => shown.findLastIndex(({ at }) => at <= time);
    const held = [0, ...commands.map(([at]) => lastBy(at) + 1)];
    const rests = beats.length ? [...beats.slice(1).map(([at]) => lastBy(at)), lastBy(start + decisive_ms)] : [];
    const moved = findMoves(shown);
    if (showsRepair) rests.push(...moved.slice(0, 1));
    const hurt = shown.findIndex(({ at }) => at >= start + (losses?.failing[0]?.[0] ?? Infinity));
    const holdMs = Math.min(HOLD_MS, HOLDS_MS_MAX / new Set(held).size);
    const passingMs = Math.min(FRAME_MS, (PASSING_MS_MAX * Math.sqrt(beats.length + 1)) / shown.length);
    const durationOf = (index: number) =>
      rests.includes(index)
        ? REST_MS
        : held.includes(index)
          ? holdMs
          : (hurt >= 0 && hurt <= index && index < hurt + SLOW_FRAMES) || (showsRepair && moved.includes(index))
            ? SLOW_MS
            : passingMs;
    this.durations = [
      ...moves.map((_, index) => (index ? Math.min(MOVE_MS, PASSING_MS_MAX / moves.length) : HOLD_MS)),
      ...shown.map((_, index) => durationOf(index)),
    ];
    this.#moments = [...moves, ...shown];
    this.#moves = moves.length;
    this.#beats = beats;
    this.lengthMs = frames.at(-1)![0] - start;
  }

  /** The sentence for this part of a scripted disaster. */
  get beat(): string | undefined {
    return (this.#beats.findLast(([at]) => at < this.#moments[this.index].at) ?? this.#beats[0])?.[1];
  }

  /** Whether the picture holds to show what a beat has led to. */
  get isResting(): boolean {
    return this.durations[this.index] === REST_MS;
  }

  get isOver(): boolean {
    return this.index === this.lastIndex;
  }

  /** Whether the failure is still to come, because the test is moving pods. */
  get isSettingUp(): boolean {
    return this.index < this.#moves;
  }

  get elapsedMs(): number {
    return this.isOver ? this.lengthMs : Math.max(0, this.#moments[this.index].at - this.#moments[this.#moves].at);
  }

  /** Take over the picture, until something returns to the present, such as a typed command. */
  play(onLeave: () => void): void {
    const { actions, tools, lab } = this.session;
    batch(() => {
      actions.view("nodes");
      tools.show("");
      lab.store.openCloseUp(null);
      this.seek(prefersReducedMotion() ? this.lastIndex : 0, true);
    });
    const stop = effect(() => {
      if (lab.store.isPast) return;
      stop();
      this.close();
      onLeave();
    });
  }

  protected show(index: number): void {
    this.session.lab.store.past.show(this.#moments[index]);
  }
}
