import assert from "node:assert/strict";
import { test } from "node:test";

import { packed } from "../../static/js/state/servers.js";

const MEMORY = 7_842;
const BOX = { x: 0, y: 0, w: 440, h: 480 };
const copies = (count, memory) => Array.from({ length: count }, (_, slot) => ({ key: `${memory}-${slot}`, memory, slot }));
const area = ({ w, h }) => w * h;
const overlap = (a, b) => a.x + 0.01 < b.x + b.w && b.x + 0.01 < a.x + a.w && a.y + 0.01 < b.y + b.h && b.y + 0.01 < a.y + a.h;

test("a container's area is its share of the memory", () => {
  const things = [...copies(3, 1280), ...copies(5, 256).map((each) => ({ ...each, slot: each.slot + 3 }))];
  const boxes = packed(BOX, MEMORY, things);

  for (const each of things) assert.ok(Math.abs(area(boxes[each.key]) / area(BOX) * MEMORY - each.memory) < 1, each.key);
});

test("containers that fit in the memory fit in its box without overlapping", () => {
  for (const things of [copies(6, 1280), copies(30, 256), copies(60, 128), copies(120, 64)]) {
    const boxes = Object.values(packed(BOX, MEMORY, things));
    for (const box of boxes) {
      assert.ok(box.y >= -0.01 && box.y + box.h <= BOX.h + 0.01);
      assert.ok(boxes.every((other) => box === other || !overlap(box, other)));
    }
  }
});

test("one more, or one fewer, moves none of the others", () => {
  const before = packed(BOX, MEMORY, copies(12, 256));
  const without = packed(BOX, MEMORY, copies(12, 256).filter((each) => each.slot !== 4));
  const more = packed(BOX, MEMORY, copies(13, 256));

  for (const [key, each] of Object.entries(without)) assert.deepEqual(each, before[key]);
  for (const [key, each] of Object.entries(before)) assert.deepEqual(more[key], each);
});

test("containers get separate places beside a virtual machine", () => {
  const { vm, ...rest } = packed(BOX, MEMORY, [{ key: "vm", slot: 0, memory: MEMORY / 2, isVirtual: true }, ...copies(4, 256)]);
  const containers = Object.values(rest);
  assert.equal(new Set(containers.map(({ x, y }) => `${x} ${y}`)).size, 4);
  assert.ok(containers.every(({ x }) => x >= vm.x + vm.w));
});
