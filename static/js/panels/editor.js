// The YAML editor: lines with numbers, applied with one key, and a list of what is wrong that leads
// to the line and column.

import { h, render } from "preact";
import { loadChunk } from "../core/chunks.ts";
import { announceCommand } from "../core/lab-client.ts";
import { whenSeen } from "../seen.js";
import { quote } from "../state/commands.js";
import { FIRST_APPLIED, isImmutable, plainly } from "../state/plain.js";
import { FOLDED, addIngressRule, findField, fold, unfold } from "../state/yaml-lines.js";
import { findYamlMistake } from "../state/yaml-mistakes.js";
import { because, t } from "../words.js";
import { FileList } from "../workspace/editor/file-list.tsx";
import { explain } from "../workspace/editor/files.ts";
import { SaveProblem, SaveStatus } from "../workspace/editor/save-status.tsx";
import { droppedFiles, upload } from "../workspace/editor/upload.ts";
import { LEAVE, openSheet } from "./sheet.js";

const EXAMPLE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-deployment
  labels:
    app: nginx
spec:
  replicas: 3
  selector:
    matchLabels:
      app: nginx
  template:
    metadata:
      labels:
        app: nginx
    spec:
      containers:
      - name: nginx
        image: nginx:1.14.2
        ports:
        - containerPort: 80
