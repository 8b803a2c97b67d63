// The page of a lab: wires the connection, what is known, and what is drawn.

import { h, render } from "preact";
import { problemList } from "./apps/problem-list.js";
import { Switcher } from "./apps/switcher.js";
import { sendCommand } from "./net/buttons.js";
import { Lab } from "./net/lab.js";
import { DETAIL_MS, learnDetail, learnVerdicts } from "./state/detail.js";
import { neighbour } from "./state/past.js";
import { Trials } from "./state/trials.js";
import { lasting, storage } from "./storage.js";
import { startSuggestion } from "./suggestion.js";
import { because, clock, number, t } from "./words.js";
import { rates } from "./state/history.js";
import { DEFINITIONS, draw } from "./diagram/scene.js";
import { Motion } from "./diagram/motion.js";
import { drawBanner } from "./panels/banner.js";
import { clocksCard } from "./panels/clocks.js";
import { Dock } from "./panels/dock.js";
import { ending } from "./panels/ending.js";
import { Beside } from "./panels/beside.js";
import { firstLooksBeside } from "./panels/first.js";
import { experiments, waysBack } from "./panels/experiments.js";
import { story } from "./panels/story.js";
import { looking } from "./panels/looking.js";
import { say } from "./panels/notice.js";
import { paceSentence, playButton, toolbar } from "./panels/toolbar.js";
import { startShare } from "./panels/share.js";
import { explained } from "./panels/terms.js";
import { keepFocus } from "./panels/focus.js";
import { isMany } from "./tiles/size.js";
import { onInk } from "./ink.js";
import { later } from "./later.js";
import { startCableDrag } from "./diagram/drag.js";
import { startDiagramKeys } from "./diagram/keys.js";

const IDLE_DRAW_MS = 250;
/** So much of a phone's screen no sheet lies over. */
const FREE_PART = 0.3;

const $ = (id) => document.getElementById(id);
const { dataset } = document.body;
const isStage = dataset.view === "stage";
const stage = isStage ? await import("./stage.js") : null;
/** Whether there is something new to draw. */
let wanted = true;
export const lab = new Lab(dataset.ws, {
  role: dataset.role,
  changed: () => (wanted = true),
  moved: (to) => (dataset.presenter || dataset.mode ? location.reload() : location.replace(`/lab/${to}${location.search}`)),
  // What came in one delta was many samples.
  returned: () => lab.learn(),
});
const { store } = lab;
store.labId = dataset.lab;
store.trials = new Trials(dataset.lab, storage);
const phone = matchMedia("(max-width: 700px)");
store.beside = new Beside(lasting, () => phone.matches, () => {
  showBeside();
  store.changed();
});
export const dock = new Dock(lab);
export const switcher = new Switcher(document.querySelector(".picture"), () => (wanted = true));
const VIEW_KEPT = `clusterlab.view.${dataset.lab}`;
if ((storage.getItem(VIEW_KEPT) ?? new URLSearchParams(location.search).get("picture")) === "apps") switcher.choose("apps");
/** The problem to scroll to as soon as its view is drawn. */
let sought = null;
/** The URL that the Open app panel was last asked to show. */
let opening = null;

