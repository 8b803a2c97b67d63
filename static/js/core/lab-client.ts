// The connection to a lab. It applies the lab's frames to a store, and sends questions and commands.
//
// Frames are numbered. After a gap or a new epoch, the client asks for a snapshot.

import { effect } from "@preact/signals";
import { learnDetail } from "./detail.js";
import { apply } from "../state/fold.js";
import { t } from "../words.js";
import { sleep } from "./clock.ts";
import { KUBECTL_VERBS, type Progress, type SentCommand } from "./commands.ts";
import { InputQueue, type Turn, newInputId } from "./input-queue.ts";
import type { Pace, Reason, Watch } from "./lab.ts";
import type { RaftMessage, State } from "./rows.ts";
import { tracked } from "./signals.ts";
import { type Connection, Socket, newId } from "./socket.ts";
import { Store } from "./store.ts";
import { Subscription } from "./subscription.ts";

const OUTPUTS_KEPT = 50;

/** A line that only reads has its `stdout` immediately. A session reports its `command` and its new `lines`. */
interface Output {
  line?: string;
  stdout?: string;
  request?: object;
  command?: string;
  lines?: { text: string }[];
}

/** As in clusterlab/labs/limits.py. */
const MESSAGE_BYTES_MAX = 600_000;
const TRIES_MAX = 10;
const NOT_FOUND_CODE = 4404;
const ACK_EVERY_FRAMES = 10;
const RESYNC_INTERVAL_MS = 1_000;
/** The time to read that a lab is gone, before the page moves on. */
const GONE_NOTICE_MS = 3_000;
/** Most writes finish in the lab's next turn. */
const POLL_MS = { first: 40, max: 300 };
/** Every move of a slider is journaled, so its moves merge for this long. */
const SLIDER_REST_MS = 150;

export type { Watch };
/** What the socket of a task's lab refuses. */
export type Restrictions = { is_protected: boolean; is_terminal_only: boolean };
type Position = { epoch: number; seq: number };
type Frame = Position & { at: number; pace?: Pace; watch?: Watch };
type Snapshot = Frame & { t: "snapshot"; state: State };
type Delta = Frame & { t: "delta"; base: number; d: Parameters<typeof apply>[1]; messages?: RaftMessage[] };
type LabMessage =
  | Snapshot
  | Delta
  | (Position & { t: "heartbeat" })
  | { t: "hello"; role?: string }
  | (Restrictions & { t: "restrictions" })
  | { t: "moved"; to: string }
  | { t: "trouble"; reason: Reason }
  | { t: "gone"; reason?: Reason }
  | { t: "held"; ids: string[]; reason: Reason }
  | { t: "applied" | "refused"; id: string; reason?: Reason }
  | { t: "answer"; id: string; body: unknown }
  | { t: "moment"; id: string };

interface Options {
  /** The page's input queue, if that outlasts this lab. */
  inputs?: InputQueue;
  /** Wait for a lab that is on its way. */
  ready?(): Promise<void>;
  /** The user's role until the lab confirms it. Without one, the user counts as the owner. */
  role?: string;
  /** Another lab has replaced this one. */
  moved(id: string): void;
  gone?(): void;
  /** A task's lab reports its restrictions when it connects, and whenever they change. */
  restricted?(restrictions: Restrictions): void;
  /** A button sent a command. */
  pressed?(command: SentCommand["command"]): void;
  /** The lab has applied a command from this page. */
  changed?(): void;
  /** The picture has reached a new report. */
  watched?(watch: Watch): void;
}

/** A class counts the commands that students run in their copies. */
export const announceCommand = (): unknown => document.dispatchEvent(new Event("command-sent"));

export class LabReplaced extends Error {
  constructor() {
    super(t("The command stopped because the lab was reset."));
  }
}

export class Lab {
  readonly inputs: InputQueue;
  readonly store: Store;
  readonly subscription = new Subscription(this);
  /** Why the latest press that has no outcome in the store ended. The banner shows it. */
  @tracked accessor refusal: Error | null = null;
  /** This page has sent a command or a change of pace. */
  onOrder?: (order: { do?: string; pace?: Partial<Pace> & { step?: boolean } }) => void;
  @tracked accessor #socket: Socket<LabMessage>;
  readonly #stopFollowing: () => void;
  /** The last frame that was applied. */
  #position: Position | null = null;
  /** Aborted when another lab takes this one's place. */
  #lifetime = new AbortController();
  /** Whether the store still has the tables of the lab that this one replaces. */
  @tracked accessor isMoving = false;
  #successor?: Lab;
  #sleepingPolls = 0;
  #ackedSeq = 0;
  #resyncedAt = -Infinity;
  /** An exam's lab refuses to send its history. */
  #isExam = false;

  constructor(
    public address: string,
    private readonly options: Options,
  ) {
    this.inputs = options.inputs ?? new InputQueue();
    this.store = new Store(
      options.role ?? "owner",
      (question) => this.ask(question),
      (watch) => options.watched?.(watch),
    );
    this.#socket = this.#connect();
    this.#stopFollowing = effect(() => this.store.opened.follow());
  }

