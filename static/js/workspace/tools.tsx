// The terminal and the editor of a workspace: which one is open, and how they reach the lab and each other.

import type { ComponentChildren } from "preact";
import { loadChunk } from "../core/chunks.ts";
import { flush } from "../core/draw.ts";
import type { Turn } from "../core/input-queue.ts";
import type { Lab } from "../core/lab.ts";
import { hasKeyboard } from "../core/screen.ts";
import { tracked } from "../core/signals.ts";
import { say } from "../ui/notice.ts";
import { storage } from "../storage.js";
import { mount } from "../ui/mount.ts";
import { t } from "../words.js";
import { Editor, type OpenOptions } from "./editor/editor.tsx";
import { LabFiles, explain } from "./editor/files.ts";
import type { Command } from "./terminal/shell.ts";
import { Terminal } from "./terminal/terminal.ts";
import type { Panel, ToolArea } from "./workspace.tsx";

/** Hears what happens in the tools, for a class's screens or a task's record. */
export interface ToolListener {
  typed(text: string, prompt: string): void;
  printed(command: Command, text: string): void;
  ended(command: Command, hasFailed: boolean, text?: string): void;
  cleared(): void;
  edited(): void;
}

/** What a page can change about the tools' behavior. */
export interface ToolOptions {
  isExam?: boolean;
  /** In a lesson, long lines wrap, `___` is a gap to fill, and Ctrl+Enter only ever applies. */
  isLesson?: boolean;
  /** Return the files that have a tab in a lesson's editor from the start. */
  taskFiles?(): string[];
  listener?: ToolListener;
  autosaves?(): boolean;
  maySave?(): boolean;
  /** Wait for a lab that is on its way. */
  ready?(): Promise<void>;
  order?(command: object, id?: string): Promise<string>;
  /** The lab reports that a session is blocked. `writingSince` is the lab time at which an unanswered write started. */
  blocked?(session: string, writingSince?: number): void;
  preload?(name: string): Promise<void>;
  /** Where to store the terminal's output, so that it survives a reload. */
  outputKey?: string;
  ran?(command: Command, hasFailed: boolean): void;
  sent?(
    line: string,
    text: string,
    outcome: { lines: { stream: string; text: string }[]; status: number; session: string },
  ): void;
  /** Return a table that the lab's frames don't have. */
  knownTable?(name: string): object | undefined;
  /** Return more completions for the end of a line. */
  suggest?(line: string): string[];
  saved?(name: string, text: string): void;
  stored?(name: string, text: string): void;
}

export const report = (problem: unknown): void => say(explain(problem));

/** Make every `data-connect` button open the Connect kubectl dialog, whose code loads on demand. */
export function startConnect(getLab: () => Lab): void {
  document.addEventListener("click", async ({ target }) => {
    if ((target as Element).closest("[data-connect]"))
      (await loadChunk(import("../connect/dialog.js"))).openDialog(getLab);
  });
}

/** `getLab` is a function because a lesson moves to another lab when the learner goes back. */
function createHost(tools: Tools, getLab: () => Lab, options: ToolOptions) {
  const isPaused = () => Boolean(getLab().store.pace?.paused);
  return {
    isPaused,
    /** Whether the tools offer to run the lab. A lesson runs its lab by itself. */
    needsPlay: (): boolean => !options.isLesson && isPaused(),
    async preload(name: string): Promise<void> {
      if (name !== tools.files.target.name) await tools.files.open({ name }).catch(report);
    },
    autosaves: (): boolean => true,
    maySave: (): boolean => getLab().store.mayEver,
    order: (command: object, id?: string): Promise<string> => getLab().order(command, id),
    ...options,
    get lab(): Lab {
      return getLab();
    },
    /** Do part of an input's work, in the lab that the earlier input has led to. */
    async inLab<Result>(turn: Turn, work: () => Promise<Result>): Promise<Result> {
      if (turn.isAside) await getLab().unlessReplaced(turn.resume());
      await options.ready?.();
      return getLab().unlessReplaced(work());
    },
    get files(): LabFiles {
      return tools.files;
    },
    get mayCommand(): boolean {
      return tools.mayCommand;
    },
    say,
    ask: <Answer,>(question: object) => getLab().ask<Answer>(question),
    leavePast(): void {
      const { store } = getLab();
      if (store.isPast) say(t("Commands run in the present, so you’re back there now."));
      store.past.leave();
    },
    play: () =>
      getLab()
        .order({ pace: { paused: false } })
        .catch(report),
    now: (): number => getLab().store.now(),
    table: (name: string) => Reflect.get(getLab().store.live, name) ?? options.knownTable?.(name) ?? {},
    reveal: (): void => tools.show("editor"),
    edit: (kind: string, key: string, options?: OpenOptions): Promise<void> => tools.edit(kind, key, options),
    folder: (): string => tools.terminal?.shell.folder ?? "",
    async showTerminal(output?: string): Promise<void> {
      tools.show("terminal");
      const { screen } = await tools.loadTerminal();
      if (output) screen.print(output);
      screen.focus();
    },
  };
}

