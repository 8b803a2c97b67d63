// The terminal: what a typed line does. The server reads it: what reads is answered, an act upon reality
// comes back as commands, and what takes lab time is a session whose output is fetched until it ends.
// Lines run one after the other, as in a shell: what is typed or pasted meanwhile waits for its turn.

import { invalidate } from "../core/draw.ts";
import { storage } from "../storage.js";
import { because, t } from "../words.js";
import { HistoryKeys, expandHistory } from "../workspace/terminal/history.ts";
import { MORE, PROMPT, Screen } from "../workspace/terminal/screen.tsx";
import { wrapped } from "./columns.js";
import { common, complete } from "./complete.js";
import { GAP, afresh, empty, entered, hasGap, offering, paste, plain, press, withoutGap, write } from "./line.js";
import { here } from "./paths.js";
import { printed } from "./printed.js";

const HISTORY = "clusterlab.history";
const EDITOR = "clusterlab.editor";
const OPTIONS_MAX = 60;
const POLL_MS = 300;
/** A session that runs longer than this shows how it is ended. */
const SHORT_MS = 1_500;

export class Terminal {
  /**
   * @param {HTMLElement} place
   * @param {{ask: Function, order: Function, table: Function, files: import("../workspace/editor/files.ts").LabFiles,
   *   suggest?: (line: string) => string[],
   *   mayCommand: boolean, isPaused?: () => boolean, play?: Function, ran?: (line: string, hasFailed: boolean, output: {stdout: string, stderr: string}) => void,
   *   listener?: {typed: Function, printed: Function, ended: Function, cleared: Function}}} lab
   */
  constructor(place, lab) {
    this.lab = lab;
    this.line = empty(JSON.parse(storage.getItem(HISTORY) ?? "[]"));
    this.historyKeys = new HistoryKeys();
    /** What was put at the prompt for somebody to run or to change. */
    this.offered = "";
    this.waitingLines = [];
    /** Lines that end in the middle of something: the next one goes on with them. */
    this.begun = "";
    /** The container in which lines are typed: {argv, prompt}, or null; with a session that ends with `exit`. */
    this.inside = null;
    /** What runs now: {line, prompt, session, since}, or null. What an interrupted one still says is not heard. */
    this.running = null;
    /** Sessions of port-forward, which leave the prompt free. */
    this.forwards = [];
    /** Puts what the terminal says itself into the reader's language. */
    this.translate = (text) => text;
    /** The lab commands that Tab completes, by verb. */
    this.faults = {};
    /** The other names of each kind, by its plural. */
    this.kinds = {};
    this.screen = new Screen(place, this);
  }

  load() {
    for (const ask of ["faults", "kinds"]) this.lab.ask({ ask }).then((answer) => { this[ask] = answer; }, () => {});
    this.lab.loaded?.(this.screen);
    // A returning user may have left the terminal in another folder. Don't wait for the answer, because it never
    // comes if a lesson moves to another lab first.
    this.lab.ask({ ask: "line", line: "" }).then(({ folder }) => this.stand(folder), () => {});
  }

  play() {
    this.lab.play();
  }

  /** Show the line that is being typed, and report it unless a command is running. */
  prompt() {
    this.draw();
    if (this.running) return;
    this.lab.listener?.typed(this.begun ? `${this.begun}\n${this.line.text}` : this.line.text, this.inside?.prompt ?? "");
  }

  resumeAfterEditor(output) {
    if (output) this.screen.print(output);
    this.screen.focus();
  }

  clear() {
    this.screen.clear();
    this.lab.listener?.cleared();
  }

  localize(content, messages) {
    const isOurs = messages?.some((message) => content.includes(message.text));
    return isOurs ? wrapped(this.translate(content, messages), this.screen.columns) : content;
  }

  press(key) {
    const recalled = this.historyKeys.press(this.line, key);
    if (key.text && !recalled) this.clearGap();
    this.draw();
    if (recalled) this.line = recalled;
    else if (key.name === "delete" && this.inside && !this.line.text) this.enter("exit");
    else if (key.name === "enter") this.submit(this.line.text);
    else if (key.name === "interrupt") this.stop();
    else if (key.name === "clear") this.clear();
    else if (key.name === "complete") this.complete();
    else this.line = afresh(press(this.line, key), this.offered);
    this.prompt();
  }

