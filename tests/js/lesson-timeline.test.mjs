import assert from "node:assert/strict";
import { test } from "node:test";
import { isAboutTime, LessonHistory } from "../../static/js/pages/lesson/picture/history.ts";
import { History } from "../../static/js/state/history.js";

function storeWith(times) {
  return { loaded: true, history: Object.assign(new History(), { marks: times.map((at) => ({ id: at, at, level: "bad" })) }) };
}

test("a fork's timeline has its parent's events up to the fork", () => {
  new LessonHistory({ lab: { id: "parent" }, fork: null }, storeWith([10, 30, 60])).save();

  const fork = new LessonHistory({ lab: { id: "child" }, fork: { of: "parent", at: 40 } }, storeWith([45]));

  assert.deepEqual(fork.read().marks.map(({ at }) => at), [10, 30, 45]);
});

test("the clock only appears in a step that times something", () => {
  const lesson = { source: "course", steps: [{ id: "plug", run: {} }, { id: "wait", run: { from: "plug" } }, { id: "fix" }] };

  assert.deepEqual(lesson.steps.map((step) => isAboutTime({ lesson, step })), [false, true, false]);
});
