// Rectangles and points. All lengths in the layout are in em, so the stage grows with its font size.

export type Point = [x: number, y: number];

export interface Rect {
  x: number;
  y: number;
  w: number;
  h: number;
}

export const right = ({ x, w }: Rect): number => x + w;
export const bottom = ({ y, h }: Rect): number => y + h;
export const midX = ({ x, w }: Rect): number => x + w / 2;
export const midY = ({ y, h }: Rect): number => y + h / 2;

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));
export const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Break items into lines that are at most `width` long. An item that's longer gets a line of its own. */
export function wrap<Item>(items: Item[], widthOf: (item: Item) => number, width: number, gap: number): Item[][] {
  const lines: Item[][] = [];
  let used = Infinity;
  for (const item of items) {
    used += gap + widthOf(item);
    if (used > width + 1e-6) {
      lines.push([]);
      used = widthOf(item);
    }
    lines.at(-1)!.push(item);
  }
  return lines;
}

/** Like `wrap`, but with lines of about the same length. */
export function wrapEvenly<Item>(items: Item[], widthOf: (item: Item) => number, width: number, gap: number): Item[][] {
  let lines = wrap(items, widthOf, width, gap);
  for (let shorter = width - 1; lines.length > 1 && shorter > 0; shorter--) {
    const evener = wrap(items, widthOf, shorter, gap);
    if (evener.length > lines.length) break;
    lines = evener;
  }
  return lines;
}
