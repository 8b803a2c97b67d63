// The page of a lesson: words at the left, the live cluster beside them, one strip of time below.
//
// Where the learner is comes from the server, what the lab does from its socket. The page asks to go on
// when the lab says that something came true, and never goes ahead by itself.

import { render } from "preact";
import { onInk } from "../ink.js";
import { later } from "../later.js";
import { Lab } from "../net/lab.js";
import { t } from "../words.js";
import { drawBanner } from "./banner.js";
import { commandsOf } from "./chips.js";
import { column } from "./column.js";
import { Dock } from "./dock.js";
import { foot } from "./foot.js";
import { head } from "./head.js";
import { helpBar, hintsSeen } from "./help.js";
import { startKeys } from "./keys.js";
import { reveal } from "./parts.js";
import { Run } from "./run.js";
import { hasMoreBelow } from "./scrolling.js";
import { Selection } from "./selection.js";
import { Stage } from "./stage.js";
import { strip } from "./strip.js";
import { Timeline } from "./timeline.js";

const IDLE_DRAW_MS = 250;
/** A moment that is looked at again has just happened: at the instant itself not all of it is written. */
const AFTER_MS = 1_000;
const $ = (id) => document.getElementById(id);
const read = (id) => JSON.parse($(id).textContent);

let wanted = true;
const changed = () => (wanted = true);

const run = new Run(read("lesson"), read("run"), { changed, token: document.querySelector("[name=csrfmiddlewaretoken]").value });

/** What the modules of this page share: the run, its lab, and what the learner is about to say. */
const page = {
  run,
  lab: null,
  watch: null,
  places: null,
  /** The element that holds the Apps view while that view is shown. */
  apps: null,
  /** The element that was selected last. An Ingress or a Service can appear more than once. */
  picked: null,
  /** In an incident, the learner chooses the view. */
  hasSwitch: run.lesson.source === "incident",
  /** The answer that is chosen and not given yet. */
  chosen: "",
  /** How many answers were wrong: each brings its question anew. */
  wrong: 0,
  /** The latest line of the terminal if it failed. */
  failed: "",
  /** The number of the hint that's open, or 0. */
  hint: 0,
  /** When the learner last asked the lesson to solve or skip something. */
  helpedAt: -Infinity,
  /** The step that the learner has chosen to do again. */
  resetStep: "",
  /** Whether the task's file was saved without any change. */
  savedUnchanged: false,
  /** Whether the learner ran another command than the one that the step waits for. */
  ranOther: false,
  dock: null,
  stage: null,
  selection: null,
  timeline: null,
  changed,
  get isPhone() {
    return phone.matches;
  },
  /** The words lie over the picture on a phone: they can be put aside to look at it. */
  isAside: false,
  isMenuOpen: false,

  /** What is read at one time: the page fades in anew with each. */
  get moment() {
    const { stop, wrong, recall, done, waits } = run.told;
    return [run.told.lab?.id, run.place, stop, waits ? "waits" : "", wrong ? `again ${this.wrong}` : "", recall?.after ? "after" : "", done ? "done" : ""].join(" ");
  },
  get isDoing() {
    return run.told.phase === "do" && !run.told.done;
  },
  /** Where the choice is free, things of the picture can be chosen. */
  get free() {
    return this.isDoing && run.phase.control === "any";
  },
  /** Whether the task is only to run a prefilled command. */
  get isLooking() {
    return this.isDoing && Boolean(run.phase.terminal);
  },
  /** Whether the learner may change the lab. At any other time, that would break the steps that follow. */
  get mayChange() {
    return this.isDoing && !this.isLooking && !run.told.waits;
  },
  /** Whether selecting an object opens the inspector, which could give away an open question. */
  get mayInspect() {
    return !run.isQuestion && this.lab.store.settings.kind !== "servers";
  },
  get mayPause() {
    return (this.isDoing && !run.phase.terminal) || (run.told.phase === "run" && !run.told.stop);
  },
  async act(what, fields) {
    if (what === "reset" || what === "back") this.resetStep = what === "reset" ? run.told.step : "";
    // Starting over or asking for the solution gives up the edits to the step's file.
    const givenUp = ["reset", "skip"].includes(what) || (what === "hint" && fields.n === run.phase.hints.length) ? this.dock.file : null;
    const answered = run.act(what, fields);
    draw();
    const told = await answered;
    if (what === "answer" && told?.wrong) this.wrong += 1;
    if (told && givenUp) this.dock.files.discard(givenUp.name);
    if (told?.lab && told.lab.ws !== this.lab.address) connect();
    goOn();
    return told;
  },
  choose(letter) {
    if (!run.told.answered) this.chosen = letter;
    // At once: the next key may be for the button that this brings.
    draw();
    if (this.isPhone) reveal($("column").querySelector(".main"));
  },
  showHint(n) {
    Object.assign(this, { hint: n, isAside: false });
    if (this.isPhone) this.lab.store.select(null);
    // The server would run the last hint, so it only hears of that one when the learner asks for it.
    if (n && n < run.phase.hints.length) this.act("hint", { n });
    changed();
  },
  async play() {
    const told = await this.act("free");
    if (told?.to) location.assign(told.to);
  },
  /** A line was run in the terminal: looking leaves no trace in the lab, so that the page tells of it. */
  ran(line, hasFailed) {
    // A table needs its headings. Other output ends with its result.
    if (/^kubectl (get|top) /.test(line)) this.dock.showLatest();
    this.failed = hasFailed ? line : "";
    if (this.isDoing && run.phase.draft) this.dock.changed(line, hasFailed);
    if (!hasFailed) this.act("ran", { text: line });
    if (!this.isLooking) return;
    // If the step goes on to wait for the command's effect, no other command will do.
    if (!run.step.run || [this.dock.offered, ...commandsOf(run)].includes(line)) this.act("looked");
    else {
      this.ranOther = true;
      this.dock.put(this.dock.offered);
    }
  },
  turn(what) {
    this[what] = !this[what];
    changed();
  },
  runInTerminal(line) {
    if (this.isPhone) this.lab.store.select(null);
    this.dock.enter(line);
  },
  pause(paused) {
    this.lab.order({ pace: { paused } }).catch(changed);
  },
  /** Look at an earlier instant, or at the present again (null). */
  look(at) {
    const { store } = this.lab;
    if (at === null || at >= store.liveNow()) store.past.leave();
    else store.past.look(Math.max(store.settings.opened, at)).catch(changed);
  },
};

