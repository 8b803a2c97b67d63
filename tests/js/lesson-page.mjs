// A lesson's real player, tools, shell and socket, on a fake clock, with a slow network and a model of the server.

import assert from "node:assert/strict";
import { registerHooks } from "node:module";

import { fakeBrowser } from "./fake-browser.mjs";
import { load } from "./without-views.mjs";

registerHooks({ load });
Object.assign(globalThis, {
  matchMedia: () => ({ matches: false }),
  requestAnimationFrame: (draw) => setTimeout(draw, 16),
  cancelAnimationFrame: (frame) => clearTimeout(frame),
  IntersectionObserver: class { observe() {} },
  reportError: (error) => queueMicrotask(() => assert.ifError(error)),
});
const { flush, keepDrawn } = await import("../../static/js/core/draw.ts");
const { Player } = await import("../../static/js/pages/lesson/player.ts");
const { Run } = await import("../../static/js/pages/lesson/run.ts");
await import("../../static/js/pages/lesson/coach/message.ts");

const control = (name, kind, ...run) => [name, { name, kind, label: name, has_items: false, run, options: [] }];
export const CONTROLS = Object.fromEntries([
  control("button", "button", "kubectl run {item}"),
  control("slider", "slider", "kubectl run {value}"),
  control("cable", "switch", "cut {item}-a", "cut {item}-b"),
  control("drain", "button", "kubectl drain {item}"),
  control("delete", "tap", "kubectl delete {item}"),
]);
export const TEMPLATE = "kubectl run ___";
const STEPS = Array.from({ length: 50 }, (_, n) => ({ id: `step-${n}`, do: { control: "terminal", draft: TEMPLATE }, after: {} }));
const WRITE_MS = 400;

/** `effects` lists the last word of each command when it takes effect, and the `name` of each action. */
class Server {
  effects = [];
  canceled = [];
  /** The terminal lines that the page has asked about. */
  lines = [];
  lab = 0;
  position = 0;
  isPaused = false;
  #sessions = new Map();
  #lastAction = "";
  #came = {};
  #seq = 0;

  get state() {
    const [step, phase] = [STEPS[this.position >> 1].id, this.position % 2 ? "after" : "do"];
    const lab = { id: `lab-${this.lab}`, ws: `/ws/${this.lab}?` };
    const empty = { answers: {}, hints: {}, marks: {}, values: {}, files: {}, stop: "", challenge: null };
    return { ...empty, lesson: "a", at: `${step}/${phase}`, step, phase, lab, controls: Object.values(CONTROLS), can_undo: true };
  }

