// Whatever a learner enters is applied once and in order, or refused where they can see it.

import assert from "node:assert/strict";
import { test } from "node:test";

import { CONTROLS, TEMPLATE, openLesson } from "./lesson-page.mjs";

const INPUTS_PER_SEED = 100;
const MOVED_ON = "The lesson moved on first";

function seeded(seed) {
  let state = seed;
  return () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

const INPUTS = {
  line: (page, name) => page.type(`kubectl run ${name}\n`),
  button: (page, name) => page.use("button", name),
  slider: (page, name) => page.use("slider", "", name),
  cable: (page, name) => page.use("cable", name, "off"),
  drain: (page, name) => page.use("drain", name),
  inspector: (page, name) => page.player.lab.press({ do: "kubectl", argv: ["kubectl", "run", name] }, name),
  undo: (page, name) => page.player.act("undo", { name }),
  test: (page, name) => page.player.act("test", { name }),
};

for (const seed of [1, 2, 3, 4, 5, 6]) {
  test(`random input on a bad network is never lost, repeated or reordered (seed ${seed})`, async (context) => {
    const random = seeded(seed);
    context.mock.method(Math, "random", random);
    const pick = (list) => list[Math.floor(random() * list.length)];
    const page = await openLesson(context, { delayMs: () => 3_000 * random() ** 2, isLost: () => random() < 0.2 });
    const { player, server, notices } = page;
    const [entered, continued] = [[], new Set()];

    for (let n = 0; n < INPUTS_PER_SEED; n += 1) {
      const kind = pick([...Object.keys(INPUTS), "slider"]);
      entered.push({ kind, name: `${kind}-${n}` });
      INPUTS[kind](page, `${kind}-${n}`);
      await page.wait(pick([0, 0, 100, 1_100, 6_000]));
      if (random() < 0.1) page.disconnect();
      if (random() < 0.05) server.reachGoal();
      if (player.run.state.phase === "after" && random() < 0.5) {
        continued.add(player.run.state.step);
        player.act("next");
      }
      if (random() < 0.15) await page.settle();
    }
    await page.settle();

    const effectsOf = ({ kind, name }) => (kind === "cable" ? [`${name}-a`, `${name}-b`] : [name]);
    const isApplied = (input) => server.effects.includes(effectsOf(input)[0]);
    const isMerged = ({ kind }, n) => kind === "slider" && entered[n + 1]?.kind === "slider";
    const isNamed = ({ name }) => notices.some((text) => text.split(" ").includes(name));
    const others = entered.filter((input, n) => !isApplied(input) && !isMerged(input, n) && !isNamed(input));
    assert.deepEqual(server.effects, entered.filter(isApplied).flatMap(effectsOf));
    assert.deepEqual(entered.filter(isApplied).filter(isNamed), []);
    assert.deepEqual(others.filter(({ kind }) => kind !== "undo" && kind !== "test"), []);
    assert.equal(others.length, notices.filter((text) => text.startsWith(`${MOVED_ON}, so your`)).length);
    assert.ok(entered.filter(isApplied).length > 0.7 * INPUTS_PER_SEED);
    assert.equal(server.position >> 1, continued.size, "only Continue leaves an explanation, one at a time");
  });
}

test("every press of a button counts, but a double tap doesn't delete a pod's replacement", async (context) => {
  const { use, settle, server } = await openLesson(context);

  for (const name of ["button", "button", "button", "delete", "delete"]) use(name, name);
  await settle();

  assert.deepEqual(server.effects, ["button", "button", "button", "delete"]);
});

test("a slider merges its waiting moves, but not across other input", async (context) => {
  const { use, settle, server } = await openLesson(context);

  for (const value of "123") use("slider", "", value);
  use("button", "apply");
  use("slider", "", "4");
  await settle();

  assert.deepEqual(server.effects, ["1", "3", "apply", "4"]);
});

test("a blocked line holds up the next line, but neither a control nor a test", async (context) => {
  const { type, use, settle, server, player } = await openLesson(context);

  type("kubectl drain stuck\nkubectl run later\n");
  use("button", "press");
  player.act("test", { name: "test" });
  await settle();

  assert.deepEqual([server.effects, server.canceled], [["stuck", "press", "test"], []]);
});

test("Ctrl-C skips the queue, names the lines that it cancels, and leaves controls alone", async (context) => {
  const { type, use, interrupt, wait, settle, server, terminal } = await openLesson(context);
  use("drain", "by-control");
  type("kubectl drain typed\nkubectl run later\n");
  await settle();

  for (const name of "ab") use("button", name);
  interrupt();
  await wait(800);
  assert.deepEqual(server.canceled, ["typed"]);
  await settle();

  assert.deepEqual(server.effects, ["by-control", "typed", "a", "b"]);
  assert.match(terminal.screen.lines.join("\n"), /canceled the lines.*\nkubectl run later/);
});

test("Undo ends a blocked line and those behind it, and a later line runs in the new lab", async (context) => {
  const { type, settle, server, player, terminal } = await openLesson(context);

  type("kubectl drain stuck\nkubectl run behind\n");
  player.act("undo", { name: "undo" });
  type("kubectl run next\n");
  assert.equal(player.lab.isStale, true);
  await settle();

  assert.deepEqual([server.effects, player.lab.isStale], [["stuck", "undo", "next"], false]);
  assert.match(terminal.screen.lines.join("\n"), /canceled a line.*\nkubectl run behind/);
});

test("after an Undo, the template only returns to an empty prompt", async (context) => {
  const { type, settle, terminal, player } = await openLesson(context);

  for (const typed of ["kubectl run shop --im", ""]) {
    player.act("undo");
    type(typed);
    await settle();
    assert.equal(terminal.line.text, typed || TEMPLATE);
  }
});

test("a control that was pressed for an earlier step is refused by name", async (context) => {
  const { use, wait, settle, server, player, notices } = await openLesson(context);
  server.reachGoal();
  await wait(5_000);

  player.act("next");
  use("button", "late");
  await settle();

  assert.deepEqual([server.effects, notices], [[], [`${MOVED_ON}, so this wasn’t applied: button · late`]]);
});

test("a slider waits for the lab's first report on its step", async (context) => {
  const { wait, player } = await openLesson(context);
  assert.equal(player.controls.isKnown(CONTROLS.slider), false);

  await wait(3_000);

  assert.equal(player.controls.isKnown(CONTROLS.slider), true);
});

test("an Undo leaves the open tool and the editor's text in place throughout", async (context) => {
  const { wait, player, player: { dock } } = await openLesson(context);
  dock.files.open({ name: "web.yaml" });
  await wait(2_000);

  player.act("undo");
  dock.show("editor");

  for (let n = 2; n < 60; n += 1) {
    dock.files.edit(`replicas: ${n}`);
    await wait(100);
    assert.deepEqual([dock.shown, dock.editor.name, dock.files.text], ["editor", "web.yaml", `replicas: ${n}`]);
  }
});

test("a press that reaches the lab just after its goal has paused it still finishes", async (context) => {
  const { use, wait, server, player } = await openLesson(context);
  await wait(3_000);

  use("button", "late");
  server.reachGoal();
  server.isPaused = true;
  await wait(15_000);

  assert.deepEqual([player.run.state.phase, player.controls.isRunning], ["after", false]);
});

test("a save during an Undo reaches the new lab, with the text that was saved", async (context) => {
  const { wait, settle, server, player, player: { dock } } = await openLesson(context);
  dock.files.open({ name: "web.yaml" });
  await wait(2_000);

  player.act("undo", { name: "undo" });
  dock.files.edit("replicas: 2");
  dock.editor.save();
  dock.files.edit("replicas: 2 and more");
  await settle();

  assert.deepEqual([server.effects, dock.files.text], [["undo", "replicas: 2"], "replicas: 2 and more"]);
});

test("a failed control shows each error once, without the warnings", async () => {
  const { errorsIn } = await import("../../static/js/pages/lesson/controls/controls.ts");

  assert.equal(errorsIn("Warning: ignoring pods\nwill retry\nwill retry\nerror: timeout\n"), "will retry\nerror: timeout");
});

for (const when of ["before", "after"]) {
  test(`the builder skips a command that a button ran ${when} its pieces arrived`, async (context) => {
    const { settle, use, player: { run, dock: { build } } } = await openLesson(context);
    const pieces = ["web", "pay", "cart"].map((name) => ({ kind: "command", pieces: ["kubectl", name, "run"] }));
    const deliver = () => Object.defineProperty(build, "parts", { value: pieces });
    if (when === "after") {
      deliver();
      build.pick(["kubectl"]);
    }

    use("button", "web");
    await settle();
    deliver();

    assert.deepEqual([run.state.phase, build.index], ["do", 1]);
  });
}
