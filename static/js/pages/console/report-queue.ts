// Sends the console's reports to the class's mirror. Only one is in flight at a time, so they arrive in order even across a reconnection.

import { sleep } from "../../core/clock.ts";
import type { Command, Mirror } from "../../classroom/types.ts";
import { tracked } from "../../core/signals.ts";

/** The socket accepts 20 messages a second, and the console's buttons need some too. */
const INTERVAL_MS = 80;
/** The mirror keeps no more commands than this (runtime/limits.py). */
const COMMANDS_MAX = 6;

export type CommandReport = Partial<Command> & { id: string; output: string; is_new?: boolean; is_read_only?: boolean };
export type Report = Partial<Mirror> & { clear?: boolean; commands?: CommandReport[] };

/** Combine two reports into one that has the same effect. */
export function mergeReports(earlier: Report, later: Report): Report {
  const commands = new Map<string, CommandReport>();
  for (const each of [...((!later.clear && earlier.commands) || []), ...(later.commands ?? [])])
    commands.set(each.id, { ...commands.get(each.id), ...each });
  return { ...earlier, ...later, commands: [...commands.values()].slice(-COMMANDS_MAX) };
}

export class ReportQueue {
  /** While this is set, the console is ahead of the mirror. */
  @tracked accessor isSending = false;
  #pending: Report | null = null;

  constructor(private readonly send: (report: Report) => Promise<unknown>) {}

  async add(report: Report): Promise<void> {
    this.#pending = mergeReports(this.#pending ?? {}, report);
    if (this.isSending) return;
    this.isSending = true;
    while (this.#pending) {
      const next = this.#pending;
      this.#pending = null;
      await Promise.all([this.send(next), sleep(INTERVAL_MS)]);
    }
    this.isSending = false;
  }
}
