// The state that a lesson's parts share: the run, its lab, and what the learner is about to answer.
//
// The server knows where the learner is, and the lab reports what has come true. The page asks to continue, and
// never moves ahead by itself.

import { computed, effect, untracked } from "@preact/signals";
import { flush } from "../../core/draw.ts";
import { InputQueue } from "../../core/input-queue.ts";
import type { Lab, Watch } from "../../core/lab-client.ts";
import { hasServers } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { timeActions } from "../../workspace/actions.ts";
import { Playback } from "./challenge/playback.ts";
import { Coach } from "./coach/coach.ts";
import { LessonConnection } from "./connection.ts";
import type { LessonContext } from "./context.ts";
import { Controls } from "./controls/controls.ts";
import { isAboutTime, type LessonHistory } from "./picture/history.ts";
import { explainedMoment, showMoment } from "./picture/moment.ts";
import type { LessonPicture } from "./picture/picture.ts";
import { TaskProgress } from "./progress.ts";
import { LessonRequests } from "./requests.ts";
import { hintsSeen, type Response, type Run } from "./run.ts";
import { LessonSelection } from "./selection.tsx";
import { LessonTools } from "./tools/tools.ts";
import type { Challenge } from "./types.ts";

/** A replay starts a little after its event, because the event's effects take a moment to be written. */
const REPLAY_DELAY_MS = 1_000;
const WAIT_POLL_MS = 4_000;

export class Player implements LessonContext {
  /** Null until the page has a place for the picture. */
  @tracked accessor picture: LessonPicture | null = null;
  readonly inputs = new InputQueue();
  readonly connection: LessonConnection = new LessonConnection(this);
  readonly requests: LessonRequests = new LessonRequests(this);
  readonly progress: TaskProgress = new TaskProgress(this);
  readonly selection: LessonSelection = new LessonSelection(this);
  readonly controls: Controls = new Controls(this);
  readonly playback: Playback = new Playback(this);
  readonly coach: Coach = new Coach(this);
  readonly dock: LessonTools;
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
  /** The learner's own choice in the menu. */
  @tracked accessor #wantsClock: boolean | null = null;
  #loadedLab: Lab | null = null;
  #begun = "";
  /** The moment to show once the lab has loaded. */
  #dueMoment: number | null = null;
  #feedback = "";

  constructor(readonly run: Run) {
    this.connection.open();
    this.dock = new LessonTools(this);
    this.requests.waitForJob();
    // A class that holds the lab also refuses to move on, until it lets go.
    const isHeld = computed(() => Boolean(this.lab.store.pace?.held));
    effect(() => void (isHeld.value || untracked(() => this.progress.continueIfReached())));
    // A change to the lab during a wait may rule out its outcome, which the server checks when it's polled.
    setInterval(
      () => run.phase.limit && !run.asking && this.lab.store.pace?.paused === false && this.act("poll"),
      WAIT_POLL_MS,
    );
  }

  get lab(): Lab {
    return this.connection.lab;
  }

  get history(): LessonHistory {
    return this.connection.history;
  }

  get watch(): Watch {
    return this.connection.watch;
  }

  get isPhone(): boolean {
    return phone.matches;
  }

  /** Names the screen that the learner is reading. */
  get moment(): string {
    const { lab, stop, wrong, recall, done, waits } = this.run.state;
    return [
      lab?.id,
      this.run.place,
      stop,
      waits && "waits",
      wrong && `again ${this.requests.wrongAnswers}`,
      recall?.after && "after",
      done && "done",
    ]
      .filter(Boolean)
      .join(" ");
  }

  get isDoing(): boolean {
    return this.run.state.phase === "do" && !this.run.state.done && !this.progress.isReading;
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

  act(...action: Parameters<LessonRequests["act"]>): Promise<Response> {
    return this.requests.act(...action);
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

  /** Reset the page's own state at a new position in the lesson. */
  #begin(): void {
    const {
      run,
      run: { state },
    } = this;
    this.#begun = this.moment;
    // After going back, a question shows the learner's answer.
    this.chosen = state.wrong ? "" : (state.answers[run.place]?.choice ?? "");
    this.progress.begin();
    this.savedUnchanged = this.isGivingUp = false;
    this.hint = state.solved || state.stop ? 0 : hintsSeen(run);
    this.lab.store.selection = this.lab.store.closeUp = null;
    const replayed = state.wrong ? state.marks[run.phase.replay ?? ""] : undefined;
    timeActions(this.lab).look(replayed === undefined ? null : replayed + REPLAY_DELAY_MS);
    this.#dueMoment = explainedMoment(state);
    this.playback.close();
    this.coach.begin();
    this.dock.build.follow();
    this.controls.follow();
    if (this.moment === this.connection.undoneTo) this.dock.followUndo();
    else this.dock.follow();
    this.connection.undoneTo = "";
  }
}
