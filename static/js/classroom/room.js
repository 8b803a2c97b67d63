// The connection to a class. Its state comes whole whenever something of it changes, so that nothing that
// is lost can matter. What this screen does is sent until it is answered, always under the same name.

import { wallTime } from "../core/clock.ts";
import { Socket } from "../core/socket.ts";

/** Who is not heard of for twelve seconds counts as gone (classroom/limits.py). */
const HERE_EVERY_MS = 4_000;
/** Why something was refused is read. */
const REFUSED_KEPT_MS = 6_000;
const EMPTY_MIRROR = { view: "", overlay: null, selection: null, highlight: null, panel: "", terminal: [], typing: "", prompt: "", editor: null, browser: null };

export class Room {
  /**
   * @param {{ws: string, state?: any}} data as the server wrote it into the page
   * @param {() => void} changed
   */
  constructor({ ws, state = null }, changed) {
    this.changed = changed;
    this.state = state;
    this.you = null;
    /** What the instructor is doing in the shared lab. Each change makes a new object. */
    this.mirror = EMPTY_MIRROR;
    /** Functions to call after each message from the server. */
    this.listeners = new Set();
    /** The wall's, by member. */
    this.rows = new Map();
    this.refused = null;
    /** "connecting", "open", "lost" or "gone". */
    this.connection = "connecting";
    this.behind = state ? state.now - Date.now() / 1000 : 0;
    /** Where the class was when it was last told to go on, and did. */
    this.left = 0;
    this.socket = new Socket({
      path: () => ws,
      onMessage: (message) => this.take(message),
      onConnection: (connection) => {
        this.connection = connection;
        changed();
      },
      onPulse: () => performance.now() - this.socket.sentAt > HERE_EVERY_MS && this.socket.send({ do: "here" }),
    });
    if (state?.ended) this.socket.stop();
  }

  /** Return the server's time in seconds. The caller is redrawn at the next tick. */
  now() {
    return wallTime() / 1000 + this.behind;
  }

  take(message) {
    if (message.now) this.behind = message.now - Date.now() / 1000;
    if (message.t === "state") {
      this.state = message;
      this.socket.markSynced();
      if (message.ended) this.socket.stop();
    } else if (message.t === "you") this.you = message;
    else if (message.t === "mirror") this.mirror = { ...this.mirror, ...message };
    else if (message.t === "rows") this.takeRows(message);
    else if (message.t === "refused" && this.socket.isActive) this.refuse(message.reason);
    else if (message.t !== "done" && message.t !== "gone") return;
    for (const listener of this.listeners) listener();
    this.changed();
  }

  takeRows({ all, rows, gone }) {
    if (all) this.rows.clear();
    for (const row of rows) this.rows.set(row.id, row);
    for (const id of gone) this.rows.delete(id);
  }

  /** Show for a while why something was not done. */
  refuse(reason, text = "") {
    this.refused = { reason, text };
    clearTimeout(this.refusalTimer);
    this.refusalTimer = setTimeout(() => {
      this.refused = null;
      this.changed();
    }, REFUSED_KEPT_MS);
    this.changed();
  }

  /** Do something; the promise tells whether it was done. */
  act(what, fields = {}) {
    this.refused = null;
    const answered = this.send(what, fields);
    this.changed();
    return answered;
  }

  /** Like `act`, for messages that nobody pressed a button for: an earlier error stays on screen. */
  async send(what, fields) {
    return (await this.socket.request({ do: what, ...fields })).t === "done";
  }

  /** Go on, as this screen shows the class: what was pressed for something else is refused. */
  async next() {
    const { n } = this.state;
    if (this.isAsked("next") || !(await this.act("next", { n }))) return false;
    this.left = n;
    return true;
  }

  /** Go to a cue that was there before. */
  go(cue) {
    return this.act("go", { n: this.state.n, cue });
  }

  /** Go on where the class was before it went back. */
  goOn() {
    return this.act("return", { n: this.state.n });
  }

  /** Whether something was asked, and is not seen yet. */
  isAsked(what) {
    const pending = this.socket.pending.filter((message) => message.do === what);
    if (what !== "next") return pending.length > 0;
    // The next step can arrive before the response to the press that led to it.
    return this.left === this.state.n || pending.some(({ n }) => n === this.state.n);
  }
}

/** Return the secret of a lab's link. The class replaces it when someone loses access. */
export const secretOf = (lab) => lab?.page.split("?k=")[1];
