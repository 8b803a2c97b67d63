// The terminal and the editor of a lesson. Each step opens the tool that it needs, with its command or its file.

import { hasKeyboard } from "../../../core/screen.ts";
import { tracked } from "../../../core/signals.ts";
import type { Command } from "../../../workspace/terminal/shell.ts";
import type { Terminal } from "../../../workspace/terminal/terminal.ts";
import { plainText } from "../../../workspace/text/sentences.ts";
import { Tools, report } from "../../../workspace/tools.tsx";
import { Build } from "../builder/build.ts";
import type { LessonContext } from "../context.ts";
import { LabGate } from "./lab-gate.ts";
import { StepFile } from "./step-file.ts";
import { StepPrompt } from "./step-prompt.ts";
import { taskFiles } from "./task-files.ts";

const SHORT_OUTPUT_LINES = 20;
const CHANGES =
  /^(kubectl (apply|autoscale|create|delete|expose|label|patch|run|scale|set|taint)|helm (upgrade|rollback)) /;
/** Helm prints only this, although it may have changed some objects and stored a revision. */
const HELM_FAILED = /(UPGRADE|INSTALLATION) FAILED/;

export class LessonTools extends Tools {
  /** The tools that the learner has met. Only these get a tab. */
  @tracked accessor introduced: ReadonlySet<string> = new Set();
  /** Whether the latest command printed enough to need a taller terminal. */
  @tracked accessor hasLongOutput = false;
  readonly build: Build;
  readonly gate: LabGate;
  readonly file: StepFile;
  readonly prompt: StepPrompt;
  #labId = "";
  /** The step that the prompt was last emptied for. */
  #promptStep = "";
  #phase = "";
  /** Whether a command has run since the learner last chose to continue. */
  #hasNewOutput = false;
  /** Whether the learner left the builder for the editor. */
  #prefersTyping = false;
  #mayYield = false;

  constructor(private readonly player: LessonContext) {
    super(player.run.state.lab.id, () => player.lab, {
      isLesson: true,
      outputKey: `clusterlab.output.${location.pathname}`,
      // A command mustn't replace the step's file.
      preload: async () => {},
      taskFiles: () => taskFiles(player),
      autosaves: () => Boolean(player.challenge),
      maySave: () => this.gate.mayChange,
      ready: () => player.requests.waitForLab(),
      order: (command, id) => this.gate.order(command, id),
      blocked: (...report) => this.gate.noteBlocked(...report),
      suggest: (line) => player.coach.completions(line),
      ran: (command, hasFailed) => this.noteResult(command, hasFailed),
      sent: (line, text, { lines, status, session }) => {
        const read = (stream: string) =>
          lines
            .filter((each) => each.stream === stream)
            .map((each) => `${each.text}\n`)
            .join("");
        this.gate.noteOutcome(session, status !== 0, read("stdout"));
        player.coach.note({ line, hasFailed: status !== 0, stdout: read("stdout"), stderr: read("stderr") }, text);
        // A rejected file leaves nothing to undo.
        if (status) player.act("poll");
        // A phone's editor covers the result.
        if (player.isPhone && status === 0 && this.shown !== "builder") this.show("");
      },
      saved: (name, text) => this.file.noteSubmission(name, text),
      stored: (name, text) => this.file.noteStored(name, text),
    });
    this.build = new Build(player);
    this.gate = new LabGate(player);
    this.file = new StepFile(player, this.editor, this.files);
    this.prompt = new StepPrompt(player);
    const followFile = this.files.onChange;
    this.files.onChange = (change) => {
      followFile(change);
      player.coach.noteFile(this.files.text, change !== "edited");
    };
    this.onShow = (id) => {
      this.introduce(id);
      if (id === "editor" || id === "builder") this.#prefersTyping = id === "editor";
      if (id === "builder") this.introduce("terminal");
      player.selection.isInFront = false;
      // A phone has no room for both a replay and a tool.
      if (id && player.isPhone) player.playback.close();
    };
  }

  override get mayCommand(): boolean {
    return true;
  }

  get isRunning(): boolean {
    return Boolean(this.terminal?.running) || this.player.controls.isRunning;
  }

