// What a learner has tapped together for a task. A file takes effect with each choice, once it has no empty blank.

import { tracked } from "../../../core/signals.ts";
import { quote } from "../../../state/commands.js";
import { t } from "../../../words.js";
import { report } from "../../../workspace/tools.tsx";
import type { LessonContext } from "../context.ts";
import {
  type FilePieces,
  type Picks,
  type Pieces,
  blanksOf,
  canBuild,
  fileText,
  isFilled,
  isSource,
  nextBlank,
  picksIn,
} from "./pieces.ts";

type PicksByPart = Record<string, Picks>;

export class Build {
  /** `sent` has the picks that each part was last sent with. */
  @tracked accessor #progress = { task: "", index: 0, picks: {} as PicksByPart, sent: {} as PicksByPart };
  /** The text that was last put into each file. Replacing that loses nothing. */
  readonly #built = new Map<string, string>();
  /** What the controls ran on this screen. A challenge's pieces may only arrive afterward. */
  #controlLines: string[] = [];
  @tracked accessor #isSending = false;
  /** The line that the lever was last moved to, and the part that it's in. */
  @tracked accessor #selected = { part: "", line: 0 };
  /** Whether the learner asked for a test, and was shown a part that they haven't sent instead. */
  @tracked accessor holdsUpTest = false;

  constructor(private readonly player: LessonContext) {}

  get parts(): Pieces[] {
    return this.player.run.state.pieces ?? [];
  }

  /** Whether a phone opens the builder rather than the step's own tool. */
  get isPreferred(): boolean {
    const {
      isPhone,
      run: { phase },
      dock: {
        prompt: { offered },
        wanted,
      },
    } = this.player;
    // A prefilled solution only has to be run.
    const isPrefilled = offered && (phase.terminal || phase.solutions?.includes(offered));
    return isPhone && this.parts.length > 0 && !(wanted.file && isSource(wanted.file)) && !isPrefilled;
  }

  get index(): number {
    return this.#current().index;
  }

  get picks(): Picks {
    return this.#current().picks[this.#partKey] ?? [];
  }

  /** The part that's open, if it's a file. */
  get file(): FilePieces | undefined {
    const part = this.parts[this.index];
    return part?.kind === "file" ? part : undefined;
  }

