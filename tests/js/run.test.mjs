import assert from "node:assert/strict";
import { test } from "node:test";

import { Run } from "../../static/js/pages/lesson/run.ts";

globalThis.document = { querySelector: () => ({ value: "token" }) };

const LESSON = {
  steps: [
    { id: "friday", say: { text: [], light: ["worker-3"] } },
    { id: "plug", predict: { answers: [["a", [["text", "All five"]]]] }, do: { control: "power worker-3" } },
    { id: "wait", predict: {}, run: { stops: { "not-ready": { light: ["service/pay"] } } }, see: { replay: "not-ready" } },
  ],
};

const stateAt = (step, phase, more = {}) => ({ at: `${step}/${phase}`, step, phase, stop: "", answers: {}, marks: {}, ...more });

function a_run(state, ...answers) {
  const sent = [];
  globalThis.fetch = async (url, { body }) => {
    sent.push(JSON.parse(body));
    const answer = answers.shift();
    return Response.json(answer.body ?? answer, { status: answer.status });
  };
  return [new Run(LESSON, state), sent];
}

test("an act names the place that it is about, and the page shows what the server says", async () => {
  const [run, sent] = a_run(stateAt("friday", "say"), stateAt("plug", "predict"));

  await run.act("next");

  assert.deepEqual(sent, [{ at: "friday/say", do: "next", action_id: sent[0].action_id }]);
  assert.equal(run.place, "plug/predict");
});

test("a second press while one is on its way does nothing", async () => {
  const [run, sent] = a_run(stateAt("friday", "say"), stateAt("plug", "predict"), stateAt("wait", "predict"));

  await Promise.all([run.act("next"), run.act("next")]);

  assert.equal(sent.length, 1);
});

test("what is pressed while another act is on its way is done next, if it is still about this place", async () => {
  const [run, sent] = a_run(stateAt("plug", "do"), stateAt("plug", "do"), stateAt("wait", "predict"));

  await Promise.all([run.act("hint", { n: 1 }), run.act("next"), run.act("next")]);

  assert.deepEqual(sent.map((each) => each.do), ["hint", "next"]);
});

test("what is refused is told and not sent again", async () => {
  const refused = { key: "too-frequent", params: {} };
  const [run, sent] = a_run(stateAt("friday", "say"), { status: 429, body: { refused } });

  assert.equal(await run.act("back", { step: "friday" }), null);

  assert.equal(sent.length, 1);
  assert.equal(run.problem, "too frequent");
});

test("a server that cannot be reached is asked again", async () => {
  const [run, sent] = a_run(stateAt("friday", "say"), { status: 502 }, stateAt("plug", "predict"));

  await run.act("next");

  assert.equal(sent.length, 2);
  assert.equal(run.isOut, false);
  assert.equal(run.place, "plug/predict");
});

test("a server error is shown, and the drafts that it hit go again before the next action", async ({ mock }) => {
  mock.method(globalThis, "setTimeout", (resume) => resume());
  const [run, sent] = a_run(stateAt("friday", "say"), ...Array(3).fill({ status: 500 }), {}, stateAt("plug", "predict"));

  await run.act("keep", { files: { "web.yaml": "kind: Pod" } });
  assert.match(run.problem, /couldn’t finish/);
  await run.act("next");

  assert.deepEqual(sent.slice(3), [sent[0], { ...sent[4], do: "next" }]);
  assert.equal(run.problem, "");
});

test("lit is what is spoken of, what is to be used, or what the stop is about", () => {
  const light = (...all) => a_run(stateAt(...all))[0].light;

  assert.deepEqual(light("friday", "say"), ["worker-3"]);
  assert.deepEqual(light("plug", "do"), ["worker-3"]);
  assert.deepEqual(light("wait", "run", { stop: "not-ready" }), ["service/pay"]);
  assert.deepEqual(light("wait", "see"), []);
  assert.deepEqual(light("wait", "see", { wrong: true }), ["service/pay"]);
});

test("two stops that the lab reached at once are passed one by one", async () => {
  const state = stateAt("wait", "run", { lesson: "dark" });
  const [run] = a_run(state, state, state);
  const watch = { id: "dark/wait/run", came: { "not-ready": { at: 5 }, end: { at: 5 } } };

  for (const isBehind of [true, false]) {
    await run.passStop(() => run.act("next"));
    assert.equal(run.isBehind(watch), isBehind);
  }
});

test("a goal stays due after a refusal, and is due again in another lab", async () => {
  const inLab = (id) => stateAt("plug", "do", { lesson: "dark", lab: { id } });
  const [run] = a_run(inLab("a"), { status: 409, body: { refused: { key: "lab-frozen" } } }, inLab("a"));
  const watch = { id: "dark/plug/do", came: { goal: { at: 5 } } };

  for (const isBehind of [true, false]) {
    await run.passStop(() => run.act("next"));
    assert.equal(run.isBehind(watch), isBehind);
  }
  run.state = inLab("b");
  assert.equal(run.isBehind(watch), true);
});

test("no report from the lab leaves an explanation", () => {
  const [run] = a_run(stateAt("plug", "after", { lesson: "dark" }));

  assert.equal(run.isBehind({ id: "dark/plug/after", came: { goal: { at: 5 } } }), false);
});

test("the time between two marks is rounded down, like the durations in a lesson's text", () => {
  const [run] = a_run(stateAt("wait", "run", { marks: { plug: 300, "wait-end": 379_100 } }));

  assert.equal(run.since("plug", "wait-end"), 378_000);
});
