// Paints workers on a canvas with the stage's shapes. It only repaints the tiles that changed.
//
// A large tile has a name and pods, a smaller one only pods, and the smallest is one color.

import type { Standing, WorkerStanding } from "../../cluster/fleet.ts";
import type { Rows } from "../../core/rows.ts";
import { ink } from "../../ink.js";
import type { Size } from "../stage/arrangement.ts";
import { CUBE, STROKES } from "../stage/icons.tsx";
import { BUSY, NEUTRAL } from "./colors.ts";
import type { Layout, Rect } from "./layout.ts";

const NAMED_EM = { width: 6.4, height: 3, heading: 1.5 };
/** The sizes at which a pod is drawn at all, gets a tile behind its cube, and stops growing. */
const POD_EM = { min: 0.4, tiled: 1.1, max: 2.4 };
/** Tiles have room for one of these numbers of pods, so that one more pod rarely resizes them all. */
const CAPACITIES = [6, 10, 15, 18, 24, 40, 60, 110];
const ICON_SIZE = 24;
const EDGES: Record<Standing, string> = {
  lost: "off-edge",
  silent: "off-edge",
  failing: "bad",
  starting: "line2",
  cordoned: "waiting",
  well: "frame",
};
/** The colors of pods that aren't healthy, by letter. */
const POD_COLORS: Record<string, string | undefined> = { f: "bad", o: "waiting", t: "muted", c: "muted" };

export interface Surface extends Size {
  em: number;
  /** Screen pixels per CSS pixel. */
  ratio: number;
}

export function capacityFor(workers: WorkerStanding[]): number {
  const most = workers.reduce((max, { letters }) => Math.max(max, letters.length), 0);
  return CAPACITIES.find((each) => each >= most) ?? most;
}

export const isLost = ({ standing }: WorkerStanding): boolean => standing === "lost" || standing === "silent";
/** A lost worker whose pods still run only gets a red edge. */
const isDown = (worker: WorkerStanding): boolean => isLost(worker) && !/[ro]/.test(worker.letters);

/** Return the grid with the largest pods that fits in a tile. */
function podGrid({ width, height }: Size, capacity: number, em: number) {
  const isNamed = width >= NAMED_EM.width * em && height >= NAMED_EM.height * em;
  const margin = Math.min(0.4 * em, height / 9);
  const heading = isNamed ? NAMED_EM.heading * em : margin;
  const room = { width: width - 2 * margin, height: height - heading - margin };
  const steps = Array.from({ length: capacity }, (_, i) =>
    Math.min(room.width / (i + 1), room.height / Math.ceil(capacity / (i + 1)), POD_EM.max * em),
  );
  const step = Math.max(...steps);
  const columns = steps.lastIndexOf(step) + 1;
  return {
    isNamed,
    step,
    columns,
    left: (width - columns * step) / 2,
    top: heading + (room.height - Math.ceil(capacity / columns) * step) / 2,
  };
}

/** A new layout, capacity or theme needs a new painter. */
export class Painter {
  readonly #context: CanvasRenderingContext2D;
  readonly #grid: ReturnType<typeof podGrid>;
  readonly #painted = new Map<string, string>();
  readonly #cube = CUBE.map((face) => ({ ...face, path: new Path2D(face.d) }));

