// What was asked of a lab and is not answered yet: each has an id of its own, and a promise.

import { MESSAGE_BYTES_MAX } from "./socket.js";

export class Requests {
  /** @param {{send: (message: any) => void}} socket */
  constructor(socket) {
    this.socket = socket;
    this.waiting = new Map();
  }

  /**
   * Send something that will be answered. What the server would not take in is refused here.
   * @returns {[string, Promise<any>]} its id and its answer
   */
  send(message) {
    const id = identity();
    const size = new TextEncoder().encode(JSON.stringify(message)).length;
    if (size > MESSAGE_BYTES_MAX) {
      const params = { size_bytes: size, limit_bytes: MESSAGE_BYTES_MAX };
      return [id, Promise.reject({ reason: { key: "message-too-large", params } })];
    }
    const answered = new Promise((resolve, reject) => this.waiting.set(id, { resolve, reject }));
    this.socket.send({ ...message, id });
    return [id, answered];
  }

  /** Give an answer to the question that waits for it. */
  settle(message) {
    const waiting = this.waiting.get(message.id);
    if (!waiting || message.t === "journaled" || message.t === "looking") return;
    this.waiting.delete(message.id);
    if (message.t === "refused") waiting.reject({ reason: message.reason });
    else if (message.t === "moment") waiting.resolve(message);
    else waiting.resolve(message.t === "answer" ? message.body : message.id);
  }
}

/** Return a name that no other message has. */
export function identity() {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
