// The learner's lab and tools. It stores each line with the investigation, and remembers what the lines have shown.

import { Lab } from "../../core/lab-client.ts";
import type { Selection } from "../../core/lab.ts";
import { tracked } from "../../core/signals.ts";
import { newId } from "../../core/socket.ts";
import { t } from "../../words.js";
import { LabSession } from "../../workspace/lab/session.ts";
import type { Command } from "../../workspace/terminal/shell.ts";
import type { Investigation } from "./investigation.ts";
import { describeLine } from "./object-lines.ts";
import type { Line, LineLimits, State } from "./types.ts";

const ignore = () => {};

export class Desk {
  readonly session: LabSession;
  @tracked accessor shown: ReadonlySet<string>;
  /** Whether any line has ended. */
  @tracked accessor hasLines: boolean;
  /** Tap to build only offers the lines about this object. */
  @tracked accessor subject = "";
  /** The pieces of the command that's being built. They outlast a look at the picture. */
  @tracked accessor picked: string[] = [];
  /** How many changes are on their way to the server. Until they arrive, its status is out of date. */
  @tracked accessor unsentChanges = 0;
  readonly #outputs = new WeakMap<Command, string>();

  constructor(
    readonly investigation: Investigation,
    lines: Line[],
    readonly limits: LineLimits,
  ) {
    const { id, ws } = investigation.state.lab!;
    Object.assign(document.body.dataset, { lab: id, ws });
    this.shown = new Set(lines.flatMap((line) => line.shown ?? []));
    this.hasLines = lines.length > 0;
    const lab = new Lab(ws, { moved: (to) => this.session.follow(to), gone: () => location.reload() });
    this.session = new LabSession(id, lab, "nodes", {
      sent: (text, _, { lines: printed, session }) =>
        this.#record({ text, output: printed.map((each) => each.text).join("\n") }, [session]),
      listener: {
        typed: ignore,
        cleared: ignore,
        edited: ignore,
        printed: (command, text) => this.#collect(command, text),
        ended: (command, _, text = "") => {
          if (command.isTyped) lab.store.select(null);
          const line = { text: command.line, prompt: command.prompt, output: this.#collect(command, text) };
          this.#record({ ...line, shown: [...command.shown].slice(0, limits.shown) }, command.orders);
        },
      },
    });
    this.session.startSidePanel();
    this.session.tools.shown = "terminal";
    if (investigation.state.phase !== "open") return;
    // The lab may have changes whose lines never arrived.
    investigation.act("check");
    if (lines.length) this.#resume(lines);
  }

  get lab(): Lab {
    return this.session.lab;
  }

  get status(): State["status"] {
    return this.unsentChanges ? "checking" : this.investigation.state.status;
  }

  /** Return whether the learner has looked on a machine, and it has power. */
  isKnownToRun(machine: string): boolean {
    return this.shown.has(`Machine/${machine}`) && this.lab.store.table("machine")[machine]?.power === "on";
  }

  /** Run lines in the terminal, where the learner sees them. */
  async run(...lines: string[]): Promise<void> {
    for (const line of lines) await this.session.tools.run(line);
  }

  /** Describe an object, and offer what else can be done with it. */
  select(object: Selection | null): void {
    this.lab.store.select(object?.kind ?? null, object?.key);
    if (object) this.run(describeLine(object));
  }

  /** Open Tap to build, for one object. */
  build(subject: string): void {
    this.subject = subject;
    this.picked = [];
    this.session.tools.show("builder");
  }

  /** Take back the last change, or all of them. Lines that are entered next run in the earlier cluster. */
  undo(everything = false): void {
    const { investigation, session } = this;
    const undo = async () => {
      if (!(await investigation.act("undo", { lab: session.id, everything }))) return;
      session.follow(investigation.state.lab!.id);
      session.tools.terminal?.screen.print(
        everything
          ? t("Undo took the cluster back to before your first change.")
          : t("Undo took the cluster back to before your last change."),
        "muted",
      );
    };
    this.lab.inputs.add(undo, { rewinds: true });
  }

  async #resume(lines: Line[]): Promise<void> {
    const { screen } = await this.session.tools.loadTerminal();
    for (const { prompt, text, output } of lines) {
      screen.echo(prompt || "$ ", text);
      if (output) screen.print(output);
    }
  }

  /** Uncover what a command has shown so far, and return all of its output. */
  #collect(command: Command, text: string): string {
    if ([...command.shown].some((id) => !this.shown.has(id))) this.shown = new Set([...this.shown, ...command.shown]);
    const output = (this.#outputs.get(command) ?? "") + (text && text.replace(/\n?$/, "\n"));
    this.#outputs.set(command, output.slice(0, this.limits.output));
    return this.#outputs.get(command)!;
  }

  async #record(line: Omit<Line, "key" | "at">, commands: string[]): Promise<void> {
    const place = { key: newId(), lab: this.session.id, at: Math.round(this.lab.store.liveNow()) };
    const changes = commands.length && 1;
    this.hasLines = true;
    this.unsentChanges += changes;
    const text = line.text.slice(0, this.limits.text).toWellFormed();
    const output = line.output.slice(0, this.limits.output).toWellFormed();
    await this.investigation.act("record", { ...line, ...place, text, output, commands });
    this.unsentChanges -= changes;
  }
}
