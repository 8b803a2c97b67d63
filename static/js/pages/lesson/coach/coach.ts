// Collects what the learner does on one screen of a lesson, and keeps the feedback on it up to date.

import { loadChunk } from "../../../core/chunks.ts";
import { commandsOf } from "../../../lesson/chips.js";
import { type Text, filled } from "../../../lesson/sentences.js";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import type * as Advice from "./advice.ts";
import { type Result, buttonLine, parse } from "./command.ts";
import { isDone, stepWords } from "./hints.ts";
import type { Attempt, Feedback, Row, Situation } from "./situation.ts";

/** After this long without typing, an edit looks finished. */
const IDLE_MS = 8_000;
const ATTEMPTS_MAX = 20;

export class Coach {
  feedback: Feedback | undefined;
  attempts: Attempt[] = [];
  #advice: typeof Advice | null = null;
  /** The problems from before the learner's first change. */
  #known: Record<string, Row> | null = null;
  /** The open file as it was opened, as it was last applied, and as it is now. */
  #file = { opened: "", applied: "", text: "", dueAt: 0 };
  #pending = { symptom: "", dueAt: 0 };
  #timer = 0;
  readonly #seenButtons = new Set<string>();

  constructor(private readonly player: Player) {}

  get isActive(): boolean {
    return this.player.isDoing || this.player.mayChange;
  }

  /** Forget the previous screen. */
  begin(): void {
    this.attempts = [];
    this.#known = null;
    this.#file.applied = this.#file.text;
    for (const id of this.player.lab.store.commands.all.keys()) this.#seenButtons.add(id);
  }

  beforeChange(): void {
    this.#known ??= { ...this.#table("problem") };
  }

  noteFile(text: string, isOpened: boolean): void {
    if (isOpened) this.#file = { opened: text, applied: text, text, dueAt: 0 };
    if (text === this.#file.text) return;
    Object.assign(this.#file, { text, dueAt: performance.now() + IDLE_MS });
    this.player.changed();
  }

  /** Take a command that has ended. `sent` is the editor's text, if its button ran the command. */
  async note(result: Result, sent?: string): Promise<void> {
    const { attempts, player, player: { dock, run, lab } } = this;
    if (!this.isActive) return;
    const { verb, flags } = parse(result.line);
    const applies = sent !== undefined || /^(apply|replace)$/.test(verb) || (verb === "create" && "filename" in flags);
    const text = sent ?? (applies && flags.filename?.endsWith(dock.editor.name) ? dock.files.text : "");
    const original = this.#file.opened.split("\n");
    const file = text ? { text, written: text.split("\n").filter((line) => line.trim() && !original.includes(line)) } : undefined;
    if (applies) this.#file.applied = sent ?? this.#file.text;
    this.#file.dueAt = 0;
    const isControl = dock.controlLines.includes(result.line);
    const isOffered = isControl ? !(result.hasFailed && player.controls.all.some(({ kind }) => kind === "text")) : !file && !result.hasFailed && commandsOf(run).includes(result.line);
    this.#advice ??= await loadChunk(import("./advice.ts"));
    const line = this.#advice.lookupFor(result);
    // `lab.ask` would count the lookup as one of the learner's commands.
    const answer = line ? await lab.order<{ stdout: string }>({ ask: "line", line }).catch(() => null) : null;
    if (attempts.push({ ...result, file, isOffered, lookup: answer?.stdout }) > ATTEMPTS_MAX) attempts.shift();
    if (this.nextHint(player.hint) !== player.hint) player.hint = 0;
    player.changed();
  }

  /** Return the number of the first hint from `n` on that still has something to say. */
  nextHint(n: number): number {
    const { hints = [] } = this.player.run.phase;
    return n > 0 && n < hints.length && isDone(hints[n - 1], this.attempts, t("Apply")) ? this.nextHint(n + 1) : n;
  }

  completions(line: string): string[] {
    const goals = this.player.challenge?.checks.map(({ expected }) => expected);
    return this.isActive ? stepWords(line, this.#situation(goals)) : [];
  }

  /** Call this before each draw. */
  update(): void {
    const { told } = this.player.run;
    this.feedback = undefined;
    clearTimeout(this.#timer);
    if (!this.isActive || told.solving || told.skipping || told.challenge?.passed) return;
    this.#noteButtons();
    // The goal is already met, and only has to hold for a moment.
    if (this.player.watch?.holding?.includes("goal")) return;
    const found = this.#advice?.advise(this.attempts, this.#situation(), this.#known ?? this.#table("problem"));
    const { symptom = "", delayMs = 0 } = found ?? {};
    if (symptom !== this.#pending.symptom) this.#pending = { symptom, dueAt: performance.now() + delayMs };
    if (told.job === "test") this.#file.dueAt = 0;
    const unapplied = this.#unapplied();
    const isNewError = found && !delayMs && !this.#file.dueAt;
    if (unapplied && !isNewError && this.#isDue(this.#file.dueAt)) this.feedback = { symptom: unapplied };
    else if (this.#isDue(this.#pending.dueAt)) this.feedback = found;
  }

  /** Return whether a time has come. If it hasn't, draw again when it does. */
  #isDue(at: number): boolean {
    const wait = at - performance.now();
    if (wait <= 0) return true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.player.changed, wait);
    return false;
  }

  #unapplied(): string {
    const { editor: { name, isFile }, files } = this.player.dock;
    const { text, applied } = this.#file;
    if (text === applied || text.includes("___")) return "";
    if (!isFile) return t("Your edits to `{name}` aren’t in the cluster yet. Select Apply when you’re ready.", { name });
    return files.status === "unsaved" ? t("Your edits to `{name}` aren’t saved yet. Select Save when you’re ready.", { name }) : "";
  }

  #noteButtons(): void {
    for (const [id, { command, state, place, stdout, stderr }] of this.player.lab.store.commands.all) {
      if (this.#seenButtons.has(id)) continue;
      this.beforeChange();
      const line = buttonLine(command);
      // kubectl's output arrives after the lab has accepted the command.
      if (!["applied", "failed"].includes(state) || (line.startsWith("kubectl") && stderr === undefined)) continue;
      this.#seenButtons.add(id);
      if (place !== "control" || this.player.free || command.do === "scale") this.note({ line, hasFailed: state === "failed", stdout: stdout ?? "", stderr: stderr ?? "" });
    }
  }

  #table = (name: string): Record<string, Row> => this.player.dock.host.table(name);

  #situation(goals: Text[] = []): Situation {
    const { challenge, isDoing, isLooking, dock, run: { phase, told } } = this.player;
    const pieces: Text = (challenge ? [...challenge.text, ...challenge.requirements, ...goals] : phase.text).flatMap((text: Text) => [...text, ["text", " "]]);
    return {
      mode: challenge ? "challenge" : isDoing ? "task" : "experiment",
      text: pieces.map(([kind, text]) => (kind === "value" ? filled(`{${text}}`, told.values, told.step) : kind === "code" ? `\`${text}\`` : text)).join(""),
      about: (challenge ?? phase).about ?? [],
      solutions: isLooking ? [dock.model] : phase.solutions ?? [],
      isLooking,
      table: this.#table,
    };
  }
}
