// The terminal and the editor, below the picture.

import { h, render } from "preact";
import { startConnect } from "../connect/button.js";
import { say } from "../panels/notice.js";
import { command } from "../panels/terms.js";
import { storage } from "../storage.js";
import { because, t } from "../words.js";
import { LabFiles } from "../workspace/editor/files.ts";
import { INCIDENT_COMMANDS, chips } from "./chips.js";
import { filled } from "./sentences.js";

const OUTPUT = "clusterlab.output";
const OUTPUT_MAX = 4_000;
/** SAVED_FILE_BYTES_MAX in clusterlab/lessons/limits.py. A larger file is only kept in the lab. */
const KEPT_BYTES_MAX = 20_000;

/** Return a line's first two words, such as "kubectl get". */
const commandName = (line) => line.split(" ", 2).join(" ");

const outputKeyOf = ({ told }) => `${told.lab.id} ${told.step}\n`;

/** What a step opens by itself. */
function wantedBy({ told, phase, step }) {
  const [control, file = ""] = (phase.control ?? "").split(" ");
  if (phase.terminal || control === "terminal" || (!control && phase.commands?.length)) return { name: "terminal" };
  if (control === "editor") return { name: "editor", file };
  // What was read there is asked about next: it stays.
  const showsOutput = step.do?.terminal || (step.do?.draft && !step.run);
  return showsOutput && ["run", "see", "after"].includes(told.phase) ? { name: "terminal" } : null;
}

export class Dock {
  /** @param {HTMLElement} place @param {any} page */
  constructor(place, page) {
    this.page = page;
    this.place = place;
    this.head = place.querySelector("header");
    /** "terminal", "editor" or "". */
    this.shown = "";
    this.terminal = this.editor = null;
    this.line = "";
    /** The step's file while the editor holds it: {name, original}. */
    this.file = null;
    this.files = new LabFiles(page.run.told.lab.id, this.lab());
    this.labId = "";
    /** Whether the dock closes if the picture needs its room. */
    this.mayYield = false;
    /** Names the step whose output the terminal shows. */
    this.outputKey = "";
    startConnect(() => page.lab);
    addEventListener("pagehide", () => {
      if (this.opened) storage.setItem(OUTPUT, `${this.outputKey}${this.opened.screen.log.textContent.slice(-OUTPUT_MAX)}`);
    });
  }

  /** After a reload, print the output that the question is about again. */
  async restoreOutput() {
    const [saved, { outputKey }] = [storage.getItem(OUTPUT), this];
    if (saved?.startsWith(outputKey)) (await this.openTerminal())?.screen.print(saved.slice(outputKey.length));
  }

  /** Whether a line is at work: some take a while. */
  get isRunning() {
    return Boolean(this.opened?.running);
  }

  /** The command that the step prefills, or "". */
  get offered() {
    const { phase, told } = this.page.run;
    return filled(phase.terminal || phase.draft || "", told.values, told.step);
  }

  /** Open or close the dock for the lesson's position. */
  async follow() {
    const { run } = this.page;
    const wish = run.told.done ? null : wantedBy(run);
    this.mayYield = run.told.phase === "after";
    const isFirst = !this.labId;
    // An earlier step's output would distract from this one's.
    const isNewUse = wish?.name === "terminal" && this.outputKey !== outputKeyOf(run);
    if (isNewUse || this.labId !== run.told.lab.id) this.opened?.restart();
    if (isNewUse) this.outputKey = outputKeyOf(run);
    this.labId = run.told.lab.id;
    this.file = null;
    this.show(wish?.name ?? "");
    if (this.line || (wish?.name === "terminal" && this.offered)) this.put(this.offered);
    if (wish?.name === "terminal" && isFirst && run.told.phase !== "do") this.restoreOutput();
    if (wish?.name === "editor") await this.openFile(wish.file);
  }

  /** Close the dock, unless the learner has opened it again. */
  makeRoom() {
    if (this.mayYield && this.shown) this.show("");
    this.mayYield = false;
  }

  /** Whether the step's own terminal or file is open. */
  get showsWanted() {
    const wish = wantedBy(this.page.run);
    return !wish || (this.shown === wish.name && (!wish.file || !this.file || this.sheet.name === wish.file));
  }

