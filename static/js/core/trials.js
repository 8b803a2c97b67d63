// What this reader said before each experiment, and what came of it: both outlive a reload of the page.

import { invalidate } from "./draw.ts";

export class Trials {
  /** @param {string} lab @param {Pick<Storage, "getItem"|"setItem">} storage */
  constructor(lab, storage) {
    this.place = `clusterlab.trials.${lab}`;
    this.storage = storage;
    /** @type {Object<string, {choice: string, at?: number, came?: {answer: string}}>} */
    this.kept = JSON.parse(storage.getItem(this.place) ?? "{}");
  }

  /** Return what is known of an experiment: the choice, when it ran, and what came of it. */
  of(key) {
    return this.kept[key] ?? { choice: "" };
  }

  /** Choose an answer; while one runs it stays as it is. */
  choose(key, choice) {
    if (!this.isRunning(key)) this.keep(key, { choice });
  }

  /** Remember at which lab instant it was begun. */
  begin(key, at) {
    this.keep(key, { choice: this.of(key).choice, at });
  }

  isRunning(key) {
    const { at, came } = this.of(key);
    return at !== undefined && !came;
  }

  /** Take in what the lab shows, once there is an answer: what happens later changes it no more. */
  follow(key, look) {
    const trial = this.of(key);
    const came = this.isRunning(key) ? look(trial.at) : null;
    if (came) this.keep(key, { ...trial, came });
  }

  keep(key, trial) {
    this.kept[key] = trial;
    invalidate();
    this.storage.setItem(this.place, JSON.stringify(this.kept));
  }
}
