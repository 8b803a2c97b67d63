// The connection to a lab: counts frames, resumes after a loss, resends what was not confirmed.
//
// A gap in the numbers, another epoch, or too long a queue in a hidden tab ends in one request for
// a snapshot. Large snapshots come compressed, and what follows waits until they are read. Commands keep their id, so the same one sent twice is applied once.

import { apply } from "../state/fold.js";
import { pauseBefore } from "./again.js";

/** As in clusterlab/labs/limits.py: beyond four megabytes there is no answer, and the socket closes. */
export const MESSAGE_BYTES_MAX = 600_000;
const ACK_EVERY_FRAMES = 10;
const ACK_EVERY_MS = 1_000;
const SILENCE_MS_MAX = 12_000;
/** A server that neither takes a connection nor refuses it would hold the page for minutes. */
const CONNECTING_MS_MAX = 10_000;
/** What is not confirmed is sent again under its id, and applied once: its host may have died. */
const AGAIN_MS = 3_000;
const TRIES_MAX = 10;
/** A busy lab almost certainly has the request already, so it's resent only rarely. */
const AGAIN_WHILE_BUSY_MS = 30_000;

/**
 * @typedef {object} Handlers
 * @property {(frame: any, tables: any) => void} frame a frame was folded
 * @property {(state: "connecting"|"open"|"lost"|"gone") => void} connection
 * @property {(to: string) => void} moved the lab was started over, and has another address
 * @property {(message: any) => void} message everything that is no frame
 */

export class LabSocket {
  /**
   * @param {string} address path with query
   * @param {Handlers} handlers
   */
  constructor(address, handlers) {
    const scheme = location.protocol === "https:" ? "wss:" : "ws:";
    this.url = `${scheme}//${location.host}${address}`;
    this.handlers = handlers;
    this.tables = {};
    this.epoch = -1;
    this.seq = -1;
    this.known = false;
    this.attempt = 0;
    this.unconfirmed = new Map();
    this.acked = 0;
    this.heardAt = 0;
    this.busyUntil = 0;
    this.connect();
    setInterval(() => this.pulse(), ACK_EVERY_MS);
    addEventListener("online", () => this.retry());
    document.addEventListener("visibilitychange", () => document.hidden || this.retry());
  }

  connect() {
    clearTimeout(this.timer);
    this.timer = 0;
    // After a loss it stays lost until something of the lab comes.
    if (!this.attempt) this.handlers.connection("connecting");
    const known = this.known ? `&epoch=${this.epoch}&seq=${this.seq}` : "";
    const socket = new WebSocket(this.url + known);
    socket.binaryType = "arraybuffer";
    this.socket = socket;
    this.heardAt = performance.now();
    socket.onopen = () => {
      this.again(performance.now(), 0);
    };
    this.queue = null;
    socket.onmessage = (event) => this.receive(socket, event.data);
    socket.onclose = (event) => this.closed(socket, event.code);
  }

  closed(socket, code) {
    if (socket !== this.socket || this.isOver) return;
    if (code === 4404) {
      this.giveUp();
      return;
    }
    this.handlers.connection("lost");
    this.timer = setTimeout(() => this.connect(), pauseBefore(this.attempt++));
  }

  retry() {
    if (this.timer) this.connect();
  }

  /** Leave a connection that would not end by itself for minutes, and make another one later. */
  drop() {
    const { socket } = this;
    // It may still say that it is closed, when the next one is under way.
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
    this.closed(socket, 0);
  }

  /** The page goes on with another lab: hear no more of this one. */
  leave() {
    this.isOver = true;
    clearTimeout(this.timer);
    this.timer = 0;
    this.socket.onmessage = null;
    this.socket.close();
  }

  /** There is no such lab any more: try nothing again, and refuse what waits for an answer. */
  giveUp() {
    this.isOver = true;
    this.handlers.connection("gone");
    for (const id of this.unconfirmed.keys()) this.refuse(id, "lab-gone");
  }

  refuse(id, key) {
    this.unconfirmed.delete(id);
    this.handlers.message({ t: "refused", id, reason: { key, params: {} } });
  }

  /** The page shows the lab as it is: what is lost from here on is another loss. */
  caughtUp() {
    this.attempt = 0;
    this.handlers.connection("open");
  }

