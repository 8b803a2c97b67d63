// A day's workbench: one trial of the shop as it is now, over a ghost of the last one. Every run is the engine's.
// A run depends only on a shop's manifests, so the open dial's other stops are run before the learner turns to them.

import { batch, effect, untracked } from "@preact/signals";
import { foldFrames } from "../../core/frame-cursor.ts";
import type { Moment } from "../../core/past.ts";
import { sendAndWait } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { report } from "../../workspace/tools.tsx";
import { addRepair, listEvents, type RunEvent } from "./events.ts";
import type { Pieces } from "./pieces.ts";
import type { DialValue, Disaster, Preview, TrialResult } from "./types.ts";

export interface Run extends NonNullable<Preview["run"]> {
  trial: TrialResult;
  moments: Moment[];
  events: RunEvent[];
  lengthMs: number;
  decisiveMs: number;
}

function toRun({ recording, trials, run, decisive_ms }: Preview): Run | null {
  if (!recording || !run) return null;
  const [moments, trial] = [foldFrames(recording.frames), trials.find((each) => each.is_played)!];
  const lengthMs = moments.at(-1)!.at - moments[0].at;
  return {
    ...run,
    trial,
    moments,
    events: addRepair(listEvents(recording), moments),
    lengthMs,
    decisiveMs: Math.min(decisive_ms!, lengthMs),
  };
}

export class Bench {
  /** The disaster to run. There's none until the day's opening has arrived. */
  @tracked accessor disaster: Disaster | null = null;
  /** It's null while the shop's run is on its way, and if the shop doesn't open. */
  @tracked accessor run: Run | null = null;
  @tracked accessor ghost: Run | null = null;
  @tracked accessor isWaiting = false;
  /** The time in the run that the picture shows. */
  @tracked accessor atMs = 0;
  readonly #runs = new Map<string, Run | null>();
  /** The shop at each stop of the open dial. */
  #stops = new Map<DialValue, string>();
  /** The piece and the apps that those stops are for. */
  #dial = "";
  #wanted = "";

  /** `onMove` is called when there's another moment to show. */
  constructor(
    private readonly url: string,
    private readonly pieces: Pieces,
    private readonly onMove: () => void,
  ) {
    effect(() => {
      const shop = pieces.pending ? (this.#stops.get(pieces.turnedTo) ?? pieces.turnedFile) : pieces.reading.shop;
      const { disaster } = this;
      if (disaster && pieces.all.length) untracked(() => this.#draw(disaster, shop));
    });
    effect(() => {
      const { pending, open, chosen, stops, reading } = pieces;
      const { disaster, isWaiting } = this;
      if (pending) return;
      const [stop, dial] = [new AbortController(), [open?.name, ...chosen].join()];
      // A turn leaves the same stops, and the next one needn't wait for them.
      const wasTurned = dial === this.#dial && [...this.#stops.values()].includes(reading.shop);
      if (!wasTurned) [this.#stops, this.#dial] = [new Map(), dial];
      // A dial edits the file, so it only predicts the cluster if the two agree.
      if (disaster && chosen.length && !reading.drift.length && !isWaiting)
        untracked(() => this.#runAhead(disaster, stops, stop.signal).catch(() => {}));
      return () => stop.abort();
    });
  }

  get moment(): Moment | undefined {
    const moments = this.run?.moments;
    return moments?.findLast(({ at }) => at <= moments[0].at + this.atMs);
  }

  /** Work on a disaster. A trial of it that was just played needn't be run again. */
  hold({ failure, kind, app }: Disaster, played: Preview): void {
    const [disaster, run] = [{ failure, kind, app }, toRun(played)];
    if (run?.trial.id === failure) this.#runs.set(keyOf(disaster, run.shop), run);
    this.disaster = disaster;
  }

  scrub(atMs: number): void {
    this.atMs = atMs;
    this.onMove();
  }

  async #draw(disaster: Disaster, shop: string): Promise<void> {
    const key = keyOf(disaster, shop);
    if (key === this.#wanted) return;
    this.#wanted = key;
    if (!this.#runs.has(key)) {
      this.#replace(null, true);
      // A dial that's still being applied has no shop yet.
      if (!shop) return;
      await this.#fetch(disaster, shop, false).catch(report);
      if (key !== this.#wanted) return;
    }
    this.#replace(this.#runs.get(key) ?? null, false);
    this.onMove();
  }

  #replace(run: Run | null, isWaiting: boolean): void {
    const last = this.run ?? this.ghost;
    batch(() => {
      this.ghost = last?.trial.kind === this.disaster!.kind && last.shop !== run?.shop ? last : null;
      [this.run, this.isWaiting] = [run, isWaiting];
      if (!run) return;
      // Staying at one moment shows what the dial changed, unless the trouble has moved.
      const isFailing = run.trial.failing.some(([a, b]) => a <= this.atMs && this.atMs < b);
      const isTelling = run.trial.is_survived || (isFailing && run.detail === last?.detail);
      this.atMs = this.ghost && isTelling ? Math.min(this.atMs, run.lengthMs) : run.decisiveMs;
    });
  }

  /** One run at a time, so that a class's dials don't fill the queue. */
  async #runAhead(disaster: Disaster, values: DialValue[], signal: AbortSignal): Promise<void> {
    const stops = this.#stops;
    for (const value of values) if (!signal.aborted) stops.set(value, await this.pieces.fileWith(value));
    for (const shop of stops.values()) if (!signal.aborted) await this.#fetch(disaster, shop, true);
  }

  async #fetch(disaster: Disaster, shop: string, isAhead: boolean): Promise<void> {
    const key = keyOf(disaster, shop);
    if (this.#runs.has(key)) return;
    const preview = await sendAndWait<Preview>(this.url, { do: "preview", disaster, shop, is_ahead: isAhead });
    if (!this.#runs.has(key)) this.#runs.set(key, toRun(preview));
  }
}

const keyOf = (disaster: Disaster, shop: string): string => JSON.stringify([disaster, shop]);
