// The connection to a class. Its state always arrives whole, so a lost message does no harm.

import { untracked } from "@preact/signals";
import { wallTime } from "../core/clock.ts";
import { InputQueue } from "../core/input-queue.ts";
import type { Reason } from "../core/lab.ts";
import { tracked, until } from "../core/signals.ts";
import { type Connection, Socket } from "../core/socket.ts";
import { because } from "../words.js";
import type { ClassState, LabLink, Mirror, Student, You } from "./types.ts";

/** A student who is silent for twelve seconds counts as away (classroom/limits.py). */
const HEARTBEAT_MS = 4_000;
const ERROR_SHOWN_MS = 6_000;
const STAGGER_MS_PER_STUDENT = 15;
/** These depend on the shared lab, so they wait for the input that came before them. */
const LAB_ACTIONS = ["ask", "copy", "go", "jump", "next", "return", "revisit", "skip"];

export const EMPTY_MIRROR: Mirror = {
  view: "",
  overlay: null,
  selection: null,
  highlight: null,
  close_up: null,
  why: "",
  hides_forecasts: false,
  details: false,
  panel: "",
  terminal: [],
  typing: "",
  prompt: "",
  editor: null,
  browser: null,
  past: null,
  past_by: "",
};

/** The storage key that says that the class sent this tab to the student's own lab. */
export const SENT_TO_LAB_KEY = "clusterlab.led";

type ClassMessage = { now?: number } & (
  | { t: "state" | "you" | "mirror" | "done" }
  | { t: "rows"; all: boolean; rows: Student[]; gone: number[] }
  | { t: "refused"; reason: Reason }
);

/** A page that the server didn't give a state starts with null. */
export class Room<State extends ClassState | null = ClassState> {
  @tracked accessor state = null as State;
  @tracked accessor you: You | null = null;
  @tracked accessor mirror = EMPTY_MIRROR;
  @tracked accessor students: ReadonlyMap<number, Student> = new Map();
  /** Why the last action was refused, for a few seconds. */
  @tracked accessor error = "";
  @tracked accessor connection: Connection = "connecting";
  readonly inputs = new InputQueue();
  @tracked accessor #pending: { do: string; n?: number }[] = [];
  readonly address: string;
  readonly socket: Socket<ClassMessage>;
  /** The last step that this screen advanced from. */
  @tracked accessor #completedStep = -1;
  #clockOffset: number;
  #errorTimer = 0;

  constructor({ ws, state }: { ws: string; state: State }) {
    this.state = state;
    this.address = ws;
    this.#clockOffset = state ? state.now - Date.now() / 1000 : 0;
    this.socket = new Socket({
      path: () => ws,
      onMessage: (message) => this.#receive(message),
      onConnection: (connection) => (this.connection = connection),
      onPulse: () => performance.now() - this.socket.sentAt > HEARTBEAT_MS && this.socket.send({ do: "here" }),
    });
    if (state?.ended) this.socket.stop();
  }

  /** Return the server's time in seconds. The caller is redrawn at the next tick. */
  now(): number {
    return wallTime() / 1000 + this.#clockOffset;
  }

  /** Return a random delay that keeps a whole class from sending its requests in one instant. */
  staggerMs(): number {
    return Math.random() * STAGGER_MS_PER_STUDENT * (this.state?.people ?? 0);
  }

  showError(text: string): void {
    this.error = text;
    clearTimeout(this.#errorTimer);
    this.#errorTimer = setTimeout(() => (this.error = ""), ERROR_SHOWN_MS);
  }

  /** Send an action, and resolve to whether it was applied. If `fields` is a function, it's called in the action's turn. */
  async act(action: string, fields: object | (() => object | undefined) = {}): Promise<boolean> {
    const message = { do: action, ...fields };
    const rewinds = action === "revisit";
    const send = async () => {
      const lab = this.state?.lab?.id;
      const body = typeof fields === "function" ? fields() : fields;
      const isApplied = body && (await this.send(action, body));
      // The new lab arrives after the response.
      if (isApplied && rewinds) await until(() => this.state?.lab?.id !== lab);
      return isApplied;
    };
    this.error = "";
    this.#pending = [...untracked(() => this.#pending), message];
    const isApplied = await (LAB_ACTIONS.includes(action) ? this.inputs.add(send, { rewinds }) : send());
    this.#pending = this.#pending.filter((other) => other !== message);
    return Boolean(isApplied);
  }

  /** Like `act`, for messages that nobody pressed a button for: an earlier error stays on screen. */
  async send(action: string, fields: object): Promise<boolean> {
    return (await this.socket.request({ do: action, ...fields })).t === "done";
  }

  /** Advance from the step on this screen. */
  async next(): Promise<boolean> {
    const { n } = this.state!;
    if (this.isPending("next") || !(await this.act("next", { n }))) return false;
    this.#completedStep = n;
    return true;
  }

  goTo(cue: number): void {
    if (this.state?.started && cue >= 0) this.act("go", { n: this.state.n, cue });
  }

  isPending(action: string): boolean {
    const pending = this.#pending.filter((message) => message.do === action);
    if (action !== "next") return pending.length > 0;
    // The next step can arrive before the response to the press that led to it.
    return this.#completedStep === this.state?.n || pending.some(({ n }) => n === this.state?.n);
  }

  #receive(message: ClassMessage): void {
    const body: unknown = message;
    if (message.now) this.#clockOffset = message.now - Date.now() / 1000;
    switch (message.t) {
      case "state":
        this.state = body as State;
        this.socket.markSynced();
        if (this.state?.ended) this.socket.stop();
        break;
      case "you":
        this.you = body as You;
        break;
      case "mirror":
        this.mirror = { ...this.mirror, ...message };
        break;
      case "rows": {
        const students = new Map(message.all ? [] : this.students);
        for (const row of message.rows) students.set(row.id, row);
        for (const id of message.gone) students.delete(id);
        this.students = students;
        break;
      }
      case "refused":
        if (this.socket.isActive) this.showError(because(message.reason));
    }
  }
}

/** Return the secret of a lab's link. The class replaces it when someone loses access. */
export const secretOf = (lab: LabLink | null): string | undefined => lab?.page.split("?k=")[1];
