// What the `service` and `ingress` figures say about some pods, and where their wires go.

import assert from "node:assert/strict";
import { test } from "node:test";

import { appColor } from "../../static/js/cluster/color.ts";
import { route } from "../../static/js/views/figures/kit/route.ts";
import { failsAtPods, podCause, serviceCause, shownName } from "../../static/js/views/figures/service-model.ts";

test("only a generated name is shortened to its app", () => {
  assert.deepEqual(["gift-7d9c5b6f4-zt9lm", "gift-test"].map((name) => shownName({ name, app: name }, "gift")), ["gift", "gift-test"]);
});

test("a cause is only named while the picture explains", () => {
  const service = { selector: { app: "deal" }, endpoints: ["default/deal"], ports: [81], target_ports: [80] };
  const pod = { labels: { app: "deal" }, ports: [8080], ready: true, deleting: null };
  const causes = (explains) => [serviceCause(service, [80], explains), serviceCause({ ...service, endpoints: [] }, [], explains), podCause(service, pod, explains)];

  assert.deepEqual(causes(true), ["wrong port", "no endpoints", "wrong port"]);
  assert.deepEqual(causes(false), ["", "", ""]);
});

test("a wire joins facing sides, and changes its axis where the boxes overlap", () => {
  const box = { x: [0, 100], y: [0, 10] };
  const below = { x: [60, 80], y: [30, 40] };

  assert.deepEqual(route(box, { ...below, x: [120, 140] }, "x"), { x: 100, y: 5, dx: 20, dy: 30, axis: "x" });
  assert.deepEqual(route(box, below, "x"), { x: 50, y: 10, dx: 20, dy: 20, axis: "y" });
  assert.deepEqual(route(below, box, "y", true), { x: 70, y: 30, dx: 0, dy: -20, axis: "y" });
});

test("a wrong target port fails at the pod, and a wrong port or selector fails before it", () => {
  const service = { endpoints: ["default/deal"], ports: [80], target_ports: [8080] };
  const fails = (change) => failsAtPods({ ...service, ...change }, 80, [{ key: "default/deal", ports: [9000] }]);

  assert.deepEqual([{}, { ports: [81] }, { endpoints: [] }, { target_ports: [9000] }].map(fails), [true, false, false, false]);
});

test("an app of the shop keeps its color when its Service is deleted", () => {
  const pod = { ns: "default", app: "cart" };
  const colorWith = (service) => appColor({ table: (name) => ({ service, pod: { pod } })[name] }, pod);

  assert.equal(colorWith({}), colorWith({ "default/cart": { ns: "default", selector: { app: "cart" }, lane: 1 } }));
});
