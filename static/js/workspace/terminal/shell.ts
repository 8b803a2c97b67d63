// Runs the terminal's or a control's lines, one at a time. The server parses each line, and responds with its output, with commands to
// send, or with a session whose output is polled until it ends.

import { sleep } from "../../core/clock.ts";
import type { Progress } from "../../core/commands.ts";
import { type EngineMessage, type Translate, loadTranslator } from "../../core/engine-messages.ts";
import type { Turn } from "../../core/input-queue.ts";
import { LabReplaced } from "../../core/lab-client.ts";
import { tracked } from "../../core/signals.ts";
import { storage } from "../../storage.js";
import { because, number, t } from "../../words.js";
import { explain } from "../editor/files.ts";
import type { ToolHost } from "../tools.tsx";
import { type Input, commandKind, splitSimulatorCommands } from "./command-kind.ts";
import { LINE_MAX } from "./line.ts";
import { ENTRIES_MAX, type Tone } from "./output.ts";
import type { Screen } from "./screen.tsx";
import { wrap } from "./wrapping.ts";

const EDITOR_KEY = "clusterlab.editor";
const RUNNING_KEY = "clusterlab.running";
/** Time for the controllers to react to a write. */
const REACTION_MS = 300;
/** A session that runs longer than this shows how to stop it. */
const BRIEF_MS = 1_500;
/** Enough to recognize a line that is too long. */
const REFUSED_SHOWN_CHARS = 80;
/** The server's limit for a command with its here-documents. */
const QUESTION_BYTES_MAX = 16_384;

let translate: Translate = (text) => text;
let loadingTranslator: Promise<unknown> | null = null;

const prepareTranslator = (): Promise<unknown> =>
  (loadingTranslator ??= loadTranslator().then(
    (loaded) => (translate = loaded),
    () => (loadingTranslator = null),
  ));

/** A shell in a container or on a node. If a session opened it, `exit` ends that session. */
interface RemoteShell {
  argv: string[];
  prompt: string;
  outer?: RemoteShell | null;
  session?: string;
  /** The session's next line of output. */
  from?: number;
}

/** On call, the objects that some output has shown, and what it has printed about each. */
interface Sightings {
  shown?: string[];
  facts?: Record<string, object>;
}

function addSightings(command: Command, { shown = [], facts = {} }: Sightings): void {
  for (const id of shown) command.shown.set(id, { ...command.shown.get(id), ...facts[id] });
}

/** See `handle_line` in simulation/lab/terminal_input.py. */
interface LineResponse
  extends
    Sightings,
    Partial<Record<"waits" | "records" | "behind" | "needs_success", boolean>>,
    Partial<
      Record<"before" | "stdout" | "stderr" | "more" | "delimiter" | "opens" | "editor_line" | "folder", string>
    > {
  status: number;
  argv: string[];
  messages: EngineMessage[];
  orders?: object[];
  edit?: { kind: string; key: string };
  enters?: RemoteShell;
}

interface SessionResponse extends Progress, Sightings {
  started: number;
  folder?: string;
  attached?: boolean;
  handles_interrupt?: boolean;
  enters?: RemoteShell;
  messages?: EngineMessage[];
}

export interface Command {
  line: string;
  turn: Turn;
  prompt: string;
  /** When it started, by `performance.now()`. */
  since: number;
  output: { stdout: string; stderr: string };
  /** The IDs of the commands that it sent to the lab. */
  orders: string[];
  /** On call, the objects that its output has named, each with its facts. */
  shown: Map<string, object>;
  /** Whether a control ran it without printing it. */
  isSilent: boolean;
  isTyped: boolean;
  session?: string;
  /** The session's next line of output. */
  from?: number;
  /** Whether Ctrl-C goes to a program that handles it, such as Helm or one in a container. */
  isAttached?: boolean;
  isReadOnly?: boolean;
  editsObject?: boolean;
  /** Whether the lesson has moved on since it started. */
  isLeftBehind?: boolean;
  /** Set once it has run for a while. `reason` is what it's waiting for, if that's known. */
  waiting?: { reason: string; canResume: boolean } | null;
}