export const actions = {
  /** Look at an earlier instant, or at the present again (null). */
  look(at) {
    const { opened } = store.settings;
    if (at === null || at >= store.liveNow()) store.past.leave();
    else store.past.look(Math.max(opened, at)).catch((problem) => say(because(problem.reason)));
  },
  lookBeside(direction) {
    const event = neighbour(store.history.marks, store.past.at ?? store.liveNow(), direction);
    if (!event && direction < 0) return;
    store.past.stepped = event;
    actions.look(event?.at ?? null);
  },
  /** Choose something; who chose by key goes on in the inspector, and comes back with Escape. */
  select(kind, key, byKey = false) {
    // Out of a pod of a large lab the way leads to its worker first.
    if (!kind && store.selection?.kind === "Pod" && isMany(store) && switcher.shown === "nodes" && store.opened.name) [kind, key] = ["Node", store.opened.name];
    if (byKey) chosenFrom = document.activeElement;
    if (!kind && $("inspector")?.contains(document.activeElement)) goBack();
    const isOther = store.selection?.kind !== kind || (store.selection?.key !== key && kind !== "Request");
    store.select(kind, key);
    learnDetail(lab);
    // On a phone what can be done comes over the picture.
    if (phone.matches) store.beside.turn("machines", Boolean(kind));
    afterDrawing = () => {
      if (isOther) $("inspector")?.parentElement.scrollTo(0, 0);
      if (phone.matches && kind) keepInSight(kind, key);
      if (byKey) $("inspector")?.querySelector(".close")?.focus({ preventScroll: phone.matches });
    };
  },
  command: (body, place, label) => sendCommand(lab, body, place, label),
  pace(wish) {
    store.wish = wish;
    lab.order({ pace: wish }).catch((problem) => say(because(problem.reason))).finally(() => store.wish === wish && (store.wish = null));
  },
  /** Show "nodes" or "apps". */
  view(name) {
    storage.setItem(VIEW_KEPT, name);
    switcher.choose(name);
    actions.onView?.(name);
  },
  showProblem(problem, byKey) {
    actions.view(problem.at === "node" ? "nodes" : "apps");
    actions.search("");
    actions.select(problem.object.kind, problem.object.key, byKey);
    sought = problem;
  },
  search(text) {
    store.search = text;
    store.changed();
  },
  toggleSystem() {
    store.showSystem = !store.showSystem;
    $("system").setAttribute("aria-pressed", String(store.showSystem));
    store.changed();
  },
  async why(id) {
    store.why = store.why?.id === id ? null : { id, chain: null };
    store.changed();
    if (!store.why) return;
    try {
      const { chain } = await lab.ask({ ask: "why", entry: Number(id) });
      if (store.why?.id === id) store.why = { id, chain };
    } catch (problem) {
      store.why = { id, chain: [] };
      say(because(problem.reason));
    }
    store.changed();
  },
  follow(key) {
    store.follow = key;
    store.changed();
  },
  /** Follow a request from a pod, or from outside the cluster. The lab suggests a URL if there's none. */
  trace: ({ url = "", from = "", attempt = 0, browser } = {}, byKey = false) => actions.select("Request", JSON.stringify({ url, from, attempt, browser }), byKey),
  /** Show a URL in the Open app panel. */
  openApp(url) {
    opening = { url };
    store.beside.turn("app", true);
  },
  edit: (kind, key, target) => dock.edit(kind, key, target),
  run: (line) => dock.run(line),
  write: (name, text) => dock.write(name, text),
  ask: (question) => lab.ask(question),
};

if ($("suggestion")) startSuggestion($("suggestion"), dataset.lab, actions.run);

/** What was chosen goes to the top: the sheet that tells of it comes over all that is lower. */
function keepInSight(kind, key) {
  const chosen = (switcher.shown === "apps" ? switcher.host : svg.parentElement).querySelector(`[data-kind="${kind}"][data-key="${CSS.escape(key)}"]`)?.getBoundingClientRect();
  if (!chosen || chosen.bottom <= innerHeight * FREE_PART) return;
  // In the Apps view, an object's workload is above it.
  scrollBy({ top: switcher.shown === "apps" ? chosen.bottom - innerHeight * FREE_PART : chosen.top - 12 - (document.querySelector(".class-bar.in-copy")?.offsetHeight ?? 0) });
}

/** Whoever chose something by key goes on where they chose it. */
function goBack() {
  chosenFrom?.focus();
  chosenFrom = null;
}

// --- drawing: at most once a frame when something changed, and a few times a second for the clocks

let afterDrawing = null;
let chosenFrom = null;
let drawnAt = 0;
/** Added next to the time controls once a real client connects. */
let clientsPlace = null;
/** What explains the picture is fetched when it stands. */
let explain = null;
let places = null;
/** The picture of many workers, once there are so many. */
let tiles = null;
/** Sizes are read when they change and never while drawing: the timeline's width, the picture's. */
let along = 556;
let tall = false;
const TALL_BELOW_PX = 560;
/** The place that a picture of servers fills. */
const DESK = { width: 1_080, height: 700 };
const PHONE = { width: 390, height: Infinity };
onInk(() => (wanted = true));

const svg = $("diagram");
const scene = svg.querySelector("#scene");
svg.querySelector("defs").innerHTML = DEFINITIONS;
const motion = new Motion(svg.querySelector("#motion"));
new ResizeObserver(([place]) => {
  tall = !isStage && place.contentRect.width < TALL_BELOW_PX;
  wanted = true;
}).observe(svg.parentElement);

/** The picture stands before what explains its parts has come. */
const details = later(() => import("./panels/inspector.js"), () => (wanted = true));
const appBrowser = later(() => import("./browser/panel.js"), () => (wanted = true));
const clients = later(() => import("./panels/clients.js"), () => (wanted = true));
const appsBar = later(() => import("./apps/tools.js"), () => (wanted = true));
const strip = later(() => import("./inspect/strip.js"), () => (wanted = true));
const graphs = later(() => import("./panels/charts.js"), () => (wanted = true));
const past = later(() => import("./panels/timeline.js"), () => (wanted = true));
/** What shows a lab whose servers have no orchestrator. */
const servers = later(() => import("./diagram/servers.js"), () => (wanted = true));
const serversPanel = later(() => import("./panels/servers.js"), () => (wanted = true));
const manyWorkers = later(() => import("./tiles/tiles.js"), () => (wanted = true));
const groups = later(() => import("./tiles/group.js"), () => (wanted = true));