  /** The tool that the step opens by itself. */
  get wanted(): { id: string; file?: string } {
    const { state, phase, step } = this.player.run;
    const [control, file] = (phase.control ?? "").split(" ");
    if (state.done) return { id: "" };
    const hasControls = this.player.controls.all.length > 0;
    if ((phase.terminal && !hasControls) || control === "terminal" || (!control && phase.commands?.length))
      return { id: "terminal" };
    if (control === "editor") return { id: "editor", file };
    const { challenge, isPhone } = this.player;
    if (challenge?.text.some((text) => plainText(text).includes(challenge.files[0])))
      return { id: isPhone ? "builder" : "editor" };
    if (challenge) return { id: isPhone || (hasControls && !this.#teachesTyping) ? "" : "terminal" };
    if (hasControls || this.player.controls.output) return { id: "" };
    // The next question is about the command's output.
    const showsOutput = step.do?.terminal || (step.do?.draft && !step.run);
    return { id: showsOutput && ["run", "see", "after"].includes(state.phase) ? "terminal" : "" };
  }

  /** Whether the step's own terminal or file is open. */
  get showsWanted(): boolean {
    const { id, file } = this.wanted;
    return (
      !id ||
      this.shown === "builder" ||
      (this.shown === id && (!file || !this.file.opened || this.editor.name === file))
    );
  }

  get #teachesTyping(): boolean {
    return this.player.run.lesson.steps.some(({ do: task }) => /^(terminal|editor)/.test(task?.control ?? ""));
  }

  /** Take the result of a command from the terminal or a control. */
  noteResult({ line, output, isTyped, session }: Command, hasFailed: boolean, isControl = false): void {
    const { player, build } = this;
    this.#hasNewOutput = true;
    this.hasLongOutput = output.stdout.split("\n").length > SHORT_OUTPUT_LINES;
    this.gate.noteOutcome(session, hasFailed && !HELM_FAILED.test(output.stderr), output.stdout);
    const hasLever = this.shown === "builder" && Boolean(build.file);
    const hasNext = !hasFailed && build.noteSuccess(line);
    if (isControl && !hasFailed) build.noteControl(line);
    // A change that was tapped together leads to the next part, or shows its result at full size.
    const isBuilt = player.isPhone && !isTyped && !player.isLooking && build.parts.length > 0;
    if (isBuilt && !hasFailed && CHANGES.test(line) && !hasLever) this.show(hasNext ? "builder" : "");
    player.progress.ran({ line, hasFailed, isControl, ...output }, isTyped);
  }

  introduce(...ids: string[]): void {
    this.introduced = new Set([...this.introduced, ...ids]);
  }

  /** Open or close the tools for the lesson's position. */
  follow(): void {
    const { state, step } = this.player.run;
    const { id, file } = this.wanted;
    const isNewLab = this.#labId !== state.lab.id;
    const explainsFile = this.file.isExplained && this.file.isEvidence();
    const keepsFile = explainsFile && !isNewLab;
    // A task or a wait ends by itself, so the learner may still be reading what its command printed.
    this.#hasNewOutput = ["do", "run"].includes(this.#phase) && (this.#hasNewOutput || this.isRunning);
    // On a phone, a wait needs the room for its picture.
    const isAboutOutput = ["see", "after"].includes(state.phase) || (state.phase === "run" && !this.player.isPhone);
    const keepsOutput = this.#hasNewOutput && !isNewLab && this.shown === "terminal" && isAboutOutput;
    if (isNewLab || (id === "terminal" && this.#promptStep !== state.step)) {
      this.terminal?.reset(isNewLab);
      this.#promptStep = state.step;
    }
    this.#labId = state.lab.id;
    this.#phase = state.phase;
    if (this.terminal) this.#startSection(this.terminal);
    this.#mayYield = state.phase === "after" && !explainsFile && !(keepsOutput && step.do?.terminal && !step.run);
    this.file.opened = null;
    this.editor.closeTabs();
    this.#prefersTyping = false;
    this.isExpanded = false;
    this.hasLongOutput &&= keepsOutput;
    if (this.player.challenge?.is_open) this.#offerEverything(this.player.challenge.files[0]);
    else if (file || this.player.run.lesson.keeps_work) this.introduce("terminal", "editor");
    // A phone shows a task's picture first, and the main button opens the tool.
    const startsClosed =
      this.player.isPhone && state.phase === "do" && (!this.prompt.offered || this.build.isPreferred);
    // A lever leaves room for the picture, so it's there from the start.
    const closed = this.build.isPreferred && this.build.file ? "builder" : "";
    this.show(keepsFile ? "editor" : startsClosed ? closed : id || (keepsOutput ? "terminal" : ""));
    if (this.prompt.line || (id === "terminal" && this.prompt.offered)) this.prompt.prefill(this.prompt.offered);
    if (file) this.file.open(file);
    // A highlight would answer a question about the output.
    const evidence = ["see", "after"].includes(state.phase) && step.do?.prints;
    this.terminal?.screen.output.point(evidence ? new RegExp(evidence, "gm") : null, state.phase === "after");
  }

  /** Move to the lab that an undo has led to. The open tool stays as it is, because the learner may be using it already. */
  followUndo(): void {
    const { terminal, editor, prompt, player, wanted } = this;
    this.#labId = player.run.state.lab.id;
    this.build.forgetSent();
    terminal?.reset(true);
    if (terminal) this.#startSection(terminal);
    if (wanted.id === "terminal") prompt.prefill(prompt.offered);
    if (!editor.sender.pending.size) editor.showReport({ message: "", problems: [] });
    if (editor.name) return;
    if (wanted.file) this.file.open(wanted.file);
    else if (player.challenge) this.#offerEverything(player.challenge.files[0]);
  }

  /** A challenge leaves the choice of tools to the learner. */
  #offerEverything(file?: string): void {
    this.introduce("terminal", "editor");
    this.editor.onlySaves = "";
    if (file) this.files.open({ name: file }).catch(report);
  }

  override async loadTerminal(): Promise<Terminal> {
    const terminal = await super.loadTerminal();
    this.#startSection(terminal);
    return terminal;
  }

  /** Fold away what came before this step. Going back starts a new section too, because it changes the lab. */
  #startSection({ screen }: Terminal): void {
    // The command that completed the previous step may still print its result.
    if (this.isRunning) return;
    const { lab, step } = this.player.run.state;
    screen.output.startSection(`${lab.id} ${step}`);
  }

  reopen(): void {
    const { id, file } = this.wanted;
    this.choose(this.build.isPreferred && !this.#prefersTyping ? "builder" : id, true);
    if (file && this.editor.name !== file) this.file.open(file);
  }

  /** Give the picture the tools' room once their output has been discussed. */
  makeRoom(): void {
    if (this.#mayYield && this.shown) this.show("");
    this.#mayYield = false;
  }

  toggleTerminal(): void {
    this.show(this.shown === "terminal" && !this.player.selection.isInFront ? "" : "terminal");
    if (this.shown && hasKeyboard()) this.focusTerminal();
  }

  override run(line: string, changesLab = false): Promise<void> {
    if (line === this.prompt.line) this.prompt.line = "";
    return super.run(line, changesLab);
  }
}
