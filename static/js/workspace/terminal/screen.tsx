// What the terminal shows: its output, the state of a running command, and the command line. It knows nothing about the lab.

import { createRef, render } from "preact";
import { keyName } from "../../core/keys.ts";
import { t } from "../../words.js";
import { CommandLine } from "./command-line.tsx";
import { KeyRow, keepFocus } from "./key-row.tsx";
import { type Key, shortcutOf } from "./keys.ts";
import { type Line, empty } from "./line.ts";
import { Output, type Tone } from "./output.ts";
import type { Command } from "./shell.ts";
import styles from "./terminal.module.css";

const STARTS_IN_HANGUL = /^\s*\p{Script=Hangul}/u;
const touch = matchMedia("(max-width: 700px), (pointer: coarse)");

interface Handlers {
  press(key: Key): void;
  edit(text: string, at: number): void;
  completions(): string[];
  choose(completion: string): void;
  play(): void;
}

interface State {
  prompt: string;
  line: Line;
  hasGap: boolean;
  isSearching: boolean;
  /** Whether the line continues the previous one. */
  isContinued: boolean;
  waiting?: Command["waiting"];
  /** The first lines that were entered and haven't started. */
  queued?: string[];
}

export class Screen {
  readonly output = new Output();
  #lastCommand = "";
  #controls = document.createElement("div");
  #field = createRef<HTMLTextAreaElement>();
  #state: State = { prompt: "", line: empty(), hasGap: false, isSearching: false, isContinued: false };

  constructor(
    place: HTMLElement,
    private readonly handlers: Handlers,
  ) {
    const frame = Object.assign(document.createElement("div"), { className: styles.terminal });
    frame.append(this.output.log, this.#controls);
    place.classList.add(styles.place);
    place.replaceChildren(frame);
    place.addEventListener("click", () => touch.matches || !getSelection()?.isCollapsed || this.focus());
    place.addEventListener("keydown", (event) => this.#onKeyDown(event));
    touch.addEventListener("change", () => this.update(this.#state));
  }

  get hasKeyRow(): boolean {
    return touch.matches;
  }

  update(state: State): void {
    const { prompt, line, hasGap, isSearching, isContinued, waiting, queued = [] } = (this.#state = state);
    const { handlers } = this;
    const press = (key: Key) => this.#atCursor(() => handlers.press(key));
    const needsLatin = !isContinued && STARTS_IN_HANGUL.test(line.text || this.#lastCommand);
    render(
      <>
        {waiting && (
          <div class={styles.status} onMouseDown={keepFocus}>
            {waiting.canResume && (
              <button type="button" class="resume" onClick={() => handlers.play()}>
                {t("The lab is paused. Click here to run it.")}
              </button>
            )}
            <button type="button" class="waiting" onClick={() => press({ name: "interrupt" })}>
              {waiting.reason && `${waiting.reason} · `}
              {touch.matches ? t("Tap to stop") : t("Ctrl-C to stop")}
            </button>
          </div>
        )}
        {queued.length > 0 && (
          <p class={styles.queued} data-queued>
            {queued.map((text) => `${text} ↵ `)}
          </p>
        )}
        {needsLatin && (
          <p class={styles.hint} data-announce>
            {t("Commands are in English. Switch your keyboard with the 한/영 or globe key.")}
          </p>
        )}
        {touch.matches && !waiting && !(needsLatin && line.text) && (
          <KeyRow
            completions={isContinued || hasGap ? [] : handlers.completions()}
            onChoose={(word) => handlers.choose(word)}
            onKey={press}
          />
        )}
        <CommandLine
          field={this.#field}
          prompt={prompt}
          line={line}
          hasGap={hasGap}
          isSearching={isSearching}
          hasRunButton={touch.matches}
          onKey={press}
          onEdit={(text, at) => handlers.edit(text, at)}
        />
      </>,
      this.#controls,
    );
  }

  /** Copy a line into the output. */
  echo(prompt: string, text: string, isSimulator = false): void {
    this.#lastCommand = text;
    this.output.add({ kind: "command", prompt, text, isSimulator });
  }

  print(text: string, tone?: Tone): void {
    this.output.add({ kind: "output", text, tone }, touch.matches);
  }

  showLatest(): void {
    this.output.showLatest();
  }

  focus(): void {
    this.#field.current!.focus();
  }

  /** The browser moves the cursor without reporting it, so catch up first. */
  #atCursor(act: () => void): void {
    const { value, selectionEnd } = this.#field.current!;
    if (!this.#state.isSearching && selectionEnd !== this.#state.line.at) this.handlers.edit(value, selectionEnd);
    act();
  }

  #onKeyDown(event: KeyboardEvent): void {
    const key = keyName(event);
    // Terminals copy with this shortcut, but a browser would open its developer tools.
    if (event.ctrlKey && event.shiftKey && key === "c") {
      event.preventDefault();
      document.execCommand("copy");
    }
    const { target, ctrlKey, metaKey } = event;
    if (key === "PageUp" || key === "PageDown") {
      event.preventDefault();
      this.output.log.scrollBy(0, this.output.log.clientHeight * (key === "PageUp" ? -0.9 : 0.9));
    } else if (shortcutOf(event) === "interrupt") {
      // The browser copies the selection first. After that, Ctrl-C interrupts again.
      setTimeout(() => {
        const field = this.#field.current!;
        field.focus();
        field.selectionStart = field.selectionEnd;
      });
    } else if (target === this.output.log && (ctrlKey || metaKey ? key === "v" : key.length === 1 || key === "Enter")) {
      // Selecting output takes the focus, and typing gives it back.
      event.stopPropagation();
      this.focus();
    }
  }
}
