import assert from "node:assert/strict";
import { test } from "node:test";
import { findingOf } from "../../static/js/pages/on-call/night/findings.ts";
import { COMMANDS } from "../../static/js/pages/on-call/night/parts.ts";
import { buildNight } from "../../static/js/pages/on-call/night/scene.ts";
import { Sight } from "../../static/js/pages/on-call/night/sight.ts";

const RUNNING = { status: "Running", ready: 1, wanted: 1, node: "worker-1", workload: "Deployment/web" };
const pods = (facts, { text = COMMANDS.pods, at = 0, output = "" } = {}) => {
  const byId = Object.fromEntries(Object.entries(facts).map(([name, each]) => [`Pod/default/${name}`, each]));
  return { text, at, output, shown: Object.keys(byId), facts: byId };
};
const store = { table: () => ({}), now: () => 0, readAt: 0 };
const floors = (lines, now = 0, changedAt = 0) => buildNight({ sight: new Sight(lines), now, changedAt, store, routes: [] }).rows;
const lights = (...given) => floors(...given).flatMap(({ blocks }) => blocks.map(({ key, light }) => `${key} ${light}`));

test("a pod dims as it ages, and goes back into the dark once the learner changes something", () => {
  const lines = [pods({ "web-a": RUNNING })];
  assert.deepEqual(lights(lines, 10_000), ["default/web-a bright"]);
  assert.deepEqual(lights(lines, 10_000, 5_000), ["dark pods dark"]);
  assert.deepEqual(lights(lines, 50_000), ["default/web-a dim", "dark pods dark"]);
  assert.deepEqual(lights(lines, 200_000), ["default/web-a faint", "dark pods dark"]);
});

test("a log doesn't brighten a pod, and a pod that's only named stays a silhouette", () => {
  const log = pods({ "web-a": { workload: "Deployment/web" } }, { text: "kubectl logs web-a", at: 200_000 });
  assert.equal(lights([pods({ "web-a": RUNNING }), log], 200_000)[0], "default/web-a faint");
  assert.equal(lights([log], 200_000)[0], "default/web-a dark");
});

test("only a whole list, or an error about that pod, removes a pod", () => {
  const first = pods({ "web-a": RUNNING, "web-b": RUNNING });
  const names = (next) => new Sight([first, next]).all("Pod").map(({ name }) => name);
  assert.deepEqual(names(pods({ "web-b": RUNNING }, { text: "k get po" })), ["web-b"]);
  assert.deepEqual(names(pods({ "web-b": RUNNING }, { text: "kubectl get pods -l app=web" })), ["web-b"]);
  assert.deepEqual(names(pods({ "pay-a": {} }, { text: "kubectl get pods -l app=pay" })), ["pay-a", "web-a", "web-b"]);
  for (const text of ["kubectl get pods | tail -1", "kubectl get pods web-b", "kubectl get pods -n other"])
    assert.deepEqual(names(pods({ "web-b": RUNNING }, { text })), ["web-a", "web-b"], text);
  assert.deepEqual(names(pods({}, { output: "Unable to connect to the server" })), ["web-a", "web-b"]);
  const output = 'Error from server (NotFound): pods "web-a" not found';
  assert.deepEqual(names(pods({}, { text: "kubectl describe pod web-a", output })), ["web-b"]);
});

test("a pod whose node wasn't printed stands on a dark floor", () => {
  const [floor, ...others] = floors([pods({ "web-a": { ...RUNNING, node: undefined } }, { text: "kubectl get pods" })]);
  assert.deepEqual([floor.light, floor.blocks[0].light, others], ["dark", "bright", []]);
});

test("a line's sentence names its worst trouble, and only claims health that was printed", () => {
  const crashing = { ...RUNNING, status: "CrashLoopBackOff", workload: "Deployment/pay" };
  const sentence = (facts) => findingOf(pods(facts, { output: "last row" })).text;
  assert.equal(sentence({ a: { ...RUNNING, ready: 0 }, b: crashing }), "A pay pod keeps exiting.");
  assert.equal(sentence({ a: RUNNING, b: RUNNING }), "All 2 pods are listed as ready.");
  assert.equal(sentence({ a: RUNNING, b: { status: "Running" } }), "last row");
});
