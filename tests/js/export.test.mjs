import assert from "node:assert/strict";
import { resolveObjectURL } from "node:buffer";
import { test } from "node:test";

import { saveFile } from "../../static/js/export.js";
import { fakeBrowser } from "./fake-browser.mjs";

test("a download's URL works for a minute, and then its memory is freed", (context) => {
  const { advance } = fakeBrowser(context);
  const link = { click() {} };
  globalThis.document.createElement = () => link;

  saveFile("deck.pptx", new Blob(["slides"]));

  advance(59_000);
  assert.equal(resolveObjectURL(link.href)?.size, 6);
  advance(1_000);
  assert.equal(resolveObjectURL(link.href), undefined);
});
