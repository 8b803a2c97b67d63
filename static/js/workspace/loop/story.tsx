// Why?: steps through the moments that led to a caption. See simulation/why/story.py.

import { batch, effect } from "@preact/signals";
import type { VNode } from "preact";
import { labUrl } from "../../core/lab.ts";
import type { Moment } from "../../core/past.ts";
import { sendAndWait } from "../../core/requests.ts";
import { phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { apply } from "../../state/fold.js";
import type { Caption } from "../../views/stage/model/scene.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { t } from "../../words.js";
import type { Evidence } from "../story/causes.tsx";
import { report } from "../tools.tsx";
import type { Loop } from "./loop.ts";
import type { Narrator } from "./narrator.ts";
import { momentOf, type StepPicture, viewOf } from "./step-picture.ts";
import { type Phase, StoryBar } from "./story-bar.tsx";

interface Step extends Phase, StepPicture {
  at: number;
  sentences: string[];
  evidence: Evidence;
  delta: Parameters<typeof apply>[1];
}

/** Start a caption's story, and return whether it has one. */
export async function tellStory(loop: Loop, caption: Caption): Promise<boolean> {
  const [{ past }, offer] = [loop.session.lab.store, loop.offerFor(caption)];
  const answer = await sendAndWait<{ steps: Step[] }>(labUrl("why"), { about: caption.about, at: past.at }).catch(
    report,
  );
  if (answer?.steps.length) new Story(loop, answer.steps, offer).start();
  return Boolean(answer?.steps.length);
}

function momentsOf(steps: Step[]): Moment[] {
  let tables = {};
  return steps.map((step, index) => {
    tables = apply(tables, step.delta);
    return momentOf(step, index, tables, (steps[index - 1] ?? step).at, step.at);
  });
}

class Story implements Narrator {
  @tracked accessor #index = 0;
  readonly #moments: Moment[];

  constructor(
    private readonly loop: Loop,
    private readonly steps: Step[],
    private readonly offer?: CaptionAction,
  ) {
    this.#moments = momentsOf(steps);
  }

  /** It lasts until something else changes the picture, such as a typed command or another view. */
  start(): void {
    const { session } = this.loop;
    const { store } = session.lab;
    batch(() => {
      session.actions.view("nodes");
      store.select(null);
      if (phone.matches) session.tools.show("");
      this.loop.story = this;
      this.#show(0);
    });
    const stop = effect(() => {
      const isShown = this.#moments.includes(store.past.moment!);
      if (isShown && session.view === "nodes" && !session.overlay) return;
      stop();
      this.loop.story = null;
      if (this.#showsEvidence) {
        session.why = null;
        if (session.panel === "story") session.showTab("");
      }
      if (isShown) store.past.leave();
    });
  }

  get picture(): Narrator["picture"] {
    const { sentences, level, evidence } = this.steps[this.#index];
    const openEvidence = { label: t("Evidence"), onClick: () => this.loop.session.explain(evidence) };
    return {
      ...viewOf(this.steps[this.#index]),
      caption: { level, happened: sentences[0], next: sentences[1] ?? "", claims: [] },
      captionActions: () => (this.loop.hasPanels ? [openEvidence] : []),
    };
  }

  bar(): VNode {
    const { loop, offer } = this;
    return (
      <StoryBar
        phases={this.steps}
        index={this.#index}
        offer={offer && { ...offer, isBusy: Boolean(loop.awaited) }}
        onShow={(index) => this.#show(index)}
        onStep={(by) => this.#show(this.#index + by)}
        onClose={() => loop.session.actions.look(null)}
      />
    );
  }

  get #showsEvidence(): boolean {
    return this.steps.some(({ evidence }) => evidence === this.loop.session.why);
  }

  #show(index: number): void {
    const { session } = this.loop;
    if (!this.steps[index]) return;
    batch(() => {
      this.#index = index;
      session.lab.store.past.show(this.#moments[index]);
      if (this.#showsEvidence) session.why = this.steps[index].evidence;
    });
  }
}
