// A learner's run through a lesson. The server decides where they are, and the page only asks to move on.

import { setShopName } from "../../browser/shop-sign.ts";
import { wholeSeconds } from "../../core/clock.ts";
import type { Watch } from "../../core/lab-client.ts";
import { type Options, type RequestError, send } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { newId } from "../../core/socket.ts";
import { UnsavedRecords } from "../../core/unsaved-records.ts";
import { because, t } from "../../words.js";
import type { Text } from "../../workspace/text/sentences.ts";
import type { Lesson, Phase, RunState, Step, Stop } from "./types.ts";

/** Actions that only record the learner's work, so they still apply after the lesson has moved on. */
export const RECORDS = ["ran", "saved", "keep"];

/** A task highlights what its `control:` acts on. These are the prefixes of those objects' names. */
const CONTROL_TARGETS: Record<string, string> = {
  power: "",
  cut: "",
  fill: "",
  scale: "deployment/",
  "delete-pod": "pod/",
  "kill-container": "pod/",
};

const EMPTY_PHASE: Phase = {
  text: [],
  answers: [],
  hints: [],
  control: "",
  terminal: "",
  prints: "",
  draft: "",
  commands: [],
  line: "",
  near: {},
  slips: {},
  files: {},
  stops: {},
  ways: {},
  terms: [],
  next: [],
};

/** Most actions return the run's new state. One that leaves the lesson returns where to go. */
export type Response = (Partial<RunState> & { to?: string }) | null;

type Post = (url: string, body: object, options: Options) => Promise<Response>;

export class Run {
  @tracked accessor lesson: Lesson;
  @tracked accessor state: RunState;
  /** How many actions the server hasn't responded to yet. */
  @tracked accessor asking = 0;
  /** Whether the server can't be reached. */
  @tracked accessor isOut = false;
  /** Why the latest action was refused or failed, or "". */
  @tracked accessor refused = "";
  readonly #unsaved = new UnsavedRecords();
  #queue: Promise<unknown> = Promise.resolve();
  /** For each lab and phase, how many of its goals and stops were reported to the server. */
  readonly #reports = new Map<string, number>();

  constructor(
    lesson: Lesson,
    state: RunState,
    private readonly post: Post = send,
  ) {
    this.lesson = lesson;
    this.state = state;
    setShopName(lesson.shop_name ?? "");
  }

  /** What the banner says about the latest action, or "". */
  get problem(): string {
    return this.isOut ? t("Connection lost. Reconnecting…") : this.refused;
  }

  /** STEP/PHASE. */
  get place(): string {
    return `${this.state.step}/${this.state.phase}`;
  }

  /** The current step, or the last one with a picture once the lesson is done. */
  get step(): Step {
    const { steps } = this.lesson;
    const step =
      steps.find(({ id }) => id === this.state.step) ?? steps.findLast(({ challenge }) => !challenge) ?? steps[0];
    // A challenge's picture depends on its variant.
    return this.state.challenge ? { ...step, ...this.state.challenge.view } : step;
  }

  get phase(): Phase {
    const { phase } = this.state;
    return { ...EMPTY_PHASE, ...(phase !== "debrief" && this.step[phase]) };
  }

  get stop(): Stop | undefined {
    return this.phase.stops[this.state.stop];
  }

  /** The names to highlight in the picture. */
  get light(): string[] {
    const { replay, control, light = [] } = this.phase;
    if (this.state.stop) return this.stop?.light ?? [];
    if (replay)
      return (this.state.wrong && this.lesson.steps.map(({ run }) => run?.stops?.[replay]).find(Boolean)?.light) || [];
    const [verb, name] = control.split(" ");
    if (verb === "load") return ["users"];
    return verb in CONTROL_TARGETS ? [CONTROL_TARGETS[verb] + name] : light;
  }

  /** Whether the picture may explain problems. By default it waits until that gives nothing away, or for a hint. */
  get explains(): boolean {
    const {
      state,
      step: { explanations, settled },
    } = this;
    if (explanations !== "auto") return explanations === "always";
    return (
      state.done ||
      settled.includes(state.phase) ||
      state.hints[this.place] > 0 ||
      Boolean(state.challenge?.hints.length)
    );
  }

  get isQuestion(): boolean {
    return ["recall", "predict", "see"].includes(this.state.phase);
  }

  /** The answer that the learner predicted in this step, unless it was "I don't know". */
  get prediction(): Text | undefined {
    const choice = this.state.answers[`${this.state.step}/predict`]?.choice;
    return this.step.predict?.answers.find(([letter]) => letter === choice)?.[1];
  }

  /** Return the time between two marks, or null if one is missing. `watch` has those that the server doesn't know yet. */
  since(from: string, name: string, watch: Watch = null): number | null {
    const [start, end] = [from, name].map(
      (mark): number | undefined => this.state.marks[mark] ?? watch?.came?.[mark]?.at,
    );
    return start === undefined || end === undefined ? null : wholeSeconds(end - start);
  }

  /** Return whether the lab has announced a goal or a stop that the run hasn't passed. The lab saves each one first. */
  isBehind(watch: Watch): boolean {
    const { stop, phase, lesson } = this.state;
    if (stop || !["do", "run"].includes(phase) || watch?.id !== `${lesson}/${this.place}`) return false;
    return Object.keys(watch.came ?? {}).length > (this.#reports.get(this.#reportKey) ?? 0);
  }

  /** Have the server pass one of those goals or stops, and return whether it agreed. */
  async passStop(send: () => Promise<Response>): Promise<boolean> {
    const key = this.#reportKey;
    if (!(await send())) return false;
    this.#reports.set(key, (this.#reports.get(key) ?? 0) + 1);
    return true;
  }

  /** Send an action after the earlier ones. It's dropped if they have moved the lesson on, so a double click does no harm. */
  act(action: string, fields: object = {}): Promise<Response> {
    const { at } = this.state;
    const response = this.#queue.then(() =>
      this.state.at === at || RECORDS.includes(action)
        ? this.#send({ at: this.state.at, do: action, action_id: newId(), ...fields })
        : null,
    );
    this.#queue = response.catch(() => null);
    this.asking += 1;
    if (action !== "poll" && !RECORDS.includes(action)) this.refused = "";
    return response.finally(() => {
      this.asking -= 1;
      this.isOut = false;
    });
  }

  get #reportKey(): string {
    return `${this.state.lab?.id} ${this.place}`;
  }

  async #send(body: { do: string; at: string; action_id: string }): Promise<Response> {
    const { url } = this.state;
    if (body.do !== "poll") await this.#unsaved.resend();
    try {
      const onOutage = () => (this.isOut = true);
      const state = await this.post(url, body, { isRepeatable: true, outlivesPage: true, onOutage });
      if (state?.at !== undefined) this.state = state as RunState;
      return state;
    } catch (problem) {
      const error = problem as RequestError;
      // Only this page has the drafts. The other records are about what the lab already holds.
      if (body.do === "keep") this.#unsaved.keep(url, body, error);
      this.refused = error.reason ? because(error.reason) : error.message;
      return null;
    }
  }
}

/** Return the number of the hint to show when the learner returns to a task. The last hint has been used up. */
export const hintsSeen = ({ state, place }: Run): number => Math.min(state.hints[place] ?? 0, 2);