  /** Whether the picture is about to be replaced by an earlier one. */
  get isStale(): boolean {
    return this.inputs.isRewinding || this.isMoving || this.store.past.isLoading;
  }

  /** Ask a question. A refusal rejects with `{ reason }`. */
  async ask<Answer>(question: object): Promise<Answer> {
    if ("line" in question && question.line) {
      announceCommand();
      this.store.catchUp();
    }
    const answer = await this.order<Answer>(question);
    if ("ask" in question && (question.ask === "line" || question.ask === "session"))
      this.#noteOutput({ ...question, ...answer } as Output);
    return answer;
  }

  #noteOutput({ line, stdout, request, command = "", lines = [] }: Output): void {
    if (request) this.store.sentRequest = request;
    if (!line && !lines.length) return;
    const output = stdout ?? lines.map(({ text }) => text).join("\n");
    this.store.printed = [...this.store.printed, { line: line ?? command, output }].slice(-OUTPUTS_KEPT);
  }

  /** Send a command or a change of pace immediately. It resolves with its id once it has been applied. */
  async order<Answer = string>(command: object, id = newId()): Promise<Answer> {
    const request = this.#socket.request(command, id);
    if (!("ask" in command)) {
      this.store.catchUp();
      this.onOrder?.(command);
    }
    const response = await request;
    if (response.t === "refused") throw { reason: response.reason };
    if ("do" in command) this.options.changed?.();
    return (response.t === "answer" ? response.body : response.t === "moment" ? response : id) as Answer;
  }

  /** Like `order`, after the user's earlier input. */
  enter(command: object): Promise<string | undefined> {
    return this.inputs.add((turn) => {
      const lab = this.#latest;
      return lab.unlessReplaced(lab.order(command, turn.nextId()));
    });
  }

  /**
   * Queue a button's command, and record its progress in the store. It resolves when the command has ended, even if it failed.
   * An input that has its turn already passes it as `within`.
   */
  async press(command: SentCommand["command"], place: string, within?: Turn): Promise<void> {
    const id = within?.nextId() ?? newInputId();
    const wasLocked = this.store.isLocked;
    const slider = command.do === "load" ? place : undefined;
    announceCommand();
    this.options.pressed?.(command);
    this.store.commands.add(id, place, command);
    const send = async (turn: Turn) => {
      try {
        if (this.options.ready) await this.options.ready();
        const lab = this.#latest;
        if (lab.store.isLocked && !wasLocked)
          throw new Error(t("The lesson moved on first, so your last click wasn’t applied."));
        // An undo may have emptied the list since the press.
        if (!lab.store.commands.all.has(id)) lab.store.commands.add(id, place, command);
        await lab.unlessReplaced(lab.#sendPress(command, id, turn));
        if (slider) await sleep(SLIDER_REST_MS);
        return true;
      } catch (error) {
        const { reason } = error as { reason?: Reason };
        if (reason) this.#latest.store.commands.settle(id, "refused", reason);
        else this.#latest.refusal = error as Error;
        return Boolean(reason);
      }
    };
    const hasOutcome = await (within ? send(within) : this.inputs.add(send, { slider }));
    if (!hasOutcome) this.store.commands.remove(id);
  }

  /** Yield a session's new output and state until it ends. While it's blocked, later input passes it. */
  async *follow<Report extends Progress>(session: string, turn: Turn, from = 0): AsyncGenerator<Report> {
    const { signal } = this.#lifetime;
    for (let delay = POLL_MS.first; ; delay = Math.min(2 * delay, POLL_MS.max)) {
      signal.throwIfAborted();
      const report = await this.ask<Report>({ ask: "session", session, from });
      yield report;
      if (report.done) return;
      if (report.blocked) turn.stepAside();
      from = report.next;
      // Blocked sessions share one rate of polls, or they would use up the socket's limit.
      const sleepers = ++this.#sleepingPolls;
      await sleep(report.blocked ? POLL_MS.max * Math.ceil(sleepers / 2) : delay);
      this.#sleepingPolls -= 1;
    }
  }

  /** A lab that was replaced never responds, so reject with LabReplaced instead of waiting forever. */
  unlessReplaced<Result>(work: Promise<Result>): Promise<Result> {
    const { signal } = this.#lifetime;
    return new Promise((resolve, reject) => {
      const abort = () => reject(signal.reason);
      signal.addEventListener("abort", abort);
      work.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
    });
  }

  /** Disconnect for good. The input that is still waiting goes to `successor`. */
  leave(successor?: Lab): void {
    this.#successor = successor;
    this.#lifetime.abort(new LabReplaced());
    this.#socket.close();
    // Beats that are under way would still report their watch.
    this.options.watched = undefined;
    this.subscription.close();
    this.#stopFollowing();
  }

  /** Connect to the lab that has replaced this one. The picture stays until that lab's first frame arrives. */
  moveTo(address: string): void {
    this.#socket.close();
    this.#lifetime.abort(new LabReplaced());
    this.#lifetime = new AbortController();
    this.isMoving = true;
    this.address = address;
    this.#position = null;
    this.store.commands.all = new Map();
    this.store.past.leave();
    this.store.openCloseUp(null);
    this.#socket = this.#connect();
  }

  get #latest(): Lab {
    return this.#successor ? this.#successor.#latest : this;
  }

  #connect(): Socket<LabMessage> {
    return new Socket({
      path: () => this.address + (this.#position ? `&epoch=${this.#position.epoch}&seq=${this.#position.seq}` : ""),
      onMessage: (message) => this.#receive(message),
      onConnection: (state) => this.#setConnection(state),
      onPulse: () => this.#position && this.#position.seq !== this.#ackedSeq && this.#acknowledge(),
      onCorrupt: () => this.#resync(),
      goneCode: NOT_FOUND_CODE,
      triesMax: TRIES_MAX,
      bytesMax: MESSAGE_BYTES_MAX,
    });
  }

  async #sendPress(command: SentCommand["command"], id: string, turn: Turn): Promise<void> {
    await this.order(command, id);
    if (!KUBECTL_VERBS.includes(command.do)) return;
    const lines: Progress["lines"] = [];
    for await (const progress of this.follow(id, turn)) {
      lines.push(...progress.lines);
      this.store.commands.report(id, { ...progress, lines });
    }
    learnDetail(this);
  }

  #receive(message: LabMessage): void {
    const { store } = this;
    switch (message.t) {
      case "snapshot":
        return this.#applySnapshot(message);
      case "delta":
        return this.#applyDelta(message);
      case "heartbeat":
        return this.#checkPosition(message);
      case "held":
        return store.commands.hold(message.ids, message.reason);
      case "applied":
      case "refused":
        return store.commands.settle(message.id, message.t, message.reason);
      case "moved":
        this.#socket.stop();
        return this.options.moved(message.to);
      case "restrictions":
        return this.options.restricted?.(message);
      case "gone":
        store.closedFor = message.reason ?? null;
        return;
      case "trouble":
        store.trouble = message.reason;
        return;
      case "hello":
        this.#isExam = message.role === "examinee";
        if (this.options.role) store.role = message.role ?? store.role;
        // A lab that's still stopped says so next.
        store.trouble = null;
    }
  }

  #applySnapshot(frame: Snapshot): void {
    if (!this.#position && this.store.loaded) this.store.resetTimeline();
    this.isMoving = false;
    this.#position = { epoch: frame.epoch, seq: frame.seq };
    this.#acknowledge();
    const isCatchingUp = this.store.loaded && this.store.connection !== "open";
    this.#socket.markSynced();
    this.store.update({ ...frame, tables: frame.state, isCut: true });
    // A snapshot may come from a new host, which doesn't know the subscription.
    if (!isCatchingUp) this.#catchUp();
  }

  #applyDelta(frame: Delta): void {
    const position = this.#position;
    if (!position || (frame.epoch === position.epoch && frame.seq <= position.seq)) return;
    if (frame.epoch !== position.epoch || frame.base !== position.seq) return this.#resync();
    position.seq = frame.seq;
    if (frame.seq - this.#ackedSeq >= ACK_EVERY_FRAMES) this.#acknowledge();
    this.#socket.markSynced();
    this.store.update({
      ...frame,
      tables: frame.d.length ? apply(this.store.live as Parameters<typeof apply>[0], frame.d) : undefined,
    });
  }

  #checkPosition({ epoch, seq }: Position): void {
    if (!this.#position || epoch < 0) return;
    if (epoch !== this.#position.epoch || seq !== this.#position.seq) return this.#resync();
    this.#socket.markSynced();
    this.#acknowledge();
  }

  #acknowledge(): void {
    this.#ackedSeq = this.#position!.seq;
    this.#socket.send({ ack: this.#ackedSeq });
  }

  #resync(): void {
    if (performance.now() - this.#resyncedAt < RESYNC_INTERVAL_MS) return;
    this.#resyncedAt = performance.now();
    this.#socket.send({ resync: true });
  }

  #setConnection(state: Connection): void {
    const {
      store,
      options: { gone },
    } = this;
    const isBack = state === "open" && store.connection !== "open" && store.loaded;
    store.setConnection(state);
    if (isBack) this.#catchUp();
    if (state === "gone" && gone) setTimeout(gone, GONE_NOTICE_MS);
  }

  /** Fetch the history that this page has missed, and subscribe again. */
  #catchUp(): void {
    const {
      store,
      store: { history },
    } = this;
    if (!this.#isExam) {
      this.ask<Parameters<typeof history.learn>[0]>({ ask: "history" }).then(
        (answer) => store.changeHistory(() => history.learn(answer)),
        () => store.changeHistory(() => (history.isTold = true)),
      );
    }
    this.subscription.renew();
  }
}
