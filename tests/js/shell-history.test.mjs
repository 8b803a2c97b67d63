import assert from "node:assert/strict";
import { test } from "node:test";
import { empty, keysOf, press } from "../../static/js/panels/line.js";
import { HistoryKeys, expandHistory } from "../../static/js/workspace/terminal/history.ts";

function type(data) {
  const keys = new HistoryKeys();
  const start = empty(["k get pods", "vim 'my app.yaml'", "k get svc >out.txt"]);
  const { text } = keysOf(data).reduce((line, key) => keys.press(line, key) ?? press(line, key), start);
  return (keys.prompt ?? "") + text;
}

test("Ctrl-R finds the newest match, and then older ones", () => {
  assert.equal(type("\x12get"), "(reverse-i-search)`get': k get svc >out.txt");
  assert.equal(type("\x12get\x12"), "(reverse-i-search)`get': k get pods");
  assert.equal(type("\x12get\x12\x12"), "(failed reverse-i-search)`get': k get pods");
  assert.equal(type("\x12podx\x7f"), "(reverse-i-search)`pod': k get pods");
});

test("another key accepts a search's result, and Ctrl-G gives it up", () => {
  assert.equal(type("\x12pods\x05 -A"), "k get pods -A");
  assert.equal(type("\x12pods\x1b"), "k get pods");
  assert.equal(type("ls\x12pods\x07"), "ls");
});

test("Alt+period inserts the last argument of earlier and earlier commands", () => {
  assert.equal(type("cat \x1b."), "cat out.txt");
  assert.equal(type("cat \x1b.\x1b. \x1b."), "cat 'my app.yaml' out.txt");
});

test("!! and !$ expand unless they are escaped or in single quotes", () => {
  assert.equal(expandHistory(`!! | grep "it's !$"`, "cat a.yaml"), `cat a.yaml | grep "it's a.yaml"`);
  for (const line of ["awk '!$1'", "echo \\!$", "! true; [ a != b ]"]) assert.equal(expandHistory(line, "ls"), line);
  assert.throws(() => expandHistory("!!", undefined), /event not found/);
});
