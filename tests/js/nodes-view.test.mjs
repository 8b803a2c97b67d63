import assert from "node:assert/strict";
import { test } from "node:test";

import { appsOf } from "../../static/js/cluster/inventory.ts";
import { arrangePods, chooseLayout } from "../../static/js/views/nodes/layout.ts";
import { imageTag } from "../../static/js/views/nodes/pods.tsx";
import { cableRoute, pastApp, pathOf, podRail, stretchesOf, toWorker } from "../../static/js/views/nodes/routes.ts";

const EM = 10;
const rect = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height });
const crosses = (route, box) => route.slice(1).some(([x, y], i) => {
  const [fromX, fromY] = route[i];
  return Math.max(x, fromX) > box.left && Math.min(x, fromX) < box.right && Math.max(y, fromY) > box.top && Math.min(y, fromY) < box.bottom;
});

test("traffic is beside the workers on a laptop, and above them on a phone", () => {
  const [laptop, phone] = [{ width: 750, height: 490 }, { width: 390, height: 330 }].map((size) => chooseLayout(size, 4, true));

  assert.deepEqual([laptop.isStacked, laptop.columns, phone.isStacked, phone.columns], [false, 2, true, 2]);
});

test("a phone's keyboard doesn't rearrange the picture", () => {
  assert.deepEqual(chooseLayout({ width: 390, height: 100 }, 4, true), chooseLayout({ width: 390, height: 330 }, 4, true));
});

test("a projector's picture takes the shape of its box, with text of at least 18px", () => {
  const [flat, square] = [{ width: 1_440, height: 400 }, { width: 900, height: 800 }].map((size) => chooseLayout(size, 4, true, true));

  assert.deepEqual([flat.columns, square.columns], [4, 2]);
  assert.ok(Math.min(flat.fontPx, square.fontPx) * 0.85 >= 18);
});

test("pods keep their slots, unless the gaps would waste rows", () => {
  const arrange = (...slots) => arrangePods(slots.map((slot) => ({ slot, system: slot >= 100 })), 4).map((pod) => pod?.slot);

  assert.deepEqual(arrange(2, 100, 0), [0, undefined, 2, 100]);
  assert.deepEqual(arrange(30, 0), [0, 30]);
});

for (const isStacked of [false, true]) {
  test(`a wire reaches each worker without crossing a card or its Service (stacked: ${isStacked})`, () => {
    const workers = [0, 1, 2].flatMap((row) => [0, 1, 2].map((column) => rect(200 + column * 112, 100 + row * 112, 100, 100)));
    const app = isStacked ? rect(320, 40, 100, 50) : rect(20, 150, 160, 50);
    for (const offset of [-4, 4]) {
      const lane = { grid: rect(200, 100, 324, 324), em: EM, isStacked, offset };
      for (const worker of workers) {
        const head = pastApp(lane, app);
        const route = [...head, ...toWorker(lane, head[1], worker, worker.top + 50)];

        assert.ok([worker.left, worker.right].includes(route.at(-1)[0]));
        assert.deepEqual([app, ...workers].filter((box) => crosses(route, box)), []);
      }
    }
  });
}

test("two rows of pods share the rail between them", () => {
  const rails = [0, 50].map((top) => podRail(rect(0, top, 40, 40), 0, 10, 0));

  assert.deepEqual(rails, [{ y: 45, end: [20, 40] }, { y: 45, end: [20, 50] }]);
});

test("a cable goes around the member between its ends", () => {
  const [first, middle, last] = [0, 120, 240].map((left) => rect(left, 20, 100, 50));

  assert.ok(!crosses(cableRoute(first, last, EM), middle));
  assert.deepEqual(cableRoute(last, first, EM), cableRoute(first, last, EM).reverse());
});

test("a repeated point doesn't break a path", () => {
  assert.doesNotMatch(pathOf([[0, 0], [5, 0], [5, 0], [5, 9]]), /NaN/);
});

test("every Service and every scalable workload is listed once", () => {
  const deployment = (name) => [`a/Deployment/${name}`, { kind: "Deployment", ns: "a", name }];
  const service = (name, app, lane) => [`a/${name}`, { ns: "a", name, lane, selector: { app } }];
  const tables = {
    service: Object.fromEntries([service("front", "shop", 0), service("unused", "none", 1)]),
    workload: Object.fromEntries([deployment("batch"), deployment("shop")]),
  };

  const apps = appsOf({ table: (name) => tables[name] ?? {} });

  assert.deepEqual(apps.map((app) => [app.service?.name, app.workload?.name]), [["front", "shop"], ["unused", undefined], [undefined, "batch"]]);
});

test("a registry's port isn't an image's tag", () => {
  assert.deepEqual(["registry:5000/web:2.0", "registry:5000/web"].map(imageTag), ["2.0", "latest"]);
});

test("routes share their beads until they part", () => {
  const routes = [[[0, 0], [20, 0], [20, 30]], [[0, 0], [20, 0], [50, 0], [50, 4]]];

  assert.deepEqual(stretchesOf(routes, EM), [{ x: 0, y: 0, angle: 0, traveled: 0, length: 50 }, { x: 20, y: 0, angle: 90, traveled: 20, length: 30 }]);
});