function connect() {
  page.timeline?.save();
  page.lab?.leave();
  page.watch = null;
  // The server begins the step in another lab for who comes back to one that was cleared away.
  const anew = () => location.reload();
  page.lab = new Lab(run.told.lab.ws, { changed, watched, moved: anew, gone: anew });
  if (page.labId !== run.told.lab.id) page.dock?.moveEdits(page.labId, run.told.lab.id);
  page.labId = run.told.lab.id;
  page.timeline = new Timeline(run.told, page.lab.store);
}

function watched(watch) {
  page.watch = watch;
  goOn();
}

/** What the lesson waits for came true: ask the server to go on, which looks for itself. */
async function goOn() {
  const { moment, watch } = page;
  if (!run.hears(watch)) return;
  await page.act("next");
  const wait = page.moment === moment ? run.again(watch) : null;
  if (wait !== null) setTimeout(goOn, wait);
}

// --- drawing: at most once a frame when something changed, and a few times a second for the clocks

let along = 400;
const phone = matchMedia("(max-width: 700px)");
let drawnAt = 0;
let shown = "";
let explain = null;
const clients = later(() => import("../panels/clients.js"), changed);
onInk(changed);

function tick(real) {
  requestAnimationFrame(tick);
  if (!wanted && real - drawnAt < IDLE_DRAW_MS) return;
  wanted = false;
  drawnAt = real;
  draw();
}

