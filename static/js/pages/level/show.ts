// A disaster on the stage: an opening, or a try whose stamps and verdict arrive while it plays.

import { effect } from "@preact/signals";
import { sleep } from "../../core/clock.ts";
import { prefersReducedMotion } from "../../core/reduced-motion.ts";
import { tracked } from "../../core/signals.ts";
import type { LabSession } from "../../workspace/lab/session.ts";
import { type RecordedTrial, Trial } from "../../workspace/why/trial.ts";
import type { FirstPart, Report, Stamp, TrialResult } from "./types.ts";

const STAMP_MS = 500;

export type Part = Report | { stamp: string; is_survived: boolean };

export class Show {
  @tracked accessor trial!: Trial;
  @tracked accessor played!: TrialResult;
  /** The part that has the played trial's recording. */
  recorded!: Report | FirstPart;
  /** Whether the first trial has made way for a worse one. */
  @tracked accessor isSecond = false;
  @tracked accessor #report: Report | null = null;
  @tracked accessor #stamps: Stamp[] = [];
  @tracked accessor #hasLeft = false;

  constructor(
    private readonly session: LabSession,
    first: Report | FirstPart,
    private readonly onLeave: () => void,
  ) {
    if ("stamps" in first) this.#stamps = first.stamps;
    else this.#report = first;
    this.#play(first);
  }

  /** The verdict waits for the picture. */
  get verdict(): Report | null {
    return this.trial.isOver ? this.#report : null;
  }

  /** So does the stamp of the disaster on screen. */
  get stamps(): Stamp[] {
    const isEarly = (stamp: Stamp) => !this.trial.isOver || stamp.isSurvived !== this.played.is_survived;
    return this.#stamps.map((each) =>
      this.isOnScreen(each) && !this.verdict && isEarly(each) ? { ...each, isSurvived: undefined } : each,
    );
  }

  isOnScreen({ id }: Stamp): boolean {
    return [this.played.id, this.played.kind].includes(id);
  }

  /** Take a try's other parts. Resolve with the verdict once it's on screen, or with null if the user has left. */
  async follow(fetchPart: (number: number) => Promise<Part>): Promise<Report | null> {
    for (let number = 1; !this.#hasLeft; number += 1) {
      const pause = this.trial.isOver || prefersReducedMotion() ? 0 : STAMP_MS;
      const [part] = await Promise.all([fetchPart(number), sleep(pause)]);
      if ("stamp" in part) {
        this.#stamps = this.#stamps.map((each) =>
          each.id === part.stamp ? { ...each, isSurvived: part.is_survived } : each,
        );
        continue;
      }
      this.isSecond = (await this.#end()) && Boolean(part.recording);
      if (this.isSecond) this.#play(part);
      this.#report = part;
      return (await this.#end()) ? part : null;
    }
    return null;
  }

  #play(recorded: Report | FirstPart): void {
    this.recorded = recorded;
    this.played = recorded.trials.find((each) => each.is_played)!;
    // A day's first dead worker is the learner's first look at rescheduling.
    const showsRepair = "disaster" in recorded && recorded.beats?.length === 1 && this.played.strikes === "node";
    this.trial = new Trial(this.session, recorded as RecordedTrial, this.played, showsRepair);
    this.trial.play(() => {
      this.#hasLeft = true;
      this.onLeave();
    });
  }

  /** Wait for the trial to end, and return whether the user is still watching. */
  async #end(): Promise<boolean> {
    let stop = () => {};
    await new Promise<void>(
      (resolve) => (stop = effect(() => void ((this.trial.isOver || this.#hasLeft) && resolve()))),
    );
    stop();
    return !this.#hasLeft;
  }
}
