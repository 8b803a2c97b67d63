import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeText } from "../../static/js/workspace/editor/upload.ts";

test("a file reads the same however Windows saved it", () => {
  const utf16 = () => Buffer.from("\ufeff가\r\n", "utf16le");
  for (const bytes of [Buffer.from("가\n"), Buffer.from("\ufeff가\r\n"), utf16(), utf16().swap16(), Buffer.from("b0a10d0a", "hex")]) {
    assert.equal(decodeText(bytes), "가\n");
  }
});

test("a binary file isn't text", () => {
  assert.equal(decodeText(Buffer.from("504b03040000", "hex")), null);
});
