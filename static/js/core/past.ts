// The moment in a lab's past that the user is viewing. The lab keeps running in the meantime.

import type { Beat } from "./beats.ts";
import type { Mark } from "./lab.ts";
import type { State } from "./rows.ts";
import { tracked } from "./signals.ts";

/** The lab can be viewed at multiples of this. */
export const RESOLUTION_MS = 100;

export interface Moment {
  at: number;
  state: State;
  page?: object;
  /** The election that a step of Why? shows. */
  beat?: Beat | null;
}

export class Past {
  /** The time that the user chose, or null for the present. */
  @tracked accessor at: number | null = null;
  /** The last moment that arrived. It stays on screen while the next one loads. */
  @tracked accessor moment: Moment | null = null;
  /** Whether `moment` is only the closest one, because a lab can't replay what came before an update. */
  @tracked accessor isNearest = false;
  /** Whether the past is playing forward. */
  @tracked accessor isPlaying = false;
  /** The event that the user last stepped to. */
  @tracked accessor stepped: { at: number; marks: Mark[] } | null = null;
  /** What the browser panel has loaded. A moment's `page` is what that showed at the time. */
  navigation: object | null = null;
  #wanted: number | null = null;
  @tracked accessor #isLoading = false;

  constructor(private readonly fetchMoment: (at: number, navigation: object | null) => Promise<Moment>) {}

  /** The time to display: the one on screen, or the one that's about to be. */
  get place(): number | null {
    return this.isNearest ? this.moment!.at : this.at;
  }

  /** Whether the moment that the user chose isn't on screen yet. */
  get isLoading(): boolean {
    return this.#isLoading && this.at !== null;
  }

  /** The event on screen, or null. */
  get event(): Past["stepped"] {
    return this.stepped?.at === this.at && !this.isNearest ? this.stepped : null;
  }

  /** View a time. While a moment is loading, only the latest choice is remembered. */
  look(at: number): Promise<void> {
    this.#wanted = Math.round(at / RESOLUTION_MS) * RESOLUTION_MS;
    this.isNearest = false;
    this.at = this.#wanted;
    return this.#load();
  }

  /** Show a moment that the page already has. */
  show(moment: Moment): void {
    this.isNearest = this.isPlaying = false;
    this.#wanted = null;
    this.moment = moment;
    this.at = moment.at;
  }

  /** Return to the present. */
  leave(): void {
    this.isNearest = false;
    this.isPlaying = false;
    this.at = this.moment = this.#wanted = null;
  }

  async #load(): Promise<void> {
    const at = this.#wanted;
    if (this.#isLoading || at === null) return;
    this.#wanted = null;
    this.#isLoading = true;
    try {
      const moment = await this.fetchMoment(at, this.navigation);
      if (this.at === at || this.#wanted !== null) this.moment = moment;
      this.isNearest = this.at === at && moment.at !== at;
    } catch (error) {
      if (this.#wanted === null) {
        this.leave();
        throw error;
      }
    } finally {
      this.#isLoading = false;
    }
    await this.#load();
  }
}
