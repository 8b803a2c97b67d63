// A learner's run through a lesson, as the server tells it: the page asks to go on, and never goes ahead.

/** Actions that only record the learner's work, so they still apply after the lesson has moved on. */
const RECORDS = ["ran", "saved", "keep"];
/** Browsers reject keepalive requests of more than 64 KiB. */
const KEEPALIVE_MAX = 16_000;
const TRIES_MS = [400, 1_000, 2_000, 4_000];
const AGAIN_MS = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000];

/** Where something is to be done, its thing is lit. */
const LIT = { power: "", cut: "", fill: "", "add-worker": "+", "add-control-plane": "+", scale: "service/", "delete-pod": "pod/", "kill-container": "pod/" };

/**
 * @typedef {object} Told
 * @property {string} url where acts are sent
 * @property {string} at the learner's place with the stop that is being read: it goes along with each act
 * @property {string} step
 * @property {string} phase
 * @property {string} stop the stop that is being read, or ""
 * @property {number} number which step it is, from 1
 * @property {number} of
 * @property {{id: string, ws: string}} lab
 * @property {Object<string, {choice: string, sure: boolean | null}>} answers by place
 * @property {Object<string, Object<string, any>>} values by step
 * @property {Object<string, number>} marks instants of the lab by name
 */

export class Run {
  /**
   * @param {any} lesson its steps and words
   * @param {Told} told
   * @param {{changed: () => void, token: string, fetch?: typeof fetch}} world
   */
  constructor(lesson, told, { changed, token, fetch: send = (...all) => fetch(...all) }) {
    Object.assign(this, { lesson, told, changed, token, fetch: send });
    /** How many acts the server has not answered yet, and when the latest of them is done. */
    this.asking = 0;
    this.turn = Promise.resolve();
    this.isOut = false;
    /** Why the latest act was refused, or null. */
    this.refused = null;
    /** Of how much that came true the server was told, by the name of what was waited for. */
    this.heard = new Map();
    /** How often that led nowhere. */
    this.missed = new Map();
  }

  /** Where the learner is: "plug/predict". */
  get place() {
    return `${this.told.step}/${this.told.phase}`;
  }

  /** The present step; of a lesson that is done the last one. */
  get step() {
    const found = this.lesson.steps.find((step) => step.id === this.told.step) ?? this.lesson.steps.findLast((step) => !step.challenge) ?? this.lesson.steps[0];
    // A challenge's picture depends on its variant.
    return this.told.challenge ? { ...found, ...this.told.challenge.view } : found;
  }

  get phase() {
    return this.step[this.told.phase] ?? {};
  }

  get stop() {
    return this.told.stop ? this.phase.stops?.[this.told.stop] ?? null : null;
  }

  stopOf(id) {
    return this.lesson.steps.map((step) => step.run?.stops?.[id]).find(Boolean) ?? null;
  }

  /** What is to be lit: what the stop is about that is being read, or what the phase is about. */
  get light() {
    if (this.told.stop) return this.stop?.light ?? [];
    if (this.phase.replay) return this.told.wrong ? this.stopOf(this.phase.replay)?.light ?? [] : [];
    const [verb, thing] = (this.phase.control ?? "").split(" ");
    return verb in LIT ? [LIT[verb] + (thing ?? "")] : this.phase.light ?? [];
  }

  /** Whether the Apps view may explain problems. By default it waits until that gives nothing away, or for a hint. */
  get explains() {
    const { explanations, settled } = this.step;
    if (explanations !== "auto") return explanations === "always";
    return this.told.done || settled.includes(this.told.phase) || this.told.hints[this.place] > 0 || this.told.challenge?.hints.length > 0;
  }

  /** Whether the lab stands still because the learner has to think. */
  get isQuestion() {
    return ["recall", "predict", "see"].includes(this.told.phase);
  }

  /** Return the answer to a question of the lesson, in the learner's words, or null. */
  said(place = `${this.told.step}/predict`) {
    const answer = this.told.answers[place];
    if (!answer) return null;
    const [step, phase] = place.split("/");
    const question = this.lesson.steps.find((each) => each.id === step)?.[phase];
    const text = question?.answers.find(([letter]) => letter === answer.choice)?.[1] ?? null;
    return { ...answer, text };
  }

  /**
   * Return how long after something an instant was, null if either is not known.
   * @param {Object<string, {at: number}>} [came] what came true since the server noted marks
   */
  since(from, name, came = {}) {
    const marks = { ...this.told.marks };
    for (const [each, { at }] of Object.entries(came)) marks[each] ??= at;
    return marks[from] === undefined || marks[name] === undefined ? null : marks[name] - marks[from];
  }

  /**
   * Tell whether the lab says that something came true which is waited for here and was not heard yet.
   * While something is on its way to the server it is not heard: the page asks again after it. Of several
   * that came at once each is heard for itself, for each has to be read.
   */
  hears(watch) {
    if (this.asking || this.told.stop || watch?.id !== `${this.told.lesson}/${this.place}`) return false;
    const name = this.nameOf(watch);
    const times = this.heard.get(name) ?? 0;
    if (Object.keys(watch.came).length <= times) return false;
    this.heard.set(name, times + 1);
    return true;
  }

  /** Who goes back to a step waits for the same in another lab. */
  nameOf(watch) {
    return `${this.told.lab?.id} ${watch.id}`;
  }

  /**
   * The server did not go on by what came true: its host may not have kept the moment yet that it goes on
   * from. Return after how many milliseconds it is to be told once more, or null if that leads nowhere.
   */
  again(watch) {
    const name = this.nameOf(watch);
    const tries = this.missed.get(name) ?? 0;
    if (tries >= AGAIN_MS.length) return null;
    this.missed.set(name, tries + 1);
    this.heard.set(name, Math.max(0, (this.heard.get(name) ?? 0) - 1));
    return AGAIN_MS[tries];
  }

  /**
   * Do something, and take what the server says. One act goes after the other: what was pressed meanwhile
   * is done next, unless the lesson has gone on from the place that it was about. So a double click does
   * no harm, and no press is lost.
   */
  act(what, fields = {}) {
    const { at } = this.told;
    const turn = this.turn.then(() => (this.told.at === at || RECORDS.includes(what) ? this.send(what, fields) : null));
    this.turn = turn.catch(() => null);
    this.asking += 1;
    if (what !== "poll") this.refused = null;
    this.changed();
    return turn.finally(() => {
      this.asking -= 1;
      this.isOut = false;
      this.changed();
    });
  }

  send(what, fields) {
    return this.post(JSON.stringify({ at: this.told.at, do: what, ...fields }));
  }

  async post(body) {
    for (let tries = 0; ; tries += 1) {
      const answer = await this.fetch(this.told.url, {
        // Who closes the page with the answer has given it.
        method: "POST", body, keepalive: body.length < KEEPALIVE_MAX, headers: { "Content-Type": "application/json", "X-CSRFToken": this.token },
      }).catch(() => null);
      if (answer?.ok) {
        const told = await answer.json();
        if (told.at !== undefined) this.told = told;
        return told;
      }
      // It was understood and refused: asking again would change nothing.
      if (answer && answer.status < 500) {
        this.refused = (await answer.json().catch(() => null))?.refused ?? { key: "message-malformed", params: {} };
        return null;
      }
      this.isOut = true;
      this.changed();
      await new Promise((resolve) => setTimeout(resolve, TRIES_MS[Math.min(tries, TRIES_MS.length - 1)]));
    }
  }
}