  /** Take what came in, in the order in which it came, though inflating takes a moment. */
  receive(socket, content) {
    if (socket !== this.socket) return;
    this.heardAt = performance.now();
    if (typeof content === "string" && !this.queue) {
      this.take(content);
      return;
    }
    const before = this.queue ?? Promise.resolve();
    const turn = before
      .then(() => (typeof content === "string" ? content : inflate(content)))
      .then((text) => socket === this.socket && this.take(text))
      .catch(() => this.resync())
      .finally(() => {
        if (this.queue === turn) this.queue = null;
      });
    this.queue = turn;
  }

  take(text) {
    const message = JSON.parse(text);
    if (message.t === "snapshot") this.snapshot(message);
    else if (message.t === "delta") this.delta(message);
    else if (message.t === "heartbeat") this.heartbeat(message);
    else this.other(message);
  }

  snapshot(frame) {
    this.tables = frame.state;
    this.epoch = frame.epoch;
    this.seq = this.acked = frame.seq;
    this.known = true;
    this.push({ ack: frame.seq });
    this.caughtUp();
    this.handlers.frame(frame, this.tables);
  }

  delta(frame) {
    if (!this.known || (frame.epoch === this.epoch && frame.seq <= this.seq)) return;
    if (frame.epoch !== this.epoch || frame.base !== this.seq) {
      this.resync();
      return;
    }
    this.tables = apply(this.tables, frame.d);
    this.seq = frame.seq;
    if (this.seq - this.acked >= ACK_EVERY_FRAMES) this.acknowledge();
    this.caughtUp();
    this.handlers.frame(frame, this.tables);
  }

  heartbeat(message) {
    if (!this.known || message.epoch < 0) return;
    if (message.epoch !== this.epoch || message.seq !== this.seq) this.resync();
    else {
      this.caughtUp();
      this.acknowledge();
    }
  }

  other(message) {
    if (message.t === "gone") {
      this.giveUp();
      return;
    }
    if (message.t === "moved") {
      this.isOver = true;
      this.handlers.moved(message.to);
      return;
    }
    if (message.t === "busy") {
      this.busyUntil = performance.now() + AGAIN_MS;
      for (const each of this.unconfirmed.values()) each.tries = 1;
      return;
    }
    if (message.t === "held") this.wait(message.ids);
    if (["applied", "refused", "answer", "looking", "moment"].includes(message.t)) {
      this.unconfirmed.delete(message.id);
    }
    this.handlers.message(message);
  }

  /** Send a command, a question or a wish about the pace; keep it until it is confirmed. */
  send(message) {
    this.unconfirmed.set(message.id, { message, sentAt: performance.now(), tries: 1 });
    // The page notes what it asked when this returns, and the answer after that.
    if (this.isOver) queueMicrotask(() => this.refuse(message.id, "lab-gone"));
    else this.push(message);
  }

  /** The lab has these commands and says why they wait: they are neither sent again nor given up. */
  wait(ids) {
    for (const id of ids) {
      const each = this.unconfirmed.get(id);
      if (each) Object.assign(each, { sentAt: performance.now(), tries: 1 });
    }
  }

  /** Return how many commands and wishes wait for the connection. */
  held() {
    if (this.socket.readyState === WebSocket.OPEN && this.known) return 0;
    return [...this.unconfirmed.values()].filter(({ message }) => message.do || message.pace).length;
  }

  again(now, after) {
    for (const [id, each] of this.unconfirmed) {
      if (now - each.sentAt < after || this.socket.readyState !== WebSocket.OPEN) continue;
      each.sentAt = now;
      each.tries += 1;
      if (each.tries > TRIES_MAX) this.refuse(id, "out-of-reach");
      else this.push(each.message);
    }
  }

  push(message) {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(message));
  }

  acknowledge() {
    this.acked = this.seq;
    this.push({ ack: this.seq });
  }

  resync() {
    const now = performance.now();
    if (now - (this.resyncedAt ?? -Infinity) < 1000) return;
    this.resyncedAt = now;
    this.push({ resync: true });
  }

  pulse() {
    if (this.known && this.seq !== this.acked) this.acknowledge();
    this.again(performance.now(), performance.now() < this.busyUntil ? AGAIN_WHILE_BUSY_MS : AGAIN_MS);
    const isConnecting = this.socket.readyState === WebSocket.CONNECTING;
    const silence = performance.now() - this.heardAt;
    const isWaiting = this.timer || this.isOver;
    if (!isWaiting && silence > (isConnecting ? CONNECTING_MS_MAX : SILENCE_MS_MAX)) this.drop();
  }
}

async function inflate(content) {
  const stream = new Blob([content]).stream().pipeThrough(new DecompressionStream("deflate"));
  return new Response(stream).text();
}
