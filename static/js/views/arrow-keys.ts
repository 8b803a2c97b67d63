// Moves the focus in a picture. The arrow keys go to the nearest object in their direction.

const DIRECTIONS: Record<string, [number, number] | undefined> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
/** An object off to the side counts as this much farther away. */
const SIDEWAYS_COST = 2.2;
const AHEAD_MIN_PX = 4;
const STOPS = ".pick, [data-stage] button:enabled";

function centerOf(element: Element): [number, number] {
  const { left, top, width, height } = element.getBoundingClientRect();
  return [left + width / 2, top + height / 2];
}

/** Return a function that focuses an element again. If it's an object that has left its picture, the nearest one stands in, of the same kind if possible. */
export function rememberPlace(element: HTMLElement): (options?: FocusOptions) => void {
  const picture = element.closest(".cluster-viewport");
  if (!picture) return (options) => element.focus(options);
  const [[fromX, fromY], { kind, key }] = [centerOf(element), element.dataset];
  function distanceTo(other: Element): number {
    const [x, y] = centerOf(other);
    return Math.hypot(x - fromX, y - fromY);
  }
  return (options) => {
    if (element.offsetWidth) return element.focus(options);
    const all = [...picture.querySelectorAll<HTMLElement>(".pick")].filter((each) => each.offsetWidth);
    all.sort((a, b) => distanceTo(a) - distanceTo(b));
    const alike = all.filter(({ dataset }) => dataset.kind === kind);
    (alike.find(({ dataset }) => dataset.key === key) ?? alike[0] ?? all[0])?.focus(options);
  };
}

export function moveFocus(picture: HTMLElement, event: KeyboardEvent): void {
  const direction = DIRECTIONS[event.key];
  const from = (event.target as Element).closest(STOPS);
  if (!direction || !from) return;
  event.preventDefault();
  const [[dx, dy], [fromX, fromY]] = [direction, centerOf(from)];
  const candidates = [...picture.querySelectorAll<HTMLElement>(STOPS)]
    .filter((element) => element.offsetWidth)
    .flatMap((element) => {
      const [x, y] = centerOf(element);
      const ahead = (x - fromX) * dx + (y - fromY) * dy;
      const sideways = Math.abs((x - fromX) * dy + (y - fromY) * dx);
      return ahead < AHEAD_MIN_PX ? [] : [{ element, cost: ahead + sideways * SIDEWAYS_COST }];
    });
  candidates.sort((a, b) => a.cost - b.cost)[0]?.element.focus();
}
