import { test } from "node:test";
import assert from "node:assert/strict";
import { Trials } from "../../static/js/core/trials.js";

function kept() {
  const values = new Map();
  return { getItem: (name) => values.get(name) ?? null, setItem: (name, value) => values.set(name, value) };
}

test("what was said before stands beside what came of it, also after a reload", () => {
  const storage = kept();
  const trials = new Trials("lab", storage);
  trials.choose("quorum", "b");
  trials.begin("quorum", 1000);
  trials.follow("quorum", () => null);
  assert.equal(trials.of("quorum").came, undefined);

  trials.follow("quorum", (at) => ({ answer: "a", since: at }));

  assert.deepEqual(new Trials("lab", storage).of("quorum"), { choice: "b", at: 1000, came: { answer: "a", since: 1000 } });
  assert.deepEqual(new Trials("another", storage).of("quorum"), { choice: "" });
});

test("an answer cannot be changed while it is being found out, and can be afterwards", () => {
  const trials = new Trials("lab", kept());
  trials.choose("crowd", "a");
  trials.begin("crowd", 1);
  trials.choose("crowd", "b");
  assert.equal(trials.of("crowd").choice, "a");

  trials.follow("crowd", () => ({ answer: "b" }));
  trials.follow("crowd", () => assert.fail("it is known"));
  trials.choose("crowd", "b");

  assert.deepEqual(trials.of("crowd"), { choice: "b" });
});
