// Present's state, and what its keys and buttons do.

import { KUBECTL_VERBS } from "../../core/commands.ts";
import { tracked } from "../../core/signals.ts";
import { lasting } from "../../storage.js";
import { captionOf } from "../../views/stage/caption/caption.ts";
import type { LabSession } from "../lab/session.ts";

const FORECASTS_KEY = "clusterlab.forecasts";
/** A press this soon after returning to the present was meant for the past, so it doesn't advance the lab. */
const HURRIED_MS = 2_000;
const AWAKE_MS = 3_000;

const wantsForecasts = () => lasting.getItem(FORECASTS_KEY) !== "off";

export class Presentation {
  /** Whether the caption and the countdowns say what comes next. All of a browser's windows share this. */
  @tracked accessor showsForecasts = wantsForecasts();
  @tracked accessor isBlank = false;
  /** What's open below the picture. A command such as `kubectl edit` opens the editor. */
  @tracked accessor tool = "";
  /** Whether the command line covers the picture, for long output. */
  @tracked accessor isExpanded = false;
  /** Whether the pointer has just moved, which brings up the toolbar. */
  @tracked accessor isAwake = false;
  #sleepTimer = 0;
  #returnedAt = -Infinity;
  /** Whether the last change of pace was Next, which pauses the lab without being asked to. */
  #hasStepped = false;

  constructor(
    readonly session: LabSession,
    readonly hasControls = true,
  ) {}

  /** Whether the picture has buttons, and there's a command line. */
  get mayChange(): boolean {
    return this.hasControls && this.session.lab.store.mayEver;
  }

  /** Take over the session's picture and tools. Return a function that gives them back. */
  start(): () => void {
    const {
      tools,
      actions,
      lab,
      lab: { store },
    } = this.session;
    const [{ shown, onShow }, { hasDetails, search }, { view }] = [tools, store, document.body.dataset];
    const readForecasts = () => (this.showsForecasts = wantsForecasts());
    tools.onShow = (id) => (this.tool = id === "terminal" || id === "editor" ? id : "");
    lab.onOrder = ({ do: verb = "", pace }) => {
      if (pace) this.#hasStepped = Boolean(pace.step);
      // A write needs lab time to pass, so it would seem to do nothing.
      else if (this.#hasStepped && KUBECTL_VERBS.includes(verb)) actions.pace({ paused: false });
    };
    tools.shown = store.search = "";
    store.hasDetails = false;
    store.select(null);
    document.body.dataset.view = "projector";
    addEventListener("storage", readForecasts);
    this.wake();
    return () => {
      Object.assign(tools, { shown, onShow });
      Object.assign(store, { hasDetails, search });
      lab.onOrder = undefined;
      this.tool = "";
      document.body.dataset.view = view;
      removeEventListener("storage", readForecasts);
    };
  }

  wake(): void {
    this.isAwake = true;
    clearTimeout(this.#sleepTimer);
    this.#sleepTimer = setTimeout(() => (this.isAwake = false), AWAKE_MS);
  }

  back(): void {
    this.session.actions.lookBeside(-1);
  }

  /** Show the next event. If it hasn't happened yet, run the lab until it does. */
  forward(): void {
    const {
      lab: { store },
      actions,
    } = this.session;
    if (store.isPast) {
      actions.lookBeside(1);
      if (!store.isPast) this.#returnedAt = performance.now();
    } else if (store.mayEver && performance.now() - this.#returnedAt > HURRIED_MS) actions.pace({ step: true });
  }

  togglePause(): void {
    const {
      lab: { store },
      actions,
    } = this.session;
    if (store.isPast) actions.togglePast();
    else if (store.mayEver) actions.pace({ paused: store.isPlaying });
  }

  /** Tell the story of the caption. */
  explain(): void {
    const { loop, lab } = this.session;
    if (!loop?.narrator) loop?.explain(captionOf(lab.store));
  }

  toggleForecasts(): void {
    this.showsForecasts = !this.showsForecasts;
    lasting.setItem(FORECASTS_KEY, this.showsForecasts ? "" : "off");
  }

  toggleView(): void {
    this.session.actions.view(this.session.view === "apps" ? "nodes" : "apps");
  }

  openTerminal(): void {
    if (!this.mayChange) return;
    this.session.tools.show("terminal");
    this.session.tools.focusTerminal();
  }

  toggleTerminal(): void {
    if (this.tool) this.session.tools.show("");
    else this.openTerminal();
  }
}
