// The picture of a lesson or a class: the stage, figures or the Apps view, as a step or a cue chooses.

import { isRunning, type Lab, type Store } from "../core/lab.ts";
import { Apps } from "./apps/apps.tsx";
import { chooseView } from "./choose-view.ts";
import { Camera } from "./close-ups/camera.tsx";
import { CATALOG } from "./figures/catalog.ts";
import { Figures, hasPageBeside, splitFigures } from "./figures/figures.tsx";
import type { PageView } from "./figures/kit/view.ts";
import { FontFitter, type FontRange } from "./font-fitter.ts";
import { type MachinesProps, MachinesView } from "./machines-view.tsx";
import { setupOfFigures, setupOfParts, topicsOf } from "./stage/presets.ts";
import type { Setup, View } from "./stage/view.ts";
import { Viewport } from "./viewport.ts";

/** Figures are laid out for one of these widths. A shared picture also has a web page or the stage. */
const FIGURES_EM = { narrow: 27, wide: 41, shared: 48 };
const FIGURES_FONT_PX = { min: 14, max: 34 };
/** Figures beside the workers shrink, as far as they can, to this share of the height. */
const BESIDE_WORKERS = 0.3;

/** In less width, a web page beside a close-up would leave it a phone's layout. */
const CLOSE_UP_BESIDE_PX = 1200;

/** What a step or a cue shows (`View` in clusterlab/content/lessons/schema.py). */
export interface Picture {
  view: "nodes" | "apps";
  figures?: string[];
  rows: string[];
  columns: string[];
  shows: string[];
  names: string[];
}

export type LessonActions = NonNullable<PageView["actions"]> &
  Pick<View, "select" | "actionName" | "powerButton" | "dragControl" | "toggleCable">;

export interface Choice extends Picture {
  explains: boolean;
  light: string[];
  actions?: LessonActions | null;
  hasLevers?: boolean;
  /** A class's screens show the close-up that the instructor opened. */
  isFollowing?: boolean;
}

export class ViewPicker {
  readonly viewport: Viewport;
  readonly figures: Figures;
  readonly #camera: Camera;
  readonly #fitter = new FontFitter();
  /** The height that the figures above and below the stage take. */
  #asidesHeight = 0;

  constructor(
    private readonly place: HTMLElement,
    private readonly figuresFont: FontRange = FIGURES_FONT_PX,
  ) {
    this.viewport = new Viewport(place);
    this.figures = new Figures(CATALOG);
    this.#camera = new Camera(this.viewport, this.figures);
  }

  /** Subscribe a component that draws in a layout effect to the picture's size and the figures' code. */
  watch(): void {
    void [this.viewport.size, this.figures.loaded];
  }

