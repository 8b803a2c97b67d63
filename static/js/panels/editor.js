// The YAML editor: lines with numbers, applied with one key, and a list of what is wrong that leads
// to the line and column.

import { whenSeen } from "../seen.js";
import { plainly } from "../state/plain.js";
import { because, t } from "../words.js";
import { here } from "./paths.js";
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
const POLLS_MAX = 240;
const PROBLEMS_MAX = 12;

export class Editor {
  /**
   * @param {HTMLElement} place
   * @param {{ask: Function, order: Function, mayCommand: boolean}} lab
   */
  constructor(place, lab) {
    this.lab = lab;
    this.name = "example.yaml";
    this.text = EXAMPLE;
    this.wrong = [];
    place.innerHTML = "";
    this.sheet = make("div", { class: "sheet" });
    const leave = make("span", { class: "leave", id: LEAVE }, t("Press Esc, then Tab to leave the editor"));
    this.list = make("ul", { class: "problems", "aria-live": "assertive" });
    /** Whether it holds a file of the terminal, which is saved, and no manifest. */
    this.isFile = false;
    /** How it was when it was opened or saved: what nobody changed is as it lies in the lab. */
    this.saved = null;
    /** The command that takes an object back, as kubectl edit does. */
    this.argv = null;
    this.word = make("span", {}, t("Apply"));
    this.apply = make("button", { class: "act apply", type: "button" });
    this.apply.append(this.word, make("code", {}, "Ctrl+Enter"));
    this.title = make("b", { class: "mono" }, this.name);
    this.said = make("output", { class: "said" });
    place.append(make("div", { class: "head" }, this.title, this.said, leave, this.apply), this.sheet, this.list);
    this.apply.disabled = !lab.mayCommand;
    this.apply.onclick = () => this.send();
    // The page's own Escape closes the inspector: here it only lets the next Tab out.
    this.sheet.addEventListener("keydown", (event) => event.key === "Escape" && event.stopPropagation());
    // Loaded after the picture is there: a learner who never opens the editor does not pay for it.
    whenSeen(place, () => this.load());
  }

  /** Load the editor once; what was opened meanwhile is shown in it. */
  load() {
    this.loading ??= openSheet(this.sheet, this.text, () => this.send()).then((sheet) => {
      this.view = sheet;
      this.view.write(this.text);
    }).catch(() => {
      this.note(t("The editor didn’t load. Reload the page."), "bad");
      this.loading = null;
    });
    return this.loading;
  }

  read() {
    return this.view?.read() ?? this.text;
  }

  /** What a line of the terminal may name; a file that lies in the lab as it stands here is taken from there. */
  files() {
    return this.argv || this.read() === this.saved ? {} : { [this.name]: this.read() };
  }

  /** Show what the lab gave for `edit`: an object is taken back, a manifest saved and applied, any other file saved. */
  async show(kind, key, { yaml, text, applies, argv }) {
    if (kind !== "File") await this.open(`${key.split("/").pop()}.yaml`, yaml, false, argv);
    else {
      await this.open(key, text, !applies);
      this.saved = text;
    }
  }

  async open(name, content, isFile = false, argv = null) {
    Object.assign(this, { name, isFile, argv, saved: null });
    this.word.textContent = isFile ? t("Save") : t("Apply");
    this.title.textContent = name;
    this.text = content;
    this.view?.write(content);
    this.clear();
    await this.load();
    this.view?.jump(1, 1);
  }

  clear() {
    this.list.replaceChildren();
    this.wrong = [];
    this.view?.mark([]);
    this.note("");
  }

  /** Two lines have room for it; all of it is in its title. */
  note(sentence, tone = "") {
    this.said.textContent = this.said.title = sentence;
    this.said.className = `said ${tone}`;
  }

  async send() {
    this.clear();
    this.note(t("Sending…"));
    const text = this.read();
    try {
      const id = await this.lab.order(this.order());
      const outcome = await this.outcome(id);
      this.tell(outcome);
      if (this.saved !== null && outcome.status === 0) this.saved = text;
      if (this.isFile && outcome.status === 0) this.note(t("saved"), "good");
    } catch (problem) {
      this.note(t("rejected"), "bad");
      this.problems(problem.reason ? because(problem.reason) : String(problem.message ?? problem), problem.reason?.params);
    }
  }

  /** A file is written as one writes it in a shell: `cat > shop.py`. */
  order() {
    const text = this.read();
    if (this.argv) return { do: "kubectl", argv: this.argv, files: { [this.name]: text } };
    if (this.isFile && !here.folder) return { do: "kubectl", argv: ["cat", ">", this.name], files: { "-": text } };
    if (this.saved === null) return { do: "apply", files: { [this.name]: text } };
    const name = `'${this.name.replaceAll("'", "'\\''")}'`;
    const line = this.isFile ? `cat > ${name}` : `cat > ${name} && kubectl apply -f ${name}`;
    // Files here are named from home, wherever the terminal stands.
    return { do: "kubectl", argv: ["bash", "-c", here.folder ? `(cd && ${line})` : line], files: { "-": text } };
  }

  /** Fetch what kubectl said about it. */
  async outcome(session) {
    const said = { lines: [], problems: [], status: 0 };
    let from = 0;
    for (let i = 0; i < POLLS_MAX; i += 1) {
      const body = await this.lab.ask({ ask: "session", session, from });
      said.lines.push(...body.lines);
      said.problems = body.problems ?? [];
      said.status = body.exit_code ?? 0;
      from = body.next;
      if (body.done) break;
      if (body.waiting) this.note(because(body.waiting));
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    return said;
  }

  tell({ lines, problems, status }) {
    const text = (stream) => lines.filter((each) => (each.stream === "stderr") === stream).map((each) => each.text);
    const bad = status !== 0;
    this.note(bad ? t("rejected") : text(false).slice(-3).join(" · ") || t("applied"), bad ? "bad" : "good");
    const placed = problems.filter((each) => each.line);
    for (const each of placed) this.problem(each.text, each.line, each.column || 1);
    if (bad && !placed.length) this.problems(text(true).join("\n"));
    else if (!bad) for (const line of text(true)) this.problem(line, 0, 1, "noted");
  }

  /** Lines of kubectl's own that name a place lead there too. */
  problems(content, params = {}) {
    for (const line of content.split("\n").filter((each) => each.trim()).slice(0, PROBLEMS_MAX)) {
      const found = PLACE.exec(line);
      this.problem(line, Number(found?.[1] ?? params.line ?? 0), Number(found?.[2] ?? params.column ?? 1));
    }
  }

  problem(content, line, column, tone = "") {
    const item = make("li", { class: tone });
    const plain = plainly(content);
    const said = plain ? [make("b", {}, plain), ` ${content}`] : [content];
    if (line) {
      const jump = make("button", { class: "link", type: "button" }, `${line}:${column}  `, ...said);
      jump.onclick = () => this.view?.jump(line, column);
      item.append(jump);
      this.wrong.push({ line, column, message: content });
      this.view?.mark(this.wrong);
    } else item.append(...said);
    this.list.append(item);
  }
}

function make(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}