`;
const PLACE = /(?:line\s+(\d+))(?:[,:]?\s*(?:column|col)\s+(\d+))?/i;
const POLL_MS = 250;
const PROBLEMS_MAX = 12;

/** The editor still works if completion and live errors fail to load. */
const loadAssist = () => loadChunk(import("../editor/assist.js")).then(({ assist }) => assist, () => []);

export class Editor {
  /**
   * @param {HTMLElement} place
   * @param {{ask: Function, order: Function, files: import("../workspace/editor/files.ts").LabFiles, isExam?: boolean,
   *   mayCommand: boolean, isPaused?: Function, play?: Function, say?: Function,
   *   sent?: (line: string, text: string, outcome: any) => void,
   *   saved?: (name: string, text: string) => void, wraps?: boolean, hasGaps?: boolean, listener?: {edited: Function}}} lab
   */
  constructor(place, lab) {
    this.lab = lab;
    this.files = lab.files;
    this.wrong = [];
    /** The first error since the text was last sent. */
    this.error = "";
    place.innerHTML = "";
    this.sheet = make("div", { class: "sheet" });
    const leave = make("span", { class: "leave", id: LEAVE }, t("Press Esc, then Tab to leave the editor"));
    this.list = make("ul", { class: "problems", "aria-live": "assertive" });
    /** The name of a manifest that the button only saves, because the lesson applies it later. */
    this.onlySaves = "";
    /** The folded value of an object's last-applied annotation. */
    this.folded = "";
    /** The command whose status is on screen, and the latest command for each file name. */
    this.run = null;
    this.runs = new Map();
    this.play = make("button", { class: "act resume", type: "button", hidden: "" }, t("Play"));
    this.play.onclick = () => {
      lab.play();
      this.apply.focus();
    };
    this.word = make("span", {}, t("Apply"));
    this.apply = make("button", { class: "act apply", type: "button" });
    this.apply.append(this.word, make("code", {}, "Ctrl+Enter"));
    this.title = make("b", { class: "mono" });
    this.listToggle = make("button", { class: "file-name", type: "button", title: t("Files"), "aria-expanded": "false" }, this.title);
    this.listToggle.onclick = () => this.showList(!this.hasList);
    this.saveStatus = make("span", { class: "save-status" });
    this.saveProblem = make("div", { class: "save-problem" });
    this.said = make("output", { class: "said" });
    place.append(make("div", { class: "top-rows" }, make("div", { class: "head" }, this.listToggle, this.saveStatus, this.said, this.play, leave, this.apply), this.saveProblem), this.sheet, this.list);
    this.apply.disabled = !lab.mayCommand;
    this.apply.onclick = () => this.send();
    // The page's own Escape closes the inspector: here it only lets the next Tab out.
    this.sheet.addEventListener("keydown", (event) => event.key === "Escape" && event.stopPropagation());
    this.sheet.addEventListener("click", () => this.folded && this.view?.replaceAtCursor(FOLDED, this.folded));
    document.addEventListener("keydown", (event) => {
      // With a Korean layout, the key isn't a Latin letter.
      const isS = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() === "s" : event.code === "KeyS";
      if (!isS || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey || !place.offsetParent) return;
      event.preventDefault();
      this.save();
    });
    for (const type of ["dragover", "drop"]) place.addEventListener(type, (event) => {
      if (!event.dataTransfer.types.includes("Files")) return;
      // CodeMirror would paste the files' text into the open file.
      event.preventDefault();
      event.stopPropagation();
      if (!this.mayUpload) event.dataTransfer.dropEffect = "none";
      else if (type === "drop") this.addFiles(droppedFiles(event.dataTransfer));
    }, true);
    this.firstFile = new Promise((resolve) => (this.onFile = resolve));
    this.files.onChange = (change) => this.draw(change);
    this.draw("opened");
    // Loaded after the picture is there: a learner who never opens the editor does not pay for it.
    whenSeen(place, () => this.load());
  }

  /** Open the file that was open last, or else a first file. */
  restore({ name = "example.yaml", text = EXAMPLE } = {}) {
    this.files.restore({ name, starter: text }).catch(() => this.note(t("The editor didn’t load. Reload the page."), "bad"));
  }

  /** Load the editor once; what was opened meanwhile is shown in it. */
  load() {
    const wraps = this.lab.wraps || matchMedia("(max-width: 700px)").matches;
    const changed = (isEdit) => {
      if (isEdit && this.read() !== this.files.text) this.files.edit(this.read());
      this.lab.listener?.edited();
    };
    const extensions = async () => (await Promise.all([this.lab.isExam ? [] : loadAssist(), this.firstFile.then(() => this.loadVim(this.files.target))]))[0];
    this.loading ??= openSheet(this.sheet, this.text, () => this.send(), wraps, changed, extensions()).then((sheet) => {
      this.view = sheet;
      this.writeSheet();
    }).catch(() => {
      this.note(t("The editor didn’t load. Reload the page."), "bad");
      this.loading = null;
    });
    return this.loading;
  }

  async loadVim({ usesVim }) {
    if (usesVim) this.vim ??= await loadChunk(import("../workspace/editor/vim.tsx")).catch(() => null);
  }

  writeSheet() {
    const { name, usesVim } = this.files.target;
    this.view.write(this.text, this.isYaml, name);
    if (usesVim && this.vim) this.view.useKeys(this.vim.vimKeys(this));
  }

  /** The object that `kubectl edit` has open, if any. */
  get object() {
    return this.files.target.object;
  }

  get name() {
    return this.object ? `${this.object.name}.yaml` : this.files.target.name;
  }

  /** Whether the button saves the file without applying it. */
  get isFile() {
    return !this.files.isManifest || this.files.target.name === this.onlySaves;
  }

  get isYaml() {
    return !this.isFile || /\.ya?ml$/.test(this.name);
  }

  read() {
    return unfold(this.view?.read() ?? this.text, this.folded);
  }

  draw(change) {
    const { files, object } = this;
    if (change !== "status") ({ text: this.text, value: this.folded } = object ? fold(files.text) : { text: files.text, value: "" });
    if (change === "opened") {
      this.word.textContent = this.isFile ? t("Save") : t("Apply");
      this.title.textContent = object ? `${object.kind.split("/")[0].toLowerCase()}/${object.name}` : this.name;
      // Until a file is open, typed text would have nowhere to go.
      this.sheet.style.visibility = this.apply.style.visibility = this.name ? "" : "hidden";
      if (this.view) this.writeSheet();
      // Opening the page must not report anything, because another console may be showing its editor to the class.
      if (this.hasOpened) this.clear();
      this.hasOpened ||= Boolean(this.name);
      if (this.name) this.onFile();
    } else if (change === "replaced") {
      this.view?.replace(this.text);
      this.clear();
      const what = files.status === "new" ? t("This file was deleted or moved.") : t("This file changed outside the editor.");
      if (this.view) this.note(`${what} ${t("Ctrl+Z brings back the earlier text.")}`);
    }
    render(this.name && h(SaveStatus, { files }), this.saveStatus);
    render([
      this.hasList && h(FileList, { files, onOpen: (name) => this.lab.edit("File", name), onUpload: this.mayUpload && ((uploads) => this.addFiles(uploads)) }),
      h(SaveProblem, { files, onResolve: (winner) => this.resolve(winner) }),
    ], this.saveProblem);
  }

  showList(isShown) {
    this.hasList = isShown;
    this.listToggle.setAttribute("aria-expanded", String(isShown));
    this.draw("status");
  }

  get mayUpload() {
    return !this.lab.isExam && this.lab.maySave();
  }

  async addFiles(uploads) {
    this.showList(true);
    this.note(t("Saving…"));
    const { added, notes } = await upload(this.files, uploads).catch((problem) => ({ added: [], notes: [explain(problem)] }));
    if (added.length) await this.lab.edit("File", added[0]);
    this.clear();
    this.note(t("Files added: {n}", { n: added.length }), added.length ? "good" : "bad");
    this.list.append(...notes.map((note) => make("li", { class: "noted" }, note)));
  }

  async save() {
    const isSaved = this.name && await this.files.saveOpen();
    if (isSaved && this.object) this.note(t("A copy is saved as {name}. Select Apply to change the object.", { name: this.files.target.name }));
    return isSaved;
  }

  async resolve(winner) {
    try {
      const name = await this.files.resolve(winner);
      if (name) this.note(t("The version that you didn’t choose is saved as {name}.", { name }));
    } catch (problem) {
      this.note(explain(problem), "bad");
    }
    this.apply.focus();
  }

  /**
   * Open one of the lab's files, or an object in a temporary file as `kubectl edit` does.
   * @param {{field?: string, hint?: string, rule?: string, message?: string, usesVim?: boolean}} [target] a field to highlight, or an ingress rule to add
   */
  async show(kind, key, { yaml, argv }, target = {}) {
    const { usesVim } = target;
    await this.loadVim(target);
    if (kind === "File") return this.switchTo(this.files.open({ ...(key === this.files.target.name && this.files.target), name: key, usesVim }));
    const folded = fold(yaml);
    const added = target.rule && addIngressRule(folded.text, target.rule);
    const name = key.split("/").pop();
    const starter = added ? unfold(added.text, folded.value) : yaml;
    await this.switchTo(this.files.create({ name: `/tmp/kubectl-edit-${name.slice(0, 63)}.yaml`, starter, object: { kind, key, name, argv }, usesVim }));
    const found = target.field && findField(folded.text, target.field, target.hint);
    if (added) this.highlight(added.lines, Infinity, t("The highlighted rule is new. Apply to add it to the policy."));
    else if (found) this.highlight([found.line], found.column, target.message);
  }

  highlight(lines, column, message) {
    this.view?.mark(lines.map((line) => ({ line, column: 1, message, severity: "warning" })));
    this.view?.jump(lines[0], column);
    this.note(message);
  }

  /** Open generated text as a new file. */
  create(name, starter) {
    return this.switchTo(this.files.create({ name, starter }));
  }

  /** Take the focus once a file has opened. */
  async switchTo(opening) {
    const unapplied = this.object && this.files.status !== "new" && !this.runs.has(this.name) && this.files.target.name;
    await opening;
    if (unapplied) this.note(t("The changes that you didn’t apply are in {name}.", { name: unapplied }));
    this.lab.reveal();
    await this.load();
    if (this.files.target.usesVim && !this.vim) this.note(t("Vim keys didn’t load, so this is a plain editor."), "bad");
    this.view?.jump(1, 1);
  }

  /** Put the cursor at the end of the first line that contains some text, without taking the focus. */
  async showLine(part) {
    await this.load();
    const index = this.read().split("\n").findIndex((line) => line.includes(part));
    this.view?.jump(Math.max(1, index + 1), Infinity, false);
    this.view?.selectGap();
  }

  clear() {
    this.run = null;
    this.error = "";
    this.list.replaceChildren();
    this.wrong = [];
    this.view?.mark([]);
    this.note("");
  }

  /** Two lines have room for it; all of it is in its title. */
  note(sentence, tone = "") {
    // Screen readers announce every write, even of the same text.
    if (this.said.textContent !== sentence) this.said.textContent = this.said.title = sentence;
    this.said.className = `said ${tone}`;
    this.play.hidden = tone !== "paused";
    this.lab.listener?.edited();
  }

  /** Run a command for the text, and show its outcome unless another file or command has taken its place. Return whether it succeeded. */
  async send(replaces = false) {
    this.clear();
    if (this.lab.hasGaps && this.showGap()) return;
    this.note(t("Sending…"));
    const { object, isFile, files, files: { target } } = this;
    const run = { name: this.name, text: files.text };
    this.run = run;
    this.runs.set(run.name, run);
    try {
      if (!object && !await files.saveOpen()) return this.note("");
      const command = replaces ? await this.replacement(target.name, run.text) : !isFile && applyCommand(run, object, this.lab.folder());
      const outcome = command ? await this.outcome(run, command) : { lines: [], problems: [], status: 0 };
      if (command) this.lab.sent?.(command.argv.map(quote).join(" "), run.text, outcome);
      if (!object && outcome.status === 0) this.lab.saved?.(run.name, run.text);
      if (object && outcome.status === 0) files.removeApplied(target.name, run.text).catch(() => {});
      if (this.run === run) {
        if (command) this.tell(outcome, run.text);
        else this.note("");
        if (replaces && outcome.status === 0) await this.reopen(object, run);
        if (object && outcome.status && await files.saveOpen() && this.run === run) {
          this.problem(`A copy of your changes has been stored to "${target.name}"`, 0, 1, "noted");
        }
      } else if (outcome.status) {
        const error = outcome.lines.find((each) => each.stream === "stderr")?.text ?? "";
        this.lab.say?.(t("{name} was rejected: {error}", { name: run.name, error }));
      }
      return outcome.status === 0;
    } catch (problem) {
      if (this.run !== run) return;
      this.note(t("Couldn’t apply"), "bad");
      this.problems(explain(problem), problem.reason?.params);
    } finally {
      if (this.runs.get(run.name) === run) this.runs.delete(run.name);
    }
  }

  /** Select the first gap in a manifest, and return whether there is one. The API server's error would only confuse. */
  showGap() {
    const line = this.read().split("\n").findIndex((text) => /^[^#]*___/.test(text)) + 1;
    if (!line || !this.isYaml) return false;
    this.view?.jump(line, Infinity);
    this.view?.selectGap();
    this.note(t("Fill in the ___ on line {line} first.", { line }), "bad");
    return true;
  }

  /** Send a command and wait for its output. Give up if the same file is sent again. */
  async outcome(run, command) {
    announceCommand();
    const session = await this.lab.order(command);
    const lines = [];
    for (let from = 0; this.runs.get(run.name) === run;) {
      const body = await this.lab.ask({ ask: "session", session, from });
      lines.push(...body.lines);
      from = body.next;
      if (body.done) return { lines, problems: body.problems ?? [], status: body.exit_code ?? 0 };
      if (this.run === run) this.noteWaiting(body.waiting);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    throw new Error("superseded");
  }

  noteWaiting(reason) {
    if (this.lab.isPaused?.()) this.note(t("The lab is paused. Press Play to continue."), "paused");
    else this.note(reason ? because(reason) : t("Sending…"));
  }

  tell({ lines, problems, status }, sent) {
    const text = (stream) => lines.filter((each) => (each.stream === "stderr") === stream).map((each) => each.text);
    const bad = status !== 0;
    this.note(bad ? t("Couldn’t apply") : text(false).slice(-3).join(" · ") || t("applied"), bad ? "bad" : "good");
    const placed = problems.filter((each) => each.line && !this.lab.isExam);
    for (const each of placed) this.problem(each.text, each.line, each.column || 1);
    if (bad && !placed.length) this.problems(text(true).join("\n"));
    else if (!bad) for (const line of text(true)) this.problem(line, 0, 1, "noted");
    const errors = placed.length ? placed.map((each) => each.text) : text(true).slice(0, 1);
    if (bad && !this.lab.isExam && this.object?.argv[1] === "edit" && errors.length && errors.every(isImmutable)) this.offerReplacement(sent);
  }

  /** Offer the only way to change an immutable field. */
  offerReplacement(rejected) {
    const isOwned = this.object.kind === "Pod" && /^ {2}ownerReferences:/m.test(rejected);
    if (isOwned) {
      this.list.append(make("li", { class: "offer" }, t("A controller manages this pod. Edit the pod template of its workload instead.")));
      return;
    }
    const button = make("button", { class: "act danger", type: "button" },
      t("Delete and create again"), make("code", {}, `kubectl replace --force -f ${quote(this.files.target.name)}`));
    // Text that has changed since the rejection may not need a replacement anymore.
    button.onclick = () => {
      this.apply.focus();
      this.send(this.read() === rejected);
    };
    const warning = this.object.kind === "PersistentVolumeClaim"
      ? t("You can replace the claim, but any data in its volume is lost. If running pods use the claim, the deletion waits until you delete them.")
      : t("You can replace the object. Any pods that belong to it are deleted too.");
    this.list.append(make("li", { class: "offer" }, make("p", {}, warning), button));
  }

  /** Return the command that deletes the object and creates it again. Throw if the new object is invalid. */
  async replacement(name, text) {
    const { yaml, error } = await this.lab.ask({ ask: "replacement", text });
    if (error) throw new Error(error);
    return { do: "kubectl", argv: ["kubectl", "replace", "--force", "-f", name], files: { [name]: yaml } };
  }

  /** Show an object that was created again, because its generated fields have changed. */
  async reopen({ kind, key }, run) {
    const result = this.said.textContent;
    const answer = await this.lab.ask({ ask: "yaml", kind, key }).catch(() => null);
    if (!answer || this.run !== run || this.files.text !== run.text) return;
    await this.files.create({ ...this.files.target, starter: answer.yaml });
    this.note(result, "good");
  }

  /** Lines of kubectl's own that name a place lead there too. */
  problems(content, params = {}) {
    for (const line of content.split("\n").filter((each) => each.trim()).slice(0, PROBLEMS_MAX)) {
      const found = PLACE.exec(line);
      this.problem(line, Number(found?.[1] ?? params.line ?? 0), Number(found?.[2] ?? params.column ?? 1));
    }
  }

  problem(content, line, column, tone = "") {
    // The whole warning would take up half of a small editor.
    content = FIRST_APPLIED.exec(content)?.[0].concat("…") ?? content;
    const item = make("li", { class: tone });
    const mistake = this.lab.isExam ? null : findYamlMistake(content, line, this.run?.text ?? "");
    const plain = !this.lab.isExam && (mistake?.text ?? plainly(content));
    if (!tone) this.error ||= content;
    if (plain) item.append(make("b", {}, plain), " ");
    if (line || mistake) {
      const place = mistake ? { line: mistake.line, column: 1, message: plain } : { line, column, message: content };
      const jump = make("button", { class: "link", type: "button" }, mistake ? content : `${line}:${column}  ${content}`);
      jump.onclick = () => this.view?.jump(place.line, place.column);
      item.append(jump);
      this.wrong.push(place);
      this.view?.mark(this.wrong);
    } else item.append(content);
    this.list.append(item);
  }
}

function applyCommand({ name, text }, object, folder) {
  if (object) return { do: "kubectl", argv: object.argv, files: { [name]: text } };
  // Names are relative to the home directory, and the terminal may be somewhere else.
  return { do: "kubectl", argv: ["kubectl", "apply", "-f", folder && !name.startsWith("/") ? `/home/lab/${name}` : name] };
}

function make(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}
