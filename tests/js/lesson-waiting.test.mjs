import assert from "node:assert/strict";
import { test } from "node:test";

import { hintCard } from "../../static/js/pages/lesson/help/hints.tsx";
import { resumeButton } from "../../static/js/pages/lesson/screens/wait.tsx";

test("a wait whose lab stays paused offers to resume it", (context) => {
  let now = 0;
  context.mock.timers.enable({ apis: ["setTimeout"] });
  context.mock.method(performance, "now", () => now);
  const pace = { paused: true };
  const player = { moment: "sixth/run", lab: { store: { pace }, order: async (command) => Object.assign(pace, command.pace) } };
  const button = () => resumeButton(player);

  assert.equal(button(), false);
  now += 4_000;
  button().props.onClick();

  assert.equal(pace.paused, false);
  assert.equal(button(), false);
});

test("the hint for a wait that the learner has to start says so", () => {
  const hint = (asked) => JSON.stringify(hintCard({ hint: 1, run: { state: { asked }, phase: { asks: true, hints: [] } } }));

  assert.match(hint(false), /Press the button/);
  assert.match(hint(true), /nothing to do here but watch/);
});

test("asking for one step's solution doesn't block the next step's", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const run = { asking: 1, state: {}, phase: { hints: [[["text", "Do it"]]] } };
  const card = (isGivingUp) => JSON.stringify(hintCard({ hint: 1, helpedAt: performance.now(), isGivingUp, run }));

  assert.match(card(true), /Working on it/);
  assert.doesNotMatch(card(false), /Working on it/);
});
