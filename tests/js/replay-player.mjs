// Laws of a replay's player. test_replay_player.py records the replay.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { handleKey } from "../../static/js/pages/replay/keys.ts";
import { Playback } from "../../static/js/pages/replay/playback.ts";
import { stopsOf } from "../../static/js/pages/replay/stops.ts";
import { fakeBrowser } from "./fake-browser.mjs";

const REPLAY = JSON.parse(readFileSync(0, "utf8"));

function open(context) {
  const { advance } = fakeBrowser(context);
  globalThis.parent = { focus: context.mock.fn() };
  const playback = new Playback(REPLAY);
  const place = () => `${playback.chapterIndex}/${playback.index}`;
  const press = (key, code = "") => handleKey({ key, code, target: { matches: () => false }, preventDefault() {} }, playback);

  function finish(onTick = () => {}) {
    for (let ms = 0; playback.isPlaying; ms += 50) {
      assert.ok(ms < 600_000, `stuck at ${place()}`);
      advance(50);
      onTick();
    }
    return place();
  }

  const stops = playback.chapters.flatMap((chapter, index) => stopsOf(chapter).map((frame) => `${index}/${frame}`));
  return { playback, advance, press, place, finish, stops };
}

for (const [forward, back] of [["PageDown", "PageUp"], ["ArrowDown", "ArrowUp"], ["Enter", "ArrowLeft"]]) {
  test(`${forward} and ${back} visit every stop, and then return the keys to the slides`, (context) => {
    const { press, finish, stops } = open(context);
    const walk = (key) => stops.slice(1).map(() => (press(key), finish()));

    assert.deepEqual(walk(forward), stops.slice(1));
    press(forward);
    assert.equal(globalThis.parent.focus.mock.callCount(), 1);
    assert.deepEqual(walk(back), stops.toReversed().slice(1));
  });
}

test("playing it all shows every step and every author's caption long enough to read", (context) => {
  const { playback, press, finish } = open(context);
  const shownMs = {};

  press(" ");
  finish(() => {
    const { happened, next } = playback.narration.caption;
    shownMs[`${happened} ${next}`] = (shownMs[`${happened} ${next}`] ?? 0) + (playback.isOver ? Infinity : 50);
  });

  const read = Object.keys(shownMs).filter((text) => shownMs[text] >= 1_500).join("\n");
  const texts = playback.chapters.flatMap(({ caption, steps }) => [caption.en ?? "", ...steps.flatMap(({ sentences }) => sentences.en)]);
  assert.deepEqual(texts.filter((text) => !read.includes(text)), []);
  assert.match(read, /became the leader/);
});

test("after any keys at any time, a paused replay shows the same as a jump to its place", (context) => {
  const { playback, advance, press } = open(context);
  const reference = new Playback(REPLAY);
  const keys = ["PageDown", "PageDown", "PageDown", "PageUp", " ", " ", "b", "Home", "End"];
  const pictureOf = ({ store, narration }) => [store.tables, store.beat, store.now(), narration];
  let seed = 1;
  const pick = (choices) => choices[(seed = (seed * 48_271) % 2_147_483_647) % choices.length];

  for (let turn = 0; turn < 300; turn++) {
    press(pick(keys));
    advance(pick([0, 100, 900, 4_000, 20_000]));
    assert.ok(playback.index <= playback.lastIndex && !playback.chapter.is_dropped);
    if (playback.isPlaying) continue;
    reference.jump(playback.chapterIndex, playback.index);
    assert.deepEqual(pictureOf(playback), pictureOf(reference));
  }
});

test("output from the middle of a story is only shown with the picture of its own moment", (context) => {
  const { playback, press, finish } = open(context);
  playback.open(playback.chapters.findIndex(({ commands }) => commands[0]?.[1] === "kubectl get node worker-3"));
  finish();
  assert.deepEqual(playback.terminal.output.map(([at]) => at), [playback.at, playback.at]);

  press("PageDown");
  finish();

  assert.match(playback.narration.caption.happened, /The wait ended/);
  assert.deepEqual(playback.terminal.output, []);
});

test("a blank screen pauses, and the next key only brings the picture back", (context) => {
  const { playback, advance, press, place } = open(context);
  for (const key of [["."], ["ㅠ", "KeyB"]]) {
    press(" ");
    press(...key);
    const before = place();
    advance(10_000);
    assert.ok(playback.isBlank);
    press("PageDown");
    assert.deepEqual([playback.isBlank, playback.isPlaying, place()], [false, false, before]);
  }
});
