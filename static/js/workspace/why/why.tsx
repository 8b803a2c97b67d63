// Why?: steps through the moments that led to a caption. See simulation/why/story.py.

import { batch, effect } from "@preact/signals";
import type { VNode } from "preact";
import { type Frame, FrameCursor, foldFrames } from "../../core/frame-cursor.ts";
import type { Moment } from "../../core/past.ts";
import { phone } from "../../core/screen.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { t } from "../../words.js";
import type { Evidence } from "../story/causes.tsx";
import type { Loop } from "./loop.ts";
import type { Narrator } from "./narrator.ts";
import { momentOf, type StepPicture, viewOf } from "./step-picture.ts";
import { type Phase, WhyBar } from "./why-bar.tsx";

export interface Step extends Phase, StepPicture {
  at: number;
  sentences: string[];
  /** The steps of a trial have none, because the lab's terminal couldn't show it. */
  evidence?: Evidence;
  delta: Frame[1];
}

/** Show a story's steps. */
export const explain = (loop: Loop, steps: Step[], offer?: CaptionAction): void => new Why(loop, steps, offer).start();

export class Why extends FrameCursor implements Narrator {
  readonly #moments: Moment[];

  constructor(
    private readonly loop: Loop,
    private readonly steps: Step[],
    private readonly offer?: CaptionAction,
  ) {
    super();
    this.durations = steps.map(() => Infinity);
    this.#moments = foldFrames(steps.map(({ at, delta }) => [at, delta])).map(({ at, state }, index) =>
      momentOf(steps[index], index, state, steps[index - 1]?.at ?? at, at),
    );
  }

  /** It lasts until something else changes the picture, such as a typed command or another view. */
  start(): void {
    const { session } = this.loop;
    const { store } = session.lab;
    batch(() => {
      session.actions.view("nodes");
      store.openCloseUp(null);
      if (phone.matches) session.tools.show("");
      this.loop.why = this;
      this.seek(0);
    });
    const stop = effect(() => {
      const isShown = this.#moments.includes(store.past.moment!);
      if (isShown && session.view === "nodes" && !session.overlay) return;
      stop();
      this.loop.why = null;
      if (this.#showsEvidence) {
        session.why = null;
        if (session.panel === "story") session.showTab("");
      }
      if (isShown) store.past.leave();
    });
  }

  get picture(): Narrator["picture"] {
    const { sentences, level, evidence } = this.steps[this.index];
    const openEvidence = { label: t("Evidence"), onClick: () => this.#openEvidence() };
    return {
      // A level's story is told in the level's own picture.
      ...(this.loop.rematch?.picture.setup && { setup: this.loop.rematch.picture.setup }),
      ...viewOf(this.steps[this.index]),
      caption: { level, happened: sentences[0], next: sentences[1] ?? "", claims: [] },
      captionActions: () => (evidence && this.loop.hasPanels ? [openEvidence] : []),
    };
  }

  bar(): VNode {
    const { loop, offer } = this;
    return (
      <WhyBar
        phases={this.steps}
        index={this.index}
        offer={offer && { ...offer, isBusy: Boolean(loop.awaited) }}
        onShow={(index) => this.seek(index)}
        onStep={(by) => this.steps[this.index + by] && this.seek(this.index + by)}
        onClose={() => loop.session.actions.look(null)}
      />
    );
  }

  /** The user may have moved to another step since the button was drawn. */
  #openEvidence(): void {
    const { evidence } = this.steps[this.index];
    if (evidence) this.loop.session.explain(evidence);
  }

  get #showsEvidence(): boolean {
    return this.steps.some(({ evidence }) => evidence === this.loop.session.why);
  }

  protected show(index: number): void {
    const { session } = this.loop;
    session.lab.store.past.show(this.#moments[index]);
    if (this.#showsEvidence) session.why = this.steps[index].evidence!;
  }
}
