// What the `service` and `ingress` figures say about some pods, and where their wires go.

import assert from "node:assert/strict";
import { test } from "node:test";

import { appColor } from "../../static/js/cluster/color.ts";
import { route } from "../../static/js/views/figures/kit/route.ts";

test("a wire joins facing sides, and changes its axis where the boxes overlap", () => {
  const box = { x: [0, 100], y: [0, 10] };
  const below = { x: [60, 80], y: [30, 40] };

  assert.deepEqual(route(box, { ...below, x: [120, 140] }, "x"), { x: 100, y: 5, dx: 20, dy: 30, axis: "x" });
  assert.deepEqual(route(box, below, "x"), { x: 50, y: 10, dx: 20, dy: 20, axis: "y" });
  assert.deepEqual(route(below, box, "y", true), { x: 70, y: 30, dx: 0, dy: -20, axis: "y" });
});

test("an app of the shop keeps its color when its Service is deleted", () => {
  const pod = { ns: "default", app: "cart" };
  const colorWith = (service) => appColor({ table: (name) => ({ service, pod: { pod } })[name] }, pod);

  assert.equal(colorWith({}), colorWith({ "default/cart": { ns: "default", selector: { app: "cart" }, lane: 1 } }));
});