  constructor(
    canvas: HTMLCanvasElement,
    private readonly surface: Surface,
    private readonly layout: Layout,
    capacity: number,
    private readonly colors: Record<string, string>,
  ) {
    const { width, height, ratio, em } = surface;
    [canvas.width, canvas.height] = [Math.round(width * ratio), Math.round(height * ratio)];
    this.#context = canvas.getContext("2d")!;
    this.#context.scale(ratio, ratio);
    Object.assign(this.#context, {
      font: `600 ${0.875 * em}px ${getComputedStyle(canvas).fontFamily}`,
      textBaseline: "middle",
      lineCap: "round",
    });
    this.#grid = podGrid(layout.tiles.values().next().value!, capacity, em);
  }

  paint(workers: WorkerStanding[], tiles: Record<string, Rows["tile"]>): void {
    for (const worker of workers) {
      const marks = tiles[worker.name]?.apps ?? "";
      const content = worker.standing + worker.letters + marks;
      if (this.#painted.get(worker.name) === content) continue;
      this.#painted.set(worker.name, content);
      const rect = this.#snap(this.layout.tiles.get(worker.name)!);
      this.#context.clearRect(rect.x, rect.y, rect.width, rect.height);
      if (this.#grid.step < POD_EM.min * this.surface.em) this.#paintSquare(worker, marks, rect);
      else this.#paintCard(worker, marks, rect);
    }
  }

  /** Edges between screen pixels would blur, and gaps of different widths would form stripes. */
  #snap({ x, y, width }: Rect): Rect {
    const [{ ratio }, { cell }] = [this.surface, this.layout];
    const snap = (px: number) => Math.round(px * ratio) / ratio;
    const gap = cell.height * ratio < 3 ? 0 : Math.max(1 / ratio, snap(cell.width - width));
    return {
      x: snap(x),
      y: snap(y),
      width: snap(x + cell.width) - snap(x) - gap,
      height: snap(y + cell.height) - snap(y) - gap,
    };
  }

  #box({ x, y, width, height }: Rect, color: string, inset = 0): void {
    const context = this.#context;
    context.fillStyle = color;
    context.beginPath();
    context.roundRect(
      x + inset,
      y + inset,
      width - 2 * inset,
      height - 2 * inset,
      Math.max(0, Math.min(0.3 * this.surface.em, height / 4.5) - inset),
    );
    context.fill();
  }

  /** A worker that's down has a dark center and one that's cordoned a light one, so color isn't the only sign. */
  #paintSquare(worker: WorkerStanding, marks: string, rect: Rect): void {
    const { standing, letters } = worker;
    const isBusy = [...marks].some((mark) => this.colors[mark] === BUSY);
    const healthy = ink(isBusy ? BUSY : "happy", letters.includes("r") ? 0.5 : 0.2);
    // A worker fades once its pods have been evicted, which shows the evictions go through a zone one by one.
    if (isDown(worker) && /^[t.]+$/.test(letters)) return this.#box(rect, ink("muted", 0.5));
    this.#box(rect, standing === "well" ? healthy : ink(EDGES[standing]));
    if (rect.height > 3 && (isLost(worker) || standing === "cordoned"))
      this.#box(rect, ink(isDown(worker) ? "off" : "card"), 1);
  }

  #paintCard(worker: WorkerStanding, marks: string, rect: Rect): void {
    const { name, standing, letters } = worker;
    const { isNamed, step, columns, left, top } = this.#grid;
    const { em } = this.surface;
    this.#box(rect, ink(EDGES[standing]));
    this.#box(
      rect,
      ink(isDown(worker) ? "off" : standing === "starting" ? "soft" : "floor"),
      standing === "well" ? 1 : 2,
    );
    if (isNamed) {
      this.#context.fillStyle = ink(isDown(worker) ? "off-text" : "text");
      this.#context.fillText(name, rect.x + 0.6 * em, rect.y + 0.9 * em, rect.width - 1.2 * em);
    }
    for (const [i, letter] of [...letters].entries()) {
      const place = {
        x: rect.x + left + (i % columns) * step,
        y: rect.y + top + Math.floor(i / columns) * step,
        width: step,
        height: step,
      };
      if (letter !== ".") this.#paintPod(letter, POD_COLORS[letter] ?? this.colors[marks[i]] ?? NEUTRAL, place);
    }
  }

  #paintPod(letter: string, token: string, place: Rect): void {
    const context = this.#context;
    const hasTile = place.width >= POD_EM.tiled * this.surface.em;
    const size = place.width * (hasTile ? 0.62 : 0.88);
    if (hasTile) this.#box(place, letter === "g" ? ink("off-well") : ink(token, 0.13), place.width / 18);
    context.save();
    context.translate(place.x + (place.width - size) / 2, place.y + (place.width - size) / 2);
    context.scale(size / ICON_SIZE, size / ICON_SIZE);
    if (letter === "r" || letter === "o") {
      for (const { path, fill, opacity } of this.#cube) {
        Object.assign(context, { fillStyle: fill === "currentColor" ? ink(token) : fill, globalAlpha: opacity });
        context.fill(path);
      }
    } else {
      // A dead pod is a cross, and one that's starting or stopping is an outline.
      const [cross, lineWidth] = STROKES.cross;
      Object.assign(context, { strokeStyle: ink(letter === "g" ? "off-bad" : token), lineWidth });
      context.stroke("gf".includes(letter) ? new Path2D(cross) : this.#cube[0].path);
    }
    context.restore();
  }
}
