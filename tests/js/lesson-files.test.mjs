// Which file or part a lesson's tools show next.

import assert from "node:assert/strict";
import { test } from "node:test";

import { openLesson } from "./lesson-page.mjs";

async function openWithFile(context) {
  const page = await openLesson(context);
  page.player.dock.files.open({ name: "web.yaml" });
  await page.wait(10_000);
  return page;
}

for (const [quoted, tool] of [["replicas", "editor"], ["web", ""]]) {
  test(`a file ${tool ? "stays open" : "closes"} for an explanation that quotes ${quoted}`, async (context) => {
    const { player: { run, dock } } = await openWithFile(context);
    dock.show("editor");

    run.lesson = { steps: [{ id: run.state.step, do: { control: "editor web.yaml" }, after: { text: [[["code", quoted]]] } }] };
    run.state = { ...run.state, phase: "after" };
    dock.follow();

    assert.equal(dock.shown, tool);
  });
}

test("a phone's lever sends a file once it has no empty blank, and stays for another choice", async (context) => {
  const { player, wait } = await openWithFile(context);
  const { run, dock } = player;
  Object.defineProperty(player, "isPhone", { value: true });
  const lines = ["replicas: ", "port: "].map((prefix) => ({ prefix, choices: ["1", "2"], initial: "" }));
  run.state = { ...run.state, pieces: ["web.yaml", "db.yaml"].map((name) => ({ kind: "file", name, lines, applies: true })) };
  dock.show("builder");

  for (const [index, blank, isAllSent] of [[0, 1, false], [1, 0, false], [1, 1, false], [1, 1, true]]) {
    dock.build.choose("2");
    await wait(20_000);
    assert.deepEqual([dock.shown, dock.build.index, dock.build.blank, dock.build.isAllSent], ["builder", index, blank, isAllSent]);
  }
});
