// Plays a challenge's test in the picture, in place of the learner's lab.
//
// A check plays as soon as the server has graded it, and its result is held back until it has been shown.

import { effect, untracked } from "@preact/signals";
import { failedParts } from "../../../cluster/failures.ts";
import { sleep } from "../../../core/clock.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import { send } from "../../../core/requests.ts";
import { tracked } from "../../../core/signals.ts";
import { say } from "../../../ui/notice.ts";
import { t } from "../../../words.js";
import type { Recording } from "../../../core/frame-cursor.ts";
import { Replay } from "../../../workspace/replay/replay.ts";
import type { LessonContext } from "../context.ts";
import type { Challenge, GradedCheck } from "../types.ts";
import { isPageReady } from "./picture.ts";

/** The whole test, including the pauses after its checks. */
const TEST_MS = 13_000;
const CHECK_MS_MAX = 6_000;
/** Time to see how a check ended, and its mark. */
const PAUSE_MS = 600;
/** How often to look for a new result in the state that the player polls. */
const LOOK_MS = 50;

export class Playback {
  /** The check that's in the picture, or on its way there. */
  @tracked accessor check = "";
  /** Null until that check's recording has arrived. Without a check, it's the last frame of a test that passed. */
  @tracked accessor replay: Replay | null = null;
  @tracked accessor isTesting = false;
  /** The checks that the learner has seen pass, while a test plays. */
  @tracked accessor passed: string[] = [];
  /** Counts interruptions, so that a playback notices when it was replaced. */
  #turn = 0;
  #skip = () => {};
  #finalScene: Recording | null = null;
  #stopWaitingForPage = () => {};

  constructor(private readonly player: LessonContext) {}

  /** Have the lab tested, and play the test up to its first failure. */
  async test(): Promise<void> {
    const { player } = this;
    const { tests, checks, staged = [] } = player.challenge!;
    this.close();
    const pauseMs = Math.min(PAUSE_MS, TEST_MS / 3 / checks.length);
    const checkMs = Math.min(CHECK_MS_MAX, (TEST_MS - pauseMs * checks.length) / staged.length);
    let isSkipped = prefersReducedMotion();
    const skipped = new Promise((resolve) => (this.#skip = () => resolve((isSkipped = true))));
    const linger = (ms: number) => isSkipped || Promise.race([sleep(ms), skipped]);
    this.isTesting = true;
    this.passed = [];
    if (!(await player.act("test", {}, () => this.#prepareTest()))) return this.close();
    const turn = this.#turn;
    if (!this.isTesting) return;
    const job = player.requests.waitForJob();
    for (const { id } of checks.filter((each) => !each.is_shared)) {
      const graded = await this.#waitForGrade(id, tests, job);
      const recording = graded?.is_played && !(isSkipped && graded.passed) && (await this.#fetch(id));
      if (turn !== this.#turn) return;
      if (recording) await linger(this.#show(id, recording).playWithin(checkMs, player.run.phase.slowdown));
      if (turn !== this.#turn) return;
      this.replay?.seek(this.replay.lastIndex);
      if (!graded?.passed) break;
      this.passed = [...this.passed, id];
      await linger(pauseMs);
    }
    await job;
    if (turn !== this.#turn) return;
    if (player.challenge && player.challenge.tests > tests) await this.#showVerdict(player.challenge);
    else this.close();
  }

  /** Return to the end of the latest test after a page load, if the server still has its recording. */
  async restore(): Promise<void> {
    const { player } = this;
    if (!player.challenge || this.isTesting || this.check || (player.isPhone && player.dock.shown)) return;
    const turn = this.#turn;
    await player.requests.waitForJob();
    if (turn !== this.#turn || !player.hasCurrentTest) return;
    await this.#showVerdict(player.challenge);
  }

  /** End on the state that was judged, which the learner's own lab may not have reached yet. */
  async #showVerdict({ checks, final_scene: finalScene }: Challenge): Promise<void> {
    const [turn, failure] = [this.#turn, checks.find(({ passed }) => passed === false)?.id];
    if (failure === this.check) return this.stay();
    const recording = await this.#fetch(failure ?? finalScene);
    if (turn !== this.#turn) return;
    this.#finalScene = failure ? null : recording;
    this.leaveCheck();
    if (failure && recording) this.#showEnd(failure, recording);
  }

  /** Return to the end of a test that passed, or else to the learner's lab. */
  leaveCheck(): void {
    this.close();
    if (!this.player.challenge?.passed || !this.#finalScene || isPageReady(this.player)) return;
    this.#showEnd("", this.#finalScene);
    this.#stopWaitingForPage = effect(() => void (isPageReady(this.player) && untracked(() => this.close())));
  }

  #showEnd(check: string, recording: Recording): void {
    const replay = this.#show(check, recording);
    replay.seek(replay.lastIndex);
  }

  /** Save the editor's files, and return whether that worked. */
  async #prepareTest(): Promise<boolean> {
    const { dock, lab } = this.player;
    // An undo that was still ahead of the test has closed the playback.
    this.isTesting = true;
    const [failure] = await lab.unlessReplaced(dock.files.save()).catch((error: Error) => [error.message]);
    if (!failure) return true;
    dock.show("editor");
    dock.editor.note(failure, "bad");
    return false;
  }

  /** Go to the end of the test. */
  skip(): void {
    this.#skip();
  }

  /** Stop moving from check to check, and show every result. */
  stay(): void {
    this.#turn += 1;
    this.isTesting = false;
  }

  /** Play one check of the latest test from its start. */
  async watch(check: string): Promise<void> {
    const { player } = this;
    if (player.isPhone) player.dock.show("");
    if (this.check === check) return this.replay?.seek(0, true);
    this.close();
    this.check = check;
    await player.act("watch", { check });
    await player.requests.waitForJob();
    const recording = await this.#fetch(check);
    if (this.check !== check || this.replay) return;
    if (recording) return void this.#show(check, recording);
    this.close();
    say(t("The replay didn’t load. Test your solution again, and then watch."));
  }

  /** Return to the learner's lab. */
  close(): void {
    this.stay();
    this.#stopWaitingForPage();
    this.replay?.close();
    this.replay = null;
    this.check = "";
  }

  /** Return a check's result once the server has it, or nothing if the test ended without one. */
  async #waitForGrade(id: string, earlierTests: number, job: Promise<void>): Promise<GradedCheck | undefined> {
    for (
      let isOver = false;
      this.player.challenge;
      isOver = await Promise.race([job.then(() => true), sleep(LOOK_MS).then(() => false)])
    ) {
      const { tests, checks, played, graded } = this.player.challenge;
      if (tests > earlierTests)
        return { id, passed: checks.some((each) => each.id === id && each.passed), is_played: played.includes(id) };
      const found = graded.find((each) => each.id === id);
      if (found || isOver) return found;
    }
    return undefined;
  }

  #show(check: string, recording: Recording): Replay {
    this.replay?.close();
    this.check = check;
    const { store } = (this.replay = new Replay(recording));
    // A check doesn't count what failed while the learner was working.
    store.failedBefore = failedParts(store, store.readAt);
    return this.replay;
  }

  #fetch(check: string): Promise<Recording | null> {
    const url = `/lesson/${this.player.run.state.lesson}/recording/${encodeURIComponent(check)}?running`;
    return send<Recording>(url).catch(() => null);
  }
}
