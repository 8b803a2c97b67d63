// The page's HTTP client, and On call's actions on top of it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { send, waitFor } from "../../static/js/core/requests.ts";
import { Investigation } from "../../static/js/pages/on-call/investigation.ts";

const notice = {};
globalThis.document = Object.assign(new EventTarget(), {
  querySelector: () => ({ value: "token" }),
  getElementById: () => notice,
});

const failure = (status) => new Response("<h1>Error</h1>", { status, headers: { "Content-Type": "text/html" } });

/** Have `respond` play the server, and skip the pauses between tries. Return the requests. */
function serve({ mock }, respond) {
  const requests = [];
  const NOTICE_MS = 6_000;
  mock.method(globalThis, "setTimeout", (resume, ms) => ms < NOTICE_MS && resume());
  mock.method(globalThis, "fetch", async (url, options) => {
    requests.push({ ...options, json: options.body && JSON.parse(options.body) });
    // The client would retry after a failed assertion too, and the test would never end.
    if (requests.length > 1_000) {
      console.error("A request is retried forever.");
      process.exit(1);
    }
    return respond(requests.at(-1), requests.length);
  });
  return requests;
}

test("a page waits for as long as its job is queued, and learns each place", async (context) => {
  const places = Array.from({ length: 500 }, (_, index) => 499 - index);
  const responses = [...places.map((place) => Response.json({ place }, { status: 202 })), Response.json({ done: true })];
  const seen = [];
  serve(context, () => responses.shift());
  const pauses = [];
  setTimeout.mock.mockImplementation((resume, ms) => pauses.push(ms) && resume());

  assert.deepEqual(await waitFor("/result", (place) => seen.push(place)), { done: true });
  assert.deepEqual(seen, places);
  assert.ok(pauses[0] >= 3 * pauses.at(-1), "it asks less often from far back");
});

test("a POST has the CSRF token, and is sent once unless it's repeatable", async (context) => {
  const requests = serve(context, () => failure(500));

  await assert.rejects(send("/act", {}), /couldn’t finish/);

  assert.deepEqual(requests.map(({ method, headers }) => [method, headers["X-CSRFToken"]]), [["POST", "token"]]);
});

for (const [name, respond, tries, message] of [
  ["a server error", () => failure(500), 3, /couldn’t finish/],
  ["an outage that the page can't show", () => Promise.reject(new TypeError()), 3, /didn’t respond/],
  ["a body that is cut off", () => new Response('{"do'), 3, /didn’t respond/],
  ["an expired form", () => failure(403), 1, /signed in/],
  ["a refusal", () => Response.json({ error: "No more labs." }, { status: 503 }), 1, /No more labs/],
  ["a refusal in plain text", () => new Response("Only watch.", { status: 403 }), 1, /Only watch/],
]) {
  test(`${name} ends in a message for the user`, async (context) => {
    const requests = serve(context, respond);

    await assert.rejects(send("/act", {}, { isRepeatable: true }), message);

    assert.equal(requests.length, tries);
  });
}

test("a request that times out isn't waited for like an outage", async (context) => {
  let timeout;
  context.mock.method(AbortSignal, "timeout", () => (timeout = new AbortController()).signal);
  const requests = serve(context, ({ signal }) => (timeout.abort(), signal.throwIfAborted()));

  await assert.rejects(send("/act", {}, { isRepeatable: true, onOutage() {} }), /didn’t respond/);

  assert.equal(requests.length, 3);
});

test("a canceled wait stops polling", async (context) => {
  const loading = new AbortController();
  const requests = serve(context, () => Response.json({ place: 1 }, { status: 202 }));

  await assert.rejects(waitFor("/result", () => loading.abort(), loading.signal), { name: "AbortError" });

  assert.equal(requests.length, 1);
});

test("a line that the server can't store is reported, and doesn't block Answer", async (context) => {
  serve(context, ({ json }) => (json.do === "record" ? failure(500) : Response.json({ phase: "review" })));
  const investigation = new Investigation("/alert", { phase: "open" });

  assert.deepEqual(await Promise.all([investigation.act("record"), investigation.act("answer")]), [false, true]);
  assert.match(notice.textContent, /couldn’t finish/);
});

for (const [status, failures, message] of [[500, 3, /couldn’t finish/], [502, 50, /Reconnecting/]]) {
  test(`a line is stored before the answer once ${status} has passed`, async (context) => {
    const requests = serve(context, (_, count) => (count <= failures ? failure(status) : Response.json({})));
    const investigation = new Investigation("/alert", { phase: "open" });

    await Promise.all([investigation.act("record", { key: "a" }), investigation.act("answer")]);

    assert.deepEqual(requests.slice(failures).map(({ json }) => json), [{ do: "record", key: "a" }, { do: "answer" }]);
    assert.match(notice.textContent, message);
  });
}
