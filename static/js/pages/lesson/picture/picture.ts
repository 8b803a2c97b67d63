// The lesson's picture: a step's figures or view, with its highlights and the controls that are part of it.

import { flush } from "../../../core/draw.ts";
import { Revision } from "../../../core/signals.ts";
import { isMany } from "../../../cluster/size.ts";
import { type LessonActions, ViewPicker } from "../../../views/view-picker.tsx";
import { challengePicture } from "../challenge/picture.ts";
import type { LessonContext } from "../context.ts";
import { pictureControls } from "../controls/in-picture.tsx";
import type { Run } from "../run.ts";
import { namesCauses } from "./causes.ts";
import { explainedMoment } from "./moment.ts";
import { Scrolling } from "./scrolling.tsx";

export class LessonPicture {
  readonly #views: ViewPicker;
  readonly #scrolling: Scrolling;
  readonly #elements = new Revision();
  /** A view can show an object twice, and this is the one that was clicked. */
  #clicked: Element | null = null;

  constructor(
    private readonly player: LessonContext,
    private readonly place: HTMLElement,
    cue: HTMLElement,
  ) {
    this.#views = new ViewPicker(place);
    this.#views.viewport.element.id = "diagram";
    new MutationObserver(() => this.#elements.bump()).observe(place, {
      subtree: true,
      childList: true,
      attributeFilter: ["data-power", "data-key", "data-chip"],
    });
    this.#scrolling = new Scrolling(this.#views.viewport, cue);
    place.addEventListener(
      "click",
      ({ target }) => (this.#clicked = (target as Element).closest(".pick") ?? this.#clicked),
      { capture: true },
    );
    place.addEventListener(
      "click",
      ({ target }) => (target as Element).closest("button") || player.lab.store.select(null),
    );
    // A test's replay looks like the lab, so learners try to drag or press things in it.
    place.addEventListener("pointerdown", (event) => this.#pressThroughReplay(event));
  }

  /** Whether the picture is too short to show everything that's highlighted at once. */
  get isCramped(): boolean {
    const { moment, height } = this.#scrolling.measured;
    return moment === this.player.moment && height > this.place.clientHeight;
  }

  /** Return whether the picture has an element, and subscribe to that. */
  has(selector: string): boolean {
    this.#elements.watch();
    return this.place.querySelector(selector) !== null;
  }

  draw(): void {
    const {
      player,
      player: {
        run,
        lab,
        lab: { store },
        playback: { replay },
      },
    } = this;
    const explains = namesCauses(run, player.coach.attempts, Boolean(replay));
    if (replay) {
      this.#views.draw(
        { store: replay.store },
        { ...run.step, ...challengePicture(player), explains, light: [] },
        // After a pass, the result is the caption.
        { hasCaption: explains && Boolean(player.playback.check), isRunning: replay.isPlaying },
      );
      // A test that has passed is about its outcome.
      const timers = player.playback.check ? this.#timers() : [];
      if (timers.length) this.#scrolling.follow(timers, player.moment);
      return;
    }
    if (!store.loaded || !this.#views.viewport.size.width || player.isPreparing || run.state.done) return;
    const light = store.isPast && !run.state.wrong && store.past.at !== explainedMoment(run.state) ? [] : run.light;
    const { select } = player.selection;
    const mayAct = player.free || player.mayInspect || player.controls.all.length > 0;
    const actions: LessonActions = { select, ...pictureControls(player.controls) };
    this.place.dataset.light = light.join(" ");
    this.#views.draw(
      lab,
      {
        ...run.step,
        ...challengePicture(player),
        explains,
        light,
        actions: mayAct ? actions : null,
        hasLevers: player.free,
      },
      {
        id: "scene",
        hasCaption: false,
        newSince: run.state.step_started_at,
        spare: spareOf(run),
        isQuestionOpen: isQuestionOpen(run),
        ...(isMany(store) && { select }),
      },
    );
    // The next step's picture should appear together with its text.
    this.#views.figures.load(run.lesson.steps[run.lesson.steps.indexOf(run.step) + 1]?.figures ?? []);
    this.#scrolling.follow(this.#subjects(light), player.moment);
  }

  /** Return to the learner's lab, and pass a press on an object to the chip that it has there. */
  #pressThroughReplay(event: PointerEvent): void {
    const { controls, playback } = this.player;
    if (!controls.all.length || !playback.replay || playback.isTesting) return;
    const { key = "", node: name = key } =
      (event.target as Element).closest<HTMLElement>("[data-key], [data-node]")?.dataset ?? {};
    playback.close();
    flush();
    this.place.querySelector(`[data-chip="${CSS.escape(name)}"]`)?.dispatchEvent(new PointerEvent(event.type, event));
  }

  /** Return the timers that have started. They decide what happens next. */
  #timers(): Element[] {
    return [...this.#views.viewport.element.querySelectorAll("[data-look=timer][data-level]")];
  }

  /** Return the elements to keep in view: the selected object, or else the highlighted ones. */
  #subjects(light: string[]): Element[] {
    const { viewport } = this.#views;
    const {
      lab: {
        store: { selection },
      },
      run,
    } = this.player;
    if (selection) {
      const elements = viewport.find(selection);
      return elements.includes(this.#clicked!) ? [this.#clicked!] : elements.slice(0, 1);
    }
    // Nothing else in a challenge can be fixed while its control plane is down.
    const blocked = this.player.challenge && viewport.element.querySelector("[data-part=plane][data-blocked]");
    if (blocked) return [blocked];
    // Above a tool, there's only room for what the commands change. A figure marks that as its anchor.
    const anchor = this.player.dock.shown && !light.length && viewport.subject();
    if (anchor && !anchor.querySelector("[data-node]")) return [];
    const timers = this.#timers();
    if (timers.length && !light.length && !run.isQuestion && !this.player.dock.shown) return timers;
    // Questions, tasks and waits can't highlight a worker, but they may name one.
    const names =
      light.length || run.phase.light
        ? light
        : (document.getElementById("column")!.textContent.match(/worker-\d+/g) ?? []);
    return names.flatMap((name) => [...viewport.element.querySelectorAll(`[data-name~="${CSS.escape(name)}"]`)]);
  }
}

/** A prediction stays open until the step has settled, even where a hint or the author shows the explanations. */
const isQuestionOpen = ({ state, step, isQuestion }: Run) =>
  isQuestion || (Boolean(step.predict || step.see) && !step.settled.includes(state.phase));

/** Return the kind of machine that the step is about to add, for which the picture keeps a place free. */
function spareOf({ state, step }: Run): string {
  return (
    (["predict", "do"].includes(state.phase) &&
      { "add-worker": "worker", "add-control-plane": "member" }[step.do?.control ?? ""]) ||
    ""
  );
}
