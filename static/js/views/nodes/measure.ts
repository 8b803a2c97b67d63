// Reads where CSS has put the parts of the Nodes view.

import type { Point, Rect } from "./routes.ts";

/** Boxes by "node NAME", "pod KEY", or the value of a `data-anchor` attribute. */
export type Boxes = Map<string, Rect>;

/** Offsets ignore transforms, so neither a flying pod nor a scaled projector disturbs the wires. */
export function measure(root: HTMLElement): Boxes {
  const origins = new Map<Element | null, Point>([[root, [0, 0]], [null, [0, 0]]]);

  function cornerOf(element: HTMLElement): Point {
    const parent = element.offsetParent as HTMLElement;
    if (!origins.has(parent)) {
      const [x, y] = cornerOf(parent);
      origins.set(parent, [x + parent.clientLeft, y + parent.clientTop]);
    }
    const [x, y] = origins.get(parent)!;
    return [x + element.offsetLeft, y + element.offsetTop];
  }

  const elements = root.querySelectorAll<HTMLElement>("[data-anchor], [data-node], [data-kind=Pod]");
  return new Map([...elements].map((element) => {
    const { anchor, node, key } = element.dataset;
    const [left, top] = cornerOf(element);
    return [anchor ?? (node ? `node ${node}` : `pod ${key}`), { left, top, right: left + element.offsetWidth, bottom: top + element.offsetHeight }];
  }));
}
