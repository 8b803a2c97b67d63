import assert from "node:assert/strict";
import { test } from "node:test";


const { healthOf } = await import("../../static/js/state/demand.js");

test("slow requests have a description that fits on a Service's chip", () => {
  assert.equal(healthOf({ rps: 100, errors: 0, slow: 17 }).brief, "17% slow");
});
