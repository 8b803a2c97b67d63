// The learner's lab and tools. It stores each line with the investigation, and remembers what the lines have shown.

import { batch, computed, effect, untracked } from "@preact/signals";
import { Lab } from "../../core/lab-client.ts";
import type { Selection } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { newId } from "../../core/socket.ts";
import { Store } from "../../core/store.ts";
import { closeUpOf } from "../../views/close-ups/subjects.ts";
import { t } from "../../words.js";
import { LabSession } from "../../workspace/lab/session.ts";
import type { Command } from "../../workspace/terminal/shell.ts";
import { cardOf } from "./cards.ts";
import { Diagnosis } from "./diagnosis.ts";
import type { Investigation } from "./investigation.ts";
import { COMMANDS, DARK, type Part } from "./night/parts.ts";
import { namesIn, tablesOf } from "./night/rows.ts";
import { Sight } from "./night/sight.ts";
import { OpenCard } from "./open-card.ts";
import { WITH_CLOSE_UP } from "./suspects.ts";
import type { Alert, Line, LineLimits, State } from "./types.ts";

const ignore = () => {};
/** Opening an object doesn't list the pods again this soon. */
const RELIST_MS = 30_000;

export class Desk {
  readonly session: LabSession;
  /** The rows of the objects that the lines have shown. The lab's own store only knows how customers fare. */
  readonly known = new Store("viewer");
  /** The lines that a tap has sent, until they end. */
  @tracked accessor sent: string[] = [];
  /** "Choose words" only offers the lines about this object. */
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
  readonly #sight = computed(() => new Sight(this.lines));
  #changes: State["own_changes"] = [];
  #verdict: State["status"] = "unchecked";

