// The terminal's prompt. It edits, recalls and completes the line, and hands finished lines to the shell.

import type { Turn } from "../../core/input-queue.ts";
import { storage } from "../../storage.js";
import { t } from "../../words.js";
import type { ToolHost } from "../tools.tsx";
import { commandKind, controlInputs } from "./command-kind.ts";
import { type Vocabulary, commonPrefix, complete } from "./completion.ts";
import { HistoryKeys, expandHistory } from "./history.ts";
import { type Key, shortcutOf } from "./keys.ts";
import {
  GAP,
  type Line,
  dropPrefilled,
  empty,
  entered,
  hasGap,
  paste,
  prefill,
  press,
  printable,
  withoutGap,
  write,
} from "./line.ts";
import { Screen } from "./screen.tsx";
import { type Command, Shell } from "./shell.ts";

const HISTORY_KEY = "clusterlab.history";
const COMPLETIONS_MAX = 60;
/** More lines than this wouldn't fit in one row. */
const QUEUED_SHOWN_MAX = 10;

interface ControlOptions extends Pick<ToolHost, "ran"> {
  /** Printed in place of the lines that nobody would type. */
  note?: string;
  /** Whether the control was used again while a line was blocked, which makes its remaining lines pointless. */
  isReplaced?(): boolean;
}

export class Terminal {
  line: Line = empty(JSON.parse(storage.getItem(HISTORY_KEY) ?? "[]"));
  readonly screen: Screen;
  readonly shell: Shell;
  /** The command that the page has put at the prompt. */
  #prefilled = "";
  readonly #historyKeys = new HistoryKeys();
  readonly #vocabulary: Pick<Vocabulary, "faults" | "kinds"> = { faults: {}, kinds: {} };