/** Everything that the terminal and the editor call. */
export type ToolHost = Readonly<ReturnType<typeof createHost>>;

export class Tools {
  /** The id of the open panel, or "". */
  @tracked accessor shown = "";
  @tracked accessor isExpanded = false;
  onShow: (id: string) => void = () => {};
  /** Null until it has loaded. */
  @tracked accessor terminal: Terminal | null = null;
  readonly files: LabFiles;
  readonly host: ToolHost;
  readonly terminalElement = Object.assign(document.createElement("div"), { id: "terminal" });
  readonly editorElement = Object.assign(document.createElement("div"), { id: "editor" });
  readonly editor: Editor;
  #loading: Promise<Terminal> | null = null;

  constructor(
    labId: string,
    private readonly getLab: () => Lab,
    options: ToolOptions = {},
  ) {
    this.host = createHost(this, getLab, options);
    this.files = new LabFiles(labId, this.host);
    this.editor = new Editor(this.editorElement, this.host);
    const autosave = () => this.host.autosaves() && this.files.save();
    addEventListener("blur", autosave);
    document.addEventListener("visibilitychange", () => document.hidden && autosave());
  }

  get mayCommand(): boolean {
    return this.getLab().store.mayCommand;
  }

  /** Open a panel, or fold the tools away with "". */
  show(id: string): void {
    this.shown = id;
    this.isExpanded &&= Boolean(id);
    this.onShow(id);
    flush();
  }

  /** Open the panel that the user asked for. */
  choose(id: string, mayFocus: boolean): void {
    this.show(id);
    if (id === "terminal" && mayFocus && hasKeyboard()) this.focusTerminal();
  }

  loadTerminal(): Promise<Terminal> {
    // The terminal measures its element, so it waits for a draw that is under way.
    return (this.#loading ??= Promise.resolve().then(
      () => (this.terminal = new Terminal(this.terminalElement, this.host)),
    ));
  }

  /** Focus the terminal, unless the user has moved on while it was loading. */
  async focusTerminal(): Promise<void> {
    const before = document.activeElement;
    const terminal = await this.loadTerminal();
    // When the pressed button disappears, the focus falls back to something that isn't a tab stop.
    const focused = document.activeElement as HTMLElement;
    if (focused === before || focused.tabIndex < 0) terminal.screen.focus();
  }

  /** Open the terminal and run a line in it. */
  async run(line: string, changesLab = false): Promise<void> {
    this.show("terminal");
    (this.terminal ?? (await this.loadTerminal())).run(line, changesLab);
    if (hasKeyboard()) await this.focusTerminal();
  }

  /** Open an object or a file of the lab in the editor. */
  edit(kind: string, key: string, options?: OpenOptions): Promise<void> {
    return (kind === "File" ? this.editor.openFile(key, options) : this.editor.openObject(kind, key, options)).catch(
      report,
    );
  }

  /** Open text as a new file in the editor. */
  write(name: string, text: string): Promise<void> {
    return this.editor.create(name, text).catch(report);
  }

  /** Remember the open tab across reloads. Earlier releases also kept the editor's text under this key. */
  keepTab(key: string): void {
    const { tab, name, text, saved } = JSON.parse(storage.getItem(key) ?? "null") ?? {};
    this.shown &&= tab || this.shown;
    addEventListener("pagehide", () => storage.setItem(key, JSON.stringify({ tab: this.shown })));
    if (text && text !== saved) this.files.create({ name, starter: text }).catch(report);
  }

  /** Return the workspace's `tools` prop, with any further panels and buttons. */
  area(panels: Panel[] = [], buttons?: ComponentChildren): ToolArea {
    if (this.shown === "terminal") this.loadTerminal();
    return {
      panels: [
        { id: "terminal", label: t("Terminal"), content: <div data-fills ref={mount(this.terminalElement)} /> },
        { id: "editor", label: t("Editor"), content: <div data-fills ref={mount(this.editorElement)} /> },
        ...panels,
      ],
      buttons,
      shown: this.shown,
      isExpanded: this.isExpanded,
      onShow: (id, isPointer) => this.choose(id, isPointer),
      onExpand: (isExpanded) => (this.isExpanded = isExpanded),
    };
  }
}
