import assert from "node:assert/strict";
import { test } from "node:test";
import { clearest, placesFor } from "../../static/js/lesson/placement.js";

const box = (left, top, right, bottom) => ({ left, top, right, bottom });
const title = box(110, 110, 200, 130);
const places = placesFor({ width: 100, height: 40 }, { thing: title, card: box(100, 100, 260, 300), room: box(0, 0, 400, 400) });

test("a control goes below its object when there's room", () => {
  assert.equal(places[clearest(places, [title])].top, 139);
});

test("a control goes beside a title rather than cover the pods below it", () => {
  const pods = box(105, 140, 255, 290);

  assert.deepEqual(places[clearest(places, [title, pods])], box(209, 100, 309, 140));
});
