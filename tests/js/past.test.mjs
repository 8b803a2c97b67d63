import assert from "node:assert/strict";
import { test } from "node:test";
import { Past } from "../../static/js/core/past.ts";
import { neighbour, thinned } from "../../static/js/workspace/time/events.js";

const mark = (at, level = "info") => ({ id: at, at, level });

test("a step shows the moment after an event, with all its marks", () => {
  const marks = [mark(5_000), mark(43_002), mark(43_017), mark(90_000)];
  const event = neighbour(marks, 80_000, -1);

  assert.equal(event.at, 43_100);
  assert.deepEqual(event.marks.map((each) => each.at), [43_002, 43_017]);
  assert.equal(neighbour(marks, event.at, -1).at, 5_100);
  assert.equal(neighbour(marks, event.at, 1).at, 90_100);
  assert.equal(neighbour(marks, 90_100, 1), null);
});

test("marks that would lie upon one another are left out, the bad ones last", () => {
  const kept = thinned([mark(0), mark(1), mark(2, "bad"), mark(9)], (at) => at, 5);
  assert.deepEqual(kept.map((each) => each.at), [2, 9]);
});

test("of the time before an update the nearest moment is shown, under its own time", async () => {
  const kept = [120_000, 300_000];
  const past = new Past(async (at) => ({ at: at < 400_000 ? kept.findLast((each) => each <= at) : at, state: {} }));

  past.stepped = { at: 350_000, marks: [] };
  await past.look(350_000);
  assert.deepEqual([past.at, past.place, past.isNearest, past.event], [350_000, 300_000, true, null]);

  await past.look(450_000);
  assert.deepEqual([past.place, past.isNearest], [450_000, false]);
});
