import assert from "node:assert/strict";
import { test } from "node:test";

import { signal } from "@preact/signals";

import { challengePicture } from "../../static/js/pages/lesson/challenge/picture.ts";
import { Playback } from "../../static/js/pages/lesson/challenge/playback.ts";
import { fakeBrowser } from "./fake-browser.mjs";

/** Ten minutes of a lab, which would play for half a minute at the usual speed. */
const RECORDING = { frames: Array.from({ length: 150 }, (_, i) => [i * 4_000, []]), commands: [[0, "power-off worker-3"]] };
const flushPromises = () => new Promise(setImmediate);

/** Start a test of checks with some results. `played` names those in which something happens. */
async function startTest(context, results, played, { isMotionReduced = false, recording = RECORDING, slowdown = 1, graded = [], job = Promise.resolve() } = {}) {
  const { advance } = fakeBrowser(context);
  Object.assign(globalThis, { matchMedia: () => ({ matches: isMotionReduced }), fetch: async () => Response.json(recording) });
  const checks = Object.entries(results).map(([id, passed]) => ({ id, passed }));
  const challenge = { tests: 0, checks, played, staged: played, graded, passed: checks.every(({ passed }) => passed), final_scene: "a" };
  const playback = new Playback({ challenge, run: { state: {}, phase: { slowdown } }, act: async () => ({}), requests: { waitForJob: () => job.then(() => (challenge.tests += 1)) } });
  playback.test();
  await flushPromises();
  const describe = () => `${playback.check}: ${checks.filter(({ id }) => !playback.isTesting || playback.passed.includes(id)).map(({ id }) => id).join(" ")}`;

  /** Return what was on screen over some time: the check in the picture, and the checks with a result. */
  async function watch(ms) {
    const seen = new Set([describe()]);
    for (let passed = 0; passed < ms; passed += 50) {
      advance(50);
      await flushPromises();
      seen.add(describe());
    }
    return [...seen];
  }

  return { playback, watch };
}

test("each goal is ticked after its check has played, and a long test still ends within 15 seconds", async (context) => {
  const { playback, watch } = await startTest(context, { a: true, b: true, c: true, d: true }, ["a", "b", "c", "d"]);

  assert.deepEqual(await watch(14_500), ["a: ", "a: a", "b: a", "b: a b", "c: a b", "c: a b c", "d: a b c", "d: a b c d", ": a b c d"]);
  assert.equal(playback.replay.index, 149);
});

test("a pass shows the judged state until the live shop's page works too", async (context) => {
  const { playback, watch } = await startTest(context, { a: true }, ["a"]);
  const routes = signal({ shop: { failed: { refused: 1_000 } } });
  playback.player.lab = { store: { table: () => routes.value } };
  playback.player.challenge.view = { figures: ["startup web", "browser http://shop.local/"] };
  const shown = () => challengePicture({ ...playback.player, playback }).figures;

  await watch(14_500);
  assert.deepEqual(shown(), ["startup web"]);

  routes.value = { shop: { failed: {} } };
  assert.deepEqual(shown(), ["browser http://shop.local/"]);
});

test("a check plays while the others are still being graded", async (context) => {
  let finishJob;
  const job = new Promise((resolve) => (finishJob = resolve));
  const { watch } = await startTest(context, { a: true, b: false }, ["a", "b"], { graded: [{ id: "a", passed: true, is_played: true }], job });

  assert.deepEqual(await watch(14_500), ["a: ", "a: a"]);
  finishJob();
  assert.deepEqual(await watch(7_000), ["a: a", "b: a", "b: a b"]);
});

test("a challenge's slowdown gives its check more time", async (context) => {
  const { watch } = await startTest(context, { a: true }, ["a"], { slowdown: 2 });

  assert.deepEqual(await watch(11_000), ["a: "]);
  assert.deepEqual(await watch(2_000), ["a: ", "a: a", ": a"]);
});

test("a test pauses on its first failure, and lists every result", async (context) => {
  const { playback, watch } = await startTest(context, { a: true, b: false, c: true }, ["a", "b"]);

  assert.deepEqual(await watch(14_500), ["a: ", "a: a", "b: a", "b: a b c"]);
  assert.equal(playback.replay.index, 149);
});

test("skipping goes to the end of the check that failed", async (context) => {
  const { playback, watch } = await startTest(context, { a: true, b: false }, ["a", "b"]);

  playback.skip();
  await flushPromises();

  assert.deepEqual(await watch(14_500), ["b: a b"]);
  assert.equal(playback.replay.index, 149);
});

test("a failure in which nothing happens is shown beside the state that was judged", async (context) => {
  const { watch } = await startTest(context, { a: true, budget: false }, ["a"]);

  assert.deepEqual(await watch(14_500), ["a: ", "a: a", "budget: a budget"]);
});

test("changing the lab ends the test for good", async (context) => {
  const { playback, watch } = await startTest(context, { a: true, b: true }, ["a", "b"]);

  playback.close();

  assert.deepEqual(await watch(14_500), [": a b"]);
});

test("with reduced motion, the test goes straight to its result", async (context) => {
  const { watch } = await startTest(context, { a: true, b: false }, ["a", "b"], { isMotionReduced: true });

  assert.deepEqual(await watch(100), ["b: a b"]);
});

test("the results appear even if a recording doesn't load", async (context) => {
  const { watch } = await startTest(context, { a: false }, ["a"], { recording: null });

  assert.deepEqual(await watch(100), [": a"]);
});

test("a pass ends on the working shop, and not on the failures from earlier tries", () => {
  const shown = (passed, ...figures) => challengePicture({ challenge: { passed, view: { figures } }, playback: {} })?.figures;

  assert.equal(shown(false, "shutdown pay grace"), undefined);
  assert.deepEqual(shown(true, "shutdown pay grace"), ["workers", "traffic plain"]);
  assert.deepEqual(shown(true, "probes pay | browser http://shop.local/ compact"), ["browser http://shop.local/"]);
});

/** Load a page whose challenge has already been tested. */
function reload(context, passed, { hasCurrentTest = true, recording = RECORDING } = {}) {
  fakeBrowser(context);
  Object.assign(globalThis, { matchMedia: () => ({ matches: false }), fetch: async () => Response.json(recording) });
  const challenge = { checks: [{ id: "a", passed: true }, { id: "b", passed }], passed, final_scene: "a" };
  return new Playback({ challenge, hasCurrentTest, run: { state: {} }, requests: { waitForJob: async () => {} } });
}

for (const [name, passed, options, shown] of [
  ["the end of a pass", true, {}, ["", 149]],
  ["the end of the check that failed", false, {}, ["b", 149]],
  ["the lab if it has changed since the test", false, { hasCurrentTest: false }, ["", undefined]],
  ["the lab if the recording has expired", false, { recording: null }, ["", undefined]],
]) {
  test(`a reload shows ${name}`, async (context) => {
    const playback = reload(context, passed, options);

    await playback.restore();

    assert.deepEqual([playback.check, playback.replay?.index], shown);
  });
}

test("a command right after a reload keeps the lab in the picture", async (context) => {
  const playback = reload(context, false);

  const restored = playback.restore();
  playback.close();
  await restored;

  assert.equal(playback.replay, null);
});
