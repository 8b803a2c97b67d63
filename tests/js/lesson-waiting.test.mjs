import assert from "node:assert/strict";
import { test } from "node:test";


const { waiting } = await import("../../static/js/lesson/waiting.js");

test("a wait whose lab stays paused offers to resume it", (context) => {
  let now = 0;
  context.mock.timers.enable({ apis: ["setTimeout"] });
  context.mock.method(performance, "now", () => now);
  const pace = { paused: true };
  const page = {
    moment: "sixth/run",
    lab: { store: { pace, now: () => 0 }, order: async (command) => Object.assign(pace, command.pace) },
    run: { told: { marks: {}, verdicts: [] }, phase: {}, step: {}, said: () => null },
  };
  const button = () => waiting(page).find((each) => each?.type === "button");

  assert.equal(button(), undefined);
  now += 4_000;
  button().props.onclick();

  assert.equal(pace.paused, false);
  assert.equal(button(), undefined);
});

test("the hint for a wait that the learner has to start says so", async () => {
  const { hintCard } = await import("../../static/js/lesson/help.js");
  const hint = (asked) => JSON.stringify(hintCard({ hint: 1, run: { told: { asked }, phase: { asks: true } } }));

  assert.match(hint(false), /Press the button/);
  assert.match(hint(true), /nothing to do here but watch/);
});