function tick(real) {
  requestAnimationFrame(tick);
  const now = store.now();
  const shown = $("labclock")?.firstChild;
  // The text itself, not its element's content: Preact keeps hold of it.
  if (shown && shown.data !== clock(now)) shown.data = clock(now);
  if (wanted || real - drawnAt > IDLE_DRAW_MS) {
    wanted = false;
    drawnAt = real;
    redraw(now);
    // Who chose something by key goes on in its details: they may have yet to come.
    if (isStage || details()) {
      afterDrawing?.();
      afterDrawing = null;
    }
  }
  if (!places) {
    store.arrivals.length = 0;
    return;
  }
  for (const arrival of store.arrivals.splice(0)) motion.arrive(arrival, store, places);
  if (!store.isPast) motion.beat(real, store, places);
}

/** The end of a column: as long as it is out of sight, the column shows that there is more. */
const END = h("i", { class: "end", key: "end", ref: (end) => end && moreBelow(end) });

function moreBelow(end) {
  const column = end.closest("aside");
  new IntersectionObserver((changes) => column.classList.toggle("more", !changes.at(-1).isIntersecting && end.offsetParent !== null), { root: column }).observe(end);
}

/** The store for a task in which the explanation of a problem would give the answer away. */
const withoutProblems = new Proxy(store, {
  get: (_, name, proxy) => (name === "table" ? (table) => (table === "problem" ? {} : store.table(table)) : Reflect.get(store, name, proxy)),
});

function redraw(now) {
  document.body.classList.toggle("loading", !store.loaded);
  document.body.classList.toggle("past", store.isPast);
  document.body.classList.toggle("bare", store.settings.kind === "servers");
  document.body.classList.toggle("still",
    Boolean(store.pace?.paused) || store.isPast || store.connection !== "open" || store.isUnheard);
  drawBanner(lab);
  if (!store.loaded) return;
  const isBare = store.settings.kind === "servers";
  const bare = isBare && { ...servers(), ...serversPanel() };
  if (isBare && !(bare.drawServers && bare.serversInspector)) return;
  const hasMany = isMany(store);
  const explains = dataset.explains !== "false";
  const diagnosed = explains ? store : withoutProblems;
  document.body.classList.toggle("many", hasMany);
  store.opened.follow();
  lab.subscription.set(isBare ? [] : switcher.wanted === "apps" ? ["problems", "apps"] : isStage ? [] : ["problems"]);
  places = null;
  keepFocus(() => switcher.draw(store, () => {
    if (hasMany) places = drawMany(now);
    else places = isBare ? bare.drawServers(scene, store, now, { ...(tall ? PHONE : DESK), shows: ["users", "disk"], names: ["all"], light: [], actions, selection: store.selection }) : draw(scene, diagnosed, now, actions, tall, store.mayEver && !isStage);
    if (places) frame(places);
  }, (appsView) => appsView(store, now, { actions: isStage ? null : actions, search: store.search, explains })));
  document.body.classList.toggle("in-apps", switcher.shown === "apps");
  if (sought && switcher.reveal(sought)) sought = null;
  // What travels over cables is drawn between places that only the whole picture has.
  if (hasMany) places = null;
  if (isStage) {
    stage.drawStage(store, now);
    return;
  }
  store.judged = null;
  keepFocus(() => {
    render(!isBare && switcher.buttons(actions.view), $("views"));
    if (!isBare) problemList($("problem-list"), diagnosed, actions, now);
    render(!isBare && strip()?.workloadStrip(store, actions), $("workloads"));
    render(switcher.shown === "apps" && appsBar()?.appsTools(store, actions), $("apps-tools"));
    // A node's panel leaves room for the clocks of its outage.
    document.body.classList.toggle("inspecting", Boolean(store.selection) && store.selection.kind !== "Node");
    render(isBare ? [story(store, actions), END] : happens(now), $("lesson"));
    render(toolbar(store, actions, now), $("controls"));
    const hasTime = phone.matches || store.isPast || store.beside.has("timeline");
    render(hasTime && past()?.timeline(store, actions, along), $("timeline"));
    render(hasTime && looking(store, actions), $("looking"));
    // Its clock is a phone's: there the toolbar is out of sight while the picture is looked at.
    render([h("span", { key: "said" }, h("b", { class: "num" }, clock(now)), failingNow(), explained(paceSentence(store, now))), playButton(store, actions)], $("pace"));
    if (store.pace?.clients || clientsPlace) drawClients();
    // On a phone they stand below the machines.
    const hasCharts = store.beside.has("charts") || (phone.matches && store.beside.has("machines") && !store.selection);
    render(hasCharts && graphs()?.charts(store, now), $("charts"));
    drawBrowser();
    const hasDetails = store.selection || store.beside.has("machines");
    const found = details();
    render(hasDetails && (isBare ? bare.serversInspector(store, actions) : found?.inspector(diagnosed, actions, now, { group: hasMany ? groups()?.group : null })), $("inspector"));
  });
  learnVerdicts(lab);
  explain ??= import("./panels/tooltip.js").then(({ startTooltips }) => startTooltips()).catch(() => {});
}

