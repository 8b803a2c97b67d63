import assert from "node:assert/strict";
import { test } from "node:test";

import { addRepair, chooseVictory, describeReturn, listEvents, nameEvent } from "../../static/js/pages/level/events.ts";

const moments = [100, 200, 300, 400].map((at) => ({ at }));
const eventsOf = (...commands) => listEvents({ frames: [[100]], commands });
const FRIDAY = eventsOf([100, "load 400/s http://shop.local/"], [100, "load 170/s http://shop.local/cart"], [300, "power-off worker-2"]);

test("the chart names each blow once, at its time in the run", () => {
  const others = eventsOf([100, "power-off zone/a"], [200, "kubectl uncordon worker-1"], [200, "kubectl drain worker-2 --force"]);
  const names = [...FRIDAY, ...others].map((each) => `${each.atMs} ${nameEvent(each)}`);
  assert.deepEqual(names, ["0 Rush", "200 worker-2 off", "0 Zone a off", "100 Drain worker-2"]);
});

test("a dead worker's run marks when its pods are replaced", () => {
  const phases = ["unnoticed", "waiting", "evicted", "evicted"];
  const run = moments.map(({ at }, i) => ({ at, state: { lost: { "worker-2": { phase: phases[i] } } } }));
  assert.deepEqual(addRepair(eventsOf([100, "power-off worker-2"]), run).map(({ atMs }) => atMs), [0, 200]);
  assert.deepEqual(addRepair(FRIDAY, run), FRIDAY);
});

test("Sunday's question is answered from where the pods are", () => {
  const pod = { proxy: { node: "worker-1", system: true, deleting: null }, old: { node: "worker-1", deleting: 5 }, web: { node: "worker-3", deleting: null } };
  const tables = { pod, machine: { "worker-1": { zone: "a" }, "worker-3": { zone: "b" } } };
  const answers = ["a", "b"].map((zone) => describeReturn({ table: (name) => tables[name] }, zone));
  assert.deepEqual(answers, ["No. Zone a stays empty.", "No, but zone b has pods again."]);
});

test("a win shows the repaired shop, or a rush's crowd before the power cut", () => {
  assert.equal(chooseVictory({ moments, events: eventsOf([100, "power-off worker-2"]) }).at, 400);
  assert.equal(chooseVictory({ moments, events: FRIDAY }).at, 200);
});
