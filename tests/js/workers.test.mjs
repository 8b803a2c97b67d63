import assert from "node:assert/strict";
import { test } from "node:test";

import { nodeStatus } from "../../static/js/cluster/status.ts";
import { demandOf, healthOf } from "../../static/js/state/demand.js";
import { imageTag } from "../../static/js/views/stage/model/pods.ts";
import { beatsOf, followedPod, progress, timersOf } from "../../static/js/views/stage/model/timers.ts";

const storeOf = (tables) => ({ table: (name) => ({ settings: { lab: { toleration_s: 300 } }, ...tables })[name] ?? {} });
const NODE = { ready: "True", heartbeat: null, beats_from: 3_000, judged_at: null, evicts_at: null };
const MACHINE = { power: "on", cut: false, stopped: [] };

test("heartbeats arrive on the node's own schedule, and end with the last one", () => {
  assert.deepEqual(beatsOf(NODE, 10_000, 35_000, 25_000), [13_000, 23_000, 33_000]);
  assert.deepEqual(beatsOf(NODE, 10_000, 15_000, 70_000), [3_000, 13_000]);
  assert.deepEqual(beatsOf({ heartbeat: 23_000, beats_from: null }, 10_000, 35_000, 25_000), [13_000, 23_000]);
});

test("the two timers run one after the other", () => {
  const at = (lost, now) => timersOf(storeOf({ node: { w: { ...NODE, heartbeat: 0 } }, lost: { w: lost } }), "w").map((timer) => [timer.stage, progress(timer, now)]);
  assert.deepEqual(at(undefined, 0), [["idle", 0], ["idle", 0]]);
  assert.deepEqual(at({ phase: "unnoticed", due: 60_000 }, 45_000), [["running", 0.75], ["idle", 0]]);
  assert.deepEqual(at({ phase: "waiting", due: 360_000, toleration: 300_000 }, 210_000), [["done", 1], ["running", 0.5]]);
  assert.deepEqual(at({ phase: "evicted" }, 400_000), [["done", 1], ["done", 1]]);
});

test("a followed pod keeps its own timer, although its neighbors wait longer", () => {
  const timer = (deleting) => {
    const store = storeOf({
      node: { dead: { ...NODE, ready: "Unknown", heartbeat: 0, evicts_at: 360_000 }, well: NODE },
      lost: { dead: { phase: "waiting", due: 360_000 } },
      heartbeats: { "default/old": { toleration_s: 30, evicts_at: 90_000 } },
    });
    const pod = followedPod(store, [{ ns: "default", name: "old", node: "dead", deleting }, { ns: "default", name: "fresh", node: "well", deleting: null }]);
    return timersOf(store, pod.node, pod)[1];
  };
  assert.deepEqual(timer(null), { stage: "running", due: 90_000, totalMs: 30_000 });
  assert.equal(timer(70_000).stage, "done");
});

test("a worker shows its real state next to its recorded status", () => {
  const words = (machine, node, more) => {
    const { real, recorded } = nodeStatus(storeOf({ machine: { w: { ...MACHINE, ...machine } }, node: { w: { ...NODE, ...node } }, ...more }), "w");
    return [real?.text, recorded.text];
  };
  assert.deepEqual(words({}, { unschedulable: true }), ["cordoned", "Ready"]);
  assert.deepEqual(words({ power: "off" }), ["powered off", "listed as Ready"]);
  assert.deepEqual(words({}, { ready: "Unknown" }, { lost: { w: { fault: "cut" } } }), ["network cut", "NotReady"]);
});

test("a registry's port isn't an image's tag", () => {
  assert.deepEqual(["registry:5000/web:2.0", "registry:5000/web"].map(imageTag), ["2.0", "latest"]);
});

test("without an ingress controller, requests fail at the Service that their rule names", () => {
  const route = (path, rps) => ({ host: "shop.local", path, service: "", rps, ok: 0, slow: 0, failed: { refused: rps }, pods: [] });
  const rules = [["/", "web"], ["/cart", "cart"]].map(([path, service]) => ({ host: "shop.local", path, service, path_type: "Prefix" }));
  const demand = demandOf(storeOf({ route: { a: route("/cartoons", 9_000), b: route("/cart", 4_000) }, ingress: { "default/shop": { rules, tls: {} } } }));
  assert.deepEqual(healthOf(demand["default/web"]), { level: "bad", text: "9/s failing", isDown: true });
  assert.equal(healthOf(demand["default/cart"]).text, "4/s failing");
});

test("slow requests are a warning, and a Service without requests has no status", () => {
  assert.deepEqual([healthOf({ rps: 9, errors: 0, slow: 3 }).level, healthOf(undefined).level], ["warn", ""]);
});
