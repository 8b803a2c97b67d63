// Loads each figure's code when a page first needs it, and lays out a step's figures in rows.

import type { VNode } from "preact";
import { loadChunk } from "../../core/chunks.ts";
import { Live } from "../../core/signals.ts";
import { isOnStage } from "../stage/presets.ts";
import { CATALOG, type Figure } from "./catalog.ts";
import type { FigureView } from "../../figures/parts.tsx";

const RETRY_MS = 2_000;

const parse = (rows: string[]) => rows.map((row) => row.split("|").map((figure) => figure.trim().split(/\s+/)));

/** Separate the figures that make up the stage from the rows that go above and below it. */
export function splitFigures(rows: string[]): { above: string[]; stage: string[][]; below: string[] } {
  const parsed = parse(rows);
  const first = parsed.findIndex((row) => row.some(isOnStage));
  const others = parsed.map((row) => row.filter((figure) => !isOnStage(figure)).map((figure) => figure.join(" ")).join(" | "));
  const end = first < 0 ? rows.length : first + Number(!isOnStage(parsed[first][0]));
  return { above: others.slice(0, end).filter(Boolean), stage: parsed.flat().filter(isOnStage), below: others.slice(end).filter(Boolean) };
}

export class Figures {
  readonly #loaded = new Map<string, Figure>();
  readonly #requested = new Set<string>();

  constructor(private readonly redraw: () => void) {}

  /** Start loading some rows of figures, and return whether they have arrived. */
  load(rows: string[]): boolean {
    const names = parse(rows).flat().filter((figure) => !isOnStage(figure)).map(([name]) => name);
    for (const name of names) {
      if (this.#requested.has(name)) continue;
      this.#requested.add(name);
      const retrySoon = () => setTimeout(() => {
        this.#requested.delete(name);
        this.redraw();
      }, RETRY_MS);
      loadChunk(CATALOG[name]()).then((figure) => this.#loaded.set(name, figure), retrySoon).finally(this.redraw);
    }
    return names.every((name) => this.#loaded.has(name));
  }

  /** Return the optional tables that some rows of figures read. */
  topics(rows: string[]): string[] {
    return [...new Set(parse(rows).flat().flatMap(([name]) => this.#loaded.get(name)?.topics ?? []))];
  }

  draw(view: FigureView, rows: string[]): VNode {
    return (
      <div class="figures" key="figures">
        {parse(rows).map((row) => (
          <div class="figure-row" key={row.map(([name]) => name).join(" ")}>
            {row.map(([name, ...words], i) => <div key={i} class={`figure figure-${name}`}><Live draw={() => this.#loaded.get(name)?.draw(view, ...words)} /></div>)}
          </div>
        ))}
      </div>
    );
  }
}