  /** Take over the text field's content. If several lines were pasted, run all but the last. */
  edit(text, at) {
    if (hasGap(this.line, this.offered) && text !== this.offered) this.offered = this.offered.replace(GAP, "");
    const [line, whole] = paste({ ...this.line, text: plain(text.slice(at)), at: 0 }, text.slice(0, at));
    this.line = afresh(line, this.offered);
    this.keep(whole);
  }

  /** Let a line stand there as if it had been typed. */
  put(text) {
    this.historyKeys.reset();
    this.offered = text;
    this.line = offering(this.line.history, text);
    this.prompt();
  }

  clearGap() {
    if (!hasGap(this.line, this.offered)) return;
    this.line = withoutGap(this.line);
    this.offered = this.line.text;
  }

  /** Run a command and return true, unless the offered command's gap is still empty. */
  submit(text) {
    if (!hasGap(this.line, this.offered)) {
      this.enterExpanded(text);
      return true;
    }
    this.screen.commit(this.line.text);
    this.screen.print(t("Type your answer to replace ___, and then run the command."), "m");
    this.prompt();
    this.screen.focus();
    return false;
  }

  /** Run a typed line after replacing `!!` and `!$`. A here-document's lines stay as they are. */
  enterExpanded(typed) {
    let text = typed;
    try {
      if (!this.begun) text = expandHistory(typed, this.line.history.at(-1));
    } catch ({ message }) {
      this.screen.commit(this.line.text);
      this.screen.print(message, "r");
      this.line = empty(this.line.history);
      return;
    }
    if (text !== typed) this.line = { ...this.line, text };
    this.enter(text);
  }

  enter(text) {
    this.line = entered(this.line);
    this.keep([text]);
  }

  /** Run a button's line on the learner's own machine, leaving any shell in a container or on a node. */
  enterOutside(text) {
    if (!this.running) for (let shell = this.inside; shell; shell = shell.outer) this.waitingLines.push("exit");
    this.enter(text);
  }

  keep(lines) {
    this.historyKeys.reset();
    this.draw();
    if (lines.length) storage.setItem(HISTORY, JSON.stringify(this.line.history));
    this.waitingLines.push(...lines);
    if (!this.running) this.next();
  }

  /** Run the lines that wait, one after the other. */
  async next() {
    while (!this.running && this.waitingLines.length) {
      const text = this.waitingLines.shift();
      this.screen.commit(text);
      const line = this.begun ? `${this.begun}\n${text}` : text.trim();
      const output = { stdout: "", stderr: "" };
      const running = { line, output, prompt: this.inside?.prompt ?? "", session: null, since: performance.now() };
      this.running = running;
      invalidate();
      this.draw();
      const say = (content, tone, messages) => {
        if (this.running !== running) return;
        if (this.lab.ran) output[tone === "r" ? "stderr" : "stdout"] += content.replace(/\n?$/, "\n");
        this.screen.print(this.localize(content, messages), tone);
        this.lab.listener?.printed(running, this.translate(content, messages ?? []));
      };
      let status = 1;
      try {
        status = await this.execute(line, running, say);
      } catch (problem) {
        say(problem.reason ? because(problem.reason) : String(problem.message ?? problem), "r");
      }
      if (this.running !== running) return;
      this.running = null;
      invalidate();
      if (line && !this.begun) this.lab.ran?.(line, Boolean(status), output);
      if (line && line !== "clear" && !this.begun) this.lab.listener?.ended(running, Boolean(status));
    }
    this.prompt();
  }

  interrupt() {
    const { running } = this;
    const forward = !running && !this.line.text && this.forwards.pop();
    if (forward) this.lab.order({ do: "cancel", session: forward }).catch(() => {});
    this.waitingLines = [];
    this.whole();
    if (running?.attached) {
      // The program gets the signal, and what comes of it is still to be read.
      running.attached = false;
      this.lab.order({ do: "cancel", session: running.session }).catch(() => {});
      return;
    }
    if (running) this.screen.print("^C", "m");
    else this.screen.commit(`${this.line.text}^C`);
    if (running) this.lab.listener?.ended(running, false, "^C");
    this.running = null;
    invalidate();
    this.line = { ...empty(this.line.history), cut: this.line.cut };
    this.prompt();
    if (running?.session) this.lab.order({ do: "cancel", session: running.session }).catch(() => {});
    return running;
  }

