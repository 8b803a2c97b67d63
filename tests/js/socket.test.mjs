// The socket, as a lab and a class use it.

import { effect } from "@preact/signals";
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { Room } from "../../static/js/classroom/room.ts";
import { press } from "../../static/js/cluster/action.ts";
import { Lab } from "../../static/js/core/lab-client.ts";
import { followRestrictions } from "../../static/js/pages/task/restrictions.ts";
import { fakeBrowser } from "./fake-browser.mjs";

const snapshot = (epoch, seq) => ({ t: "snapshot", epoch, seq, at: seq, state: {} });
const delta = (seq) => ({ t: "delta", epoch: 1, base: seq - 1, seq, at: seq, d: [["pod", "web", null, { seq }]] });
const reasonOf = (request) => request.then(() => assert.fail("The request succeeded."), ({ reason }) => reason.key);
const copies = (socket, field) => socket.sent.filter((message) => field in message).length;

function openLab(context) {
  const browser = fakeBrowser(context);
  const lab = new Lab("/ws?k=x", { moved() {} });
  return { ...browser, lab, store: lab.store, socket: browser.sockets[0] };
}

function openRoom(context) {
  const browser = fakeBrowser(context);
  const room = new Room({ ws: "/ws/class/1", state: { n: 4, now: 0 } });
  return { ...browser, room, socket: browser.sockets[0] };
}

test("deltas wait for the compressed snapshot before them", async (context) => {
  const { store, socket } = openLab(context);

  socket.onmessage({ data: new Uint8Array(deflateSync(JSON.stringify(snapshot(1, 4)))) });
  socket.receive(delta(5));
  socket.receive(delta(6));
  await new Promise((resolve) => effect(() => void (store.frames === 3 && resolve())));

  assert.equal(store.table("pod").web.seq, 6);
  assert.equal(copies(socket, "resync"), 0);
});

test("a task's page follows a protection, and only polls if it has changed", (context) => {
  const { sockets } = fakeBrowser(context);
  const attempt = { state: { mode: "practice" }, hasCheckLimit: false, poll: context.mock.fn() };
  const { store } = new Lab("/ws?k=x", {
    moved() {},
    restricted: (restrictions) => followRestrictions(store, attempt, { is_assigned: false }, restrictions),
  });
  const drawn = [];
  effect(() => void drawn.push([store.isProtected, store.isTerminalOnly, store.isGraded]));

  for (const is_protected of [false, true, true, false])
    sockets[0].receive({ t: "restrictions", is_protected, is_terminal_only: false });

  assert.deepEqual(drawn, [Array(3).fill(false), Array(3).fill(true), Array(3).fill(false)]);
  assert.equal(attempt.poll.mock.callCount(), 2);
});

test("a gap between frames leads to one request for a snapshot", (context) => {
  const { store, socket } = openLab(context);

  for (const frame of [snapshot(1, 4), delta(6), delta(7)]) socket.receive(frame);

  assert.deepEqual([copies(socket, "resync"), store.table("pod")], [1, {}]);
});

test("a page that reconnects says which frame it has", (context) => {
  const { socket, sockets, advance } = openLab(context);
  socket.receive(snapshot(3, 9));

  socket.onclose({ code: 1006 });
  advance(250);

  assert.match(sockets[1].url, /k=x&epoch=3&seq=9$/);
});

test("a connection that neither opens nor fails is replaced once", (context) => {
  const { store, socket, sockets, advance } = openLab(context);
  socket.readyState = WebSocket.CONNECTING;

  advance(10_000);
  assert.equal(store.connection, "connecting");
  advance(5_000);

  assert.deepEqual([store.connection, socket.onclose, sockets.length], ["lost", null, 2]);
});

for (const [how, end] of [["message", (socket) => socket.receive({ t: "gone" })], ["close code", (socket) => socket.onclose({ code: 4404 })]]) {
  test(`after a ${how} says that the lab is gone, every request is refused and nothing reconnects`, async (context) => {
    const { lab, store, socket, sockets, advance, emit } = openLab(context);
    const before = reasonOf(lab.ask({ ask: "history" }));

    end(socket);
    socket.onclose({ code: 1006 });
    const after = reasonOf(lab.ask({ ask: "history" }));
    emit("online");
    advance(60_000);

    assert.deepEqual([await before, await after, store.connection, sockets.length], ["lab-gone", "lab-gone", "gone", 1]);
  });
}

test("a paused lab's heartbeat resets the backoff", (context) => {
  const { socket, sockets, advance } = openLab(context);
  socket.receive(snapshot(3, 9));
  for (let loss = 0; loss < 9; loss += 1) {
    sockets.at(-1).onclose({ code: 1006 });
    advance(5_000);
  }

  sockets.at(-1).receive({ t: "heartbeat", epoch: 3, seq: 9 });
  sockets.at(-1).onclose({ code: 1006 });
  advance(250);

  assert.equal(sockets.length, 11);
});

const tooFrequent = (id) => ({ t: "refused", id, reason: { key: "too-frequent", params: {} } });

test("a request that hits the rate limit is sent again, ahead of later requests", async (context) => {
  const { lab, socket, advance } = openLab(context);
  const first = lab.order({ do: "add-worker" }, "first");

  socket.receive(tooFrequent("first"));
  lab.order({ do: "add-worker" }, "second");
  advance(250);
  socket.receive({ t: "applied", id: "first" });
  lab.order({ do: "add-worker" }, "third");

  assert.deepEqual(socket.sent.map(({ id }) => id), ["first", "first", "second", "third"]);
  assert.equal(await first, "first");
});

