import assert from "node:assert/strict";
import { test } from "node:test";

import { followVersions } from "../../static/js/views/figures/secret-model.ts";

/** Follow some frames, which say for each pod whether its copy is old. */
const follow = (...frames) =>
  frames.reduce((last, frame) => followVersions(Object.entries(frame).map(([id, isOld]) => ({ id, isOld })), last), undefined);

test("a changed Secret gets a new version, and the running pods keep theirs", () => {
  assert.deepEqual(follow({ a: false }, { a: true }, { a: true }), { secret: 1, copies: { a: 0 } });
});

test("new pods get the new version, which outlasts the old pods", () => {
  assert.deepEqual(follow({ a: true }, { a: true, b: false }, { b: false }), { secret: 1, copies: { b: 1 } });
});

test("a second change differs from both earlier values", () => {
  assert.deepEqual(follow({ a: true, b: false }, { a: true, b: true }), { secret: 2, copies: { a: 0, b: 1 } });
});

test("undoing a change gives the Secret its pods' version again", () => {
  assert.deepEqual(follow({ a: true }, { a: false }), { secret: 0, copies: { a: 0 } });
});
