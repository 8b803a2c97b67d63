// What the caption says about an app that the lab doesn't know.

import assert from "node:assert/strict";
import { test } from "node:test";

import { captionOf } from "../../static/js/views/stage/caption/caption.ts";

const API = "default/api";
const DOWN = { key: "call-down", params: { app: "api", service: "postgres" } };

function keysOf(guess, { failed = {}, harm = {} } = {}) {
  const workload = { kind: "Deployment", ns: "default", name: "api", wanted: 2, ready: 1, replicas: 2, updated: 2, images: ["api:1"] };
  const tables = {
    harm,
    settings: { lab: { opened: 1 } },
    workload: { "default/Deployment/api": workload },
    route: { api: { service: API, rps: 60_000, slow: 0, failed, pods: [] } },
    guess: { "default/Deployment/api": { services: [API], doubts: [], is_described: false, guessed_rps: 200, ...guess } },
  };
  return captionOf({ table: (name) => tables[name] ?? {}, readAt: 100_000 }).claims.map(({ key }) => key);
}

test("a doubt replaces the news that every customer is served", () => {
  assert.deepEqual(keysOf({ doubts: [DOWN] }), ["pods-ready", "customers-may-fail", "doubt"]);
});

test("a success says that it rests on guesses until they're confirmed", () => {
  assert.deepEqual(keysOf({}), ["pods-ready", "all-served", "guessed"]);
  assert.deepEqual(keysOf({ is_described: true }), ["pods-ready", "all-served"]);
});

test("an overload says that it rests on a guessed capacity", () => {
  const harm = { api: { cause: "overloaded", service: API, failed: { api: 20_000 }, nodes: [], pods: [] } };
  const overload = { harm, failed: { overloaded: 20_000 } };
  assert.deepEqual(keysOf({}, overload), ["overloaded", "requests-fail", "guessed-capacity"]);
  assert.deepEqual(keysOf({ guessed_rps: 0 }, overload), ["overloaded", "requests-fail"]);
});

test("a caption about another cause doesn't rest on the guessed capacity", () => {
  const cause = (cause, n) => ({ cause, service: API, failed: { api: n }, nodes: [], pods: [] });
  const harm = { slow: cause("overloaded", 10_000), down: cause("cable", 30_000) };

  assert.deepEqual(keysOf({}, { harm, failed: { overloaded: 40_000 } }), ["cable", "requests-fail"]);
});
