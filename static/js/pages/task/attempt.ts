// The state of an attempt. The server owns it, including the clock, and the page polls for changes.

import { InputQueue } from "../../core/input-queue.ts";
import { type RequestError, send } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { newId } from "../../core/socket.ts";
import { UnsavedRecords } from "../../core/unsaved-records.ts";
import type { AttemptState, Check } from "./types.ts";

const BUSY_POLL_MS = 600;
const AWAY_POLL_MS = 3_000;
const IDLE_POLL_MS = 15_000;
const CHECK_DELAY_MS = 1_200;

type Action = "flag" | "hint" | "check" | "reset" | "fast-forward" | "command" | "submit";
/** These depend on the lab, so they wait for the input that came before them. */
const LAB_ACTIONS: Action[] = ["check", "reset", "fast-forward", "submit"];

interface Page {
  failed(message: string): void;
  /** A survival level's stage tests a design when the learner asks, so nothing is checked in the background. */
  isStage?: boolean;
}

export interface AttemptProps {
  attempt: Attempt;
}

export class Attempt {
  @tracked accessor state!: AttemptState;
  /** Whether the last request failed to reach the server. */
  @tracked accessor isAway = false;
  /** The actions that the server hasn't answered yet. They're sent one at a time. */
  @tracked accessor pending: readonly Action[] = [];
  /** The action that waits for the learner's confirmation. */
  @tracked accessor confirming: "reset" | "submit" | null = null;
  /** A survival challenge's Chaos test view, once the lab is open. */
  @tracked accessor chaosTest: { start(): void; show(failure?: string): void } | null = null;
  /** Whether the cluster has changed since the last check started. */
  @tracked private accessor isStale = false;
  /** Whether the learner has asked for a check, or made a change that starts one. */
  @tracked private accessor hasTried = false;
  /** A file that was edited after the last command that used it, or "". */
  @tracked accessor unappliedFile = "";
  readonly inputs = new InputQueue();
  editor?: { save(): unknown; maySubmit(): Promise<boolean> };

  readonly #url: string;
  readonly #page: Page;
  readonly #unsaved = new UnsavedRecords();
  #queue = Promise.resolve(true);
  /** Counts actions, so that a slow poll can't undo one. */
  #actionCount = 0;
  #isCheckDue = false;
  #deadline = 0;
  #pollTimer?: ReturnType<typeof setTimeout>;
  #checkTimer?: ReturnType<typeof setTimeout>;

  constructor(url: string, state: AttemptState, page: Page) {
    this.#url = url;
    this.#page = page;
    this.#receive(state);
    this.#schedule();
  }