  /** Ctrl-C is how a watch ends, so what it printed counts. */
  stop() {
    const stopped = this.interrupt();
    if (stopped?.output?.stdout) this.lab.ran?.(stopped.line, false, stopped.output);
  }

  /** Start again with an empty screen, because the page has moved to another lab. */
  restart() {
    Object.assign(this, { running: null, inside: null, waitingLines: [], forwards: [], line: empty(this.line.history) });
    this.stand();
    this.whole();
    this.screen.clear();
  }

  completions() {
    const { lab: { table, files }, line, faults, kinds } = this;
    const typed = line.text.slice(0, line.at);
    const { from, options } = complete(typed, { table, files: files.text && !files.target.object ? [files.target.name] : [], faults, kinds });
    // A bare `web` beside `web-5dd68-x2x7q` would stop Tab from completing the pod's name.
    const more = (this.lab.suggest?.(typed) ?? []).filter((word) => !options.some((each) => each.startsWith(word)));
    return { from, options: [...options, ...new Set(more)] };
  }

  /** Replace the word before the cursor with one of its completions. */
  choose(word) {
    this.line = write(this.line, /[=/]$/.test(word) ? word : `${word} `, this.completions().from);
    this.prompt();
  }

  /** Complete the word before the cursor as far as there is one way only; else say which ways there are. */
  complete() {
    const { from, options } = this.completions();
    const shared = common(options);
    if (options.length === 1) this.choose(shared);
    else if (shared.length > this.line.at - from) this.line = write(this.line, shared, from);
    else if (options.length && !this.running) this.offer(options);
  }

  offer(options) {
    const rest = options.length - OPTIONS_MAX;
    this.screen.commit(this.line.text);
    this.screen.print(options.slice(0, OPTIONS_MAX).join("  ") + (rest > 0 ? `  … +${rest}` : ""), "m");
  }

  /** The next line is one of its own. */
  whole() {
    this.begun = "";
    this.draw();
  }

  draw() {
    const usual = this.begun ? MORE : this.inside?.prompt ?? `${here.folder && `${here.folder} `}${PROMPT}`;
    const { line, running, historyKeys: { prompt } } = this;
    this.screen.update({
      prompt: prompt ?? usual, line, hasGap: hasGap(line, this.offered), isSearching: Boolean(prompt), isRunning: Boolean(running), waiting: running?.waiting ?? null,
    });
  }

  /** Let the prompt say where the terminal stands. */
  stand(folder = "") {
    here.folder = folder;
    if (!this.begun) this.whole();
  }

