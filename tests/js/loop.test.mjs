import assert from "node:assert/strict";
import { test } from "node:test";

import { fakeBrowser } from "./fake-browser.mjs";

globalThis.matchMedia = () => ({ matches: false });
globalThis.MutationObserver = class { observe() {} };
const { InputQueue } = await import("../../static/js/core/input-queue.ts");
const { Loop } = await import("../../static/js/workspace/why/loop.ts");

/** Press Why? on a caption, with the server's response, and return what the page did. */
async function pressWhy(context, caption, response, view, meanwhile = () => {}) {
  const done = [];
  fakeBrowser(context);
  const notice = Object.defineProperty({}, "textContent", { set(text) { if (text) done.push(text); } });
  Object.assign(globalThis.document, { cookie: "", body: { dataset: { ws: "/ws/lab/a?k=b", view } }, querySelector: () => ({}), getElementById: () => notice });
  context.mock.method(globalThis, "fetch", async (url, { body }) => {
    done.push(`asks about ${JSON.parse(body).about}`);
    return Response.json(response);
  });
  const lab = { inputs: new InputQueue(), store: { past: { at: null }, table: () => ({}) } };
  const loop = new Loop({ lab, actions: { explainCaption: () => done.push("opens the causes") } });
  const wait = context.mock.method(loop, "wait");

  loop.actionsFor(caption)[0].onClick();
  meanwhile(lab.inputs);
  await wait.mock.calls[0].result;

  assert.equal(loop.narrator, null);
  assert.equal(loop.actionsFor(caption)[0].isBusy, false);
  return done;
}

test("Why? opens the chain of causes for a caption without a subject", async (context) => {
  assert.deepEqual(await pressWhy(context, { level: "bad" }), ["opens the causes"]);
});

test("Why? opens the chain of causes when the subject has no story", async (context) => {
  assert.deepEqual(await pressWhy(context, { about: "outage" }, { steps: [] }), ["asks about outage", "opens the causes"]);
});

test("Present says where to find an explanation that it has no panel for", async (context) => {
  assert.match((await pressWhy(context, { level: "bad" }, null, "projector")).at(-1), /Stop presenting/);
});

test("Why? reports a refusal, and still opens the chain of causes", async (context) => {
  const done = await pressWhy(context, { about: "outage" }, { error: "Too busy." });

  assert.deepEqual(done, ["asks about outage", "Too busy.", "opens the causes"]);
});

test("a late answer to Why? leaves the picture alone", async (context) => {
  const steps = [{ at: 0, delta: [], sentences: ["It broke."] }];

  const done = await pressWhy(context, { about: "outage" }, { steps }, undefined, (inputs) => inputs.add(() => {}));

  assert.deepEqual(done, ["asks about outage"]);
});