  reopen() {
    const { name, file } = wantedBy(this.page.run);
    this.show(name);
    if (file && this.sheet?.name !== file) this.openFile(file);
  }

  /** Open the step's file at the line in question. It's one of the lesson's manifests, or else a file in the lab. */
  async openFile(name) {
    const { phase, told } = this.page.run;
    const manifest = phase.files[name];
    const editor = await this.openEditor();
    if (!editor) return;
    editor.onlySaves = manifest === undefined ? name : "";
    try {
      await this.files.open({ name, starter: told.files[name] ?? manifest });
    } catch (problem) {
      return say(because(problem.reason));
    }
    // A page from an earlier release may have left a draft.
    const draftKey = `clusterlab.draft.${told.lab.id}.${told.step}`;
    if (storage.getItem(draftKey)) {
      this.files.edit(storage.getItem(draftKey));
      storage.setItem(draftKey, "");
      editor.draw("opened");
    }
    this.file = { name, original: this.files.status === "saved" ? this.files.text : null };
    await editor.showLine(phase.line);
  }

  isStepFile(name) {
    return this.page.run.lesson.steps.some((step) => step.do?.control === `editor ${name}`);
  }

  /** Notice when the learner submits the step's file without editing it. */
  saved(file, text) {
    const { page, sheet } = this;
    if (!this.isStepFile(file)) return;
    const { needs_edit: needsEdit, files } = page.run.phase;
    page.savedUnchanged = sheet.isFile ? text === this.file?.original : Boolean(needsEdit) && text === files[file];
    page.changed();
  }

  /** Keep a step's file with the learner's progress, which outlasts the lab. */
  stored(file, text) {
    if (this.isStepFile(file) && new Blob([text]).size <= KEPT_BYTES_MAX) this.page.act("saved", { file, text });
  }

  /** Bring the learner's edits to the lesson's next lab. Earlier steps expect a step's file as it was, so its edits wait until it opens. */
  moveEdits(fromId, toId) {
    this.files.move(fromId, toId, (name, { isOutdated }) => (this.isStepFile(name) ? "held" : isOutdated ? null : "unsaved"));
  }

  show(name) {
    this.shown = name;
    this.place.hidden = !name;
    this.place.dataset.shows = name;
    for (const each of ["terminal", "editor"]) document.getElementById(each).hidden = each !== name;
    if (name === "terminal") this.openTerminal();
    if (name === "editor") this.openEditor();
    this.page.changed();
  }

  /** Open the terminal for who is about to type, or close it. On a phone a keyboard would cover the picture. */
  turn() {
    if (this.page.isPhone) this.page.lab.store.select(null);
    this.show(this.shown === "terminal" ? "" : "terminal");
    if (this.shown && matchMedia("(hover: hover)").matches) this.focus();
  }

  /** Let a line stand at the prompt: one press runs it. */
  async put(line) {
    this.line = line;
    const terminal = await this.openTerminal();
    if (terminal && this.line === line) terminal.put(line);
  }

  async run() {
    const terminal = await this.openTerminal();
    if (terminal?.submit(terminal.line.text || this.line)) this.line = "";
    this.page.changed();
  }

  /** Open the terminal and run a line in it. */
  async enter(line) {
    if (line === this.line) this.line = "";
    this.show("terminal");
    (await this.openTerminal())?.enterOutside(line);
    if (matchMedia("(hover: hover)").matches) this.focus();
  }

  /** A line that is to be changed until it does what is wanted: one that failed stands there again.
   * After a different command, the draft comes back. */
  async changed(line, hasFailed) {
    const terminal = await this.openTerminal();
    if (terminal?.line.text) return;
    this.line = "";
    if (hasFailed) this.put(line);
    else if (commandName(line) !== commandName(this.offered)) this.put(this.offered);
    this.page.changed();
  }

  focus() {
    this.terminal?.then((terminal) => terminal?.screen.focus());
  }

  /** Scroll to the start of the latest output. */
  showLatest() {
    this.terminal?.then((terminal) => terminal?.screen.showLatest());
  }

  /** Its code comes when it is first needed. */
  openTerminal() {
    this.terminal ??= import("../panels/terminal.js").then(async ({ Terminal }) => {
      const terminal = new Terminal(document.getElementById("terminal"), this.lab());
      await terminal.load();
      this.opened = terminal;
      return terminal;
    }).catch(() => this.failed("terminal", t("The terminal didn’t load. Reload the page.")));
    return this.terminal;
  }

