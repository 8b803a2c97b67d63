// The lab page inside the instructor's console. It reports what the instructor does (mirror-relay.js), and follows
// what the class sees. Only the instructor's own actions are reported, so opening the page never changes a screen.

import { actions, dock, lab, switcher } from "../main.js";
import { storage } from "../storage.js";
import { Highlighter, isObject } from "./highlighter.js";
import { startManifestMenu } from "./manifest-menu.js";
import { Reporter } from "./reporter.js";

const DRAFT = `clusterlab.draft.${location.pathname}`;
const LAST_LAB = `clusterlab.last-lab.${location.pathname}`;
const { store } = lab;
const $ = (id) => document.getElementById(id);
const report = (mirror) => parent.postMessage({ mirror }, location.origin);
const reporter = new Reporter(report, () => dock.editor);
const highlighter = new Highlighter($("highlighter"), store, (highlight) => report({ highlight }));

// --- what the instructor does

dock.tools.listener = reporter;
actions.onView = (view) => report({ view });
actions.onVisit = (url) => {
  reporter.visited(url);
  if (store.beside.has("app")) reporter.opened("browser");
};
(store.selectionListeners ??= []).push(() => {
  report({ selection: isObject(store.selection) ? store.selection : null });
  // An expanded terminal covers the inspector.
  if (store.selection) dock.expand(false);
});

// "Try this" gives its room to the diagram once the demo is under way.
const dismissSuggestion = () => document.querySelector("#suggestion .dismiss")?.click();
dock.tools.ran = dismissSuggestion;
for (const id of ["picture", "workloads", "pane-editor"]) $(id).addEventListener("click", dismissSuggestion, true);

// Capturing comes first, so a key that opens another panel has the last word.
for (const type of ["keydown", "pointerdown", "paste", "input"]) {
  for (const panel of ["terminal", "editor"]) $(`pane-${panel}`).addEventListener(type, () => reporter.opened(panel), true);
}
$("browser").addEventListener("click", () => store.beside.has("app") && reporter.opened("browser"));

let wasOpen = store.beside.names;
store.onChange(() => {
  const before = wasOpen;
  wasOpen = store.beside.names;
  frameElement?.classList.toggle("has-terminal", wasOpen.includes("terminal"));
  if (wasOpen.some((name) => !before.includes(name) && name !== "terminal")) dock.expand(false);
  for (const [name, panels] of [["terminal", ["terminal", "editor"]], ["app", ["browser"]]]) {
    if (before.includes(name) === wasOpen.includes(name)) continue;
    if (before.includes(name)) reporter.closed(...panels);
    else reporter.opened(name === "app" ? "browser" : dock.shown);
  }
});

// --- what the class sees, which a cue or another console may change

let hasJustLoaded = true;
addEventListener("message", ({ source, data }) => {
  if (source !== parent || !data?.screens) return;
  const { view, panel, selection, highlight, cueHighlight } = data.screens;
  if (hasJustLoaded) store.selection ??= selection;
  hasJustLoaded = false;
  reporter.panel = panel;
  highlighter.follow(highlight, cueHighlight);
  switcher.choose(view === "apps" ? "apps" : "nodes");
});

const consoleRoot = parent.document.documentElement;
const followTheme = () => (document.documentElement.dataset.theme = consoleRoot.dataset.theme);
if (parent !== window) new MutationObserver(followTheme).observe(consoleRoot, { attributeFilter: ["data-theme"] });
followTheme();

// --- the page reloads whenever the class switches labs, and the editor keeps its text

addEventListener("pagehide", () => reporter.left());

const previousLab = storage.getItem(LAST_LAB);
storage.setItem(LAST_LAB, store.labId);
if (previousLab && previousLab !== store.labId) {
  dock.files.move(previousLab, store.labId, (_, draft, isOpen) => ((isOpen && !draft.isOutdated) || draft.state === "unsaved" ? "unsaved" : null));
}

dock.keepTab(DRAFT).then(() => {
  if (!dock.editor) return;
  const place = document.createElement("div");
  dock.editor.apply.before(place);
  startManifestMenu(place, actions.write);
});
