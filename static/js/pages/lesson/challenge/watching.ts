// The failed check that the picture is replaying in place of the learner's lab.

import { say } from "../../../panels/notice.js";
import { t } from "../../../words.js";
import { Replay } from "../../../workspace/replay/replay.ts";
import type { Player } from "../player.ts";

export class Watching {
  check = "";
  /** Null until the check's recording has arrived. */
  replay: Replay | null = null;

  constructor(private readonly player: Player) {}

  async toggle(check: string): Promise<void> {
    const { player } = this;
    const wasOpen = this.check === check;
    this.close();
    if (wasOpen) return;
    this.check = check;
    if (player.isPhone) player.dock.show("");
    await player.act("watch", { check });
    await player.waitForJob();
    const url = `/lesson/${player.run.told.lesson}/recording/${encodeURIComponent(check)}`;
    const recording = await fetch(url).then((response) => response.json()).catch(() => null);
    if (this.check !== check || this.replay) return;
    if (recording) {
      this.replay = new Replay(recording);
      player.changed();
    } else {
      this.close();
      say(t("The replay didn’t load. Test your solution again, and then watch."));
    }
  }

  close(): void {
    if (this.check) this.player.changed();
    this.replay?.close();
    this.replay = null;
    this.check = "";
  }
}
