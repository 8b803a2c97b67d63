import assert from "node:assert/strict";
import { test } from "node:test";

import { packed, serverLayout } from "../../static/js/diagram/serverlayout.js";

const GIB = 1024;
const SYSTEM = 350;
const copies = (count, memory) => Array.from({ length: count }, (_, slot) => ({ key: `${memory}-${slot}`, memory, slot }));
const area = ({ w, h }) => w * h;
const overlap = (a, b) => a.x + 0.01 < b.x + b.w && b.x + 0.01 < a.x + a.w && a.y + 0.01 < b.y + b.h && b.y + 0.01 < a.y + a.h;

function placed(things, { width = 1080, height = 792, hasUsers = false, servers = 2 } = {}) {
  const all = Array.from({ length: servers }, (_, i) => ({ name: `server-${i}`, memory: 8 * GIB, system: SYSTEM, things: i ? [] : things }));
  return serverLayout({ width, height, hasUsers, servers: all });
}

test("area is memory: of a thing, of the system, and of what is free", () => {
  for (const [width, height] of [[1080, 792], [920, 612], [1560, 960], [390, Infinity]]) {
    const things = [...copies(3, 1280), ...copies(5, 256).map((each) => ({ ...each, slot: each.slot + 3 }))];
    const { things: boxes, memory, system } = placed(things, { width, height }).workers["server-0"];

    const perUnit = area(memory) / (8 * GIB);
    assert.ok(Math.abs(area(system) / perUnit - SYSTEM) < 1);
    for (const each of things) assert.ok(Math.abs(area(boxes[each.key]) / perUnit - each.memory) < 1, `${width}: ${each.key}`);
  }
});

test("what fits into a server's memory fits into its picture, and nothing lies on anything else", () => {
  for (const things of [copies(6, 1280), copies(30, 256), copies(60, 128), copies(120, 64)]) {
    for (const width of [1080, 390]) {
      const { things: boxes, memory, system } = placed(things, { width, height: width > 400 ? 792 : Infinity }).workers["server-0"];
      const all = [system, ...Object.values(boxes)];
      for (const box of all) {
        assert.ok(box.y >= memory.y - 0.01 && box.y + box.h <= memory.y + memory.h + 0.01, `${things.length}: ${JSON.stringify(box)}`);
        for (const other of all) assert.ok(box === other || !overlap(box, other), `${things.length} in ${width}`);
      }
    }
  }
});

test("one more, or one fewer, moves none of the others", () => {
  const box = { x: 0, y: 0, w: 440, h: 480 };
  const before = packed(box, 7_842, copies(12, 256));
  const without = packed(box, 7_842, copies(12, 256).filter((each) => each.slot !== 4));
  const more = packed(box, 7_842, copies(13, 256));

  for (const [key, each] of Object.entries(without)) assert.deepEqual(each, before[key]);
  for (const [key, each] of Object.entries(before)) assert.deepEqual(more[key], each);
});

test("servers have places of their own, within the picture", () => {
  for (const [width, height] of [[1080, 792], [780, 560], [390, Infinity]]) {
    for (let servers = 1; servers <= 6; servers += 1) {
      const places = placed([], { width, height, hasUsers: true, servers });
      const boxes = Object.values(places.workers);
      for (const box of boxes) {
        assert.ok(box.x >= 0 && box.x + box.w <= places.width && box.y >= 0 && box.y + box.h <= places.height, `${servers} in ${width}: ${JSON.stringify(box)}`);
        for (const other of boxes) assert.ok(box === other || !overlap(box, other));
      }
    }
  }
});