  snapshot() {
    const watch = { id: `a/${this.state.at}`, came: this.#came };
    return { t: "snapshot", epoch: 1, seq: ++this.#seq, at: 0, state: {}, pace: { paused: this.isPaused, running_at: 0 }, watch };
  }

  reachGoal() {
    if (this.state.phase === "do") this.#came = { goal: { at: 0 } };
  }

  act({ do: action, at, action_id: id, name }) {
    if (id === this.#lastAction || at !== this.state.at) return this.state;
    this.#lastAction = id;
    if (name) this.effects.push(name);
    if (action === "undo") [this.lab, this.#came] = [this.lab + 1, {}];
    if (action === "next" && (this.state.phase === "after" || this.#came.goal)) [this.position, this.#came] = [this.position + 1, {}];
    return this.state;
  }

  respond(message, lab) {
    const { id, ask } = message;
    const body = ask && this.#answer(message);
    if (ask) return body ? { t: "answer", id, body } : { t: "refused", id, reason: { key: "only-looking" } };
    if (message.pace) this.isPaused = message.pace.paused;
    if (message.do && !this.#sessions.has(id)) this.#apply(message, lab);
    return { t: "applied", id };
  }

  #answer({ ask, line, session }) {
    if (ask === "session" && this.isPaused) return { lines: [], blocked: true, started: 0, waiting: { key: "waiting-for-answer" } };
    if (ask === "session") return { ...this.#sessions.get(session), lines: [], next: 0, exit_code: 0 };
    if (ask === "yaml") return { text: "replicas: 1", version: "1", applies: true };
    if (ask !== "line") return null;
    this.lines.push(line);
    if (line.includes("<<EOF") && !line.endsWith("\nEOF")) return { more: "line", delimiter: "EOF" };
    if (line.split("'").length === 2) return { more: "'", delimiter: "" };
    const argv = line.split(" ");
    return argv[0] === "cut" ? { orders: [{ do: "cut", argv }] } : { argv, waits: argv[0] === "kubectl" };
  }

  #apply({ id, do: verb, text, argv = [text], session: canceled }, lab) {
    const session = { name: argv.at(-1), done: false, blocked: argv[1] === "drain" };
    this.#sessions.set(id, session);
    const takeEffect = () => {
      session.done = !session.blocked;
      // A command that reaches an earlier lab is lost.
      if (lab === this.lab) this.effects.push(session.name);
    };
    if (canceled) this.canceled.push(Object.assign(this.#sessions.get(canceled), { done: true }).name);
    else if (verb === "kubectl" && !session.blocked) setTimeout(takeEffect, WRITE_MS);
    else takeEffect();
  }
}

/** Return a function that delivers messages late, but in order. */
function channel(delayMs) {
  const waiting = [];
  return (deliver) => {
    waiting.push(deliver);
    setTimeout(() => waiting.shift()(), delayMs());
  };
}

function connectSockets(server, delayMs) {
  globalThis.WebSocket = class extends globalThis.WebSocket {
    #up = channel(delayMs);
    #down = channel(delayMs);
    #lab = Number(this.url.match(/ws\/(\d+)/)[1]);
    #frames = setInterval(() => this.#lab === server.lab && this.#deliver(server.snapshot()), 2_000);

    send(text) {
      const message = JSON.parse(text);
      if (message.id) this.#up(() => this.readyState === 1 && this.#deliver(server.respond(message, this.#lab)));
    }

    close() {
      this.readyState = 3;
      clearInterval(this.#frames);
    }

    #deliver(message) {
      this.#down(() => this.readyState === 1 && this.receive(message));
    }
  };
}

/** `delayMs` gives each message's delay, and `isLost` says whether the response to a request is lost. */
export async function openLesson(context, { delayMs = () => 700, isLost = () => false } = {}) {
  const [browser, server, notices] = [fakeBrowser(context), new Server(), []];
  Object.assign(globalThis.document, {
    querySelector: () => ({ value: "token" }),
    createElement: () => Object.assign(new EventTarget(), { toggleAttribute() {} }),
    getElementById: () => Object.defineProperty({}, "textContent", { set(text) { if (text) notices.push(text); } }),
  });
  connectSockets(server, delayMs);
  const travel = () => new Promise((resolve) => { setTimeout(resolve, delayMs()); });

  context.mock.method(globalThis, "fetch", async (url, { body }) => {
    await travel();
    const state = server.act(JSON.parse(body));
    await travel();
    if (isLost()) throw new TypeError("no network");
    return Response.json(state);
  });

  async function wait(ms) {
    for (let left = ms; left > 0; left -= 50) {
      await new Promise(setImmediate);
      browser.advance(50);
    }
  }

  const player = new Player(new Run({ steps: STEPS }, server.state));
  keepDrawn(() => player.prepare());
  flush();
  const terminal = await player.dock.loadTerminal();
  const { handlers } = terminal.screen;
  return {
    player, server, terminal, notices, wait,
    disconnect: () => browser.emit("offline"),
    type: (text) => handlers.edit(text, text.length),
    interrupt: () => handlers.press({ name: "interrupt" }),
    use: (name, item, value) => void player.controls.choose(CONTROLS[name], item, value),
    async settle() {
      for (let seconds = 0; player.inputs.pending || player.isAsking; seconds += 1) {
        assert.ok(seconds < 1_000, `the page stays busy after ${server.effects.at(-1)}`);
        await wait(1_000);
      }
    },
  };
}