function drawClients() {
  if (!clientsPlace) $("pace").before(clientsPlace = Object.assign(document.createElement("div"), { className: "clients-place" }));
  const change = (wish) => store.mayEver && (() => actions.pace(wish));
  render(clients()?.clientStatus(store, { play: change({ paused: false }), slowDown: change({ speed: 1 }) }), clientsPlace);
}

/** Once opened, the panel stays mounted, so that it keeps its page while a phone shows another sheet. */
function drawBrowser() {
  const isOpen = store.beside.has("app");
  const AppBrowser = (isOpen || $("browser").firstChild) && appBrowser()?.AppBrowser;
  if (AppBrowser) render(h(AppBrowser, { lab, actions, opening, isHidden: !isOpen, onClose: closeBrowser }), $("browser"));
}

function closeBrowser() {
  store.beside.turn("app", false);
  document.querySelector(`${phone.matches ? ".parts" : ".top"} [data-opens=app]`).focus();
}

/** Draw many workers; the first time their picture has yet to come. */
function drawMany(now) {
  const { Tiles } = manyWorkers() ?? {};
  if (Tiles) tiles ??= new Tiles(svg.parentElement, store, actions, !isStage);
  return tiles?.draw(scene, now) ?? null;
}

/** What can be tried, if that is wanted, and what goes on. */
function happens(now) {
  return [
    store.beside.has("experiments") && experiments(store, actions),
    // The details have it, too, unless they are about one thing.
    isMany(store) && !store.selection && !store.beside.has("machines") && firstLooksBeside(store, actions),
    clocksCard(store, now, true), waysBack(store, actions), !isMany(store) && ending(store, actions), story(store, actions), END,
  ];
}

/** What users feel stands on a phone beside the clock, wherever the picture is scrolled to. */
function failingNow() {
  const { errors } = rates(store.tables);
  return errors >= 0.5 && h("b", { class: "bad num" }, t("{n}/s failing", { n: number(errors) }));
}

/** Give the picture the frame of its places. */
function frame({ width, height }) {
  const box = `0 0 ${width} ${height}`;
  if (svg.getAttribute("viewBox") === box) return;
  svg.setAttribute("viewBox", box);
  svg.style.setProperty("--width", width);
  svg.style.setProperty("--height", height);
  svg.parentElement.style.setProperty("--aspect", `${width} / ${height}`);
}

/** On a phone, the selection shares its sheet with the Machines panel. */
const hasSelectionSheet = () => phone.matches && Boolean(store.selection) && store.beside.has("machines");

/** Show what is wanted beside the picture, and nothing else. */
function showBeside() {
  const { names } = store.beside;
  document.body.dataset.beside = names.join(" ");
  for (const button of document.querySelectorAll("[data-opens]")) button.setAttribute("aria-pressed", String(names.includes(button.dataset.opens) && !hasSelectionSheet()));
  if (!names.includes("timeline") && !phone.matches && store.isPast) actions.look(null);
  dock.draw();
}

if (!isStage) {
  dock.start();
  showBeside();
  phone.addEventListener("change", showBeside);
  for (const button of document.querySelectorAll("[data-opens]")) button.onclick = () => {
    if (hasSelectionSheet()) actions.select(null);
    store.beside.turn(button.dataset.opens);
    if (button.dataset.opens !== "experiments" || !store.beside.has("experiments") || phone.matches) return;
    // The experiments are at the top of the story's column, which a selection leaves little room for.
    store.select(null);
    $("lesson").scrollTo(0, 0);
  };
  moreBelow(document.querySelector(".side > .end"));
  $("system").onclick = actions.toggleSystem;
  setInterval(() => learnDetail(lab), DETAIL_MS);
  svg.addEventListener("click", () => actions.select(null));
  startCableDrag(svg, store, actions);
  new ResizeObserver(([place]) => {
    along = Math.max(1, Math.round(place.contentRect.width));
    wanted = true;
  }).observe($("timeline"));
} else stage.startRemote(store, actions, () => actions.view(switcher.wanted === "apps" ? "nodes" : "apps"));
startDiagramKeys(svg);
for (const menu of document.querySelectorAll("details.share")) startShare(menu);
document.addEventListener("keydown", (event) => {
  if (event.target.closest("input, textarea, select")) return;
  if (event.key !== "Escape" || !store.selection) return;
  actions.select(null);
  goBack();
});
requestAnimationFrame(tick);