  constructor(
    place: HTMLElement,
    private readonly host: ToolHost,
  ) {
    this.screen = new Screen(place, {
      press: (key) => this.#press(key),
      edit: (text, at) => this.#edit(text, at),
      completions: () => this.#chips(),
      choose: (word) => this.#choose(word),
      play: host.play,
    });
    this.shell = new Shell(host, this.screen, () => this.#draw());
    // A click in the picture takes the focus, while the terminal still says that Ctrl-C stops its command.
    document.addEventListener("keydown", (event) => {
      if (shortcutOf(event) !== "interrupt" || !this.running || !place.clientHeight) return;
      const isInField = (event.target as Element).closest("input, textarea, [contenteditable]");
      if (!isInField && getSelection()?.type !== "Range") this.#press({ name: "interrupt" });
    });
    if (host.outputKey) this.screen.output.keepIn(host.outputKey);
    for (const ask of ["faults", "kinds"])
      host.ask({ ask }).then(
        (words) => Object.assign(this.#vocabulary, { [ask]: words }),
        () => {},
      );
    this.shell.keepRunningCommand();
    this.shell.findFolder().catch(() => {});
    this.#draw();
  }

  get running(): Command | null {
    return this.shell.running;
  }

  /** Whether the prompt has text that the user typed and hasn't entered. */
  get hasTyping(): boolean {
    return this.line.text !== "" && this.line.text !== this.#prefilled;
  }

  /** Put a command at the prompt, unless the user is typing there. */
  put(text: string): void {
    if (this.hasTyping) return this.#draw();
    this.#historyKeys.reset();
    this.#prefilled = text;
    this.line = prefill(this.line.history, text);
    this.#draw();
  }

  /** Update the suggested words, which depend on the lab. */
  refresh(): void {
    this.#draw();
  }

  /** Run a line and return true, unless the prefilled command's gap is still empty. */
  submit(typed: string): boolean {
    if (hasGap(this.line, this.#prefilled)) {
      this.#echoLine();
      this.screen.print(t("Type your answer to replace ___, and then run the command."), "muted");
      this.screen.focus();
      return false;
    }
    try {
      // A here-document's lines stay as they are.
      const text = this.shell.unfinished ? typed : expandHistory(typed, this.line.history.at(-1));
      this.#remember([text]);
      this.shell.enter([{ text, isTyped: true }]);
    } catch (error) {
      this.#echoLine();
      this.screen.print((error as Error).message, "error");
      this.#remember([]);
      this.#draw();
    }
    return true;
  }

  /** Run a button's line at the prompt. One that changes the lab doesn't wait for a prompt that is in use. */
  run(text: string, changesLab = false): void {
    if (this.running && (changesLab || commandKind(text) === "simulator"))
      return void this.host.lab.inputs.add((turn) => this.runForControl([text], turn));
    this.put("");
    this.#addToHistory([text]);
    this.shell.enter([{ text, isLocal: true }]);
  }

  /** Run a control's lines in a shell of their own, so that only the screen is shared with the prompt. */
  async runForControl(lines: string[], turn: Turn, { note = "", isReplaced, ran }: ControlOptions = {}): Promise<void> {
    const host: ToolHost = Object.assign(Object.create(this.host), ran && { ran });
    const shell = Object.assign(new Shell(host, this.screen, () => {}), { folder: this.shell.folder });
    this.#addToHistory(lines.filter((line) => commandKind(line) === "real"));
    const inputs = controlInputs(lines, note);
    for (const input of inputs) shell.waiting.add(input);
    for (const input of inputs) {
      shell.waiting.delete(input);
      if (!(await shell.run(input, turn)) || (turn.isAside && isReplaced?.())) return;
    }
  }

  /** Free the prompt for a lesson's next step or lab. The output and what the user has typed stay. */
  reset(isNewLab: boolean): void {
    this.shell.reset(isNewLab);
    this.put("");
  }

  #addToHistory(commands: string[]): void {
    const { text, at } = this.line;
    this.#remember(commands);
    this.line = { ...this.line, text, at };
  }

  /** Empty the prompt, and add commands to the history. */
  #remember(commands: string[]): void {
    this.line = [...commands, ""].reduce((line, text) => entered({ ...line, text }), this.line);
    this.#historyKeys.reset();
    storage.setItem(HISTORY_KEY, JSON.stringify(this.line.history));
  }

  #press(key: Key): void {
    const recalled = this.#historyKeys.press(this.line, key);
    if (key.text && !recalled && hasGap(this.line, this.#prefilled)) {
      this.line = withoutGap(this.line);
      this.#prefilled = this.line.text;
    }
    if (recalled) this.line = recalled;
    else if (key.name === "delete" && this.shell.remote && !this.line.text) this.shell.enter([{ text: "exit" }]);
    else if (key.name === "enter") this.submit(this.line.text);
    else if (key.name === "interrupt") this.#interrupt();
    else if (key.name === "clear") this.shell.clear();
    else if (key.name === "complete") this.#complete();
    else this.line = dropPrefilled(press(this.line, key), this.#prefilled);
    this.#draw();
  }

  /** Take over the text field's content. If several lines were pasted, run all but the last. */
  #edit(text: string, at: number): void {
    if (hasGap(this.line, this.#prefilled) && text !== this.#prefilled)
      this.#prefilled = this.#prefilled.replace(GAP, "");
    const [line, completed] = paste({ ...this.line, text: printable(text.slice(at)), at: 0 }, text.slice(0, at));
    this.line = dropPrefilled(line, this.#prefilled);
    this.#historyKeys.reset();
    if (completed.length) storage.setItem(HISTORY_KEY, JSON.stringify(line.history));
    this.shell.enter(completed.map((text) => ({ text, isTyped: true })));
  }

  #interrupt(): void {
    const {
      shell,
      shell: { running },
    } = this;
    if (!running && !this.line.text) shell.stopForwarding();
    const stopped = shell.interrupt();
    if (!running) this.#echoLine("^C");
    if (!shell.running) this.#remember([]);
    // Ctrl-C is how a watch ends, so what it printed counts.
    if (stopped?.output.stdout) this.host.ran?.(stopped, false);
  }

  #completions(): { from: number; options: string[] } {
    const { table, files, suggest } = this.host;
    const typed = this.line.text.slice(0, this.line.at);
    const unsaved = files.text && !files.target.object ? [files.target.name] : [];
    const { from, options } = complete(typed, {
      ...this.#vocabulary,
      table,
      files: unsaved,
      folder: this.shell.folder,
    });
    // A bare `web` beside `web-5dd68-x2x7q` would stop Tab from completing the pod's name.
    const more = (suggest?.(typed) ?? []).filter((word) => !options.some((each) => each.startsWith(word)));
    return { from, options: [...options, ...new Set(more)] };
  }

  /** At a lesson's empty prompt, the dozens of lab commands would only distract. */
  #chips(): string[] {
    const { options } = this.#completions();
    return this.host.suggest && !this.line.text
      ? options.filter((word) => /^(kubectl|docker|curl|help)$/.test(word))
      : options;
  }

  /** Replace the word before the cursor with one of its completions. */
  #choose(word: string): void {
    this.line = write(this.line, /[=/]$/.test(word) ? word : `${word} `, this.#completions().from);
    this.#draw();
  }

  /** Complete the word before the cursor as far as it's unambiguous, or else list the choices. */
  #complete(): void {
    const { from, options } = this.#completions();
    const prefix = commonPrefix(options);
    if (options.length === 1) this.#choose(prefix);
    else if (prefix.length > this.line.at - from) this.line = write(this.line, prefix, from);
    else if (options.length && !this.running) {
      const rest = options.length - COMPLETIONS_MAX;
      this.#echoLine();
      this.screen.print(options.slice(0, COMPLETIONS_MAX).join("  ") + (rest > 0 ? `  … +${rest}` : ""), "muted");
    }
  }

  #echoLine(suffix = ""): void {
    this.screen.echo(this.shell.prompt, this.line.text + suffix);
  }

  #firstQueued(): string[] {
    const lines = [];
    for (const { text } of this.shell.waiting) if (text && lines.push(text) === QUEUED_SHOWN_MAX) break;
    return lines;
  }

  #draw(): void {
    const {
      line,
      shell: { running, unfinished, remote, prompt },
    } = this;
    const searchPrompt = this.#historyKeys.prompt;
    this.screen.update({
      prompt: running ? "" : (searchPrompt ?? prompt),
      line,
      hasGap: hasGap(line, this.#prefilled),
      isSearching: Boolean(searchPrompt),
      isContinued: Boolean(unfinished),
      waiting: running?.waiting,
      queued: this.#firstQueued(),
    });
    if (!running)
      this.host.listener?.typed(unfinished ? `${unfinished}\n${line.text}` : line.text, remote?.prompt ?? "");
  }
}
