// The page of a lesson: words at the left, the live cluster beside them, one strip of time below.
//
// Where the learner is comes from the server, what the lab does from its socket. The page asks to go on
// when the lab says that something came true, and never goes ahead by itself.

import { h, render } from "preact";
import { drawCalm } from "../diagram/calm.js";
import { startDiagramKeys } from "../diagram/keys.js";
import { DEFINITIONS } from "../diagram/scene.js";
import { onInk } from "../ink.js";
import { later } from "../later.js";
import { Lab } from "../net/lab.js";
import { storage } from "../storage.js";
import { isMany } from "../tiles/reading.js";
import { because, t } from "../words.js";
import { column } from "./column.js";
import { control, controlledThing } from "./control.js";
import { Dock, wantedBy } from "./dock.js";
import { evidence } from "./evidence.js";
import { foot } from "./foot.js";
import { head } from "./head.js";
import { ViewPicker } from "./picture.js";
import { Run } from "./run.js";
import { UNKNOWN } from "./sentences.js";
import { strip } from "./strip.js";
import { OFFERED_MS } from "./task.js";

const IDLE_DRAW_MS = 250;
/** A moment that is looked at again has just happened: at the instant itself not all of it is written. */
const AFTER_MS = 1_000;
/** Pictures that only some lessons need. */
const images = later(() => import("../diagram/images.js"), () => changed());
const scaling = later(() => import("../diagram/scaling.js"), () => changed());
const servers = later(() => import("../diagram/servers.js"), () => changed());
const manyWorkers = later(() => import("../tiles/tiles.js"), () => changed());
const $ = (id) => document.getElementById(id);
const read = (id) => JSON.parse($(id).textContent);

let wanted = true;
const changed = () => (wanted = true);

const run = new Run(read("lesson"), read("run"), { changed, token: document.querySelector("[name=csrfmiddlewaretoken]").value });