  /** Do what a line says, and return the status that it ends with, if it has one. */
  async execute(line, running, say) {
    if (!line || (!this.begun && line.startsWith("#"))) return;
    if (line === "clear") {
      this.clear();
      return;
    }
    if (this.inside && /^(exit|logout)\b/.test(line)) {
      const { session, from, outer } = this.inside;
      this.inside = outer ?? null;
      this.whole();
      if (session && !outer) {
        await this.lab.order({ do: "cancel", session });
        await this.hear(session, from, running, say);
      }
      return;
    }
    this.translations ??= printed().then((translate) => (this.translate = translate), () => (this.translations = null));
    for (const warning of await this.lab.files.save(line)) if (!this.begun) say(warning, "r");
    const body = await this.lab.ask({ ask: "line", line, status: this.status, ...(this.inside && { inside: this.inside.argv }) });
    await this.translations;
    if (this.running !== running) return;
    // A quote that was forgotten is told at once; one that was pasted goes on.
    if (body.more === "line" || (body.more && (this.begun || this.waitingLines.length))) {
      this.begun = line;
      this.draw();
      return;
    }
    running.editsObject = Boolean(body.edit) && body.edit.kind !== "File";
    running.isReadOnly = !(this.inside || body.waits || body.records || body.orders || body.edit || body.enters);
    this.lab.listener?.printed(running, "");
    if (body.enters) {
      // A chroot is a shell within the shell: `exit` leads back into the outer one.
      const outer = /^chroot\b/.test(line) ? this.inside : this.inside?.outer;
      this.inside = { ...this.inside, ...body.enters, outer };
    }
    here.folder = body.folder ?? "";
    this.whole();
    if (body.records && this.lab.mayCommand) {
      // A session also applies what the requests log and store. If the lab refuses it, the answer is still valid.
      const session = await this.start(body.argv).catch(() => null);
      if (session) return (this.status = await this.follow(session, running, say));
    }
    if (body.before) say(body.before, "r", body.messages);
    if (body.stdout) say(body.stdout, "", body.messages);
    // It begins with what to try first, and is longer than most terminals here.
    if (line === "help") this.screen.showLatest();
    if (body.stderr) say(body.stderr, "r", body.messages);
    if (body.orders) await this.obey(body.orders, say);
    // `kubectl edit` uses the editor that the learner chose last.
    if (body.edit?.kind === "File") storage.setItem(EDITOR, /^vim?\s/.test(line) ? "vim" : "");
    if (body.edit) await this.lab.edit(body.edit.kind, body.edit.key, { usesVim: storage.getItem(EDITOR) === "vim" });
    if (body.waits && body.behind) {
      await this.start(body.argv);
      this.screen.print("[1]", "m");
      return 0;
    }
    const status = body.waits ? await this.follow(await this.start(body.argv), running, say) : Number(Boolean(body.stderr));
    this.status = body.waits ? status : body.status;
    if (body.waits && status === 0 && body.opens) await this.lab.preload?.(body.opens);
    if (body.editor_line && this.running === running && !(body.needs_success && this.status)) return this.execute(body.editor_line, running, say);
    return status;
  }

  /** Acts upon reality: the server has understood them, the learner's own right to them is asked here. */
  async obey(orders, say) {
    for (const order of orders) await this.lab.order(order);
    say(t("done"), "g");
  }

  /** Start a session for a line that changes something or takes lab time, and return its id. */
  start(argv) {
    return this.lab.order({ do: "kubectl", argv });
  }

  /** Show a session's output until it ends. */
  async follow(session, running, say) {
    if (this.running !== running) {
      this.lab.order({ do: "cancel", session }).catch(() => {});
      return;
    }
    return this.hear(session, 0, running, say);
  }

  /** Fetch what a session prints, from a line on, until it ends or wants lines to be typed into it. */
  async hear(session, from, running, say) {
    running.session = session;
    for (let done = false; this.running === running && !done;) {
      const body = await this.lab.ask({ ask: "session", session, from });
      for (const each of body.lines) say(each.text, each.stream === "stderr" ? "r" : "", body.messages);
      ({ next: from, done } = body);
      this.stand(body.folder);
      if (done) return body.exit_code;
      if (this.running !== running) return;
      running.attached ??= body.attached || undefined;
      if (body.enters) {
        this.inside = { ...body.enters, session, from };
        this.whole();
        return;
      }
      if (body.waiting?.key === "forwarding") {
        this.forwards.push(session);
        say(this.screen.hasKeyRow
          ? t("Port forwarding continues in the background. To stop it, tap ^C on an empty line.")
          : t("Port forwarding continues in the background. To stop it, press Ctrl-C on an empty line."), "m");
        return;
      }
      this.wait(body, running);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** Say what a command waits for, or a learner thinks that the page froze; pressed, it ends the command. */
  wait({ waiting, started }, running) {
    const seconds = Math.max(0, Math.round((this.lab.now() - started) / 1000));
    const isWatch = waiting?.key === "watching";
    const lasted = isWatch ? "" : `, ${t("{n} s", { n: seconds })}`;
    // In a paused lab, a healthy etcd can't respond either.
    const isOnlyPaused = this.lab.isPaused?.() && waiting?.key === "waiting-for-answer";
    const reason = waiting && !isOnlyPaused ? `${because(waiting)}${lasted}` : "";
    const isBrief = !waiting && performance.now() - running.since < SHORT_MS;
    running.waiting = isBrief ? null : { reason, canResume: Boolean(this.lab.mayCommand && this.lab.isPaused?.()) };
    this.draw();
  }
}
