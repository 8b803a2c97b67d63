// Subscription to a lab's optional tables. The lab only computes them while some page keeps asking for them.

import type { Lab } from "./lab.ts";

/** A subscription lasts 30 s, so one lost renewal doesn't end it. */
const RENEW_MS = 10_000;

export class Subscription {
  #tables: string[] = [];
  #timer = 0;
  /** What the page needs in every view. */
  always: string[] = [];
  readonly #closing = new AbortController();

  constructor(private readonly lab: Lab) {
    // Browsers slow down the timers of hidden tabs.
    document.addEventListener("visibilitychange", () => this.renew(), { signal: this.#closing.signal });
  }

  close(): void {
    this.always = [];
    this.set([]);
    this.#closing.abort();
  }

  /** Choose the tables that this page needs. Calling it again with the same ones costs nothing. */
  set(wanted: string[]): void {
    const tables = [...new Set([...this.always, ...wanted])];
    if (String(tables) === String(this.#tables)) return;
    this.#tables = tables;
    this.renew();
  }

  renew(): void {
    clearTimeout(this.#timer);
    if (!this.#tables.length || document.hidden) return;
    this.#timer = setTimeout(() => this.renew(), RENEW_MS);
    if (this.lab.store.connection === "open") this.lab.ask({ ask: "subscribe", tables: this.#tables }).catch(() => {});
  }
}
