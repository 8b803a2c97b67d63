// The terminal and the editor below the picture: two tabs, whose code comes when they are first seen.

import { startConnect } from "../connect/button.js";
import { whenSeen } from "../seen.js";
import { storage } from "../storage.js";
import { because, t } from "../words.js";
import { LabFiles } from "../workspace/editor/files.ts";
import { say } from "./notice.js";

const $ = (id) => document.getElementById(id);

export class Dock {
  /** @param {import("../net/lab.js").Lab} lab */
  constructor(lab) {
    this.lab = lab;
    this.beside = lab.store.beside;
    this.shown = "terminal";
    this.editor = null;
    this.tools = this.toolsOf(lab);
    this.files = this.tools.files = new LabFiles(document.body.dataset.lab, this.tools);
    lab.store.onChange(() => this.files.followLab());
  }

  /** What terminal and editor ask of the lab and of each other. */
  toolsOf(lab) {
    const { store } = lab;
    return {
      get mayCommand() {
        return store.mayCommand;
      },
      ask: (question) => lab.ask(question),
      order: (command) => lab.order(command),
      maySave: () => store.mayEver,
      autosaves: true,
      expand: () => this.expandForEditor(),
      reveal: () => this.show("editor"),
      showTerminal: async (output) => {
        this.show("terminal");
        (await this.terminal)?.resumeAfterEditor(output);
      },
      edit: (kind, key, target) => this.edit(kind, key, target),
      preload: (name) => this.preload(name),
      write: (name, text) => this.write(name, text),
      say,
      /** Is told what happens in the dock, for a class (classroom/presenter.js) or a task (practice/lab.js). */
      listener: null,
      isPaused: () => Boolean(store.pace?.paused),
      play: () => lab.order({ pace: { paused: false } }).catch((problem) => say(because(problem.reason))),
      now: () => store.now(),
      table: (name) => store.live[name] ?? {},
    };
  }

  /** Listen to the tabs. Tab comes to them once; the arrows go from one to the other. */
  start() {
    const terminal = new Promise((opened) => whenSeen($("terminal"), () => opened(this.openTerminal())));
    this.terminal = terminal;
    startConnect(() => this.lab);
    addEventListener("blur", () => this.files.save());
    document.addEventListener("visibilitychange", () => document.hidden && this.files.save());
    const tabs = [...document.querySelectorAll("[data-tab]")];
    for (const tab of tabs) {
      tab.onclick = async ({ detail: isPointer }) => {
        this.show(tab.dataset.tab);
        // Who clicks is about to type; by key one goes on with Tab, and on a phone a keyboard would cover the picture.
        if (!isPointer || tab.dataset.tab !== "terminal" || !matchMedia("(hover: hover)").matches) return;
        const { screen } = (await terminal) ?? {};
        if (document.activeElement === tab) screen?.focus();
      };
      tab.onkeydown = (event) => {
        if (event.key !== "ArrowLeft" && event.key !== "ArrowRight") return;
        const other = tabs[(tabs.indexOf(tab) + 1) % tabs.length];
        this.show(other.dataset.tab);
        other.focus();
      };
    }
    $("fold").onclick = () => {
      this.beside.turn("terminal", false);
      document.querySelector("[data-tab][tabindex='0']").focus();
    };
    // In an exam, the dock can't be expanded.
    if (!$("taller")) return;
    $("taller").onclick = () => {
      this.expand(!$("main").classList.contains("taller"));
      $("terminal").querySelector("textarea")?.focus();
    };
  }

  /** Remember the open tab across reloads. A page from an earlier release also left its editor's text under this key. */
  async keepTab(key) {
    const { tab = this.shown, name, text, saved } = JSON.parse(storage.getItem(key)) ?? {};
    this.shown = tab;
    this.draw();
    addEventListener("pagehide", () => storage.setItem(key, JSON.stringify({ tab: this.shown })));
    await this.openEditor();
    if (text && text !== saved) await this.files.create({ name, starter: text });
  }

  /** Give the editor room until the learner returns to the terminal. */
  expandForEditor() {
    if ($("main").classList.contains("taller")) return;
    this.expand(true);
    this.isExpandedForEditor = true;
  }

  expand(on) {
    this.isExpandedForEditor = false;
    $("main").classList.toggle("taller", on);
    $("taller")?.setAttribute("aria-pressed", String(on));
  }

  /** Open a tab, and the dock with it. */
  show(name) {
    this.shown = name;
    if (name === "terminal" && this.isExpandedForEditor) this.expand(false);
    if (!this.beside.has("terminal")) this.beside.turn("terminal");
    else this.draw();
    if (name === "editor") this.openEditor();
    this.tools.listener?.opened(name);
  }

  draw() {
    const isOpen = this.beside.has("terminal");
    for (const tab of document.querySelectorAll("[data-tab]")) {
      const on = isOpen && tab.dataset.tab === this.shown;
      tab.setAttribute("aria-selected", String(on));
      tab.tabIndex = tab.dataset.tab === this.shown ? 0 : -1;
      $(`pane-${tab.dataset.tab}`).classList.toggle("shown", on);
    }
  }

  async openTerminal() {
    try {
      const { Terminal } = await import("./terminal.js");
      // Its files are the terminal's too.
      this.openEditor();
      const terminal = new Terminal($("terminal"), this.tools);
      await terminal.load();
      return terminal;
    } catch {
      $("terminal").textContent = t("The terminal didn’t load. Reload the page.");
    }
  }

  async openEditor() {
    try {
      const { Editor } = await import("./editor.js");
      if (this.editor) return;
      this.editor = new Editor($("editor"), this.tools);
      // A student's copy of a lab starts with the instructor's latest file.
      this.editor.restore(JSON.parse($("lab-file")?.textContent ?? "{}"));
    } catch {
      $("editor").textContent = t("The editor didn’t load. Reload the page.");
    }
  }

  /** Open the editor with an object of the lab. `target` is what to point out: see Editor.show. */
  async edit(kind, key, target) {
    try {
      const answer = kind === "File" ? {} : await this.lab.ask({ ask: "yaml", kind, key });
      await this.openEditor();
      this.expandForEditor();
      await this.editor.show(kind, key, answer, target);
    } catch (problem) {
      say(because(problem.reason));
    }
  }

  /** Put a file into the editor, and leave the focus and the open tab as they are. */
  async preload(name) {
    try {
      if (name !== this.files.target.name) await this.files.open({ name });
    } catch (problem) {
      say(because(problem.reason));
    }
  }

  /** Open the terminal and run a line in it. */
  async run(line) {
    this.show("terminal");
    const terminal = await this.terminal;
    terminal?.enterOutside(line);
    if (matchMedia("(hover: hover)").matches) terminal?.screen.focus();
  }

  /** Open the editor with a file. */
  async write(name, text) {
    await this.openEditor();
    await this.editor?.create(name, text).catch((problem) => say(because(problem.reason)));
  }
}