test("a request that hits the rate limit ten times is refused", async (context) => {
  const { lab, socket, advance } = openLab(context);
  const reason = reasonOf(lab.order({ restart: true }, "restart"));

  for (let refusal = 0; refusal < 10; refusal += 1) {
    socket.receive(tooFrequent("restart"));
    advance(250);
  }

  assert.deepEqual([await reason, socket.sent.length], ["too-frequent", 10]);
});

test("a request without a response is sent ten times under one id, and then refused", async (context) => {
  const { lab, socket, advance } = openLab(context);
  const reason = reasonOf(lab.order({ do: "add-worker" }, "add"));

  for (let second = 0; second < 60; second += 1) {
    socket.receive({ t: "heartbeat", epoch: -1 });
    advance(1_000);
  }

  assert.deepEqual(socket.sent, Array(10).fill({ do: "add-worker", id: "add" }));
  assert.equal(await reason, "out-of-reach");
});

for (const [verb, count] of [["add-worker", 2], ["power-off", 1]]) {
  test(`pressing ${verb} again before its response queues ${count} in all`, (context) => {
    const { lab, store, advance } = openLab(context);
    const click = () => press(store, { command: lab.press.bind(lab) }, { place: "a", body: { do: verb } }).onclick({ detail: 1 });

    click();
    advance(1_000);
    click();

    assert.equal(lab.inputs.pending, count);
  });
}

test("a request that's too large is refused without being sent", async (context) => {
  const { lab, socket } = openLab(context);

  assert.equal(await reasonOf(lab.order({ do: "apply", text: "x".repeat(600_000) })), "message-too-large");
  assert.deepEqual(socket.sent, []);
});

test("a command that the lab holds back is neither resent nor given up", async (context) => {
  const { lab, socket, advance } = openLab(context);
  const applied = lab.order({ do: "power-off", node: "worker-3" }, "off");

  for (let second = 0; second < 120; second += 2) {
    socket.receive({ t: "held", ids: ["off"], reason: { key: "database-away", params: {} } });
    advance(2_000);
  }
  socket.receive({ t: "applied", id: "off", at: 5 });

  assert.deepEqual([await applied, copies(socket, "do")], ["off", 1]);
});

test("a request to a busy lab is rarely resent and never given up", (context) => {
  const { lab, socket, advance } = openLab(context);
  lab.ask({ ask: "line", line: "slow" });

  for (let second = 0; second < 600; second += 1) {
    socket.receive({ t: "busy" });
    advance(1_000);
  }
  assert.equal(copies(socket, "ask"), 21);
  advance(3_000);

  assert.equal(copies(socket, "ask"), 22);
});

test("the blue button stays pressed until the class has moved on", async (context) => {
  const { room, socket } = openRoom(context);
  const pressed = room.next();

  socket.receive({ t: "done", id: socket.sent[0].id });
  assert.equal(await pressed, true);
  assert.equal(room.isPending("next"), true);
  assert.equal(await room.next(), false);
  assert.equal(socket.sent.length, 1);

  socket.receive({ t: "state", n: 5 });
  assert.equal(room.isPending("next"), false);
});

test("the blue button works as soon as the class has moved on, even if the last press has no response yet", async (context) => {
  const { room, socket } = openRoom(context);
  const first = room.next();
  room.next();
  socket.receive({ t: "state", n: 5 });

  room.next();
  socket.receive({ t: "done", id: socket.sent[0].id });
  await first;

  assert.deepEqual(socket.sent.map(({ n }) => n), [4, 5]);
});

test("input after a class's rewind waits for the new lab", async (context) => {
  const { room, socket } = openRoom(context);
  room.act("revisit", { time: 1 });
  const labOfNextInput = room.inputs.add(() => room.state.lab?.id);

  socket.receive({ t: "done", id: socket.sent[0].id });
  await new Promise(setImmediate);
  socket.receive({ t: "state", lab: { id: "fork" } });

  assert.equal(await labOfNextInput, "fork");
});

test("going offline is noticed immediately, and the next connection resends what had no response", (context) => {
  const { room, socket, sockets, emit } = openRoom(context);
  room.act("hand", { up: true, text: "Why?" });

  emit("offline");
  assert.equal(room.connection, "lost");
  emit("online");
  sockets[1].onopen();

  assert.deepEqual(sockets[1].sent, socket.sent);
});

test("a quiet member of a class reports that they're here until the class ends", (context) => {
  const { socket, advance } = openRoom(context);

  advance(5_000);
  socket.receive({ t: "state", ended: true });
  advance(60_000);

  assert.deepEqual(socket.sent, [{ do: "here" }]);
});

/** Rewind a lab whose host accepts each request, and let some seconds pass without a result. */
function rewindSlowly(context, seconds) {
  const { store, socket, advance } = openLab(context);
  const done = store.past.look(1_000);
  const [{ id }] = socket.sent;
  for (let second = 0, accepted = 0; second < seconds; second++) {
    socket.receive(accepted < copies(socket, "at") ? { t: "looking", id } : { t: "heartbeat" });
    accepted = copies(socket, "at");
    advance(1_000);
  }
  return { store, socket, id, done };
}

test("a slow rewind is sent again, and still arrives", async (context) => {
  const { store, socket, id, done } = rewindSlowly(context, 20);
  socket.receive({ t: "moment", id, at: 1_000, state: {} });
  await done;

  assert.ok(copies(socket, "at") > 1);
  assert.equal(store.past.moment.at, 1_000);
});

test("a rewind that never arrives says why, and returns to the present", async (context) => {
  const { store, done } = rewindSlowly(context, 60);

  assert.deepEqual([await reasonOf(done), store.isPast], ["rewind-timed-out", false]);
});
