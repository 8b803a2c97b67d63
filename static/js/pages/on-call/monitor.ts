// What customers have got on each route. The server replays the past, and the lab's frames add the present.

import { effect, untracked } from "@preact/signals";
import { sendAndWait } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import type { Store } from "../../core/store.ts";
import { scrape, splice } from "./series.ts";
import type { Graph, Sample, Series } from "./types.ts";

/** Frames skip whatever happens while the lab's clock jumps by more than this. */
const GAP_MS = 20_000;
const SETTLE_MS = 1_000;

export class Monitor {
  @tracked accessor series: Series;
  /** What the review's graph says, once it has arrived. */
  @tracked accessor final: Graph | null = null;
  #timer = 0;
  #requests = 0;

  constructor(
    private readonly url: string,
    private readonly before: Series,
    private readonly openedAt: number,
    readonly slowMs: number,
  ) {
    this.series = before;
  }

  isHurting = ([, errors, latency]: Sample): boolean => errors > 0 || latency >= this.slowMs;

  get routes(): string[] {
    return Object.keys(this.series);
  }

  get isHurtingNow(): boolean {
    return Object.values(this.series).some((samples) => this.isHurting(samples.at(-1)!));
  }

  /** When the latest harm ended, or 0 if it goes on or there was none. */
  get recoveredAt(): number {
    if (this.isHurtingNow) return 0;
    const ends = Object.values(this.series).map((samples) => {
      const last = samples.findLastIndex(this.isHurting);
      return last < 0 ? 0 : samples[last + 1][0];
    });
    return Math.max(0, ...ends);
  }

  get wasHurtingAtAlert(): boolean {
    return Object.values(this.before).some((samples) => this.isHurting(samples.at(-1)!));
  }

  /** Follow a lab until the returned function is called. A reload, a skip or a lost connection leaves a gap to fill. */
  follow(store: Store): () => void {
    let seenAt = this.openedAt;
    return effect(() => {
      if (!store.loaded) return;
      const [now, routes] = [store.liveNow(), store.live.route ?? {}];
      untracked(() => {
        if (now - seenAt > GAP_MS) this.#fillSoon();
        seenAt = now;
        // An undo takes the clock back.
        const isAhead = Object.values(this.series).some((samples) => samples.at(-1)![0] > now);
        this.series = scrape(
          isAhead ? splice(this.series, Math.max(now, this.openedAt), {}) : this.series,
          now,
          routes,
        );
      });
    });
  }

  async finish(): Promise<void> {
    clearTimeout(this.#timer);
    const graph = await this.#load(true);
    if (graph) [this.series, this.final] = [splice(this.before, this.openedAt, graph.routes), graph];
  }

  #fillSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(async () => {
      const graph = await this.#load(false);
      if (graph) this.series = splice(splice(this.before, this.openedAt, graph.routes), graph.until, this.series);
    }, SETTLE_MS);
  }

  /** The graph keeps what the page has seen if the server can't replay the rest. */
  async #load(isFinal: boolean): Promise<Graph | null> {
    const request = ++this.#requests;
    const graph = await sendAndWait<Graph>(`${this.url}/graph`, { is_final: isFinal }).catch(() => null);
    return request === this.#requests ? graph : null;
  }
}
