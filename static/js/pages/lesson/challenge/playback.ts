// Plays a challenge's test in the picture, in place of the learner's lab.
//
// The server has graded the whole test before it starts to play. Each result is held back until its check has been shown.

import { failedParts } from "../../../cluster/failures.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import { say } from "../../../panels/notice.js";
import { t } from "../../../words.js";
import { type Recording, Replay } from "../../../workspace/replay/replay.ts";
import type { Player } from "../player.ts";

/** The whole test, including the pauses after its checks. */
const TEST_MS = 13_000;
const CHECK_MS_MAX = 6_000;
/** Time to see how a check ended, and its mark. */
const PAUSE_MS = 600;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

export class Playback {
  /** The check that's in the picture, or on its way there. */
  check = "";
  /** Null until that check's recording has arrived. */
  replay: Replay | null = null;
  /** The checks whose results the learner hasn't seen yet. */
  pending: string[] = [];
  /** Counts interruptions, so that a playback notices when it was replaced. */
  #turn = 0;
  /** Where a test that is playing will end. */
  #last: { check: string; recording: Recording } | null = null;

  constructor(private readonly player: Player) {}

  get isTesting(): boolean {
    return this.pending.length > 0;
  }

  /** Have the lab tested, and play the test up to its first failure. */
  async test(): Promise<void> {
    const { player } = this;
    const { tests, checks } = player.challenge!;
    this.close();
    const turn = this.#turn;
    this.pending = checks.map(({ id }) => id);
    await player.act("test");
    await player.waitForJob();
    const played = player.challenge && player.challenge.tests > tests ? player.challenge.played : [];
    const recordings = await Promise.all(played.map((check) => this.#fetch(check)));
    if (turn !== this.#turn) return;
    // The results don't depend on the show.
    if (!played.length || recordings.includes(null)) return this.close();
    this.#last = { check: played.at(-1)!, recording: recordings.at(-1)! };
    const pauseMs = Math.min(PAUSE_MS, TEST_MS / 3 / checks.length);
    const checkMs = (player.run.phase.slowdown ?? 1) * Math.min(CHECK_MS_MAX, (TEST_MS - pauseMs * checks.length) / played.length);
    for (const { id, passed } of prefersReducedMotion() ? [] : player.challenge!.checks) {
      const recording = recordings[played.indexOf(id)];
      if (recording) await sleep(this.#show(id, recording).playWithin(checkMs));
      if (turn !== this.#turn) return;
      this.replay?.seek(this.replay.lastIndex);
      if (!passed || this.pending.length === 1) break;
      this.pending = this.pending.filter((each) => each !== id);
      player.changed();
      await sleep(pauseMs);
      if (turn !== this.#turn) return;
    }
    this.skip();
  }

  /** Go to the end of the test, and show every result. */
  skip(): void {
    const last = this.#last;
    const failure = this.player.challenge?.checks.find(({ passed }) => !passed);
    // A pass, like a check in which nothing happens, is about the lab as it is.
    if (!last || failure?.id !== last.check) return this.close();
    const replay = this.check === last.check ? this.replay! : this.#show(last.check, last.recording);
    replay.seek(replay.lastIndex);
    this.stay();
  }

  /** Stop moving from check to check, and show every result. */
  stay(): void {
    this.#turn += 1;
    this.#last = null;
    this.pending = [];
    this.player.changed();
  }

  /** Play one check of the latest test from its start. */
  async watch(check: string): Promise<void> {
    const { player } = this;
    if (player.isPhone) player.dock.show("");
    if (this.check === check) return this.replay?.seek(0, true);
    this.close();
    this.check = check;
    await player.act("watch", { check });
    await player.waitForJob();
    const recording = await this.#fetch(check);
    if (this.check !== check || this.replay) return;
    if (recording) return void this.#show(check, recording);
    this.close();
    say(t("The replay didn’t load. Test your solution again, and then watch."));
  }

  /** Return to the learner's lab. */
  close(): void {
    if (this.check || this.isTesting) this.stay();
    this.replay?.close();
    this.replay = null;
    this.check = "";
  }

  #show(check: string, recording: Recording): Replay {
    this.replay?.close();
    this.check = check;
    this.player.changed();
    const { store } = (this.replay = new Replay(recording));
    // A check doesn't count what failed while the learner was working.
    store.failedBefore = failedParts(store, store.readAt);
    return this.replay;
  }

  #fetch(check: string): Promise<Recording | null> {
    return fetch(`/lesson/${this.player.run.state.lesson}/recording/${encodeURIComponent(check)}`).then((response) => response.json()).catch(() => null);
  }
}
