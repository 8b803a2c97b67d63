// The commands that buttons have sent, so that a button can show a delay or an error.

import { isWithin } from "./clock.ts";
import type { Reason } from "./lab.ts";
import { tracked } from "./signals.ts";

/** A failure may come long after the click, and takes a while to read. */
const KEPT_MS = { asked: Infinity, waiting: Infinity, applied: 8_000, refused: 8_000, failed: 30_000 };
/** A lab that holds commands back repeats that every two seconds. */
const HELD_MS = 5_000;
/** These buttons run kubectl, which may have to wait for the API server. */
export const KUBECTL_VERBS = ["apply", "delete", "delete-pod", "kubectl", "scale"];

export interface SentCommand {
  /** Where on the page its outcome is shown. */
  place: string;
  command: { do: string };
  state: keyof typeof KEPT_MS;
  /** When it was last updated, by `performance.now()`. */
  at: number;
  /** Why it was refused. */
  reason?: Reason;
  waiting?: Reason | null;
  isHeld?: boolean;
  /** Whether it ever waited for a quorum. */
  isUnanswered?: boolean;
  stdout?: string;
  stderr?: string;
}

/** The state of a session, and its output from some line on. */
export interface Progress {
  done: boolean;
  /** Whether it may take long or never end (simulation/terminal/sessions/blocking.py). */
  blocked: boolean;
  next: number;
  exit_code: number | null;
  waiting: Reason | null;
  lines: { stream: string; text: string }[];
}

const isKept = ({ state, at }: SentCommand) => KEPT_MS[state] === Infinity || isWithin(at, KEPT_MS[state]);
const isError = ({ state }: SentCommand) => state === "failed" || state === "refused";

export class Commands {
  /** By id, oldest first. */
  @tracked accessor all: ReadonlyMap<string, SentCommand> = new Map();
  @tracked accessor #held: { reason: Reason; at: number } | null = null;

  /** Why the lab is holding commands back, or null. */
  get heldFor(): Reason | null {
    return this.#held && isWithin(this.#held.at, HELD_MS) ? this.#held.reason : null;
  }

  /** Return the latest command from a place on the page, until it expires. */
  latestAt(place: string): SentCommand | null {
    return [...this.all.values()].findLast((each) => each.place === place && isKept(each)) ?? null;
  }

  /** A new command dismisses earlier errors, because it may well remove their cause. */
  add(id: string, place: string, command: SentCommand["command"]): void {
    this.all = new Map([...this.all].filter(([, each]) => isKept(each) && !isError(each))).set(id, {
      place,
      command,
      state: "asked",
      at: performance.now(),
    });
  }

  remove(id: string): void {
    this.all = new Map([...this.all].filter(([other]) => other !== id));
  }

  dismiss(place: string): void {
    this.all = new Map([...this.all].filter(([, each]) => each.place !== place));
  }

  hold(ids: string[], reason: Reason): void {
    this.#held = { reason, at: performance.now() };
    for (const id of ids) this.#update(id, { isHeld: true });
  }

  settle(id: string, state: "applied" | "refused", reason?: Reason): void {
    if (this.all.has(id)) this.#held = null;
    this.#update(id, { state, reason });
  }

  report(id: string, { done, exit_code: exitCode, waiting, lines }: Progress): void {
    const textOf = (stream: string) =>
      lines
        .filter((line) => line.stream === stream)
        .map(({ text }) => text)
        .join("\n");
    this.#update(id, {
      state: !done ? "waiting" : exitCode ? "failed" : "applied",
      waiting,
      stdout: textOf("stdout"),
      stderr: textOf("stderr"),
      isUnanswered: this.all.get(id)?.isUnanswered || waiting?.key === "waiting-for-quorum",
    });
  }

  #update(id: string, changes: Partial<SentCommand>): void {
    const command = this.all.get(id);
    if (command) this.all = new Map(this.all).set(id, { ...command, ...changes, at: performance.now() });
  }
}
