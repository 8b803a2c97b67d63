// Decides what a screen reader hears, and when. It knows nothing about the DOM.

import type { Message } from "../../core/announce.ts";
import { Region } from "./region.ts";

/** What happens this soon after a key or a click is its result. */
const RESULT_MS = 2_000;
/** Other news waits this long after an announcement, which allows fewer than 20 a minute. */
const PAUSE_MS = 3_200;
/** It also waits for the speech to end, because a screen reader can't take back what it has queued. */
const CHARACTER_MS = 40;
const PAUSE_MS_MAX = 10_000;

const withStop = (text: string): string => (/[.!?…:]["”’)]?$/.test(text) ? text : `${text}.`);

export class Queue {
  readonly #regions = new WeakMap<object, Region>();
  /** By part or topic, oldest first. */
  readonly #waiting = new Map<unknown, () => string[]>();
  #actedAt = -Infinity;
  #quietUntil = 0;
  /** Whether `next` may have something to say later, even if the page stays as it is. */
  isPending = false;

  /** A button is named last, after the news that it responds to. */
  constructor(private readonly isButton: (part: unknown) => boolean) {}

  /** A key or a click also interrupts the screen reader. */
  noteAction(now: number): void {
    this.#actedAt = now;
    this.#quietUntil = 0;
  }

  add({ text, topic, isRequested }: Message): void {
    if (isRequested) this.#quietUntil = 0;
    this.#waiting.set(topic, () => [typeof text === "string" ? text : text()]);
  }

  /** Return what to say now, given the sentences in each part of the page. News that has left the page is dropped. */
  next(parts: Map<object, string[]>, now: number): string {
    const withNews = new Set<unknown>();
    let isSettling = false;
    for (const [part, sentences] of parts) {
      const region = this.#regions.get(part) ?? new Region();
      this.#regions.set(part, region);
      const news = region.update(sentences, now, this.#actedAt);
      isSettling ||= region.isSettling;
      if (!news.length) continue;
      withNews.add(part);
      this.#waiting.set(part, () => {
        region.markHeard(now);
        return news;
      });
    }
    for (const key of this.#waiting.keys())
      if (this.#regions.has(key as object) && !withNews.has(key)) this.#waiting.delete(key);
    const text = now - this.#actedAt < RESULT_MS || now >= this.#quietUntil ? this.#takeAll() : "";
    if (text) this.#quietUntil = now + Math.min(PAUSE_MS_MAX, Math.max(PAUSE_MS, text.length * CHARACTER_MS));
    this.isPending = isSettling || this.#waiting.size > 0;
    return text;
  }

  #takeAll(): string {
    const waiting = [...this.#waiting].sort(([a], [b]) => Number(this.isButton(a)) - Number(this.isButton(b)));
    const sentences = new Set(waiting.flatMap(([, take]) => take()));
    this.#waiting.clear();
    return [...sentences].filter(Boolean).map(withStop).join(" ");
  }
}
