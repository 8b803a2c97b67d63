import assert from "node:assert/strict";
import { test } from "node:test";

import { hintCard, StepHelp } from "../../static/js/pages/lesson/help/hints.tsx";
import { resumeButton, wait } from "../../static/js/pages/lesson/screens/wait.tsx";

test("a wait whose lab stays paused offers to resume it", (context) => {
  let now = 0;
  context.mock.timers.enable({ apis: ["setTimeout"] });
  context.mock.method(performance, "now", () => now);
  const pace = { paused: true };
  const player = { moment: "sixth/run", lab: { store: { pace }, enter: async (command) => Object.assign(pace, command.pace) } };
  const button = () => resumeButton(player);

  assert.equal(button(), false);
  now += 4_000;
  button().props.onClick();

  assert.equal(pace.paused, false);
  assert.equal(button(), false);
});

test("a wait that the learner has to start says so", () => {
  const screen = (asked) => JSON.stringify(wait({ lab: { store: {} }, run: { state: { asked }, phase: { asks: true, stops: {} } } }));

  assert.match(screen(false), /Start when/);
  assert.doesNotMatch(screen(true), /Start when/);
});

test("a wait only offers a hint if its author wrote one", () => {
  const help = (...hints) => StepHelp({ player: { progress: {}, run: { state: { phase: "run" }, phase: { hints } } } });

  assert.equal(help(), null);
  assert.match(JSON.stringify(help([["text", "Watch the timer."]])), /Hint/);
});

test("asking for one step's solution doesn't block the next step's", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const run = { asking: 1, state: {}, phase: { hints: [[["text", "Do it"]]] } };
  const card = (isGivingUp) => JSON.stringify(hintCard({ hint: 1, helpedAt: performance.now(), isGivingUp, run }));

  assert.match(card(true), /Working on it/);
  assert.doesNotMatch(card(false), /Working on it/);
});
