// The way from a failure to its story and to a second try.

import { loadChunk } from "../../core/chunks.ts";
import type { Turn } from "../../core/input-queue.ts";
import { tracked } from "../../core/signals.ts";
import { storage } from "../../storage.js";
import type { Caption } from "../../views/stage/model/scene.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { t } from "../../words.js";
import type { LabSession } from "../lab/session.ts";
import { report } from "../tools.tsx";
import type { Narrator } from "./narrator.ts";

const loadNarrators = () => loadChunk(import("./narrators.ts"));

export class Loop {
  @tracked accessor story: Narrator | null = null;
  @tracked accessor rematch: Narrator | null = null;
  /** The button that's waiting for the server. */
  @tracked accessor awaited = "";

  /** `follow` moves the page to a fork. Without it, there's no rematch. */
  constructor(
    readonly session: LabSession,
    readonly follow?: (lab: string) => void,
  ) {
    if (follow && storage.getItem(this.storageKey))
      this.wait("rematch", async () => (await loadNarrators()).resumeRematch(this));
  }

  get narrator(): Narrator | null {
    return this.story ?? this.rematch;
  }

  get storageKey(): string {
    return `clusterlab.rematch.${this.session.id}`;
  }

  /** Return the caption's buttons. An overload only ends once someone acts, so its rematch doesn't wait for that. */
  actionsFor(caption: Caption): CaptionAction[] {
    const outage = Object.values(this.session.lab.store.table("outage")).at(-1);
    const offer = this.offerFor(caption);
    const why = { label: t("Why?"), isBusy: this.awaited === "why", onClick: () => this.explain(caption) };
    const isDue = outage?.end !== null || outage.rematch === "traffic";
    return offer && isDue ? [why, offer] : caption.level || caption.about ? [why] : [];
  }

  /** Return the button that starts a rematch of the outage on screen, if it has one. */
  offerFor({ about }: Caption): CaptionAction | undefined {
    const { store } = this.session.lab;
    const { at } = store.past;
    if (!this.follow || about !== "outage" || !Object.values(store.table("outage")).at(-1)?.rematch) return undefined;
    return {
      label: t("Try to prevent it"),
      isMain: true,
      isBusy: this.awaited === "rematch",
      onClick: () => this.wait("rematch", async () => (await loadNarrators()).startRematch(this, at)),
    };
  }

  /** Tell the story of a caption, or else open its chain of causes. */
  explain(caption: Caption): void {
    this.wait("why", async (turn) => {
      // It changes nothing, and a large lab's story takes a while.
      turn.stepAside();
      if (!caption.about || !(await (await loadNarrators()).tellStory(this, caption)))
        this.session.actions.explainCaption();
    });
  }

  /** Do a button's work after the user's earlier input. A second click on it does nothing. */
  async wait(button: string, work: (turn: Turn) => Promise<unknown>): Promise<void> {
    if (this.awaited === button) return;
    this.awaited = button;
    await this.session.lab.inputs.add(work).catch(report);
    if (this.awaited === button) this.awaited = "";
  }
}
