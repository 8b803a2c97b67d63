import assert from "node:assert/strict";
import { test } from "node:test";

import { budgetToShow, evictionOutcome, latestDrain } from "../../static/js/views/figures/drain-model.ts";
import { parse } from "../../static/js/views/figures/parse.ts";
import { applicantsOf, receptionAt } from "../../static/js/views/figures/placement-model.ts";
import { zonalDisks } from "../../static/js/views/figures/zones-model.ts";

const storeOf = (tables) => ({ table: (name) => tables[name] ?? {} });
const pod = (app, node, more) => ({ app, node, deleting: null, ...more });
const rules = (more) => ({ tolerations: [], selector: [], required: [], preferred: [], verdicts: {}, tolerated: {}, ...more });

test("the stage's placement, drain and disks layers draw their figures, without a second set of workers", () => {
  const drawn = (...rows) => parse(rows).flat().map((figure) => figure.join(" "));

  assert.deepEqual(drawn("stage workers only control-plane drain search worker-2"), ["drain only search worker-2"]);
  assert.deepEqual(drawn("stage workers zones disks symptoms", "traffic web"), ["zones symptoms", "traffic web"]);
  assert.deepEqual(drawn("placement pay | workers pay"), ["placement pay"]);
  assert.deepEqual(drawn("stage customers placement pay"), ["placement pay", "stage customers pay"]);
  assert.deepEqual(drawn("stage workers zones"), ["stage workers zones"]);
});

test("an app with placement rules has its own path, and the others share one", () => {
  const placement = { "default/Deployment/web": rules(), "default/Deployment/cart": rules(), "default/Deployment/pay": rules({ tolerations: ["gpu"] }) };
  const apps = (subject) => applicantsOf(storeOf({ placement }), subject).map(({ app }) => app);

  assert.deepEqual(apps(), ["pay", ""]);
  assert.deepEqual(apps("web"), ["web", "cart"]);
  assert.deepEqual(apps("logs"), ["web"], "pay is left out, so no path can stand for all the others");
});

test("PreferNoSchedule only discourages a pod that doesn't tolerate it", () => {
  const reception = (isTolerated) => receptionAt("a", rules({ verdicts: { a: "allowed" }, tolerated: { a: [isTolerated] } }));

  assert.deepEqual([false, true].map(reception), ["discouraged", "allowed"]);
});

function eviction({ command, reasons = [], allowed = 0, node = "a", isCordoned = true, app = "pay" }) {
  const store = storeOf({
    node: { a: { unschedulable: isCordoned } },
    pod: { "default/pay-1": pod("pay", node) },
    story: { ...reasons.map((reason) => ({ reason })) },
    drain: { "default/pay": { allowed, pods: ["default/pay-1"] }, ...(command && { command }) },
  });
  const drain = latestDrain(store);
  return evictionOutcome(store, drain, budgetToShow(store, app, drain));
}

test("an eviction only bounces while a budget that refused it is still in the way", () => {
  const command = { nodes: ["a"], state: "running", refusals: 2 };

  assert.equal(eviction({ command }), "bounces");
  assert.equal(eviction({ command, app: "web" }), "bounces");
  assert.equal(eviction({ command, node: "b" }), "passes");
  assert.equal(eviction({ command, allowed: 1 }), "idle");
  assert.equal(eviction({ command, isCordoned: false }), "idle");
  assert.equal(eviction({}), "idle");
});

test("a script's drain is drawn after it ends, and only blames the budget for a refusal", () => {
  const failure = (text) => ({ reasons: [{ key: "asked-in-vain", params: { command: "kubectl drain a", text } }] });

  assert.equal(eviction(failure('error when evicting pods/"pay-1" -n "default": global timeout reached: 30s')), "bounces");
  assert.equal(eviction(failure("cannot delete DaemonSet-managed Pods")), "idle");
});

test("a worker waits for a disk that another worker holds", () => {
  const claims = ["default/orders"];
  const volumes = { "PersistentVolumeClaim/default/orders": { volume: "pv" }, "PersistentVolume/pv": { zone: "a" }, "Pod/old": { claims }, "Pod/new": { claims } };
  const pods = { old: pod("db", "one", { deleting: 5 }), new: pod("db", "two"), web: pod("web", "three") };
  const waiting = (node) => zonalDisks(storeOf({ volumes, pod: pods, disk: { x: { claim: claims[0], node } } }))[0].waiting;

  assert.deepEqual(["one", "two"].map(waiting), [["two"], []]);
});