  /** Infinite if there's no time limit. */
  get secondsLeft(): number {
    if (this.state.is_paused) return this.state.left_s ?? Infinity;
    return Math.max(0, Math.ceil((this.#deadline - Date.now()) / 1_000));
  }

  /** Whether checks only run when the learner asks for one. */
  get hasCheckLimit(): boolean {
    return typeof this.state.checks_left === "number";
  }

  get isCheckRunning(): boolean {
    return this.state.is_checking || this.pending.includes("check");
  }

  /** Whether a check is running or about to start. */
  get isChecking(): boolean {
    return this.isStale || this.isCheckRunning;
  }

  /** Finding a survival challenge's weak spot is the puzzle, so the chaos test's findings wait for the first try. */
  get checks(): Check[] {
    const { checks, tasks, number } = this.state;
    if (this.hasTried || this.hasCheckLimit || tasks[number - 1].has_commands) return checks;
    return checks.map((check) =>
      check.failure ? { ...check, passed: null, found: null, failure: "", lesson: "" } : check,
    );
  }

  get isSolved(): boolean {
    const { checks, check_error: error } = this.state;
    return !this.isChecking && !error && checks.length > 0 && checks.every((check) => check.passed);
  }

  /** The picture explains what's wrong only when the learner has used up the hints. */
  get mayExplain(): boolean {
    const { state } = this;
    return state.mode === "practice" && !state.hints_left && !state.hints_withheld && !state.last_hint_withheld;
  }

  taskUrl(number: number): string {
    return this.#url.replace(/\d+$/, String(number));
  }

  async poll(): Promise<void> {
    const actionCount = this.#actionCount;
    try {
      const state = await send<AttemptState>(`${this.#url}/state`);
      this.isAway = false;
      if (actionCount === this.#actionCount) this.#receive(state);
    } catch (error) {
      const { status, isRefusal } = error as RequestError;
      this.isAway = !isRefusal;
      // The attempt was deleted or moved to another device, or the learner signed out. The server's page explains that.
      if ([404, 409].includes(status)) location.reload();
    }
    this.#schedule();
  }

  /** Send an action after the earlier ones, and resolve to whether the server accepted it. */
  async act(action: Action, fields: Record<string, unknown> = {}): Promise<boolean> {
    this.pending = [...this.pending, action];
    const send = () => (this.#queue = this.#queue.then(() => this.#send(action, fields)));
    const isInput = LAB_ACTIONS.includes(action) && !fields.is_automatic;
    const isAccepted = await (isInput ? this.inputs.add(send) : send());
    this.pending = this.pending.toSpliced(this.pending.indexOf(action), 1);
    this.#schedule();
    return Boolean(isAccepted);
  }

  async check(isAutomatic = false): Promise<void> {
    clearTimeout(this.#checkTimer);
    this.isStale = this.#isCheckDue = false;
    this.hasTried ||= !isAutomatic;
    if (!this.hasCheckLimit) this.chaosTest?.start();
    const isAccepted = await this.act("check", { is_automatic: isAutomatic });
    // With a limit, the server only runs the chaos test after it has counted the check.
    if (isAccepted && this.hasCheckLimit) this.chaosTest?.start();
  }

  /** In practice mode, run the checks once the learner pauses and any earlier run has finished. */
  checkSoon(): void {
    if (this.state.mode !== "practice" || this.hasCheckLimit || this.#page.isStage) return;
    this.isStale = this.hasTried = true;
    clearTimeout(this.#checkTimer);
    this.#checkTimer = setTimeout(() => {
      this.#isCheckDue = true;
      this.#schedule();
    }, CHECK_DELAY_MS);
  }

  #receive(state: AttemptState): void {
    this.#deadline = Date.now() + (state.left_s ?? Infinity) * 1_000;
    this.state = state;
  }

  /** Plan the next poll, and start a check that was waiting for its turn. */
  #schedule(): void {
    clearTimeout(this.#pollTimer);
    if (this.state.is_finished) return;
    this.#pollTimer = setTimeout(() => this.poll(), this.#pollDelayMs());
    if (this.#isCheckDue && !this.isCheckRunning) this.check(true);
  }

  #pollDelayMs(): number {
    const { state, secondsLeft } = this;
    if (this.isAway || state.is_paused) return AWAY_POLL_MS;
    if (state.is_checking || (!state.lab && !state.lab_error) || secondsLeft === 0) return BUSY_POLL_MS;
    return Math.min(IDLE_POLL_MS, secondsLeft * 1_000);
  }

  async #send(action: Action, fields: object): Promise<boolean> {
    if (action === "check") await this.editor?.save();
    if (action === "submit" && this.editor && !(await this.editor.maySubmit())) return false;
    // Nobody repeats a command's record by hand. Its ID lets the server store it once.
    const isRecord = action === "command";
    const body = { do: action, ...fields, ...(isRecord && { id: newId() }) };
    const url = `${this.#url}/act`;
    await this.#unsaved.resend();
    try {
      const onOutage = () => (this.isAway = true);
      this.#receive(await send(url, body, { isRepeatable: isRecord, outlivesPage: true, onOutage }));
      this.isAway = false;
      return true;
    } catch (problem) {
      const error = problem as RequestError;
      this.isAway = !error.isRefusal;
      if (isRecord) this.#unsaved.keep(url, body, error);
      // A command's record is refused if time has just run out, which the page shows anyway.
      if (!isRecord || !error.isRefusal) this.#page.failed(error.message);
      return false;
    } finally {
      this.#actionCount += 1;
    }
  }
}
