// The card that's open: what its lines have printed, and what the learner is doing with it.

import type { Selection } from "../../core/lab.ts";
import { tracked } from "../../core/signals.ts";
import type { Card, Step } from "./cards.ts";
import type { Reading } from "./readings.ts";

export class OpenCard {
  /** By line. A line that's still running has null. */
  @tracked accessor readings: Record<string, Reading | null> = {};
  /** The latest action. */
  @tracked accessor step: Step | null = null;
  readonly #outdated = new Set<string>();

  constructor(
    readonly object: Selection,
    readonly content: Card,
    private readonly send: (line: string) => void,
  ) {}

  /** The main line runs last, so that its result stays on screen. */
  get #lines(): string[] {
    return this.content.lines.toReversed();
  }

  /** Run the lines that show facts. */
  look(...lines: string[]): void {
    this.readings = { ...this.readings, ...Object.fromEntries(lines.map((line) => [line, null])) };
    for (const line of lines) this.send(line);
  }

  /** Forget every fact, and run the card's own lines again, but for some that have just run. */
  refresh(skipped: string[] = []): void {
    this.readings = this.step ? { [this.step.line]: this.readings[this.step.line] } : {};
    this.look(...this.#lines.filter((line) => !skipped.includes(line)));
  }

  /** Run the card's own lines again, and keep their facts meanwhile. */
  update(): void {
    for (const line of this.#lines) {
      this.#outdated.add(line);
      this.send(line);
    }
  }

  act(step: Step): void {
    this.step = step;
    this.look(step.line);
  }

  /** Hear that a line has ended. */
  take(line: string, reading: Reading): void {
    if (this.readings[line] !== null && !this.#outdated.delete(line)) return;
    this.readings = { ...this.readings, [line]: reading };
    if (line === this.step?.line && this.step.changesLab && !reading.hasFailed) this.refresh();
  }
}
