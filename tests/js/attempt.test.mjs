// A task's actions while the server is unavailable.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Attempt } from "../../static/js/pages/task/attempt.ts";

globalThis.document = { querySelector: () => ({ value: "token" }) };

const STATE = { mode: "practice", lab: {}, left_s: null };

/** Run a command and submit, while the server's first responses have these statuses. Return what was posted. */
async function postsAfter({ mock }, statuses) {
  mock.timers.enable({ apis: ["setTimeout"] });
  const posts = [];
  mock.method(globalThis, "fetch", async (_, { body }) => {
    if (!body) return new Response("", { status: 503 });
    posts.push(JSON.parse(body));
    const status = statuses.shift() ?? 200;
    return status < 500 ? Response.json(status === 200 ? STATE : { error: "Refused" }, { status }) : new Response("", { status });
  });
  const attempt = new Attempt("/1", STATE, { failed() {} });
  attempt.act("command", { line: "ls" });
  attempt.act("submit");
  while (attempt.pending.length) {
    await new Promise(setImmediate);
    mock.timers.tick(1_000);
  }
  return posts;
}

test("a command's record is sent again under the same ID, before any later action", async (context) => {
  const posts = await postsAfter(context, [503, 503]);

  assert.deepEqual(posts.map((each) => each.do), ["command", "command", "command", "submit"]);
  assert.ok(posts[0].id && posts[0].id === posts[2].id);
});

test("a record that is refused isn't sent again", async (context) => {
  assert.equal((await postsAfter(context, [409])).length, 2);
});

test("a record that keeps failing doesn't block the submission", async (context) => {
  assert.equal((await postsAfter(context, Array(4).fill(500))).at(-1).do, "submit");
});

test("a record that failed goes again before the submission", async (context) => {
  const posts = await postsAfter(context, Array(3).fill(500));

  assert.deepEqual(posts.slice(3), [posts[0], { do: "submit" }]);
});

test("Submit waits for a command that was entered before it", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const events = [];
  mock.method(globalThis, "fetch", async () => events.push("submit") && Response.json(STATE));
  const attempt = new Attempt("/1", STATE, { failed() {} });

  attempt.inputs.add(() => new Promise(setImmediate).then(() => events.push("command")));
  await attempt.act("submit");

  assert.deepEqual(events, ["command", "submit"]);
});

test("a survival challenge names its weak spot only after a first try", ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const checks = [{ passed: false, found: "The only pay pod", failure: "node" }];
  const open = (hasCommands) => new Attempt("/1", { ...STATE, checks, number: 1, tasks: [{ has_commands: hasCommands }] }, {});
  const attempt = open(false);

  assert.equal(attempt.checks[0].found, null);
  attempt.checkSoon();
  assert.deepEqual(attempt.checks, checks);
  assert.deepEqual(open(true).checks, checks);
});