const views = new ViewPicker($("place"), changed);
/** In an incident, the learner chooses the view. */
const hasSwitch = run.lesson.source === "incident";
const VIEW_KEY = `clusterlab.view.${run.lesson.name}`;
let chosenView = hasSwitch ? storage.getItem(VIEW_KEY) : null;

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
  hasSwitch,
  /** The answer that is chosen and not given yet. */
  chosen: "",
  /** How many answers were wrong: each brings its question anew. */
  wrong: 0,
  /** The latest line of the terminal if it failed. */
  failed: "",
  /** How many hints are shown. */
  hint: 0,
  isHintOffered: false,
  begunAt: performance.now(),
  evidence: () => evidence(page),
  dock: null,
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
  get mayPause() {
    return (this.isDoing && !run.phase.terminal) || (run.told.phase === "run" && !run.told.stop);
  },
  async act(what, fields) {
    const answered = run.act(what, fields);
    draw(performance.now());
    const told = await answered;
    if (what === "answer" && told?.wrong) this.wrong += 1;
    if (told?.lab && told.lab.ws !== this.lab.address) connect();
    goOn();
    return told;
  },
  choose(letter) {
    this.chosen = letter;
    // At once: the next key may be for the button that this brings.
    draw(performance.now());
  },
  showHint(n) {
    this.hint = n;
    this.act("hint", { n });
  },
  back(step) {
    this.act("back", { step });
  },
  async play() {
    const told = await this.act("free");
    if (told?.to) location.assign(told.to);
  },
  /** A line was run in the terminal: looking leaves no trace in the lab, so that the page tells of it. */
  ran(line, hasFailed) {
    this.dock.showLatest();
    this.failed = hasFailed ? line : "";
    if (this.isDoing && run.phase.draft) this.dock.changed(line, hasFailed);
    if (!hasFailed) this.act("ran", { text: line });
    if (this.isDoing && run.phase.terminal) this.act("looked");
  },
  turn(what) {
    this[what] = !this[what];
    changed();
  },
  runInTerminal(line) {
    this.lab.store.select(null);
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
  page.lab?.leave();
  page.watch = null;
  // The server begins the step in another lab for who comes back to one that was cleared away.
  const anew = () => location.reload();
  page.lab = new Lab(run.told.lab.ws, { changed, watched, moved: anew, gone: anew });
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

const svg = $("diagram");
svg.querySelector("defs").innerHTML = DEFINITIONS;
let size = { width: 0, height: 0 };
let along = 400;
const phone = matchMedia("(max-width: 700px)");
let drawnAt = 0;
let shown = "";
let explain = null;
new ResizeObserver(([place]) => {
  size = { width: place.contentRect.width, height: place.contentRect.height };
  changed();
}).observe($("place"));
onInk(changed);

function tick(real) {
  requestAnimationFrame(tick);
  if (!wanted && real - drawnAt < IDLE_DRAW_MS) return;
  wanted = false;
  drawnAt = real;
  draw(real);
}

function draw(real) {
  const { store } = page.lab;
  const held = document.activeElement;
  const now = store.now();
  const isNew = page.moment !== shown;
  if (isNew) begin(real);
  // The text has a button for whatever the picture can't show, so the picture comes first.
  if (store.loaded && size.width) picture(store, now);
  if (page.isDoing && !page.hint && real - page.begunAt > OFFERED_MS) page.isHintOffered = true;
  document.body.classList.toggle("loading", !store.loaded);
  document.body.classList.toggle("past", store.isPast);
  // The question is about another cluster than the one in the picture.
  document.body.classList.toggle("recalling", run.told.phase === "recall");
  document.body.classList.toggle("still", Boolean(store.pace?.paused) || store.isPast || store.connection !== "open");
  render(head(page), $("head"));
  render(column(page), $("column"));
  $("column").dataset.at = run.told.at;
  $("column").ariaBusy = String(Boolean(run.asking));
  render(foot(page), $("foot"));
  page.dock.draw();
  document.body.classList.toggle("put-aside", page.isAside);
  document.body.classList.toggle("menu-open", page.isMenuOpen);
  banner();
  if (isNew) focusSentence();
  else if (!held.isConnected && document.activeElement === document.body) handOn();
  moreBelow();
  explain ??= import("../panels/tooltip.js").then(({ startTooltips }) => startTooltips()).catch(() => {});
}

/** Return what draws a step's picture, or nothing while its code is on its way. */
function drawing({ shows, scales }, isBare) {
  if (isBare) return shows.includes("layers") ? images()?.drawImages : servers()?.drawServers;
  return scales ? scaling()?.drawScaling : drawCalm;
}

/** The service that was written last stays in front, where nothing covers it: boxes are not to change places. */
let front = "";

function picture(store, now) {
  const hasMany = isMany(store);
  document.body.classList.toggle("many", hasMany);
  const light = store.isPast && !run.told.wrong ? [] : run.light;
  // The Apps view highlights exactly what a control acts on.
  const controlled = store.isPast ? null : controlledThing(page);
  const lit = controlled ? [controlled] : light;
  $("place").dataset.light = lit.join(" ");
  page.places = null;
  views.draw(page.lab, {
    ...run.step, view: chosenView ?? run.step.view, explains: run.explains, light: lit, actions: page.free ? actions : null,
  }, () => (hasMany ? drawMany(store, now) : drawNodes(store, now, light)));
  page.apps = views.showsApps ? views.switcher.host : null;
  if (hasSwitch) render(views.switcher.buttons(chooseView), $("views"));
  around();
}

function chooseView(view) {
  chosenView = view;
  storage.setItem(VIEW_KEY, view);
  page.lab.store.select(null);
  changed();
}

function drawNodes(store, now, light) {
  const { shows, names, scales } = run.step;
  const draws = drawing(run.step, store.settings.kind === "servers");
  if (!draws) return;
  front = writtenIn(run.step.do?.control) || front;
  page.places = draws(svg.querySelector("#scene"), store, now, {
    ...size, height: phone.matches ? Infinity : size.height, shows, names, scales, light, actions: page.free ? actions : null, selection: store.selection, spare: spareOf(run.step.do?.control), front });
  frame(page.places);
}

function frame({ width, height }) {
  const box = `0 0 ${width} ${height}`;
  if (svg.getAttribute("viewBox") !== box) svg.setAttribute("viewBox", box);
}

/** Draw the control and the strip of time. */
function around() {
  render(control(page), $("control"));
  along = $("strip").querySelector("[role=slider]")?.clientWidth || along;
  render(strip(page, along), $("strip"));
}

/** The picture of many workers, and whose lab it shows. */
let tiles = null;

function drawMany(store, now) {
  const { Tiles } = manyWorkers() ?? {};
  if (!Tiles) return;
  store.opened.follow();
  if (tiles?.store !== store) {
    tiles?.host.remove();
    tiles = new Tiles($("place"), store, actions);
  }
  // Nothing is lit among so many, and no button stands at one of them.
  const inside = tiles.draw(svg.querySelector("#scene"), now);
  if (inside) frame(inside);
}

/** A place is free from the step's beginning until its machine is there. */
function spareOf(control) {
  if (!["predict", "do"].includes(run.told.phase)) return "";
  return { "add-worker": "worker", "add-control-plane": "member" }[control] ?? "";
}

/** The service that a file of the editor is about: it is called as the file. */
const writtenIn = (control = "") => control.match(/^editor (.+)\.yaml$/)?.[1] ?? "";

let chosenFrom = null;

const actions = {
  select(kind, key, byKey = false) {
    chosenFrom = byKey ? document.activeElement : null;
    page.lab.store.select(kind, key);
    if (byKey && kind) requestAnimationFrame(() => requestAnimationFrame(() => $("control").querySelector("button")?.focus()));
  },
  toggleSystem() {
    const { store } = page.lab;
    store.showSystem = !store.showSystem;
    changed();
  },
};

/** A new place in the lesson: what was about to be said at the one before is forgotten. */
function begin(real) {
  Object.assign(page, { chosen: "", failed: "", hint: run.told.hints?.[run.place] ?? 0, isHintOffered: false, begunAt: real, isAside: false, isMenuOpen: false });
  page.lab.store.selection = null;
  const moment = run.told.wrong ? run.told.marks?.[run.phase.replay] : undefined;
  page.look(moment === undefined ? null : moment + AFTER_MS);
  const wish = run.told.done ? null : wantedBy(run);
  if (wish?.name !== page.dock.shown || run.phase.terminal || wish?.file) page.dock.follow(wish);
}

/** What had the focus is drawn no more: who works by key goes on at what came of it. */
function handOn() {
  ($("column").querySelector(".clues button") ?? $("column").querySelector(".sentence"))?.focus({ preventScroll: true });
}

/** Tell whether the words go on below what can be seen of them. */
function moreBelow() {
  const { scrollHeight, scrollTop, clientHeight } = $("column");
  $("column").classList.toggle("more-below", scrollHeight - scrollTop - clientHeight > 24);
}
$("column").addEventListener("scroll", moreBelow, { passive: true });

/** The new sentence takes the focus and is read out; who types in the terminal is told, and goes on typing. */
function focusSentence() {
  const isFirst = !shown;
  shown = page.moment;
  const said = $("column").querySelector(".sentence");
  if ($("dock").contains(document.activeElement)) $("told").textContent = said?.textContent ?? "";
  else if (!isFirst) said?.focus({ preventScroll: false });
}

/** What is wrong with the connection or the lab stands over the page, and moves nothing. */
function banner() {
  const { store } = page.lab;
  const sentence = wrong(store);
  const restart = store.trouble?.key === "lab-stopped" && store.connection !== "gone";
  $("banner").hidden = !sentence;
  render([sentence, restart && h("button", { type: "button", class: "tool", onclick: () => page.lab.order({ restart: true }).catch(changed) }, t("Resume from the last checkpoint"))], $("banner"));
}

function wrong(store) {
  if (store.connection === "gone") return because({ key: "lab-gone" });
  if (store.trouble) return because(store.trouble);
  if (run.isOut || (store.loaded && store.connection === "lost")) return t("Connection lost. Reconnecting…");
  if (store.isUnheard) return t("The lab isn’t responding. If its host went down, another host will take over, and no accepted changes will be lost.");
  const reason = store.heldFor ?? run.refused;
  return reason ? because(reason) : "";
}

/** Tab leads from the sentence to what is to be done, past the words that can be explained: Shift-Tab finds those. */
document.addEventListener("keydown", (event) => {
  if (event.key !== "Tab" || event.shiftKey || !event.target.matches?.(".sentence")) return;
  const next = [...document.querySelectorAll("#column input:checked, #column input, #column .main, #control .main, #dock .main, #dock .apply")]
    .find((each) => !each.matches(".off") && (each.offsetParent || each.matches("input")));
  const target = next?.matches("button, a, input") ? next : next?.querySelector("button");
  if (!target) return;
  event.preventDefault();
  target.focus();
});
/** A line stands ready in the terminal: Enter runs it, and what is typed goes there, without a click into it first. */
document.addEventListener("keydown", (event) => {
  if (!page.isDoing || page.dock.shown !== "terminal" || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  if (!event.target.matches?.("body, .sentence")) return;
  if (event.key === "Enter" && page.dock.line) {
    event.preventDefault();
    page.dock.run();
    // It may have to be changed.
    if (run.phase.draft) page.dock.focus();
  } else if (event.key.length === 1 || event.key === "ArrowLeft" || event.key === "ArrowUp") page.dock.focus();
});
/** The letters of the answers choose them, wherever the focus is. */
document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("textarea, input:not([type=radio])")) return;
  if (event.key === "Escape" && page.lab.store.selection) {
    page.lab.store.select(null);
    chosenFrom?.focus();
  }
  if (!run.isQuestion) return;
  const letter = event.key === UNKNOWN ? UNKNOWN : event.key.toLowerCase();
  const input = $("column").querySelector(`input[value="${CSS.escape(letter)}"]`);
  if (!input) return;
  event.preventDefault();
  page.choose(letter);
  input.focus();
});
/** A click beside the things puts the menu away, also where the picture ends. */
$("place").addEventListener("click", (event) => {
  const picked = event.target.closest(".apps-place .pick");
  if (picked) page.picked = picked;
  else if (!event.target.closest("#control, #dock, .tiles-picture")) page.lab.store.select(null);
});
/** Controls float over the Apps view, so they have to follow it. */
views.switcher.host.addEventListener("scroll", changed, { passive: true });
/** A menu closes with whatever is chosen, in it or beside it. */
document.addEventListener("click", (event) => {
  if (page.isMenuOpen && !event.target.closest(".dots")) page.turn("isMenuOpen");
});
/** The class goes on: who has waited for it does, too (classroom/strip.js). */
document.addEventListener("class-went-on", () => run.told.waits && page.act("next"));
startDiagramKeys(svg);
// Words in another language than the page's are read aloud, and broken into lines, as what they are.
if (run.lesson.only) for (const id of ["head", "column"]) $(id).lang = run.lesson.only;
const only = { ko: t("Korean only"), en: t("English only") }[run.lesson.only];
// An incident is no lesson of the course, nor is one of the school.
$("which").textContent = !run.lesson.number
  ? [run.lesson.title, run.lesson.only !== document.documentElement.lang && only].filter(Boolean).join(" · ")
  : run.lesson.of
  ? t("Lesson {n} of {of}", { n: run.lesson.number, of: run.lesson.of })
  : t("Lesson {n}", { n: run.lesson.number });
connect();
page.dock = new Dock($("dock"), page);
requestAnimationFrame(tick);
