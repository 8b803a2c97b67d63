import assert from "node:assert/strict";
import { test } from "node:test";

import { translator } from "../../static/js/core/engine-messages.ts";

const translate = translator({
  missing: "{what}: 지원하지 않아요. 대신: {instead}",
  simpler: "더 간단한 패턴",
  short: "짧은 메시지",
});
const SIMPLER = { key: "simpler", params: {}, text: "a simpler pattern" };
const missing = (what) => ({ key: "missing", params: { what, instead: SIMPLER }, text: `${what} is missing. Try: a simpler pattern` });

test("output that isn't listed as a message stays in English", () => {
  const output = "grep is missing. Try: a simpler pattern\n";
  assert.equal(translate(output), output);
  assert.equal(translate(output, [missing("sed")]), output);
});

test("a listed message is translated along with the phrases in its parameters", () => {
  assert.equal(translate("one\ngrep is missing. Try: a simpler pattern\nthree\n", [missing("grep")]),
    "one\ngrep: 지원하지 않아요. 대신: 더 간단한 패턴\nthree\n");
});

test("a parameter is inserted literally, even if it looks like a placeholder", () => {
  const message = missing("$& {instead}");
  assert.equal(translate(message.text, [message]), "$& {instead}: 지원하지 않아요. 대신: 더 간단한 패턴");
});

test("a message that contains another one is translated whole", () => {
  const [short, long] = [{ key: "short", params: {}, text: "is missing" }, missing("grep")];
  assert.equal(translate(long.text, [short, long]), "grep: 지원하지 않아요. 대신: 더 간단한 패턴");
});

test("a message with an unknown key stays in English", () => {
  assert.equal(translate("new text", [{ key: "new", params: {}, text: "new text" }]), "new text");
});
