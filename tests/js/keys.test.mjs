import assert from "node:assert/strict";
import { test } from "node:test";

import { keyName } from "../../static/js/core/keys.ts";
import { startKeys } from "../../static/js/pages/lesson/keys.ts";

test("a key is named by its Latin letter, or else by its position", () => {
  for (const [key, code, name] of [
    ["ㅠ", "KeyB", "b"],
    ["Process", "KeyB", "b"],
    ["B", "KeyB", "b"],
    ["a", "KeyQ", "a"],
    ["≥", "Period", "."],
    ["é", "Digit2", "é"],
    ["PageUp", "Numpad9", "PageUp"],
  ])
    assert.equal(keyName({ key, code }), name);
});

test("a lesson's answer can be chosen in Korean input mode", () => {
  const chosen = [];
  class Element extends EventTarget {
    closest = () => null;
    querySelector = (selector) => (selector.includes('"b"') ? { value: "b", focus() {} } : null);
  }
  const document = new Element();
  Object.assign(globalThis, { Element, document, CSS: { escape: String } });
  startKeys({ run: { isQuestion: true }, choose: (letter) => chosen.push(letter) });

  document.dispatchEvent(Object.assign(new Event("keydown"), { key: "ㅠ", code: "KeyB" }));

  assert.deepEqual(chosen, ["b"]);
});
