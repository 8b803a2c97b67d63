// The socket: what comes in is taken in order, also when a snapshot has to be inflated first.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";

const sockets = [];

class FakeWebSocket {
  static CONNECTING = 0;
  static OPEN = 1;
  constructor(url) {
    this.url = url;
    this.readyState = 1;
    this.sent = [];
    sockets.push(this);
  }
  send(text) {
    this.sent.push(JSON.parse(text));
  }
  close() {}
}

globalThis.WebSocket = FakeWebSocket;
globalThis.location = { protocol: "http:", host: "lab" };
globalThis.document = { addEventListener() {}, hidden: false };
globalThis.addEventListener = () => {};
globalThis.setInterval = () => 0;
const { LabSocket } = await import("../../static/js/net/socket.js");

const delta = (seq, value) =>
  JSON.stringify({
    t: "delta", epoch: 1, base: seq - 1, seq, at: seq, messages: [],
    d: [["pod", "web", null, { value }]],
  });

test("deltas wait for the compressed snapshot before them", async () => {
  const frames = [];
  const lab = new LabSocket("/ws", {
    frame: (frame) => frames.push(frame.seq), connection() {}, message() {},
  });
  const socket = sockets.at(-1);
  const snapshot = deflateSync(JSON.stringify({ t: "snapshot", epoch: 1, seq: 4, at: 4, state: {} }));

  socket.onmessage({ data: new Uint8Array(snapshot) });
  socket.onmessage({ data: delta(5, 1) });
  socket.onmessage({ data: delta(6, 2) });
  while (lab.queue) await lab.queue;
  socket.onmessage({ data: delta(7, 3) });

  assert.deepEqual(frames, [4, 5, 6, 7]);
  assert.equal(lab.tables.pod.web.value, 3);
  assert.ok(!socket.sent.some((message) => message.resync));
});

test("a page that comes back says where it was", () => {
  const lab = new LabSocket("/ws?k=x", { frame() {}, connection() {}, message() {} });
  lab.snapshot({ t: "snapshot", epoch: 3, seq: 9, at: 0, state: {} });

  lab.connect();

  assert.match(sockets.at(-1).url, /k=x&epoch=3&seq=9$/);
});

/** A socket of which everything is noted, on a clock that the test moves. */
function watched(mock) {
  mock.timers.enable({ apis: ["setTimeout"] });
  const told = { states: [], messages: [], now: 0 };
  mock.method(performance, "now", () => told.now);
  told.lab = new LabSocket("/ws", {
    frame() {},
    connection: (state) => told.states.push(state),
    message: (message) => told.messages.push(message),
  });
  return told;
}

test("a connection that neither opens nor fails is given up, and one other is made", ({ mock }) => {
  const told = watched(mock);
  const first = sockets.at(-1);
  first.readyState = FakeWebSocket.CONNECTING;
  const before = sockets.length;

  told.now = 9_000;
  told.lab.pulse();
  const patient = told.states.at(-1);
  told.now = 10_500;
  told.lab.pulse();
  told.lab.pulse();
  first.onclose?.({ code: 1006 });
  mock.timers.tick(60_000);

  assert.equal(patient, "connecting");
  assert.equal(told.states.at(-1), "lost");
  assert.equal(sockets.length, before + 1);
});

for (const [way, end] of [
  ["by a message", (socket) => socket.onmessage({ data: '{"t": "gone"}' })],
  ["by the code", () => {}],
]) {
  test(`a lab that is gone, told ${way}, is not asked for again, and every question is answered`, async ({ mock }) => {
    const told = watched(mock);
    const socket = sockets.at(-1);
    const before = sockets.length;
    told.lab.send({ ask: "history", id: "before" });

    end(socket);
    socket.onclose({ code: way === "by the code" ? 4404 : 1006 });
    told.lab.send({ ask: "history", id: "after" });
    const atOnce = told.messages.length;
    await Promise.resolve();
    told.now = 60_000;
    told.lab.pulse();
    told.lab.retry();
    mock.timers.tick(60_000);

    assert.equal(atOnce, 1);
    assert.deepEqual(told.messages.map(({ id, reason }) => [id, reason.key]), [["before", "lab-gone"], ["after", "lab-gone"]]);
    assert.equal(told.states.at(-1), "gone");
    assert.equal(sockets.length, before);
  });
}

test("waits are short again once the lab was seen, though it stands still", ({ mock }) => {
  const told = watched(mock);
  told.lab.snapshot({ t: "snapshot", epoch: 3, seq: 9, at: 0, state: {} });
  for (let loss = 0; loss < 9; loss += 1) {
    sockets.at(-1).onclose({ code: 1006 });
    mock.timers.tick(60_000);
  }

  sockets.at(-1).onmessage({ data: '{"t": "heartbeat", "epoch": 3, "seq": 9}' });
  const before = sockets.length;
  sockets.at(-1).onclose({ code: 1006 });
  mock.timers.tick(300);

  assert.equal(sockets.length, before + 1);
});

test("a command that the lab has and cannot store yet is neither given up nor sent without end", ({ mock }) => {
  const told = watched(mock);
  const socket = sockets.at(-1);
  told.lab.send({ do: "power-off", node: "worker-3", id: "off" });

  for (let second = 1; second <= 120; second += 1) {
    told.now = second * 1_000;
    if (second % 2) socket.onmessage({ data: '{"t": "held", "ids": ["off"], "reason": {"key": "database-away", "params": {}}}' });
    told.lab.pulse();
  }
  socket.onmessage({ data: '{"t": "applied", "id": "off", "at": 5}' });

  assert.equal(socket.sent.filter((message) => message.do).length, 1);
  assert.deepEqual([...new Set(told.messages.map(({ t }) => t))], ["held", "applied"]);
});

test("a request to a busy lab is rarely resent and never given up", (context) => {
  const told = watched(context.mock);
  const socket = sockets.at(-1);
  const copies = () => socket.sent.filter(({ id }) => id === "q").length;
  told.lab.send({ ask: "line", line: "slow", id: "q" });

  for (told.now = 1_000; told.now <= 600_000; told.now += 1_000) {
    socket.onmessage({ data: '{"t":"busy"}' });
    told.lab.pulse();
  }

  assert.deepEqual([copies(), told.messages, told.states], [21, [], ["connecting"]]);
  told.now += 3_000;
  told.lab.pulse();
  assert.equal(copies(), 22);
});