/** A command that was running when the page was left. */
type LeftRunning = Pick<Command, "line" | "from" | "isTyped"> & { session: string };

export class Shell {
  /** The command that is running. An interrupted command's later output is dropped. */
  @tracked accessor running: Command | null = null;
  remote: RemoteShell | null = null;
  /** The working directory as the prompt shows it: "~/demo", or "" at home. */
  folder = "";
  /** The lines so far of a command that continues on the next line. */
  unfinished = "";
  /** The text that ends the here-document or the quote in `unfinished`, or "". */
  #delimiter = "";
  /** The lines that wait for their turn in the page's input queue. */
  readonly waiting = new Set<Input>();
  /** The sessions of `port-forward`, which leave the prompt free. */
  #forwards: string[] = [];
  #status: number | null | undefined;
  /** Ends the running command's turn without waiting for the lab. */
  #abandon = () => {};

  constructor(
    private readonly host: ToolHost,
    private readonly screen: Screen,
    private readonly onChange: () => void,
  ) {}

  get prompt(): string {
    return this.unfinished ? "> " : (this.remote?.prompt ?? `${this.folder} $ `.trimStart());
  }

  /** A returning user may have left the shell in another folder. The response never comes if a lesson moves to another lab first. */
  async findFolder(): Promise<void> {
    this.folder = (await this.host.ask<LineResponse>({ ask: "line", line: "" })).folder ?? "";
    this.onChange();
  }

