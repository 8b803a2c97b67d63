import assert from "node:assert/strict";
import { test } from "node:test";

import { cueTitle, nextStep } from "../../static/js/classroom/model/next-step.ts";
import { answersOf } from "../../static/js/classroom/model/questions.ts";
import { keepOrder, sortByNeed } from "../../static/js/classroom/model/roster.ts";
import { topicOf } from "../../static/js/classroom/model/screen.ts";

const words = (text) => ({ en: [[["text", text]]] });
const question = { text: words("When?"), answers: { en: [["a", [["text", "Soon"]]], ["b", [["text", "Never"]]]] }, stage: "asking", of: 4 };
const state = { started: true, mode: "together", cue: { show: {}, n: 1, of: 4 }, question: null, stop: null };

test("one thing stands beside the picture, and what the lab has just shown comes first", () => {
  const all = { ...state, stop: words("Look"), question, cue: { show: words("A rule") } };

  assert.equal(topicOf({ ...all, started: false }), "lobby");
  assert.equal(topicOf(all), "stop");
  assert.equal(topicOf({ ...all, stop: null }), "question");
  assert.equal(topicOf({ ...all, stop: null, question: null }), "text");
  assert.equal(topicOf({ ...state, mode: "own" }), "task");
});

test("bars show the share of the whole class, and only once they may be known", () => {
  assert.deepEqual(answersOf(question).map(({ letter, count }) => [letter, count]), [["a", null], ["b", null], ["?", null]]);

  const rows = answersOf({ ...question, spread: { b: 3 }, stage: "decided", came: "b" });

  assert.deepEqual(rows.map(({ count, share, result }) => [count, share, result]), [[0, 0, "wrong"], [3, 0.75, "correct"], [0, 0, "wrong"]]);
});

test("raised hands come first, the longest first, then who failed, then who is stuck", () => {
  const rows = [{ id: 6, need: "failed", since: 8 }, { id: 1, need: "", seat: "10" }, { id: 2, need: "stuck", since: 5 }, { id: 3, need: "hand", hand: 9 }, { id: 4, need: "hand", hand: 7 }, { id: 5, need: "", seat: "9" }];

  assert.deepEqual(sortByNeed(rows).map((row) => row.id), [4, 3, 6, 2, 5, 1]);
  // Under a pointer everybody stays where they are, and who is new comes last.
  assert.deepEqual(keepOrder(sortByNeed(rows), [1, 2, 3]).map((row) => row.id), [1, 2, 3, 4, 6, 5]);
});

test("the blue button says what it does next", () => {
  const cue = { about: words("When can they pay?"), lines: ["power-off worker-3"] };
  const at = (next, more = {}) => nextStep({ ...state, scenes: [], next, question, ...more });

  assert.equal(at({ do: "go", kind: "ask", ...cue }).label, "Ask");
  assert.equal(at({ do: "go", kind: "act", ...cue }).label, "Power off");
  assert.equal(at({ do: "show" }).label, "Show answers");
  assert.equal(at({ do: "talk" }).label, "Discuss and revote");
  assert.equal(at({ do: "go", kind: "recall", ...cue }).label, "Show again");
  assert.deepEqual([at({ do: "ask-again" }).label, at({ do: "ask-again" }).act], ["Ask again", "next"]);
  assert.equal(at({ do: "wait" }).label, "");
});

test("a cue that has no words is listed by what happens in it", () => {
  const brief = (cue) => cueTitle({ about: {}, lines: [], ...cue })[0][1];

  assert.equal(brief({ kind: "own" }), "Self-paced work");
  assert.equal(brief({ kind: "run" }), "Run the lab");
  assert.equal(brief({ kind: "act", shown: words("power-off worker-3") }), "power-off worker-3");
  assert.equal(brief({ kind: "own", shown: words("Now you"), about: words("A speaker note") }), "Now you");
});
