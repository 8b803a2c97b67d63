// The learner's lab and tools. It stores each line with the investigation, and remembers what the lines have shown.

import { Lab } from "../../core/lab-client.ts";
import type { Selection } from "../../core/lab.ts";
import { hasKeyboard, phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { newId } from "../../core/socket.ts";
import { readFacts } from "../../views/stage/covered/facts.ts";
import { t } from "../../words.js";
import { LabSession } from "../../workspace/lab/session.ts";
import type { Command } from "../../workspace/terminal/shell.ts";
import { cardOf } from "./cards.ts";
import { sinceAlert } from "./clock.ts";
import { Diagnosis } from "./diagnosis.ts";
import type { Investigation } from "./investigation.ts";
import { OpenCard } from "./open-card.ts";
import type { Alert, Line, LineLimits, State } from "./types.ts";

const ignore = () => {};
/** Here the picture and the card come first, and the terminal stays closed until the learner opens it. */
const isTouchPhone = () => phone.matches && !hasKeyboard();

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
  @tracked accessor card: OpenCard | null = null;
  /** The lines that have ended, oldest first. */
  @tracked accessor lines: Line[];
  readonly diagnosis = new Diagnosis();
  readonly #outputs = new WeakMap<Command, string>();
  #verdict: State["status"] = "unchecked";

  constructor(
    readonly investigation: Investigation,
    readonly alert: Alert,
    lines: Line[],
    readonly limits: LineLimits,
  ) {
    const { id, ws } = investigation.state.lab!;
    Object.assign(document.body.dataset, { lab: id, ws });
    this.shown = new Set(lines.flatMap((line) => line.shown ?? []));
    this.hasLines = lines.length > 0;
    this.lines = lines;
    const lab = new Lab(ws, { moved: (to) => this.session.follow(to), gone: () => location.reload() });
    this.session = new LabSession(id, lab, "nodes", {
      sent: (text, _, { lines: printed, session }) =>
        this.#record({ text, output: printed.map((each) => each.text).join("\n") }, [session]),
      listener: {
        typed: ignore,
        cleared: ignore,
        edited: ignore,
        printed: (command, text) => this.#collect(command, text),
        ended: (command, hasFailed, text = "") => {
          if (command.isTyped) this.select(null);
          const line = { text: command.line, prompt: command.prompt, output: this.#collect(command, text) };
          this.#record({ ...line, shown: [...command.shown].slice(0, limits.shown) }, command.orders);
          const { rewound, opened_at: openedAt } = investigation.state;
          const time = sinceAlert(lab.store.liveNow() + rewound, openedAt);
          this.card?.take(command.line, { output: line.output, hasFailed, time });
          // The picture can't show an error.
          if (hasFailed && !this.card && !this.session.tools.shown) this.session.tools.show("terminal");
        },
      },
    });
    this.session.startSidePanel();
    this.session.tools.shown = isTouchPhone() ? "" : "terminal";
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

  /** The latest status that was checked. Every line starts a check, even one that only looks. */
  get verdict(): State["status"] {
    if (this.status !== "checking") this.#verdict = this.status;
    return this.#verdict;
  }

  /** Run lines in the terminal, where the learner sees them. */
  async run(...lines: string[]): Promise<void> {
    for (const line of lines) await this.session.tools.run(line);
  }

  /** Run a line whose result the picture shows. */
  uncover(line: string): void {
    if (!isTouchPhone()) return void this.run(line);
    this.select(null);
    this.#send(line);
  }

  /** Open an object's card, which runs its command, or close the card with null. */
  select(object: Selection | null): void {
    const { store } = this.lab;
    const { tools } = this.session;
    const content = object && cardOf(object, Object.values(store.table("pod")), this.alert.routes);
    store.select(object?.kind ?? null, object?.key);
    this.card = content && new OpenCard(object, content, (line) => this.#send(line));
    this.card?.refresh();
    if (object) tools.choose(phone.matches ? "card" : "terminal", true);
    else if (tools.shown === "card") tools.show("");
  }

  /** Skip a minute. The card closes, because its facts would be out of date. */
  skip(): void {
    this.lab.inputs.add(() => this.investigation.act("skip"));
    this.select(null);
  }

  /** Submit the diagnosis, which ends the alert. */
  submit(): void {
    const { findings } = this.diagnosis;
    this.lab.inputs.add(() => this.investigation.act("answer", { findings }));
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
      this.select(null);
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

  /** Run a line without opening the terminal, or waiting for a prompt that is in use. */
  async #send(line: string): Promise<void> {
    (await this.session.tools.loadTerminal()).run(line, true);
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
    const { live } = this.lab.store;
    const printout = { text: command.line, output: text, shown: command.shown };
    for (const id of readFacts({ table: (name) => live[name] ?? {} }, this.shown, printout)) command.shown.add(id);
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
    this.lines = [...this.lines, { ...line, ...place, text, output }];
    await this.investigation.act("record", { ...line, ...place, text, output, commands });
    this.unsentChanges -= changes;
  }
}
