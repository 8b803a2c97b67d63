// Finds layout problems on a lesson's screen or the stage: text that's cut off or overlaps, subjects that are out of view,
// and style variables that have no value.

import { findEmptyVariables } from "./variable-check.ts";

const TOLERANCE_PX = 2;
/** A line's box is taller than its letters, by about this share at each end. */
const LEADING = 0.2;

type Edges = Record<"left" | "right" | "top" | "bottom", number>;

interface Line extends Edges {
  text: string;
  element: HTMLElement;
}

export function findLayoutProblems(): string[] {
  const review = document.querySelector<HTMLElement>(".review-stage");
  const picture = review ?? document.getElementById("diagram")!;
  const column = document.getElementById("column")!;
  return [
    ...new Set([
      ...(picture.textContent ? [] : ["empty picture"]),
      ...findEmptyVariables(),
      ...[picture, ...(column.children as HTMLCollectionOf<HTMLElement>)].flatMap(textProblems),
      ...(review || column.querySelector(".ending") ? [] : hiddenHighlights(picture)),
      ...[...column.querySelectorAll(".answer")]
        .filter((answer) => !isUncovered(answer, 0.85))
        .map((answer) => `answer out of view: ${answer.textContent}`),
    ]),
  ];
}

export function findStageProblems(picture: HTMLElement, mustFit = false): string[] {
  const boxes = [...picture.querySelectorAll("[data-card]:not([data-card] *), [data-node]:not([data-card])")];
  const pods = [...picture.querySelectorAll("[data-phase]")];
  const collisions = [boxes, pods].flatMap((all) => {
    const elements = all.filter((each) => !isScrolledAway(each, each.getBoundingClientRect().bottom));
    const edges = elements.map((each) => each.getBoundingClientRect());
    return edges.flatMap((a, i) =>
      edges.flatMap((b, j) =>
        j > i && overlaps(a, b) ? [`overlap: ${elements[i].textContent} / ${elements[j].textContent}`] : [],
      ),
    );
  });
  const scrolls = mustFit && picture.scrollHeight > picture.clientHeight + TOLERANCE_PX;
  return [
    ...new Set([...textProblems(picture), ...findEmptyVariables(), ...collisions, ...(scrolls ? ["scrolls"] : [])]),
  ];
}

function textProblems(root: HTMLElement): string[] {
  const lines = linesIn(root);
  const whole = lines.filter((line) => !isCutOff(line, root));
  return [
    ...lines.filter((line) => !whole.includes(line)).map(({ text }) => `cut off: ${text}`),
    ...whole.flatMap((a, i) =>
      whole
        .slice(i + 1)
        .filter((b) => overlaps(a, b) && overlaps(seenFrom(b, a), seenFrom(a, b)))
        .map((b) => `overlap: ${a.text} / ${b.text}`),
    ),
  ];
}

function linesIn(root: HTMLElement): Line[] {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  const lines: Line[] = [];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [text, element] = [node.textContent!.trim(), node.parentElement!];
    // "I don't know" and the footer of an ending float above text that scrolls, and a ballot flies.
    if (
      !text ||
      element.closest(".unseen, .unknown, .ending .main, .ending > footer, [data-ballot]") ||
      !element.checkVisibility({ visibilityProperty: true })
    )
      continue;
    range.selectNodeContents(node);
    for (const { left, right, top, bottom, width, height } of range.getClientRects()) {
      if (width && !isScrolledAway(element, bottom))
        lines.push({ text, element, left, right, top: top + height * LEADING, bottom: bottom - height * LEADING });
    }
  }
  return lines;
}

/** A long list of workloads or system pods scrolls by itself. */
const isScrolledAway = (element: Element, bottom: number): boolean =>
  bottom > (element.closest("[data-fit~=scrolls] > *")?.getBoundingClientRect().bottom ?? Infinity) + TOLERANCE_PX;

/** Return the part of a line that can meet another one. A scrolling box hides the rest from text outside the box. */
function seenFrom(other: Line, line: Line): Edges {
  let { top, bottom } = line;
  for (let box = line.element; !box.contains(other.element); box = box.parentElement!) {
    if (getComputedStyle(box).overflowY !== "auto") continue;
    const edges = box.getBoundingClientRect();
    [top, bottom] = [Math.max(top, edges.top), Math.min(bottom, edges.bottom)];
  }
  return { ...line, top, bottom };
}

const overlaps = (a: Edges, b: Edges) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE_PX &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE_PX;

/** A pod that doesn't fit sticks out of its worker, a badge sits on its owner's edge, and the traffic's labels hang below their symbols. */
const isMeantToStickOut = ({ element }: Line, frame: HTMLElement): boolean =>
  (frame.matches("[data-node]") && Boolean(element.closest("[data-wanted]"))) ||
  element.closest("[data-badge]")?.parentElement === frame ||
  frame.matches("[data-form=row] > [data-card]");

/** Return whether a line is clipped, or sticks out of the side of its card. Text that scrolling down reveals isn't cut off. */
function isCutOff(line: Line, root: HTMLElement): boolean {
  for (let element = line.element; root.contains(element); element = element.parentElement!) {
    const { overflowX, overflowY, textOverflow } = getComputedStyle(element);
    const isFixed = element.matches(
      "[data-card], [data-caption], [data-tally], [data-stage] :is([data-phase], [data-node], [data-tag])",
    );
    if (isMeantToStickOut(line, element)) continue;
    if (overflowX === "visible" && !isFixed && !element.matches(".card, [data-phase]")) continue;
    const box = element.getBoundingClientRect();
    // The smallest excess is enough for an ellipsis.
    if (Math.max(box.left - line.left, line.right - box.right) > (textOverflow === "ellipsis" ? 0.1 : TOLERANCE_PX))
      return true;
    if (overflowY === "auto") return false;
    if ((overflowY !== "visible" || isFixed) && Math.max(box.top - line.top, line.bottom - box.bottom) > TOLERANCE_PX)
      return true;
  }
  return false;
}

function hiddenHighlights(picture: HTMLElement): string[] {
  const names = document.getElementById("place")!.dataset.light!.split(" ").filter(Boolean);
  // A tall element may only begin on the screen.
  const isShown = (element: Element) => isUncovered(element, 0.5) || isUncovered(element, 0.15);
  return names
    .filter((name) => ![...picture.querySelectorAll(`[data-name~="${CSS.escape(name)}"]`)].some(isShown))
    .map((name) => `highlight out of view: ${name}`);
}

/** Return whether some point at a share of an element's height can be seen. A control may cover the others. */
function isUncovered(element: Element, share: number): boolean {
  const { left, top, width, height } = element.getBoundingClientRect();
  return [0.5, 0.1, 0.9].some((x) =>
    element.contains(document.elementFromPoint(left + x * width, top + share * height)),
  );
}
