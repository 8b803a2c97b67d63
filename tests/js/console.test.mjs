import assert from "node:assert/strict";
import { test } from "node:test";

import { describeScreens } from "../../static/js/classroom/audience.js";
import { briefOf, nextOf } from "../../static/js/classroom/next.js";

const demo = { demo: true, started: true, mode: "together", next: { do: "end" }, cue: { show: {} }, picture: { view: "nodes" }, question: null };
const cue = { do: "go", about: {}, lines: [] };
const scripted = (next) => ({ ...demo, demo: false, next: { ...cue, ...next } });

test("a demo's blue button finishes what the instructor started, and never ends the class", () => {
  const act = (more, isPaused) => nextOf({ ...demo, ...more }, isPaused).act;

  assert.equal(act({}), "lab");
  assert.equal(act({ poster: true }), "poster");
  assert.equal(act({ mode: "own" }), "together");
  assert.equal(act({ question: { stage: "shown" } }, true), "run");
  assert.equal(act({ question: { stage: "shown" } }, false), "score");
  assert.equal(act({ question: { stage: "decided" } }, true), "dismiss");
  assert.equal(act({ demo: false }), "end");
});

test("a press that brings students back from their own labs says so", () => {
  assert.equal(nextOf(scripted({ kind: "ask", together: true })).label, "Bring everyone back and ask");
  assert.equal(nextOf(scripted({ kind: "run", together: true })).label, "Bring everyone back and continue");
  assert.equal(nextOf(scripted({ kind: "ask", together: false })).label, "Ask");
});

test("cues that copy, bookmark or revisit say what they do", () => {
  assert.equal(nextOf(scripted({ kind: "own", copy: true })).label, "Hand out copies");
  assert.equal(nextOf(scripted({ kind: "say", bookmark: "calm" })).when, "Next: add the bookmark “calm”");
  assert.equal(nextOf(scripted({ kind: "act", revisit: "calm" })).label, "Return to bookmark");
  assert.deepEqual(briefOf({ ...cue, kind: "act", revisit: "calm" }), [["text", "Return to “calm”"]]);
});

test("a cue that runs a command names it once", () => {
  const line = "kubectl delete secret db-pass";
  const next = (piece) => nextOf(scripted({ kind: "run", lines: [line], about: { en: [[piece]] } }));

  assert.equal(next(["text", "Watch the pods."]).when, `Next: ${line}`);
  assert.equal(next(["code", line]).when, "Next, in the shared lab");
});

test("the console says what the class sees, and offers to hide the instructor's panel", () => {
  assert.deepEqual(describeScreens(demo, null), { text: "Nodes view", hide: "" });
  assert.deepEqual(describeScreens(demo, { view: "apps", panel: "terminal", terminal: [] }), { text: "Apps view + Terminal", hide: "Hide terminal" });
  assert.equal(describeScreens(demo, { past: 0 }).text, "Nodes view in the past");
  assert.deepEqual(describeScreens({ ...demo, poster: true }, { panel: "editor" }), { text: "Join code", hide: "" });
});

test("a reveal isn't mistaken for its question, or for a plain wait", () => {
  const shown = { en: [[["text", "Why?"]]] };
  assert.notDeepEqual(briefOf({ ...cue, kind: "recall", shown }), briefOf({ ...cue, kind: "ask", shown }));
  assert.equal(nextOf(scripted({ kind: "run", reveal: true })).label, "Show the correct answer");
});
