import assert from "node:assert/strict";
import { test } from "node:test";

import { folded, tableWidth, wrapped } from "../../static/js/panels/columns.js";

const TABLE = "NAME   READY   NOMINATED NODE\nweb-1  1/1     <none>-and-a-long-name\n";

test("a table has a width, and other lines have none", () => {
  assert.equal(tableWidth(TABLE), 38);
  assert.equal(tableWidth("Error from server (NotFound): pods \"x\" not found\n"), 0);
});

test("an event's row wraps between words on a screen that doesn't scroll sideways", () => {
  const event = "Warning  Failed  kubelet  no such host";
  assert.equal(folded(event, 20), event);
  assert.equal(folded(event, 20, false), "Warning  Failed \nkubelet  no such\nhost");
});

test("what stands beside a table is folded at its spaces, the table is not", () => {
  assert.equal(folded(`${TABLE}\none two three\n`, 8), `${TABLE}\none two\nthree\n`);
});

test("a word that is too long is cut, and Korean counts two cells a letter", () => {
  assert.equal(folded("abcdefghij", 4), "abcd\nefgh\nij");
  assert.equal(folded("파드 목록", 5), "파드\n목록");
});

test("on a narrow screen, a description in help moves below its command and breaks between words", () => {
  const row = "  power-off NODE     노드 전원을 끄고 복구 과정 보기";
  assert.equal(wrapped(row, 80), row);
  assert.equal(wrapped(row, 24), "  power-off NODE\n    노드 전원을 끄고\n    복구 과정 보기");
});