  /** Draw a lab, and subscribe to the tables that its picture needs. A recorded lab has only a store. */
  draw(
    lab: Lab | { store: Store },
    choice: Choice,
    { spare, ...more }: Partial<MachinesProps> & { spare?: string } = {},
  ): void {
    const { store } = lab;
    const { figures = [], explains, light, actions = null, hasLevers, isFollowing } = choice;
    const live = "subscription" in lab ? lab : null;
    const stageWith = (setup: Setup): MachinesProps => ({
      store,
      size: this.viewport.size,
      setup,
      explains,
      light,
      isRunning: isRunning(store),
      ...actions,
      ...more,
    });
    store.watchPicture();
    const { isRunning: isMoving } = more;
    if (this.#camera.draw(lab, { actions, explains, light, hasLevers, isFollowing, isRunning: isMoving })) return;
    const closeUpTables = this.#camera.prepare(store);
    if (figures.length) {
      const { above, stage, below } = splitFigures(figures);
      const setup = setupOfFigures(stage);
      live?.subscription.set(
        store.settings.kind === "servers"
          ? []
          : ["problems", "apps", ...topicsOf(setup), ...this.figures.topics(figures), ...closeUpTables],
      );
      const view = { store, lab: live, actions, explains, light, hasLevers, isRunning: isMoving };
      const isLoaded = this.figures.load(figures);
      this.place.ariaBusy = String(!isLoaded);
      // The previous picture stays until the figures' code has arrived.
      if (isLoaded && stage.length) this.#drawStage(stageWith(setup), view, above, below);
      else if (isLoaded) this.#drawFigures(view, figures);
      return;
    }
    const view = chooseView(lab as Lab, choice.view, Boolean(actions) || explains, closeUpTables);
    if (view === "nodes") this.#drawStage(stageWith(setupOfParts(choice.shows, choice.names, spare)));
    else if (view)
      this.viewport.show(
        "apps",
        <Apps {...stageWith({ layers: [] })} store={store} only={choice.rows} columns={choice.columns} />,
      );
    this.place.ariaBusy = String(!view && this.viewport.shown !== "apps");
  }

  #drawFigures(view: PageView, rows: string[]): void {
    const isWide = this.viewport.size.width >= FIGURES_EM.shared * this.figuresFont.min;
    const isBeside = isWide && hasPageBeside(rows);
    if (this.figures.hasCloseUp(rows)) {
      for (const name of ["font-size", "--font"]) this.viewport.element.style.removeProperty(name);
      const hasRoom = isBeside && this.viewport.size.width >= CLOSE_UP_BESIDE_PX;
      return this.viewport.show(rows.join("\n"), this.figures.draw(view, rows, hasRoom));
    }
    const widthEm = FIGURES_EM[isBeside ? "shared" : isWide ? "wide" : "narrow"];
    const fit = (frame: HTMLElement | null) => void (frame && this.#fit(() => frame.offsetHeight, rows, widthEm));
    this.viewport.show(rows.join("\n"), <div ref={fit}>{this.figures.draw(view, rows, isBeside)}</div>);
  }

  /** Draw the stage in the room that the figures above and below it leave. */
  #drawStage(stage: MachinesProps, view?: PageView, above: string[] = [], below: string[] = []): void {
    const {
      viewport,
      viewport: { element },
    } = this;
    const aside = (key: string, rows: string[]) =>
      rows.length > 0 && (
        <div key={key} data-aside>
          {this.figures.draw(view!, rows)}
        </div>
      );
    const show = (taken: number) =>
      viewport.show(
        "nodes",
        <div class="stage-frame">
          {aside("above", above)}
          <MachinesView key="stage" {...stage} size={{ ...stage.size, height: stage.size.height - taken }} />
          {aside("below", below)}
        </div>,
      );
    if (!above.length && !below.length) {
      element.style.fontSize = "";
      return show(0);
    }
    const taken = this.#asidesHeight;
    show(taken);
    const asidesHeight = () =>
      [...element.querySelectorAll<HTMLElement>("[data-aside]")].reduce((sum, each) => sum + each.offsetHeight, 0);
    const room = stage.setup.layers.includes("workers")
      ? BESIDE_WORKERS * stage.size.height
      : stage.size.height - element.querySelector<HTMLElement>("[data-stage]")!.offsetHeight;
    this.#fit(asidesHeight, [above, below], FIGURES_EM.shared, room);
    // The stage doesn't grow back when a figure's text gets shorter.
    this.#asidesHeight = Math.max(this.#asidesHeight, asidesHeight());
    if (this.#asidesHeight !== taken) show(this.#asidesHeight);
  }

  #fit(height: () => number, content: unknown[], widthEm: number, room = this.viewport.element.clientHeight): void {
    const { element } = this.viewport;
    const font = { ...this.figuresFont, max: Math.min(this.figuresFont.max, element.offsetWidth / widthEm) };
    const layout = [element.offsetWidth, element.offsetHeight, content, widthEm];
    if (this.#fitter.fit(element, layout, font, () => height() <= room)) this.#asidesHeight = 0;
  }
}