function draw() {
  const { store } = page.lab;
  const held = document.activeElement;
  const now = store.now();
  const isNew = page.moment !== shown;
  if (isNew) begin();
  // The text has a button for whatever the picture can't show, so the picture comes first.
  page.stage.draw(store, now);
  page.selection.draw(now);
  along = $("strip").querySelector("[role=slider]")?.clientWidth || along;
  const status = store.pace?.clients && clients()?.clientStatus(store, { play: page.mayPause && (() => page.pause(false)) });
  if (store.loaded) render([strip(page, along), !page.isPhone && status], $("strip"));
  document.body.classList.toggle("loading", !store.loaded);
  document.body.classList.toggle("past", store.isPast);
  // The question is about another cluster than the one in the picture.
  document.body.classList.toggle("recalling", run.told.phase === "recall");
  document.body.classList.toggle("still", Boolean(store.pace?.paused) || store.isPast || store.connection !== "open");
  render([head(page), page.isPhone && status], $("head"));
  render(column(page), $("column"));
  $("column").dataset.at = run.told.at;
  $("column").ariaBusy = String(Boolean(run.asking));
  $("column").classList.toggle("answered", run.told.answered);
  render(helpBar(page), $("help"));
  render(foot(page), $("foot"));
  page.dock.draw();
  document.body.classList.toggle("put-aside", page.isAside);
  document.body.classList.toggle("menu-open", page.isMenuOpen);
  if (page.isPhone && page.stage.isCramped && !page.isAside && !store.selection) page.dock.makeRoom();
  drawBanner($("banner"), page);
  if (isNew) focusSentence();
  else if (!held.isConnected && document.activeElement === document.body) handOn();
  moreBelow();
  explain ??= import("../panels/tooltip.js").then(({ startTooltips }) => startTooltips()).catch(() => {});
}

/** Reset the page's own state at a new position in the lesson. */
function begin() {
  const { told, place } = run;
  // After going back, a question shows the learner's answer.
  const chosen = told.wrong ? "" : told.answers[place]?.choice ?? "";
  Object.assign(page, { chosen, failed: "", savedUnchanged: false, ranOther: false, hint: told.solved || told.stop ? 0 : hintsSeen(run), isAside: false, isMenuOpen: false });
  $("column").scrollTo(0, 0);
  page.lab.store.selection = null;
  const moment = run.told.wrong ? run.told.marks?.[run.phase.replay] : undefined;
  page.look(moment === undefined ? null : moment + AFTER_MS);
  page.dock.follow();
}

/** What had the focus is drawn no more: who works by key goes on at what came of it. */
function handOn() {
  ($("column").querySelector(".clue button") ?? $("column").querySelector(".sentence"))?.focus({ preventScroll: true });
}

function moreBelow() {
  $("column").classList.toggle("more-below", hasMoreBelow($("column")));
}
$("column").addEventListener("scroll", moreBelow, { passive: true });

/** The new sentence takes the focus and is read out; who types in the terminal is told, and goes on typing. */
function focusSentence() {
  const isFirst = !shown;
  shown = page.moment;
  const said = $("column").querySelector(".sentence");
  const isTyping = $("dock").contains(document.activeElement);
  $("told").textContent = isTyping ? said?.textContent ?? "" : "";
  if (!isTyping && !isFirst) said?.focus({ preventScroll: false });
}

/** A menu closes with whatever is chosen, in it or beside it. */
document.addEventListener("click", (event) => {
  if (page.isMenuOpen && !event.target.closest(".dots")) page.turn("isMenuOpen");
});
/** The class goes on: who has waited for it does, too (classroom/strip.js). */
document.addEventListener("class-went-on", () => run.told.waits && page.act("next"));
addEventListener("pagehide", () => page.timeline.save());
startKeys(page);
// Words in another language than the page's are read aloud, and broken into lines, as what they are.
if (run.lesson.only) for (const id of ["head", "column"]) $(id).lang = run.lesson.only;
const only = { ko: t("Korean only"), en: t("English only") }[run.lesson.only];
// Only the lessons of the built-in courses have numbers.
$("which").textContent = !run.lesson.number
  ? [run.lesson.title, run.lesson.only !== document.documentElement.lang && only].filter(Boolean).join(" · ")
  : t("Lesson {n} of {of}", { n: run.lesson.number, of: run.lesson.of });
connect();
page.stage = new Stage(page);
page.selection = new Selection($("inspector"), page);
page.dock = new Dock($("dock"), page);
requestAnimationFrame(tick);
