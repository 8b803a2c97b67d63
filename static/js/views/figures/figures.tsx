// Loads each figure's code when a page first needs it, and lays out a step's figures.

import type { VNode } from "preact";
import { loadChunk } from "../../core/chunks.ts";
import { tracked } from "../../core/signals.ts";
import { isOnStage } from "../stage/presets.ts";
import styles from "./figures.module.css";
import { type Catalog, type Figure, type FigureView, type PageView, ViewContext } from "./kit/view.ts";
import { parse } from "./parse.ts";

const RETRY_MS = 2_000;

/** Separate the figures that make up the stage from the rows that go above and below it. */
export function splitFigures(rows: string[]): { above: string[]; stage: string[][]; below: string[] } {
  const parsed = parse(rows);
  const first = parsed.findIndex((row) => row.some(isOnStage));
  const others = parsed.map((row) =>
    row
      .filter((figure) => !isOnStage(figure))
      .map((figure) => figure.join(" "))
      .join(" | "),
  );
  const end = first < 0 ? rows.length : first + Number(!isOnStage(parsed[first][0]));
  return {
    above: others.slice(0, end).filter(Boolean),
    stage: parsed.flat().filter(isOnStage),
    below: others.slice(end).filter(Boolean),
  };
}

/** Return whether some figures are a diagram and a whole web page, which sit side by side where there's room. */
export function hasPageBeside(rows: string[]): boolean {
  const figures = parse(rows).flat();
  return figures.length === 2 && figures.some(([name, ...words]) => name === "browser" && !words.includes("compact"));
}

export class Figures {
  @tracked accessor loaded = new Map<string, Figure>();
  readonly #requested = new Set<string>();

  constructor(private readonly catalog: Catalog) {}

  #fetch(name: string): void {
    loadChunk(this.catalog[name]()).then(
      (figure) => (this.loaded = new Map(this.loaded).set(name, figure)),
      () => setTimeout(() => this.#fetch(name), RETRY_MS),
    );
  }

  /** Start loading some rows of figures, and return whether they have arrived. */
  load(rows: string[]): boolean {
    const names = parse(rows)
      .flat()
      .filter((figure) => !isOnStage(figure))
      .map(([name]) => name);
    for (const name of names) {
      if (this.#requested.has(name)) continue;
      this.#requested.add(name);
      this.#fetch(name);
    }
    return names.every((name) => this.loaded.has(name));
  }

  /** Return the optional tables that some rows of figures read. */
  topics(rows: string[]): string[] {
    return [
      ...new Set(
        parse(rows)
          .flat()
          .flatMap(([name]) => this.loaded.get(name)?.topics ?? []),
      ),
    ];
  }

  /** Return whether some rows have a close-up, which takes all the room that the other figures leave. */
  hasCloseUp(rows: string[]): boolean {
    return parse(rows)
      .flat()
      .some(([name]) => this.loaded.get(name)?.isCloseUp);
  }

  draw(page: PageView, rows: string[], isBeside = false): VNode {
    const viewFor = (words: string[]): FigureView => ({
      ...page,
      hasLevers: page.hasLevers || words.includes("lever"),
      get now() {
        return page.store.now();
      },
    });
    return (
      <div
        key="figures"
        class={styles.figures}
        data-figures
        data-beside={isBeside || undefined}
        data-filling={this.hasCloseUp(rows) || undefined}
      >
        {parse(rows)
          .flat()
          .map(([name, ...words], i) => {
            const Drawing = this.loaded.get(name)?.default;
            return (
              <div
                key={`${name} ${i}`}
                class={styles.figure}
                data-figure={name}
                data-filling={this.loaded.get(name)?.isCloseUp}
              >
                <ViewContext.Provider value={viewFor(words)}>
                  {Drawing && <Drawing words={words.filter((word) => word !== "lever")} />}
                </ViewContext.Provider>
              </div>
            );
          })}
      </div>
    );
  }
}