  /** A command goes on in the lab while the page reloads. Return to that command, and remember the next one. */
  keepRunningCommand(): void {
    const { host } = this;
    const key = `${RUNNING_KEY}.${location.pathname}`;
    const left: LeftRunning | null = JSON.parse(storage.getItem(key) ?? "null");
    storage.removeItem(key);
    // A page that returns from the browser's cache still has its command.
    addEventListener("pageshow", ({ persisted }) => persisted && storage.removeItem(key));
    addEventListener("pagehide", () => {
      if (!this.running?.session || this.running.isLeftBehind) return;
      const { line, session, from, isTyped } = this.running;
      storage.setItem(key, JSON.stringify({ line, session, from, isTyped }));
    });
    if (!left) return;
    prepareTranslator();
    // Where the output survives a reload, the command continues below it.
    const [echo, from] = host.outputKey ? [null, left.from] : [left.line, 0];
    const follow = async (command: Command) =>
      Boolean((this.#status = await this.#follow(command, left.session, from)));
    host.lab.inputs.add((turn) => this.#runCommand({ text: left.line, echo, isTyped: left.isTyped }, turn, follow), {
      lane: this,
    });
  }

  /** Add lines to the page's input queue. */
  enter(inputs: Input[]): void {
    for (const input of inputs) this.waiting.add(input);
    const jobs = inputs.map((input) => async (turn: Turn) => {
      if (this.waiting.delete(input) && (await this.run(input, turn))) this.#takeInertLines();
    });
    this.host.lab.inputs.addAll(jobs, this);
    this.onChange();
  }

  /** Run a line in a turn that has begun. Return false if it was interrupted, or if its lab was replaced. */
  async run(input: Input, turn: Turn): Promise<boolean> {
    if (turn.isOutdated) {
      this.screen.print(`${t("Going back canceled a line that was waiting:")}\n${input.text}`, "muted");
      this.onChange();
      return false;
    }
    if (input.isTyped && input.text.length > LINE_MAX) return this.#refuse(input.text);
    while (input.isLocal && this.remote) if (!(await this.#runCommand({ text: "exit" }, turn))) return false;
    for (const part of this.remote || this.unfinished ? [input] : splitSimulatorCommands(input))
      if (!(await this.#runCommand(part, turn))) return false;
    return true;
  }

  /** Stop the running command and refuse the waiting lines. Return the command if it has ended. */
  interrupt(): Command | null {
    const { running } = this;
    // A program that handles the signal may still print something.
    const ended = running?.isAttached ? null : running;
    const lines = [...this.waiting].map(({ text }) => text).filter(Boolean);
    this.waiting.clear();
    this.unfinished = "";
    if (running?.session) this.#cancel(running.session);
    if (running) running.isAttached = false;
    if (ended) {
      this.screen.print("^C", "muted");
      this.host.listener?.ended(ended, false, "^C");
      this.#setRunning(null);
      this.#abandon();
    }
    if (lines.length)
      this.screen.print([t("Ctrl-C canceled the lines that were waiting:"), ...lines].join("\n"), "muted");
    return ended;
  }

  stopForwarding(): void {
    if (this.#forwards.length) this.#cancel(this.#forwards.pop()!);
  }

  /** Free the prompt for a lesson's next step. In the same lab, the command that completed the step still prints its result. */
  reset(isNewLab: boolean): void {
    this.remote = null;
    this.unfinished = "";
    if (this.running?.session) this.running.isLeftBehind = true;
    if (!isNewLab) return;
    this.#forwards = [];
    this.folder = "";
  }

  clear(): void {
    this.screen.output.clear();
    this.host.listener?.cleared();
  }

  /** Whether a line has no effect yet: it's blank, a comment, or in the middle of a here-document or a quote. */
  #isInert(text: string): boolean {
    return this.unfinished ? !text.includes(this.#delimiter) : /^\s*(#|$)/.test(text);
  }

  /** Take the next waiting lines together while they're inert. One by one, each would lay out the page again. */
  #takeInertLines(): void {
    const lines: string[] = [];
    for (const input of this.waiting) {
      if (!input.isTyped || input.text.length > LINE_MAX || !this.#isInert(input.text)) break;
      this.waiting.delete(input);
      lines.push(input.text);
    }
    if (!lines.length) return;
    if (this.unfinished) this.unfinished = [this.unfinished, ...lines].join("\n");
    const size = new TextEncoder().encode(this.unfinished).length;
    if (size > QUESTION_BYTES_MAX) {
      const params = { size_bytes: size, limit_bytes: QUESTION_BYTES_MAX };
      this.screen.print(because({ key: "message-too-large", params }), "error");
      return this.#dropWaitingLines();
    }
    for (const text of lines.slice(-ENTRIES_MAX)) this.screen.echo(this.prompt, text);
    this.onChange();
  }

  #refuse(text: string): false {
    this.screen.echo(this.prompt, `${text.slice(0, REFUSED_SHOWN_CHARS)}…`);
    this.screen.print(
      t("This line didn’t run, because it has {n} characters and the limit is {limit}. Put long text in a file.", {
        n: number(text.length),
        limit: number(LINE_MAX),
      }),
      "error",
    );
    this.#dropWaitingLines();
    return false;
  }

  /** The lines that were pasted with a refused one may be the rest of its here-document, so they can't run either. */
  #dropWaitingLines(): void {
    const { screen, waiting } = this;
    if ([...waiting].some((each) => each.text)) screen.print(t("The lines after it didn’t run either."), "muted");
    waiting.clear();
    this.unfinished = "";
    this.#status = 1;
    this.onChange();
  }

  #setRunning(command: Command | null): void {
    this.running = command;
    this.onChange();
  }

  /** Ctrl-C doesn't wait in the queue. */
  #cancel(session: string): void {
    this.host.order({ do: "cancel", session }).catch(() => {});
  }

  async #runCommand(
    { text, echo = text, note, isTyped = false }: Input,
    turn: Turn,
    execute = (command: Command) => this.#execute(command, command.line),
  ): Promise<boolean> {
    const { host, screen, remote, unfinished } = this;
    if (note) screen.output.add({ kind: "note", text: note });
    if (echo !== null) screen.echo(this.prompt, echo, !remote && !unfinished && commandKind(text) === "simulator");
    const line = unfinished ? `${unfinished}\n${text}` : text.trim();
    const command: Command = {
      line,
      turn,
      prompt: remote?.prompt ?? "",
      since: performance.now(),
      output: { stdout: "", stderr: "" },
      orders: [],
      shown: new Map(),
      isSilent: echo === null,
      isTyped,
    };
    const abandoned = new Promise<boolean>((resolve) => (this.#abandon = () => resolve(false)));
    this.#setRunning(command);
    const executed = host.inLab(turn, () => execute(command));
    const hasFailed = await Promise.race([executed, abandoned]).catch((problem) => {
      command.isLeftBehind ||= problem instanceof LabReplaced;
      // Continuing without this line would run a different command.
      this.unfinished = "";
      this.#print(command, explain(problem) || String(problem), command.isLeftBehind ? "muted" : "error");
      if (problem?.reason?.key === "message-too-large") this.#dropWaitingLines();
      return true;
    });
    if (this.running !== command) return false;
    this.#setRunning(null);
    if (!line || this.unfinished) return true;
    if (!command.isLeftBehind) host.ran?.(command, hasFailed);
    if (line !== "clear") host.listener?.ended(command, hasFailed);
    return !command.isLeftBehind;
  }

  #print(command: Command, text: string | undefined, tone?: Tone, messages: EngineMessage[] = []): void {
    if (text === undefined || this.running !== command) return;
    if (this.host.ran) command.output[tone === "error" ? "stderr" : "stdout"] += text.replace(/\n?$/, "\n");
    const translated = translate(text, messages);
    const isOurs = messages.some((message) => text.includes(message.text));
    this.screen.print(isOurs ? wrap(translated, this.screen.output.columns) : text, tone);
    this.host.listener?.printed(command, translated);
  }

  /** Run a line, and return whether it failed. */
  async #execute(command: Command, line: string): Promise<boolean> {
    const { host } = this;
    if (line === "clear") this.clear();
    if (line === "clear" || this.#isInert(line.slice(this.unfinished.length))) {
      this.unfinished &&= line;
      return false;
    }
    if (this.remote && /^(exit|logout)\b/.test(line)) return this.#exit(command, this.remote);
    // A command runs in the present, so a picture of the past would contradict its output.
    host.leavePast();
    const translating = prepareTranslator();
    for (const warning of await host.files.save(line)) if (!this.unfinished) this.#print(command, warning, "error");
    const response = await host.ask<LineResponse>({
      ask: "line",
      line,
      status: this.#status,
      ...(this.remote && { inside: this.remote.argv }),
    });
    await translating;
    if (this.running !== command) return false;
    const { more, edit, enters } = response;
    // A quote that is left open is an error when it's typed, but continues when it's pasted.
    this.unfinished = more === "line" || (more && (this.unfinished || this.waiting.size)) ? line : "";
    this.#delimiter = response.delimiter || (more !== "line" && more) || "";
    if (this.unfinished) return false;
    command.editsObject = edit !== undefined && edit.kind !== "File";
    command.isReadOnly = !(this.remote || response.waits || response.records || response.orders || edit || enters);
    host.listener?.printed(command, "");
    // `exit` leads from a chroot back to the shell that started it.
    if (enters)
      this.remote = { ...this.remote, ...enters, outer: /^chroot\b/.test(line) ? this.remote : this.remote?.outer };
    this.folder = response.folder ?? "";
    return this.#carryOut(command, line, response);
  }

  async #carryOut(command: Command, line: string, response: LineResponse): Promise<boolean> {
    const { host } = this;
    const { argv, messages, orders, edit, waits } = response;
    const send = (order: object) => {
      command.orders.push(command.turn.nextId());
      return host.order(order, command.orders.at(-1));
    };
    const startSession = () => send({ do: "kubectl", argv });
    // A session also applies what the requests log and store. If the lab refuses it, the response is still valid.
    const recording = response.records && host.mayCommand && (await startSession().catch(() => ""));
    if (recording) return Boolean((this.#status = await this.#follow(command, recording)));
    addSightings(command, response);
    this.#print(command, response.before || undefined, "error", messages);
    this.#print(command, response.stdout || undefined, undefined, messages);
    // It starts with what to try first, and is taller than most terminals here.
    if (line === "help") this.screen.showLatest();
    this.#print(command, response.stderr || undefined, "error", messages);
    for (const order of orders ?? []) await send(order);
    if (orders && !command.isSilent) this.#print(command, t("done"), "success");
    // `kubectl edit` uses the editor that the learner chose last.
    if (edit?.kind === "File") storage.setItem(EDITOR_KEY, /^vim?\s/.test(line) ? "vim" : "");
    if (edit) await host.edit(edit.kind, edit.key, { usesVim: storage.getItem(EDITOR_KEY) === "vim" });
    if (waits && response.behind) {
      await startSession();
      this.screen.print("[1]", "muted");
      return false;
    }
    const status = (this.#status = waits ? await this.#follow(command, await startSession()) : response.status);
    // The next pasted line would otherwise run before the controllers have reacted to this one.
    if (waits && this.waiting.size) await sleep(REACTION_MS);
    if (waits && status === 0 && response.opens) await host.preload(response.opens);
    if (response.editor_line && this.running === command && !(response.needs_success && status))
      return this.#execute(command, response.editor_line);
    return Boolean(waits ? status : response.stderr);
  }

  async #exit(command: Command, { session, from, outer = null }: RemoteShell): Promise<boolean> {
    this.remote = outer;
    this.unfinished = "";
    if (session && !outer) {
      await this.host.order({ do: "cancel", session });
      await this.#follow(command, session, from);
    }
    return false;
  }

  /** Print a session's output until it ends or frees the prompt. Return its exit code, if it has one. */
  async #follow(command: Command, session: string, from = 0): Promise<number | null | undefined> {
    command.session = session;
    // Ctrl-C may have come before the session had an id.
    if (this.running !== command) return void this.#cancel(session);
    for await (const response of this.host.lab.follow<SessionResponse>(session, command.turn, from)) {
      addSightings(command, response);
      for (const { text, stream } of response.lines)
        this.#print(command, text, stream === "stderr" ? "error" : undefined, response.messages);
      command.from = response.next;
      this.folder = response.folder ?? "";
      if (response.done) return response.exit_code;
      if (this.running !== command || (command.isLeftBehind && response.blocked)) return;
      command.isAttached ??= response.attached || response.handles_interrupt || undefined;
      if (response.enters) {
        this.remote = { ...response.enters, session, from: response.next };
        return;
      }
      if (response.waiting?.key === "forwarding") {
        this.#forwards.push(session);
        this.#print(
          command,
          this.screen.hasKeyRow
            ? t("Port forwarding continues in the background. To stop it, tap ^C on an empty line.")
            : t("Port forwarding continues in the background. To stop it, press Ctrl-C on an empty line."),
          "muted",
        );
        return;
      }
      command.waiting = this.#describeWait(command, response);
      this.onChange();
      if (response.blocked)
        this.host.blocked?.(session, response.waiting?.key === "waiting-for-answer" ? response.started : undefined);
    }
  }

  /** Without this, a command that waits looks like a frozen page. */
  #describeWait({ since }: Command, { waiting, started }: SessionResponse): Command["waiting"] {
    const { host } = this;
    if (!waiting && performance.now() - since < BRIEF_MS) return null;
    const seconds = Math.max(0, Math.round((host.now() - started) / 1000));
    const duration = waiting?.key === "watching" ? "" : `, ${t("{n} s", { n: seconds })}`;
    // In a paused lab, a healthy etcd can't respond either.
    const isOnlyPaused = host.isPaused() && waiting?.key === "waiting-for-answer";
    return {
      reason: waiting && !isOnlyPaused ? because(waiting) + duration : "",
      canResume: host.mayCommand && host.needsPlay(),
    };
  }
}
