// A screen's view of the shared lab. It follows the class from one lab to the next.

import { computed, effect, untracked } from "@preact/signals";
import { Lab } from "../core/lab-client.ts";
import type { Store } from "../core/lab.ts";
import { tracked } from "../core/signals.ts";
import type { PictureActions } from "../views/stage/view.ts";
import { t } from "../words.js";
import { CueOutput } from "./cue-output.ts";
import { type Screen, screenOf } from "./model/screen.ts";
import type { Room } from "./room.ts";

/** The instructor's own connection to the lab, and what its picture's buttons do. */
export interface Controls {
  lab: Lab;
  actions: PictureActions;
}

export class Viewer {
  @tracked accessor lab: Lab | null = null;
  readonly #cueOutput = new CueOutput(() => this.delayMs());

  constructor(
    readonly room: Room,
    readonly isProjected: boolean,
    readonly controls?: Controls,
  ) {
    const address = computed(() => room.state.lab?.ws);
    effect(() => {
      // The last scene's lab would contradict the new cue.
      if (controls) return void (this.lab = controls.lab.isMoving ? null : controls.lab);
      const ws = address.value;
      // The class's state says where the lab has moved to.
      const lab = (this.lab = ws ? untracked(() => new Lab(ws, { role: "viewer", moved() {} })) : null);
      return () => lab?.leave();
    });
    effect(() => this.#cueOutput.follow(room.state, this.lab, room.mirror));
  }

  /** Null until the lab has loaded. */
  get store(): Store | null {
    return this.lab?.store.loaded ? this.lab.store : null;
  }

  get screen(): Screen {
    return screenOf(this.room.state, this.room.mirror, this.#cueOutput.command);
  }

  /** Why the screen may be out of date, or "". */
  get problem(): string {
    if (this.room.connection === "lost" || this.store?.connection === "lost")
      return t("Connection lost. Reconnecting…");
    return this.store?.isUnheard ? t("ClusterLab’s server isn’t responding. Your accepted changes are saved.") : "";
  }

  /** Return how long to wait before a request that every screen sends. The projector goes first. */
  delayMs(): number {
    return this.isProjected ? 0 : this.room.staggerMs();
  }
}
