import assert from "node:assert/strict";
import { test } from "node:test";

globalThis.matchMedia = () => ({ matches: false });
const { enterFullScreenOnF5 } = await import("../../static/js/core/screen.ts");

function press(key, page = {}) {
  let enters = false;
  const documentElement = { requestFullscreen: async () => (enters = true) };
  globalThis.document = { fullscreenEnabled: true, documentElement, ...page };
  const event = Object.assign(new Event("keydown", { cancelable: true }), key);
  enterFullScreenOnF5(event);
  return { enters, reloads: !event.defaultPrevented };
}

test("a remote's start button enters full screen", () => {
  for (const shiftKey of [false, true]) assert.deepEqual(press({ key: "F5", shiftKey }), { enters: true, reloads: false });
});

test("the start button does nothing if full screen is on or unavailable", () => {
  for (const page of [{ fullscreenElement: {} }, { fullscreenEnabled: false }])
    assert.deepEqual(press({ key: "F5" }, page), { enters: false, reloads: false });
});

test("Ctrl+F5 and Ctrl+R still reload", () => {
  for (const key of ["F5", "r"]) assert.deepEqual(press({ key, ctrlKey: true }), { enters: false, reloads: true });
});
