import assert from "node:assert/strict";
import { test } from "node:test";
import { fetchWhenReady } from "../../static/js/core/fetch-when-ready.ts";

test("a page waits for as long as its job is queued, and learns each place", async ({ mock }) => {
  const places = Array.from({ length: 500 }, (_, index) => 499 - index);
  const responses = [...places.map((place) => Response.json({ place }, { status: 202 })), Response.json({ done: true })];
  const seen = [];
  let now = 0;
  mock.method(globalThis, "fetch", async () => responses.shift());
  mock.method(performance, "now", () => now);
  mock.method(globalThis, "setTimeout", (resume, ms) => {
    now += ms;
    resume();
  });

  assert.deepEqual(await fetchWhenReady("/result", undefined, (place) => seen.push(place)), { done: true });
  assert.deepEqual(seen, places);
  assert.ok(now > 600_000);
});
