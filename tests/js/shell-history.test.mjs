import assert from "node:assert/strict";
import { test } from "node:test";
import { empty, press } from "../../static/js/workspace/terminal/line.ts";
import { keysOf } from "./keyboard.mjs";
import { HistoryKeys, expandHistory } from "../../static/js/workspace/terminal/history.ts";

function type(data) {
  const keys = new HistoryKeys();
  const start = empty(["k get pods", "vim 'my app.yaml'", "k get svc >out.txt"]);
  const { text } = keysOf(data).reduce((line, key) => keys.press(line, key) ?? press(line, key), start);
  return (keys.prompt ?? "") + text;
}

test("Ctrl-R finds the newest match, and then older ones", () => {
  assert.equal(type("<C-r>get"), "(reverse-i-search)`get': k get svc >out.txt");
  assert.equal(type("<C-r>get<C-r>"), "(reverse-i-search)`get': k get pods");
  assert.equal(type("<C-r>get<C-r><C-r>"), "(failed reverse-i-search)`get': k get pods");
  assert.equal(type("<C-r>podx<Backspace>"), "(reverse-i-search)`pod': k get pods");
});

test("another key accepts a search's result, and Ctrl-G gives it up", () => {
  assert.equal(type("<C-r>pods<C-e> -A"), "k get pods -A");
  assert.equal(type("<C-r>pods<Escape>"), "k get pods");
  assert.equal(type("ls<C-r>pods<C-g>"), "ls");
});

test("Alt+period inserts the last argument of earlier and earlier commands", () => {
  assert.equal(type("cat <A-.>"), "cat out.txt");
  assert.equal(type("cat <A-.><A-.> <A-.>"), "cat 'my app.yaml' out.txt");
});

test("!! and !$ expand unless they are escaped or in single quotes", () => {
  assert.equal(expandHistory(`!! | grep "it's !$"`, "cat a.yaml"), `cat a.yaml | grep "it's a.yaml"`);
  for (const line of ["awk '!$1'", "echo \\!$", "! true; [ a != b ]"]) assert.equal(expandHistory(line, "ls"), line);
  assert.throws(() => expandHistory("!!", undefined), /event not found/);
});
