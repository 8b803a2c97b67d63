// What the terminal shows: its output, the state of a running command, and the command line. It knows nothing about the lab.

import { createRef, render } from "preact";
import { type Line, empty } from "../../panels/line.js";
import { t } from "../../words.js";
import { CommandLine } from "./command-line.tsx";
import { KeyRow, keepFocus } from "./key-row.tsx";
import { type Key, shortcutOf } from "./keys.ts";
import { Output } from "./output.ts";
import styles from "./terminal.module.css";

export const PROMPT = "$ ";
/** The prompt for a line that continues the previous one. */
export const MORE = "> ";

const STARTS_IN_HANGUL = /^\s*\p{Script=Hangul}/u;
const touch = matchMedia("(max-width: 700px), (pointer: coarse)");

interface Shell {
  press(key: Key): void;
  edit(text: string, at: number): void;
  completions(): { options: string[] };
  choose(completion: string): void;
  play(): void;
}

interface State {
  prompt: string;
  line: Line;
  hasGap: boolean;
  isSearching: boolean;
  isRunning: boolean;
  /** Set once a command has run for a while. `reason` is what it's waiting for, if that's known. */
  waiting: { reason: string; canResume: boolean } | null;
}

export class Screen {
  readonly place: HTMLElement;
  #shell: Shell;
  #lastCommand = "";
  #output = new Output();
  #controls = document.createElement("div");
  #field = createRef<HTMLTextAreaElement>();
  #state: State = { prompt: PROMPT, line: empty(), hasGap: false, isSearching: false, isRunning: false, waiting: null };

  constructor(place: HTMLElement, shell: Shell) {
    this.#shell = shell;
    this.place = Object.assign(document.createElement("div"), { className: styles.terminal });
    this.place.append(this.log, this.#controls);
    place.classList.add(styles.place);
    place.replaceChildren(this.place);
    place.addEventListener("click", () => touch.matches || !getSelection()?.isCollapsed || this.focus());
    place.addEventListener("keydown", (event) => this.#onKeyDown(event));
    touch.addEventListener("change", () => this.update({}));
    this.update({});
    // As a prop, this would set Safari's boolean property, for which "off" is true.
    this.#field.current!.setAttribute("autocorrect", "off");
  }

  get log(): HTMLElement {
    return this.#output.log;
  }

  get columns(): number {
    return this.#output.columns;
  }

  get hasKeyRow(): boolean {
    return touch.matches;
  }

  update(changes: Partial<State>): void {
    const { prompt, line, hasGap, isSearching, isRunning, waiting } = Object.assign(this.#state, changes);
    const shell = this.#shell;
    const press = (key: Key) => this.#atCursor(() => shell.press(key));
    const needsLatin = prompt !== MORE && STARTS_IN_HANGUL.test(line.text || this.#lastCommand);
    render(
      <>
        {waiting && (
          <div class={styles.status} onMouseDown={keepFocus}>
            {waiting.canResume && <button type="button" class="resume" onClick={() => shell.play()}>{t("The lab is paused. Click here to run it.")}</button>}
            <button type="button" class="waiting" onClick={() => press({ name: "interrupt" })}>
              {waiting.reason && `${waiting.reason} · `}{touch.matches ? t("Tap to stop") : t("Ctrl-C to stop")}
            </button>
          </div>
        )}
        {needsLatin && <p class={styles.hint} role="status">{t("Commands are in English. Switch your keyboard with the 한/영 or globe key.")}</p>}
        {touch.matches && !waiting && !(needsLatin && line.text) && (
          <KeyRow completions={prompt === MORE || hasGap ? [] : shell.completions().options} onChoose={(word) => shell.choose(word)} onKey={press} />
        )}
        <CommandLine
          field={this.#field} prompt={isRunning ? "" : prompt} line={line} hasGap={hasGap} isSearching={isSearching} hasRunButton={touch.matches}
          onKey={press} onEdit={(text, at) => shell.edit(text, at)}
        />
      </>,
      this.#controls,
    );
  }

  /** Copy a line into the output, after the current prompt. */
  commit(text: string): void {
    this.#lastCommand = text;
    this.#output.addCommand(this.#state.prompt, text);
  }

  /** `tone` is "m" for muted, "r" for an error or "g" for success. */
  print(content: string, tone = ""): void {
    this.#output.print(content, tone, touch.matches);
  }

  showLatest(): void {
    this.#output.showLatest();
  }

  clear(): void {
    this.#output.clear();
  }

  focus(): void {
    this.#field.current!.focus();
  }

  /** The browser moves the cursor without telling the shell, so catch up first. */
  #atCursor(act: () => void): void {
    const { value, selectionEnd } = this.#field.current!;
    if (!this.#state.isSearching && selectionEnd !== this.#state.line.at) this.#shell.edit(value, selectionEnd);
    act();
  }

  #onKeyDown(event: KeyboardEvent): void {
    // Terminals copy with this shortcut, but a browser would open its developer tools.
    if (event.ctrlKey && event.shiftKey && event.code === "KeyC") {
      event.preventDefault();
      document.execCommand("copy");
    }
    const { key, target, ctrlKey, metaKey } = event;
    if (key === "PageUp" || key === "PageDown") {
      event.preventDefault();
      this.log.scrollBy(0, this.log.clientHeight * (key === "PageUp" ? -0.9 : 0.9));
    } else if (shortcutOf(event) === "interrupt") {
      // The browser copies the selection first. After that, Ctrl-C interrupts again.
      setTimeout(() => {
        const field = this.#field.current!;
        field.focus();
        field.selectionStart = field.selectionEnd;
      });
    } else if (target === this.log && (ctrlKey || metaKey ? key === "v" : key.length === 1 || key === "Enter")) {
      // Selecting output takes the focus, and typing gives it back.
      event.stopPropagation();
      this.focus();
    }
  }
}
