// The page on which a student chooses a name.

import assert from "node:assert/strict";
import { test } from "node:test";

test("a name that can't be suggested is reported, and the typed one stays", async ({ mock }) => {
  let suggest;
  const field = { value: "gold tern" };
  const elements = {
    "another-name": { addEventListener: (_, listener) => (suggest = listener) },
    "no-name": { hidden: true },
  };
  globalThis.location = { href: "/join/abc123" };
  globalThis.document = { documentElement: { lang: "en" }, getElementById: (id) => elements[id], querySelector: (css) => (css === "#name" ? field : null) };
  globalThis.DOMParser = class {
    parseFromString = (value) => ({ querySelector: () => (value ? { value } : null) });
  };
  await import("../../static/js/pages/join/main.ts");
  const responses = [new Response("", { status: 500 }), new Response("gray hare")];
  mock.method(globalThis, "fetch", async () => responses.shift());

  await suggest();
  assert.deepEqual([elements["no-name"].hidden, field.value], [false, "gold tern"]);

  await suggest();
  assert.deepEqual([elements["no-name"].hidden, field.value], [true, "gray hare"]);
});
