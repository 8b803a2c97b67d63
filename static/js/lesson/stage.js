// The lesson's picture: a step's figures or view, with its highlights and its control.

import { h, render } from "preact";
import { dragControl, powerButton } from "../pages/lesson/controls/control-panel.tsx";
import { storage } from "../storage.js";
import { isMany } from "../tiles/size.js";
import { Tabs } from "../ui/tabs.tsx";
import { t } from "../words.js";
import { control, controlledThing } from "./control.js";
import { ViewPicker } from "./picture.js";
import { Scrolling } from "./scrolling.js";

const $ = (id) => document.getElementById(id);
/** The view that shows an incident's figures. */
const OVERVIEW = "overview";

export class Stage {
  constructor(page) {
    const { changed } = page;
    this.page = page;
    this.place = $("place");
    this.views = new ViewPicker(this.place, changed);
    this.views.viewport.element.id = "diagram";
    this.control = this.place.appendChild(Object.assign(document.createElement("div"), { id: "control" }));
    this.scrolling = new Scrolling($("more"));
    this.viewKey = `clusterlab.view.${page.run.lesson.name}`;
    this.chosenView = page.hasSwitch ? storage.getItem(this.viewKey) : null;
    this.actions = {
      select: (...selected) => page.selection.select(...selected),
      powerButton: (name) => powerButton(page.controls, name),
      dragControl: () => dragControl(page.controls),
      toggleSystem: () => (page.lab.store.showSystem = !page.lab.store.showSystem),
    };
    this.listen();
  }

  listen() {
    const { page, place } = this;
    // A view can show an object twice, and its menu belongs at the one that was clicked.
    place.addEventListener("click", (event) => (page.picked = event.target.closest(".pick") ?? page.picked), { capture: true });
    place.addEventListener("click", (event) => event.target.closest("button, #control") || page.lab.store.select(null));
    // Controls float over the picture, so they have to follow it.
    place.addEventListener("scroll", page.changed, { passive: true, capture: true });
  }

  draw(store) {
    const { page, page: { run }, views, views: { viewport } } = this;
    if (!store.loaded || !viewport.size.width || page.isPreparing || run.told.done) return;
    const hasMany = isMany(store);
    const light = store.isPast && !run.told.wrong ? [] : run.light;
    const controlled = store.isPast ? null : controlledThing(page);
    const lit = controlled ? [controlled] : light;
    const actions = page.free || page.mayInspect || page.controls.all.length ? this.actions : null;
    this.place.dataset.light = lit.join(" ");
    const chosen = this.chosenView === OVERVIEW ? null : this.chosenView;
    views.draw(page.lab, { ...run.step, ...(chosen && { view: chosen, figures: [] }), explains: run.explains, light: lit, actions },
      { id: "scene", spare: spareOf(run), isQuestionOpen: isQuestionOpen(run), ...(hasMany && { select: this.actions.select }) });
    // The next step's picture should appear together with its text.
    views.figures.load(run.lesson.steps[run.lesson.steps.indexOf(run.step) + 1]?.figures ?? []);
    page.apps = viewport.element;
    if (page.hasSwitch) this.drawTabs(chosen);
    this.scrolling.follow(viewport, this.subjects(store.selection, lit), page.moment);
    render(control(page), this.control);
  }

  /** Draw a recorded run in place of the lab. The test has failed, so the picture may say why. */
  drawReplay(store) {
    this.views.draw({ store }, { ...this.page.run.step, explains: true, light: [] }, { isRunning: this.page.watching.replay.isPlaying });
  }

  drawTabs(chosen) {
    const { figures, view } = this.page.run.step;
    const tabs = [figures.length && { id: OVERVIEW, label: t("Overview") }, { id: "nodes", label: t("Nodes") }, { id: "apps", label: t("Apps") }].filter(Boolean);
    render(h(Tabs, { label: t("View"), tabs, selected: chosen ?? (figures.length ? OVERVIEW : view), onSelect: (id) => this.chooseView(id) }), $("views"));
  }

  /** Whether the picture is too short to show everything that's highlighted at once. */
  get isCramped() {
    return this.scrolling.moment === this.page.moment && this.scrolling.subjectHeight > this.place.clientHeight;
  }

  /** Return the elements to keep in view: the selected object, or else the highlighted ones. */
  subjects(selection, lit) {
    const { viewport } = this.views;
    if (!selection) return (lit.length ? lit : this.mentionedWorkers()).flatMap((name) => [...viewport.element.querySelectorAll(`[data-name~="${CSS.escape(name)}"]`)]);
    const selected = viewport.find(selection);
    return selected.includes(this.page.picked) ? [this.page.picked] : selected.slice(0, 1);
  }

  /** Questions, tasks and waits can't highlight a worker, but they may name one. */
  mentionedWorkers() {
    if (this.page.run.phase.light) return [];
    return $("column").textContent.match(/worker-\d+/g) ?? [];
  }

  chooseView(view) {
    this.chosenView = view;
    storage.setItem(this.viewKey, view);
    this.page.lab.store.select(null);
  }
}

/** A prediction stays open until the step has settled, even where a hint or the author shows the explanations. */
const isQuestionOpen = ({ told, step, isQuestion }) => isQuestion || (Boolean(step.predict || step.see) && !step.settled.includes(told.phase));

/** Return the kind of machine that the step is about to add, for which the picture keeps a place free. */
function spareOf({ told, step }) {
  if (!["predict", "do"].includes(told.phase)) return "";
  return { "add-worker": "worker", "add-control-plane": "member" }[step.do?.control] ?? "";
}
