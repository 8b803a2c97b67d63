// Loads the figures' code when a page first needs it, and lays out a step's figures in rows.

import type { VNode } from "preact";
import { loadChunk } from "../../core/chunks.ts";
import type { CATALOG } from "./catalog.ts";
import type { FigureView } from "./parts.tsx";

const RETRY_MS = 2_000;

const parse = (rows: string[]) => rows.map((row) => row.split("|").map((figure) => figure.trim().split(/\s+/)));

export class Figures {
  #catalog?: typeof CATALOG;
  #isRequested = false;

  constructor(private readonly redraw: () => void) {}

  /** Start loading the figures, and return whether they have arrived. */
  load(): boolean {
    const retrySoon = () => setTimeout(() => (this.#isRequested = false), RETRY_MS);
    if (!this.#isRequested) loadChunk(import("./catalog.ts")).then((module) => (this.#catalog = module.CATALOG), retrySoon).finally(this.redraw);
    this.#isRequested = true;
    return Boolean(this.#catalog);
  }

  /** Return the optional tables that some rows of figures read. */
  topics(rows: string[]): string[] {
    return [...new Set(parse(rows).flat().flatMap(([name]) => this.#catalog?.[name].topics ?? []))];
  }

  draw(view: FigureView, rows: string[]): VNode {
    return (
      <div class="figures" key="figures">
        {parse(rows).map((row) => (
          <div class="figure-row" key={row.map(([name]) => name).join(" ")}>
            {row.map(([name, ...words], i) => <div key={i} class={`figure figure-${name}`}>{this.#catalog?.[name].draw(view, ...words)}</div>)}
          </div>
        ))}
      </div>
    );
  }
}
