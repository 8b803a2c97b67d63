// Reads where CSS has put the parts of the Nodes view.

import type { Rect } from "./routes.ts";

/** Boxes by "node NAME", "pod KEY", or the value of a `data-anchor` attribute. */
export type Boxes = Map<string, Rect>;

/** Offsets ignore transforms, so neither a flying pod nor a scaled projector disturbs the wires. */
function boxWithin(root: HTMLElement, element: HTMLElement): Rect {
  let [left, top] = [element.offsetLeft, element.offsetTop];
  for (let parent = element.offsetParent; parent instanceof HTMLElement && parent !== root; parent = parent.offsetParent) {
    left += parent.offsetLeft + parent.clientLeft;
    top += parent.offsetTop + parent.clientTop;
  }
  return { left, top, right: left + element.offsetWidth, bottom: top + element.offsetHeight };
}

export function measure(root: HTMLElement): Boxes {
  const elements = root.querySelectorAll<HTMLElement>("[data-anchor], [data-node], [data-kind=Pod]");
  return new Map([...elements].map((element) => {
    const { anchor, node, key } = element.dataset;
    return [anchor ?? (node ? `node ${node}` : `pod ${key}`), boxWithin(root, element)];
  }));
}