  openEditor() {
    this.editor ??= import("../panels/editor.js").then(({ Editor }) => {
      this.sheet = new Editor(document.getElementById("editor"), this.lab());
      return this.sheet;
    }).catch(() => this.failed("editor", t("The editor didn’t load. Reload the page.")));
    return this.editor;
  }

  /** Open the editor with a file. */
  async write(name, text) {
    await (await this.openEditor())?.create(name, text).catch((problem) => say(because(problem.reason)));
  }

  /** Open the editor with an object or a file of the lab. `target` is what to point out: see Editor.show. */
  async edit(kind, key, target) {
    try {
      const answer = kind === "File" ? {} : await this.page.lab.ask({ ask: "yaml", kind, key });
      await (await this.openEditor())?.show(kind, key, answer, target);
    } catch (problem) {
      say(because(problem.reason));
    }
  }

  /** Open the editor for something other than the step's file. */
  revealEditor() {
    if (this.page.isPhone) this.page.lab.store.select(null);
    this.show("editor");
  }

  get mayChangeLab() {
    const { isDoing, run: { told, step } } = this.page;
    return isDoing || (told.phase === "run" && Boolean(step.do?.terminal));
  }

  /** Send a command, unless it could change the lab while the lesson doesn't expect that. */
  order(body) {
    if (this.mayChangeLab || body.do === "cancel") return this.page.lab.order(body);
    return Promise.reject(new Error(t("You can only change the lab during a task. To experiment, open Free play.")));
  }

  failed(name, sentence) {
    this[name] = null;
    document.getElementById(name).textContent = sentence;
  }

  /** What both ask of the lab; a lesson may go on in another one meanwhile. */
  lab() {
    const { page } = this;
    return {
      mayCommand: true,
      wraps: true,
      hasGaps: true,
      saved: (file, text) => this.saved(file, text),
      ask: (question) => page.lab.ask(question),
      order: (body) => this.order(body),
      say,
      files: this.files,
      maySave: () => this.mayChangeLab,
      autosaves: false,
      stored: (file, text) => this.stored(file, text),
      reveal: () => this.revealEditor(),
      showTerminal: async (output) => {
        this.show("terminal");
        (await this.openTerminal())?.resumeAfterEditor(output);
      },
      edit: (kind, key, target) => this.edit(kind, key, target),
      write: (name, text) => this.write(name, text),
      now: () => page.lab.store.now(),
      table: (name) => page.lab.store.live[name] ?? {},
      ran: (line, hasFailed) => page.ran(line, hasFailed),
    };
  }

  draw() {
    this.files.followLab();
    if (!this.shown) return;
    render([
      h("h2", null, this.shown === "terminal" ? t("Terminal") : t("Editor")),
      this.shown === "terminal" && this.page.hasSwitch && chips(this.page, INCIDENT_COMMANDS),
      this.line && this.page.isDoing && runButton(this.page),
      this.shown === "terminal" && this.page.lab.store.settings.kind !== "servers" && h("button", { type: "button", class: "quiet", "data-connect": "", "aria-haspopup": "dialog" }, t("Connect kubectl")),
      h("button", { type: "button", class: "quiet close", "aria-label": t("Close"), onclick: () => this.show("") }, "×"),
    ], this.head);
  }
}

/** Draw the way back to a step's editor or terminal, after it was closed. */
export function reopenButton({ run, dock }) {
  return !dock.showsWanted && h("button", { type: "button", class: "offer", onclick: () => dock.reopen() },
    wantedBy(run).file ? t("Open the file again") : t("Open the terminal again"));
}

/** The line that stands at the prompt, as the one button of the page; one that is to be changed is read there. */
export function runButton(page) {
  const { line } = page.dock;
  const { draft, commands } = page.run.phase;
  // Finished commands beside a draft are the easier way, so its button steps back.
  const [start, afterGap] = (draft || "").split("___");
  const look = draft && commands.some((each) => afterGap === undefined || each.startsWith(start)) ? "secondary" : "";
  return line && h("button", { type: "button", class: `main run ${look}`, onclick: () => page.dock.run() }, t("Run"), !draft && [" ", command(line)]);
}
