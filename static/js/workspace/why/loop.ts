// The way from a failure to its story and to a second try.

import { loadChunk } from "../../core/chunks.ts";
import type { Turn } from "../../core/input-queue.ts";
import type { OutageRow } from "../../core/fact-rows.ts";
import { labUrl } from "../../core/lab.ts";
import { send, sendAndWait } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { storage } from "../../storage.js";
import { say } from "../../ui/notice.ts";
import type { Caption } from "../../views/stage/model/scene.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { t } from "../../words.js";
import type { LabSession } from "../lab/session.ts";
import { report } from "../tools.tsx";
import type { Narrator } from "./narrator.ts";
import type { Step } from "./why.tsx";

const loadNarrators = () => loadChunk(import("./narrators.ts"));

export class Loop {
  @tracked accessor why: Narrator | null = null;
  /** A survival level is a rematch too. */
  @tracked accessor rematch: Narrator | null = null;
  /** The button that's waiting for the server. */
  @tracked accessor awaited = "";
  /** The place of that button's job in the server's queue. */
  @tracked accessor place = 0;

  /** `follow` moves the page to a fork. Without it, there's no rematch. */
  constructor(
    readonly session: LabSession,
    readonly follow?: (lab: string) => void,
  ) {
    if (follow && storage.getItem(this.storageKey))
      this.wait("rematch", async () => (await loadNarrators()).resumeRematch(this));
  }

  get narrator(): Narrator | null {
    return this.why ?? this.rematch;
  }

  /** Present has no panel for evidence or a chain of causes. */
  get hasPanels(): boolean {
    return document.body.dataset.view !== "projector";
  }

  get storageKey(): string {
    return `clusterlab.rematch.${this.session.id}`;
  }

  /** Return the caption's buttons. Some outages never end by themselves, so the offer comes once Kubernetes has reacted. */
  actionsFor(caption: Caption): CaptionAction[] {
    const outage = Object.values(this.session.lab.store.table("outage")).at(-1);
    const offer = this.offerFor(caption);
    const why = { label: t("Why?"), isBusy: this.awaited === "why", onClick: () => this.explain(caption) };
    const isDue = outage?.end !== null || ["replacing", "failing"].includes(outage.phases.at(-1)![1]);
    return offer && isDue ? [why, offer] : caption.level || caption.about ? [why] : [];
  }

  /** Return the button that leads on from the outage on screen: a rematch, or else another failure. */
  offerFor({ about }: Pick<Caption, "about">): CaptionAction | undefined {
    const { store } = this.session.lab;
    const { at } = store.past;
    const outage = Object.values(store.table("outage")).at(-1);
    if (!this.follow || about !== "outage" || !outage) return undefined;
    if (!outage.rematch) return this.#offerUndo(outage);
    return {
      label: t("Try to prevent it"),
      isMain: true,
      isBusy: this.awaited === "rematch",
      onClick: () => this.wait("rematch", async () => (await loadNarrators()).startRematch(this, at)),
    };
  }

  /** A second lost worker would overload the rest, so this one is undone first. */
  #offerUndo({ end, nodes, actions }: OutageRow): CaptionAction | undefined {
    const story = Object.entries(this.session.lab.store.live.story ?? {});
    const isLatestAction = actions.join() === story.findLast(([, { action }]) => action)?.[0];
    if (end === null || nodes.length !== 1 || !isLatestAction) return undefined;
    const undo = async () => this.follow!((await send<{ lab: string }>(labUrl("undo"), {})).lab);
    return {
      label: t("Try another worker"),
      isMain: true,
      isBusy: this.awaited === "undo",
      onClick: () => this.wait("undo", undo),
    };
  }

  /** Tell the story of a caption, or else open its chain of causes. */
  explain(caption: Caption): void {
    this.wait("why", async (turn) => {
      // It changes nothing, and a large lab's story takes a while.
      turn.stepAside();
      if (caption.about && (await this.#tellStory(caption, turn))) return;
      if (!turn.isLatest) return;
      this.session.actions.explainCaption();
      if (!this.hasPanels) say(t("There are no steps to replay for this. Stop presenting to read its explanation."));
    });
  }

  /** Start a caption's story, unless the user has moved on. Return whether it has one. */
  async #tellStory(caption: Caption, turn: Turn): Promise<boolean> {
    const offer = this.offerFor(caption);
    const question = { about: caption.about, at: this.session.lab.store.past.at, wait: true };
    // The code that shows the steps loads while the server works on them.
    const [answer, { explain }] = await Promise.all([
      sendAndWait<{ steps: Step[] }>(labUrl("why"), question).catch(report),
      loadNarrators(),
    ]);
    if (answer?.steps.length && turn.isLatest) explain(this, answer.steps, offer);
    return Boolean(answer?.steps.length);
  }

  /** Wait for a worker's result. Later input goes ahead as soon as the server has fixed the moment to play. */
  ask<Result>(turn: Turn, url: string, body: object): Promise<Result> {
    this.place = 0;
    return sendAndWait<Result>(url, body, (place) => {
      turn.stepAside();
      this.place = place;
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
