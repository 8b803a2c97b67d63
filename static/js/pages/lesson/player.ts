// The state that a lesson's parts share: the run, its lab, and what the learner is about to answer.
//
// The server knows where the learner is, and the lab reports what has come true. The page asks to continue, and
// never moves ahead by itself.

import { computed, effect, untracked } from "@preact/signals";
import { sleep } from "../../core/clock.ts";
import { flush } from "../../core/draw.ts";
import { InputQueue } from "../../core/input-queue.ts";
import { Lab, type Watch } from "../../core/lab-client.ts";
import { hasServers } from "../../core/lab.ts";
import { hasKeyboard, phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { same } from "../../state/fold.js";
import { say } from "../../ui/notice.ts";
import { t } from "../../words.js";
import { timeActions } from "../../workspace/actions.ts";
import type { Challenge } from "./challenge/challenge.tsx";
import { Playback } from "./challenge/playback.ts";
import { Coach } from "./coach/coach.ts";
import type { Result } from "./coach/command.ts";
import { completes } from "./coach/completion.ts";
import { commandsOf } from "./commands.tsx";
import { Controls } from "./controls/controls.ts";
import { hintsSeen } from "./help/hints.tsx";
import { isAboutTime, LessonHistory } from "./picture/history.ts";
import { explainedMoment, showMoment } from "./picture/moment.ts";
import type { LessonPicture } from "./picture/picture.ts";
import { RECORDS, type Response, type Run } from "./run.ts";
import { LessonSelection } from "./selection.tsx";
import { LessonTools } from "./tools/tools.ts";

/** A replay starts a little after its event, because the event's effects take a moment to be written. */
const REPLAY_DELAY_MS = 1_000;
const POLL_MS = { first: 200, max: 2_000, wait: 4_000 };
const REWINDS = ["undo", "reset", "back"];
/** These ask to get past a screen, so they have nothing left to do once the lesson has moved on. */
const ADVANCES = ["next", "answer", "looked", "pass", "skip", "hint"];

export class Player {
  @tracked accessor lab!: Lab;
  @tracked accessor history!: LessonHistory;
  /** Null until the page has a place for the picture. */
  @tracked accessor picture: LessonPicture | null = null;
  readonly inputs = new InputQueue();
  readonly selection = new LessonSelection(this);
  readonly controls = new Controls(this);
  readonly playback = new Playback(this);
  readonly coach = new Coach(this);
  readonly dock: LessonTools;
  /** The lab's latest report on what the lesson waits for. */
  @tracked accessor watch: Watch = null;
  /** The answer that is chosen but not submitted. */
  @tracked accessor chosen = "";
  /** The number of the hint that's open, or 0. */
  @tracked accessor hint = 0;
  /** When the learner last asked the lesson to solve or skip something. */
  @tracked accessor helpedAt = -Infinity;
  /** The step that the learner has chosen to do again. */
  @tracked accessor resetStep = "";
  /** Whether the task's file was saved without any change. */
  @tracked accessor savedUnchanged = false;
  /** Whether the learner has asked the lesson to solve or skip this screen. */
  @tracked accessor isGivingUp = false;
  @tracked accessor hasNotesOpen = false;
  /** The action that leaves a solved task, while the learner reads its output. */
  @tracked accessor #afterReading: "looked" | "next" | "" = "";
  #hasRead = false;
  /** The learner's own choice in the menu. */
  @tracked accessor #wantsClock: boolean | null = null;
  @tracked accessor #wrongAnswers = 0;
  #labId = "";
  /** A challenge starts before its lab is ready, and until then the drafts belong to the earlier steps. */
  #hasOpenedChallenge = false;
  #loadedLab: Lab | null = null;
  #begun = "";
  /** The screen that an undo has just led to, if only its lab is new. */
  #undoneTo = "";
  /** The moment to show once the lab has loaded. */
  #dueMoment: number | null = null;
  #feedback = "";
  #isReporting = false;
  #polling: Promise<void> | null = null;

  constructor(readonly run: Run) {
    this.#connect();
    this.dock = new LessonTools(this);
    this.waitForJob();
    // A class that holds the lab also refuses to move on, until it lets go.
    const isHeld = computed(() => Boolean(this.lab.store.pace?.held));
    effect(() => void (isHeld.value || untracked(() => this.#continueIfReached())));
    // A change to the lab during a wait may rule out its outcome, which the server checks when it's polled.
    setInterval(
      () => run.phase.limit && !run.asking && this.lab.store.pace?.paused === false && this.act("poll"),
      POLL_MS.wait,
    );
  }

  get isPhone(): boolean {
    return phone.matches;
  }

  /** In an incident, the learner chooses the view. */
  get hasSwitch(): boolean {
    return this.run.lesson.source === "incident";
  }

  /** Names the screen that the learner is reading. */
  get moment(): string {
    const { lab, stop, wrong, recall, done, waits } = this.run.state;
    return [
      lab?.id,
      this.run.place,
      stop,
      waits && "waits",
      wrong && `again ${this.#wrongAnswers}`,
      recall?.after && "after",
      done && "done",
    ]
      .filter(Boolean)
      .join(" ");
  }

  get isDoing(): boolean {
    return this.run.state.phase === "do" && !this.run.state.done && !this.isReading;
  }

  /** Whether the task is solved, and waits for the learner to read its output. */
  get isReading(): boolean {
    return this.#afterReading !== "";
  }

  /** The challenge that the learner is working on. */
  get challenge(): Challenge | null {
    const { phase, waits, challenge } = this.run.state;
    return phase === "challenge" && !waits ? challenge : null;
  }

  /** Whether the learner is changing a challenge's lab, rather than watching its test or its result. */
  get isSolvingChallenge(): boolean {
    return this.challenge?.passed === false && !this.isPreparing && !this.playback.isTesting;
  }

  /** Whether the challenge has been tested, and its lab hasn't changed since. */
  get hasCurrentTest(): boolean {
    return Boolean(this.challenge?.checks.some(({ passed }) => passed !== null)) && !this.run.state.is_test_outdated;
  }

  get showsClock(): boolean {
    return this.#wantsClock ?? (!this.isPhone && isAboutTime(this.run));
  }

  /** Whether the step's controls still work during its explanation. Continuing discards what they changed. */
  get isExperimenting(): boolean {
    return this.run.state.phase === "after" && this.controls.all.length > 0;
  }

  /** Whether the lab on screen is about to be replaced. */
  get isPreparing(): boolean {
    return this.run.state.job === "rebuild" || this.challenge?.is_open === false;
  }

  /** Whether the task lets the learner act on anything in the picture. */
  get free(): boolean {
    return this.isDoing && this.run.phase.control === "any";
  }

  /** Whether the task is only to run a command. */
  get isLooking(): boolean {
    return this.isDoing && Boolean(this.run.phase.terminal);
  }

  /** Whether the learner may change the lab. At any other time, that would break the steps that follow. */
  get mayChange(): boolean {
    const isActive =
      (this.isDoing && (!this.isLooking || this.controls.all.length > 0)) ||
      this.isExperimenting ||
      Boolean(this.challenge);
    return isActive && !this.run.state.waits && !this.isPreparing;
  }

  /** Whether selecting an object opens the inspector, which could give away an open question. */
  get mayInspect(): boolean {
    return !this.run.isQuestion && !hasServers(this.lab.store);
  }

  get mayPause(): boolean {
    return (
      (this.isDoing && !this.isLooking) ||
      Boolean(this.challenge) ||
      (this.isExperimenting && !this.lab.store.pace?.paused) ||
      (this.run.state.phase === "run" && !this.run.state.stop)
    );
  }

  /** Whether the page waits for the server's response to an action, or for a worker. */
  get isAsking(): boolean {
    return Boolean(this.run.asking || this.run.state.job);
  }

  /**
   * Send an action after the learner's earlier input, and return the run's new state.
   * `prepare` runs in the same turn, and returns whether to go ahead.
   */
  async act(action: string, fields?: Record<string, unknown>, prepare?: () => Promise<boolean>): Promise<Response> {
    // The page sends these by itself, so they aren't input.
    if (action === "poll" || RECORDS.includes(action)) return this.#send(action, fields);
    // The next keys are for another try. On the button, a space would undo more.
    if (action === "undo" && this.dock.shown === "terminal" && hasKeyboard()) this.dock.focusTerminal();
    const { at } = this.run.state;
    const send = async () => {
      if (prepare && !(await prepare())) return null;
      if (this.run.state.at === at) return this.#send(action, fields);
      if (!ADVANCES.includes(action)) say(t("The lesson moved on first, so your last click wasn’t applied."));
      return null;
    };
    return (await this.inputs.add(send, { rewinds: REWINDS.includes(action) })) ?? null;
  }

  /** Wait until a worker has set up the lab that is on its way, if one is. */
  async waitForLab(): Promise<void> {
    if (this.isPreparing) await this.waitForJob();
  }

  async #send(action: string, fields?: Record<string, unknown>): Promise<Response> {
    const { run, dock } = this;
    if (action === "reset" || action === "back") this.resetStep = action === "reset" ? run.state.step : "";
    // Starting over or asking for the solution gives up the edits to the step's file.
    const givenUp =
      ["reset", "skip"].includes(action) || (action === "hint" && fields?.n === run.phase.hints.length)
        ? dock.file.opened
        : null;
    const { at, step, done, challenge: wasInChallenge } = run.state;
    // A finished run is still in its challenge's lab.
    const leavesChallenge = wasInChallenge || (done ? run.lesson.has_challenge : run.step.challenge);
    const hadOpened = (this.#hasOpenedChallenge = Boolean(
      wasInChallenge && (wasInChallenge.is_open || this.#hasOpenedChallenge),
    ));
    const response = run.act(action, { ...fields, failed: dock.gate.failed });
    flush();
    const state = await response;
    if (action === "answer" && state?.wrong) this.#wrongAnswers += 1;
    const { drafts } = dock.files;
    if (state && givenUp) dock.files.discard(givenUp.name);
    const hasNewLab = state?.lab && state.lab.ws !== this.lab.address;
    if (hasNewLab)
      this.#connect(action === "undo" || !(leavesChallenge || state.challenge), action === "undo" && state.at === at);
    // The server keeps a copy of what was saved, but only this page has the drafts.
    const lost = Object.entries(drafts).filter(
      ([name, text]) => dock.files.edited(name) === undefined && text !== run.state.files[name],
    );
    // A draft from an earlier step is offered again there, and not in the challenge.
    if (lost.length)
      this.act("keep", { step: state?.challenge && !hadOpened ? "" : step, files: Object.fromEntries(lost) });
    // The previous lab's commands end first. Drawing then sets up the tools, before the next input uses them.
    if (hasNewLab) await sleep(0);
    flush();
    if (state) this.#continueIfReached();
    this.waitForJob();
    return state;
  }

  get #hasJob(): boolean {
    return Boolean(this.run.state.job || this.run.state.forecasting);
  }

  /** Poll until the server has finished what a worker is doing for this run. */
  async waitForJob(): Promise<void> {
    if (this.#hasJob) await (this.#polling ??= this.#poll().finally(() => (this.#polling = null)));
  }

  async #poll(): Promise<void> {
    for (let delay = POLL_MS.first; this.#hasJob; delay = Math.min(delay * 1.2, POLL_MS.max)) {
      await sleep(delay);
      if (!(await this.act("poll")) && this.run.refused) return;
    }
  }

  choose(letter: string): void {
    if (!this.run.state.answered) this.chosen = letter;
    // The next key may be for the button that this enables.
    flush();
  }

  showHint(from: number): void {
    const n = this.coach.nextHint(from);
    this.hint = n;
    if (this.isPhone) this.lab.store.select(null);
    // The server would run the last hint, so it only hears of that one when the learner asks for it.
    if (n && n < this.run.phase.hints.length) this.act("hint", { n });
  }

  async openFreePlay(): Promise<void> {
    const state = await this.act("free");
    if (state?.to) location.assign(state.to);
  }

  toggleClock(): void {
    this.#wantsClock = !this.showsClock;
  }

  toggleNotes(): void {
    this.hasNotesOpen = !this.hasNotesOpen;
    flush();
  }

  /** Report a command to the server, because one that only reads leaves no trace in the lab. */
  ran(result: Result, isTyped: boolean): void {
    const { line, hasFailed } = result;
    const { run, dock } = this;
    // A table needs its headings. Other output ends with its result.
    if (/^kubectl (get|top) /.test(line)) dock.loadTerminal().then((terminal) => terminal?.screen?.showLatest());
    if (this.isDoing && run.phase.draft) dock.prompt.offerAgain(line, hasFailed);
    if (!hasFailed) this.act("ran", { text: line, is_typed: isTyped });
    else this.noteChange();
    const isSolved =
      this.isLooking &&
      completes(result, { model: dock.prompt.model, offered: commandsOf(run), prints: run.phase.prints });
    if (isSolved) return void (this.#waitsForReader("looked") || this.act("looked"));
    this.coach.note(result);
    if (!this.isLooking) return;
    // Skip has to get past a lab in which the author's command prints something else.
    if (this.isGivingUp && line === dock.prompt.model) this.act("skip");
    else if (dock.prompt.offered) dock.prompt.prefill(dock.prompt.offered);
  }

  /** Ask the server whether a command left something to undo, or outdated a test. */
  noteChange(): void {
    if (!this.run.state.can_undo || this.hasCurrentTest) this.act("poll");
  }

  /** Leave a solved task, once the learner has read its output. */
  async finishReading(): Promise<void> {
    this.#hasRead = true;
    await (this.#afterReading === "looked" ? this.act("looked") : this.#continueIfReached());
  }

  /** Bring the tools and the picture up to date. The text has a button for whatever the picture can't show, so it's drawn afterward. */
  prepare(): void {
    const { store } = this.lab;
    if (this.moment !== this.#begun) this.#begin();
    this.coach.update();
    this.#closeHintForFeedback();
    store.isLocked = !this.mayChange;
    this.picture?.draw();
    this.dock.files.followLab();
    if (store.loaded && this.#dueMoment !== null) {
      showMoment(store.past, this.#dueMoment);
      this.#dueMoment = null;
    }
    if (store.loaded && this.#loadedLab !== this.lab) {
      if (!this.#loadedLab) this.playback.restore();
      this.#loadedLab = this.lab;
      this.dock.terminal?.refresh();
    }
    if (this.isPhone && this.picture?.isCramped && !store.selection && !document.body.dataset.typing)
      this.dock.makeRoom();
  }

  /** Only one message is shown at a time, so new feedback takes an open hint's place. */
  #closeHintForFeedback(): void {
    const { name, symptom = "" } = this.coach.message ?? {};
    const feedback = name || symptom;
    if (feedback && feedback !== this.#feedback && !this.isGivingUp) this.hint = 0;
    this.#feedback = feedback;
  }

  /** If a command has solved a task and the next screen is about something else, stay until the learner continues. */
  #waitsForReader(action: "looked" | "next"): boolean {
    const { step, state, phase } = this.run;
    const isTyped = state.phase === "do" && (phase.terminal || /^(terminal|editor)/.test(phase.control));
    const isDiscussed = step.run || step.see || step.after;
    if (!isTyped || isDiscussed || this.#hasRead || this.isGivingUp || state.solving || state.skipping) return false;
    this.#afterReading = action;
    return true;
  }

  /** Reset the page's own state at a new position in the lesson. */
  #begin(): void {
    const {
      run,
      run: { state },
    } = this;
    this.#begun = this.moment;
    // After going back, a question shows the learner's answer.
    this.chosen = state.wrong ? "" : (state.answers[run.place]?.choice ?? "");
    this.#afterReading = "";
    this.savedUnchanged = this.#hasRead = this.isGivingUp = false;
    this.hint = state.solved || state.stop ? 0 : hintsSeen(run);
    this.lab.store.selection = null;
    const replayed = state.wrong ? state.marks[run.phase.replay ?? ""] : undefined;
    timeActions(this.lab).look(replayed === undefined ? null : replayed + REPLAY_DELAY_MS);
    this.#dueMoment = explainedMoment(state);
    this.playback.close();
    this.coach.begin();
    this.dock.build.follow();
    this.controls.follow();
    if (this.moment === this.#undoneTo) this.dock.followUndo();
    else this.dock.follow();
    this.#undoneTo = "";
  }

  /** A challenge has its own files, so edits are only kept within the steps, or across an Undo. */
  #connect(keepsEdits = true, isUndo = false): void {
    const { state } = this.run;
    this.history?.save();
    this.watch = null;
    // If the lab was cleaned up, the server starts the step in a new one.
    const reload = () => location.reload();
    const watched = (watch: Watch) => {
      if (!same(watch, this.watch)) this.watch = watch;
      this.#continueIfReached();
    };
    // The terminal reports its command when that has ended.
    const changed = () => this.dock.isRunning || this.noteChange();
    const previous = this.lab;
    this.lab = new Lab(state.lab.ws, {
      inputs: this.inputs,
      ready: () => this.waitForLab(),
      watched,
      changed,
      moved: reload,
      gone: reload,
    });
    previous?.leave(this.lab);
    this.#undoneTo = isUndo ? this.moment : "";
    // The controls stay usable through an undo.
    if (isUndo) this.lab.store.readings = previous.store.readings;
    if (this.#labId && this.#labId !== state.lab.id)
      this.dock.file.moveEdits(this.#labId, state.lab.id, keepsEdits, isUndo);
    this.#labId = state.lab.id;
    this.history = new LessonHistory(state, this.lab.store);
  }

  /** Ask the server to continue once the lab reports a goal. The server checks that for itself. */
  async #continueIfReached(): Promise<void> {
    const { watch, run } = this;
    // A task that only asks for a command has no goal, which the lab reports as reached.
    const isReached = !run.phase.terminal && watch?.id === `${run.state.lesson}/${run.place}` && watch.came?.goal;
    if ((isReached && this.#waitsForReader("next")) || this.#isReporting || !run.isBehind(watch)) return;
    this.#isReporting = true;
    // Later steps expect the lab as it was at the goal, so this goes before any input that is still waiting.
    await this.inputs.add(
      async () => {
        const isRefused = run.isBehind(this.watch) && !(await run.passStop(() => this.#send("next")));
        this.#isReporting = false;
        if (!isRefused) this.#continueIfReached();
      },
      { isUrgent: true },
    );
  }
}
