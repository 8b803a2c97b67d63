// An investigation's state on the server. Actions reach it once and in order, even across a lost connection.

import { type RequestError, send } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { UnsavedRecords } from "../../core/unsaved-records.ts";
import { say } from "../../ui/notice.ts";
import { t } from "../../words.js";
import type { State } from "./types.ts";

const POLL_MS = 500;
/** A whole class can be waiting for its instructor to reveal the cause, or for a failing server. */
const SLOW_POLL_MS = 5_000;

export class Investigation {
  @tracked accessor state: State;
  /** The actions that the server hasn't responded to, oldest first. */
  @tracked accessor pending: string[] = [];
  readonly #unsaved = new UnsavedRecords();
  #queue: Promise<unknown> = Promise.resolve();
  #pollTimer = 0;

  constructor(
    readonly url: string,
    state: State,
  ) {
    this.state = state;
    this.#schedulePoll();
  }

  /** Whether a worker is busy with something that the page shows. */
  get isWaiting(): boolean {
    return this.state.phase === "preparing" || this.state.is_pending;
  }

  /** Send an action after the earlier ones. Resolve to whether the server accepted it. */
  async act(action: string, fields: object = {}): Promise<boolean> {
    clearTimeout(this.#pollTimer);
    this.pending = [...this.pending, action];
    const sent = this.#queue.then(() => this.#send({ do: action, ...fields }));
    this.#queue = sent;
    const isAccepted = await sent;
    this.pending = this.pending.slice(1);
    this.#schedulePoll(!isAccepted);
    return isAccepted;
  }

  async #send(body: { do: string }): Promise<boolean> {
    const url = `${this.url}/act`;
    if (body.do !== "poll") await this.#unsaved.resend();
    try {
      const onOutage = () => say(t("Connection lost. Reconnecting…"));
      // Each skip lets another minute pass.
      this.state = await send(url, body, { isRepeatable: body.do !== "skip", onOutage });
      return true;
    } catch (problem) {
      const error = problem as RequestError;
      if (body.do === "record") this.#unsaved.keep(url, body, error);
      say(error.message);
      return false;
    }
  }

  #schedulePoll(hasFailed = false): void {
    clearTimeout(this.#pollTimer);
    if (this.pending.length || !(this.isWaiting || this.state.phase === "held")) return;
    this.#pollTimer = setTimeout(() => this.act("poll"), this.isWaiting && !hasFailed ? POLL_MS : SLOW_POLL_MS);
  }
}