  constructor(
    readonly investigation: Investigation,
    readonly alert: Alert,
    lines: Line[],
    readonly limits: LineLimits,
  ) {
    const { id, ws } = investigation.state.lab!;
    Object.assign(document.body.dataset, { lab: id, ws });
    this.lines = lines;
    const lab = new Lab(ws, { moved: (to) => this.session.follow(to), gone: () => location.reload() });
    this.session = new LabSession(id, lab, "nodes", {
      sent: (text, _, { lines: printed, session }) =>
        this.#record({ text, output: printed.map((each) => each.text).join("\n") }, [session]),
      knownTable: (name) => namesIn(this.sight, name),
      listener: {
        typed: ignore,
        cleared: ignore,
        edited: ignore,
        printed: (command, text) => this.#collect(command, text),
        ended: (command, hasFailed, text = "") => {
          if (command.isTyped) this.select(null);
          const line = { text: command.line, prompt: command.prompt, output: this.#collect(command, text) };
          const shown = [...command.shown].slice(0, limits.shown);
          const facts = Object.fromEntries(shown.filter(([, each]) => Object.keys(each).length));
          this.#record({ ...line, facts, shown: shown.map(([id]) => id) }, command.orders);
          this.sent = this.sent.filter((_, i) => i !== this.sent.indexOf(command.line));
          this.card?.take(command.line, { output: line.output, hasFailed });
        },
      },
    });
    this.session.startSidePanel();
    // A learner who left the terminal open in their last lab finds it open here.
    if (this.session.tools.shown !== "terminal") this.session.tools.shown = "";
    this.#followSight();
    if (investigation.state.phase !== "open") return;
    // The lab may have changes whose lines never arrived.
    investigation.act("check");
    if (lines.length) this.#resume(lines);
  }

  get lab(): Lab {
    return this.session.lab;
  }

  get sight(): Sight {
    return this.#sight.value;
  }

  /** The learner's changes. Until it's checked, even a line that only looks counts as one, so this waits for the check. */
  get changes(): State["own_changes"] {
    const { state, isWaiting } = this.investigation;
    if (this.status !== "checking" && !isWaiting) this.#changes = state.own_changes;
    return this.#changes;
  }

  get changedAt(): number {
    const last = this.changes.at(-1);
    return last ? last.at + last.rewound : 0;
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

  toggleTerminal(): void {
    const { tools } = this.session;
    if (tools.shown === "terminal") return tools.show(this.card && phone.matches ? "card" : "");
    tools.choose("terminal", true);
    tools.terminal?.screen.showLatest();
  }

  /** Light a dark part, or open something that's lit. While the question is open, that's the answer. */
  tap(target: Selection | null): void {
    if (target?.kind === DARK) return void this.look(COMMANDS[target.key as Part]);
    if (target && target.kind !== "Users" && this.session.panel === "question") return this.diagnosis.point(target);
    this.select(target);
  }

  /** Open an object's card, which runs its commands, or close the card with null. */
  select(object: Selection | null): void {
    const { known, sight, lab } = this;
    const { tools } = this.session;
    const content = object && cardOf(object, () => Object.values(known.table("pod")), this.alert.routes);
    const listedAt = this.lines.findLast(({ text }) => text === COMMANDS.pods)?.at ?? -Infinity;
    const now = lab.store.liveNow() + this.investigation.state.rewound;
    const hasPods = listedAt >= Math.max(this.changedAt, now - RELIST_MS) && sight.listedAt("Pod") !== undefined;
    batch(() => {
      this.card = content && new OpenCard(object, content, (line) => this.look(line));
      this.card?.refresh(hasPods ? [COMMANDS.pods] : []);
      known.closeUp = null;
      known.select(object?.kind ?? null, object?.key);
    });
    if (object && (phone.matches || tools.shown !== "terminal")) tools.show("card");
    else if (!object && tools.shown === "card") tools.show("");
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

  /** Open "Choose words", for one object. */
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
  async look(line: string): Promise<void> {
    this.sent = [...this.sent, line];
    (await this.session.tools.loadTerminal()).run(line, true);
  }

  /** Keep the known rows current. The camera moves in once a card's commands have ended, and leaving closes the card. */
  #followSight(): void {
    const { known } = this;
    effect(() => {
      const tables = { ...tablesOf(this.sight), settings: { lab: this.lab.store.settings } };
      untracked(() => known.show(0, tables));
    });
    let opened: OpenCard | null = null;
    effect(() => {
      const { card } = this;
      const isKnown =
        card && WITH_CLOSE_UP.includes(card.object.kind) && this.sight.find(card.object.kind, card.object.key);
      if (!known.closeUp && opened && opened === card) untracked(() => this.select(null));
      if (!isKnown || opened === card || this.sent.length || !closeUpOf(known, card.object)) return;
      opened = card;
      untracked(() => known.openCloseUp(card.object));
    });
  }

  async #resume(lines: Line[]): Promise<void> {
    const { screen } = await this.session.tools.loadTerminal();
    for (const { prompt, text, output } of lines) {
      screen.echo(prompt || "$ ", text);
      if (output) screen.print(output);
    }
  }

  /** Return all of a command's output so far. */
  #collect(command: Command, text: string): string {
    const output = (this.#outputs.get(command) ?? "") + (text && text.replace(/\n?$/, "\n"));
    this.#outputs.set(command, output.slice(0, this.limits.output));
    return this.#outputs.get(command)!;
  }

  async #record(line: Omit<Line, "key" | "at">, commands: string[]): Promise<void> {
    const place = { key: newId(), lab: this.session.id, at: Math.round(this.lab.store.liveNow()) };
    const changes = commands.length && 1;
    this.unsentChanges += changes;
    const text = line.text.slice(0, this.limits.text).toWellFormed();
    const output = line.output.slice(0, this.limits.output).toWellFormed();
    this.lines = [...this.lines, { ...line, ...place, text, output, at: place.at + this.investigation.state.rewound }];
    await this.investigation.act("record", { ...line, ...place, text, output, commands });
    this.unsentChanges -= changes;
  }
}
