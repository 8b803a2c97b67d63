import assert from "node:assert/strict";
import { test } from "node:test";

import { showsProgress } from "../../static/js/classroom/model/screen.ts";
import { cueTitle, nextStep } from "../../static/js/classroom/model/next-step.ts";

const demo = { demo: true, started: true, mode: "together", next: { do: "end" }, cue: { show: {} }, picture: { view: "nodes" }, question: null, scenes: [] };
const cue = { do: "go", about: {}, lines: [] };
const scripted = (next) => ({ ...demo, demo: false, next: { ...cue, ...next } });

test("after the last cue, the blue button finishes what the instructor started, and never ends the class", () => {
  for (const isDemo of [true, false]) {
    const act = (more, isPaused) => nextStep({ ...demo, demo: isDemo, ...more }, isPaused).act;
    const asked = (stage, key = "own-1") => ({ question: { stage, key } });

    assert.equal(act({}), isDemo ? "none" : "wait");
    assert.equal(act({ poster: true }), "poster");
    assert.equal(act({ mode: "own" }), "together");
    assert.equal(act(asked("shown"), true), "run");
    assert.equal(act(asked("shown"), false), "wait");
    assert.equal(act(asked("decided"), true), "dismiss");
    assert.equal(act(asked("shown", "cue-3"), true), "dismiss");
  }
});

test("the blue button names the scene that it starts", () => {
  const scenes = [{ cue: 4, title: { en: "Pods" } }];
  const at = (number) => nextStep({ ...scripted({ kind: "say", cue: number }), scenes });

  assert.deepEqual([at(4).label, at(4).about, at(5).label], ["Next scene", "Pods", "Continue"]);
});

test("a long command doesn't describe its cue", () => {
  const line = `kubectl patch ingress shop -p '${"x".repeat(60)}'`;
  const step = nextStep(scripted({ kind: "run", lines: [line], about: { en: [[["code", line]]] } }));

  assert.doesNotMatch(JSON.stringify(step), /kubectl/);
});

test("a press that brings students back from their own labs says so", () => {
  assert.equal(nextStep(scripted({ kind: "ask", together: true })).label, "Bring everyone back and ask");
  assert.equal(nextStep(scripted({ kind: "run", together: true })).label, "Bring everyone back and continue");
  assert.equal(nextStep(scripted({ kind: "ask", together: false })).label, "Ask");
});

test("a cue that didn't get its result warns the instructor", () => {
  const label = (failed) => nextStep({ ...scripted({ do: "go-on" }), cue_failed: failed }).label;

  assert.deepEqual([label(true), label(false)], ["Continue anyway", "Continue"]);
});

test("cues that copy, bookmark or revisit say what they do", () => {
  assert.equal(nextStep(scripted({ kind: "own", copy: true })).label, "Hand out copies");
  assert.equal(nextStep(scripted({ kind: "say", bookmark: "calm" })).when, "Next: add the bookmark “calm”");
  assert.equal(nextStep(scripted({ kind: "act", revisit: "calm" })).label, "Return to bookmark");
  assert.deepEqual(cueTitle({ ...cue, kind: "act", revisit: "calm" }), [["text", "Return to “calm”"]]);
});

test("a cue that runs a command names it once", () => {
  const line = "kubectl delete secret db-pass";
  const next = (piece) => nextStep(scripted({ kind: "run", lines: [line], about: { en: [[piece]] } }));

  assert.equal(next(["text", "Watch the pods."]).when, `Next: ${line}`);
  assert.equal(next(["code", line]).when, "Next, in the shared lab");
  assert.equal(nextStep(scripted({ kind: "act", lines: ["power-off cp-3", "power-off cp-2"] })).when, "Next: power-off cp-3; power-off cp-2");
});

test("a reveal isn't mistaken for its question, or for a plain wait", () => {
  const shown = { en: [[["text", "Why?"]]] };
  assert.notDeepEqual(cueTitle({ ...cue, kind: "recall", shown }), cueTitle({ ...cue, kind: "ask", shown }));
  assert.equal(nextStep(scripted({ kind: "run", reveal: true })).label, "Show the correct answer");
});

test("the projector shows progress during self-paced work, until the instructor shows something", () => {
  const own = { ...demo, mode: "own" };
  assert.equal(showsProgress(own, { view: "apps", panel: "" }), true);
  for (const shown of [{ panel: "terminal" }, { past: 0 }, { why: "7" }]) assert.equal(showsProgress(own, shown), false);
});