  /** The index of the line that the lever changes. */
  get blank(): number {
    const { file } = this;
    if (!file || this.#selected.part === this.#partKey) return this.#selected.line;
    const empty = nextBlank(file, this.picks);
    return empty < 0 ? (blanksOf(file)[0] ?? 0) : empty;
  }

  /** Whether the open part needs a button to send it. A file only does if no choice is about to. */
  get needsButton(): boolean {
    const { file, picks } = this;
    if (!file) return this.parts.length > 0;
    const mayStayAsItIs = this.parts.length > 1 || !blanksOf(file).length;
    return this.isReady && !this.#isSent && (picks.length > 0 || mayStayAsItIs);
  }

  get hasNext(): boolean {
    return this.index < this.parts.length - 1;
  }

  /** Whether sending this part leads to the next one. A challenge goes on to its test if that one was sent already. */
  get leadsOn(): boolean {
    return this.hasNext && !(this.player.challenge && JSON.stringify(this.parts[this.index + 1]) in this.#sent);
  }

  get isAllSent(): boolean {
    return this.parts.length > 0 && this.parts.every((part) => JSON.stringify(part) in this.#sent);
  }

  get isReady(): boolean {
    const part = this.parts[this.index];
    return !this.#isSending && (part?.kind === "file" ? isFilled(part, this.picks) : this.picks.length > 0);
  }

  get label(): string {
    const part = this.parts[this.index];
    return part?.kind !== "file" ? t("Run") : part.applies ? t("Apply") : t("Save");
  }

  /** Start over when the lesson has moved to another task. */
  follow(): void {
    this.#controlLines = [];
    this.holdsUpTest = false;
    this.#progress = this.#current();
  }

  pick(picks: Picks): void {
    const progress = this.#current();
    this.#progress = { ...progress, picks: { ...progress.picks, [this.#partKey]: picks } };
  }

  /** Show the choices that a file was left with, as after a reload. */
  resume(): void {
    const { file } = this;
    const { challenge, dock } = this.player;
    if (!file || this.picks.length || dock.files.target.name !== file.name) return;
    const picks = picksIn(file, dock.files.text);
    if (!picks || dock.files.text === fileText(file, [])) return;
    this.pick(picks);
    // Otherwise a test would wait for these choices to be sent again.
    if (challenge) this.#progress = { ...this.#current(), sent: { ...this.#sent, [this.#partKey]: picks } };
  }

  select(line: number): void {
    this.#selected = { part: this.#partKey, line };
  }

  /** Move the lever to a neighboring blank. Past a file's end, that's in another part, or at the file's other end. */
  step(by: 1 | -1): void {
    const blanks = blanksOf(this.file!);
    const place = blanks.indexOf(this.blank) + by;
    if (!(place in blanks) && this.parts[this.index + by]) this.turnTo(this.index + by);
    else this.select(blanks.at(place % blanks.length) ?? 0);
  }

  /** Fill the lever's blank. Then move on to an empty one, or else send the file. */
  async choose(choice: string): Promise<void> {
    const { blank } = this;
    this.pick(Object.assign([...this.picks], { [blank]: choice }));
    const next = nextBlank(this.file!, this.picks, blank);
    this.select(next < 0 ? blank : next);
    await this.send();
  }

  /** Open the file in the editor instead. */
  type(): void {
    const { dock } = this.player;
    const { name } = this.file!;
    if (dock.files.target.name !== name) dock.files.open({ name }).catch(report);
    dock.show("editor");
  }

  /** Forget what was sent, because an undo has taken some of it back. */
  forgetSent(): void {
    if (this.file) this.#progress = { ...this.#current(), sent: { ...this.#sent, [this.#partKey]: [] } };
  }

  /** Open the first part with picks that were never sent, because a test wouldn't see them. Return whether there is one. */
  showUnsent(): boolean {
    const { picks } = this.#current();
    const index = this.parts.findIndex((part) => {
      const key = JSON.stringify(part);
      const [now, sent] = [picks[key] ?? [], this.#sent[key] ?? []];
      return part.kind === "file"
        ? fileText(part, now) !== fileText(part, sent)
        : now.length > 0 && now.join(" ") !== sent.join(" ");
    });
    if (index < 0) return false;
    this.turnTo(index);
    this.holdsUpTest = true;
    this.player.dock.show("builder");
    return true;
  }

  /** Go back to the picks that this part was last sent with. */
  discard(): void {
    this.pick(this.#sent[this.#partKey] ?? []);
    this.holdsUpTest = false;
    this.player.dock.show("");
  }

  turnTo(index: number): void {
    this.holdsUpTest = false;
    this.#progress = { ...this.#current(), index: Math.max(0, Math.min(this.parts.length - 1, index)) };
  }

  /** Move on once the built command has worked. Return whether that led to another part. */
  noteSuccess(line: string): boolean {
    const movesOn = this.leadsOn && line === this.picks.join(" ");
    if (movesOn) this.turnTo(this.index + 1);
    return movesOn;
  }

  /** Move past the parts that a control has done. */
  noteControl(line: string): void {
    this.#controlLines.push(line);
    this.turnTo(this.#firstOpenPart(this.index));
  }

  #firstOpenPart(from: number): number {
    const isDone = from < this.parts.length - 1 && this.#controlLines.some((line) => canBuild(this.parts[from], line));
    return isDone ? this.#firstOpenPart(from + 1) : from;
  }

  async send(): Promise<void> {
    if (!this.isReady) return;
    const [part, { picks }] = [this.parts[this.index], this];
    this.#isSending = true;
    this.#progress = { ...this.#current(), sent: { ...this.#sent, [this.#partKey]: this.picks } };
    this.holdsUpTest = false;
    await (part.kind === "file" ? this.#sendFile(part) : this.player.dock.run(this.picks.join(" "))).catch(report);
    this.#isSending = false;
    // A choice that was made meanwhile is still waiting.
    if (this.file && this.picks.length && this.picks !== picks && !this.#isSent && this.player.dock.shown === "builder")
      await this.send();
  }

  async #sendFile(part: FilePieces): Promise<void> {
    const {
      player,
      player: {
        dock,
        dock: { editor, files },
        run: {
          state: { step },
        },
      },
    } = this;
    const [{ name, applies }, text, { task }] = [part, fileText(part, this.picks), this.#current()];
    const { picks } = this;
    const replaced = await dock.file.restore(name, text, "builder");
    const isOwnWork = replaced && replaced !== this.#built.get(name) && !picksIn(part, replaced);
    if (isOwnWork) await player.act("keep", { step, files: { [name]: replaced } });
    this.#built.set(name, text);
    const isAccepted = await (applies || editor.isFile ? editor.send() : files.saveOpen());
    if (files.error) throw new Error(files.error);
    if (!isAccepted || task !== this.#current().task) return;
    if (applies && editor.isFile) {
      const terminal = await dock.loadTerminal();
      await player.inputs.add((turn) => terminal.runForControl([`kubectl apply -f ${quote(name)}`], turn));
    }
    // The lever stays while the learner may still want to change one of the file's own values.
    if (task !== this.#current().task || picks !== this.picks) return;
    if (picks.length && blanksOf(part).some((line) => !picks[line])) return;
    if (this.leadsOn) this.turnTo(this.index + 1);
    // Whatever uses a saved file is outside the builder.
    else if (!applies) dock.show("");
  }

  get #sent(): PicksByPart {
    return this.#current().sent;
  }

  /** Whether the lab has the open part as it is now. */
  get #isSent(): boolean {
    return String(this.#sent[this.#partKey]) === String(this.picks);
  }

  get #partKey(): string {
    return JSON.stringify(this.parts[this.index]);
  }

  /** A file's pieces follow the learner's own text, so saving it changes them within one task. */
  #current() {
    const parts = this.parts.map((part) => (part.kind === "file" ? part.name : part));
    const task = JSON.stringify([this.player.run.state.at, parts]);
    return task === this.#progress.task ? this.#progress : { task, index: this.#firstOpenPart(0), picks: {}, sent: {} };
  }
}
