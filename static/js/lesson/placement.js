// Finds a place for a control near its object, where it covers as little of the picture as possible.

const GAP_PX = 9;
/** Pods are what the learner watches, so covering one is worse than covering text. */
const POD_WEIGHT = 20;

/**
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 */

const overlap = (a, b) =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) * Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/**
 * Return the places for a control, with the preferred ones first. They all lie within the room.
 * @param {{width: number, height: number}} size of the control
 * @param {{thing: Box, card: Box, room: Box}} around the object, the card that it's in, and the picture
 * @returns {Box[]}
 */
export function placesFor({ width, height }, { thing, card, room }) {
  const [centered, level] = [(thing.left + thing.right - width) / 2, (thing.top + thing.bottom - height) / 2];
  const clamp = (value, min, max) => Math.max(min + GAP_PX, Math.min(max - GAP_PX, value));
  const corners = [
    [centered, thing.bottom + GAP_PX], [card.right - width - GAP_PX, Math.max(card.top + GAP_PX / 2, level)], [thing.right + GAP_PX, level],
    [centered, card.bottom + GAP_PX], [centered, card.top - height - GAP_PX], [card.right + GAP_PX, level], [card.left - width - GAP_PX, level],
    [card.right - width - GAP_PX, card.bottom - height - GAP_PX], [card.right - width - GAP_PX, card.top - height / 2],
  ];
  return corners.map(([x, y]) => {
    const [left, top] = [clamp(x, room.left, room.right - width), clamp(y, room.top, room.bottom - height)];
    return { left, top, right: left + width, bottom: top + height };
  });
}

/** Return the index of the first place that covers the least. A box with a `weight` counts that many times. */
export function clearest(places, contents) {
  const covered = places.map((place) => contents.reduce((sum, box) => sum + overlap(place, box) * (box.weight ?? 1), 0));
  return covered.indexOf(Math.min(...covered));
}

/** Return the boxes of a picture's text, drawings, bars and pods. */
function contentsOf(picture) {
  const boxes = [...picture.querySelectorAll("svg, .pods, [data-kind=Pod], :is(i, span, div):empty")].map((each) =>
    ({ ...each.getBoundingClientRect().toJSON(), weight: each.dataset.kind === "Pod" ? POD_WEIGHT : 1 }));
  const [walker, range] = [document.createTreeWalker(picture, NodeFilter.SHOW_TEXT), new Range()];
  while (walker.nextNode()) {
    range.selectNodeContents(walker.currentNode);
    boxes.push(...range.getClientRects());
  }
  return boxes;
}

/** Each control keeps its side until the picture's layout changes, so that it doesn't move under the pointer. */
const chosen = new WeakMap();

/** Move a control next to an element of the picture. */
export function placeNear(control, element, picture) {
  const room = picture.getBoundingClientRect();
  // A pod's box includes its captions.
  const [thing, card] = [element.closest(".placed"), element.closest(".workload, .worker, .card, [data-node]")].map((each) => (each ?? element).getBoundingClientRect());
  const places = placesFor(control.getBoundingClientRect(), { thing, card, room });
  const layout = [room.width, room.height, picture.style.fontSize, picture.firstElementChild?.offsetHeight, picture.parentElement.ariaBusy].join(" ");
  if (chosen.get(control)?.layout !== layout) chosen.set(control, { layout, index: clearest(places, contentsOf(picture)) });
  const { left, top } = places[chosen.get(control).index];
  Object.assign(control.style, { left: `${left - room.left}px`, top: `${top - room.top}px` });
}
