// The latest answer to a question that frames don't cover.

import { isWithin } from "./clock.ts";
import type { Reason } from "./lab.ts";
import { Revision, tracked } from "./signals.ts";

export class Query<Answer> {
  @tracked accessor answer: Answer | null = null;
  /** Why the latest attempt failed. */
  @tracked accessor refusal: Reason | null = null;
  readonly createdAt = performance.now();
  readonly #finished = new Revision();
  #isLoading = false;
  #askedAt = -Infinity;
  #version: unknown;

  constructor(private readonly ask: () => Promise<Answer>) {}

  /** Ask again if `version` has changed or the last attempt failed, at most once per interval. The caller is rerun when that's due. */
  refresh(version: unknown, intervalMs: number): void {
    this.#finished.watch();
    if (this.#isLoading || (version === this.#version && !this.refusal) || isWithin(this.#askedAt, intervalMs)) return;
    this.#isLoading = true;
    this.#askedAt = performance.now();
    this.#version = version;
    // Sending writes to signals, and the caller may be in the middle of rendering.
    queueMicrotask(() => this.#load());
  }

  async #load(): Promise<void> {
    try {
      this.answer = await this.ask();
      this.refusal = null;
    } catch (error) {
      this.refusal = (error as { reason: Reason }).reason;
    }
    this.#isLoading = false;
    this.#finished.bump();
  }
}
