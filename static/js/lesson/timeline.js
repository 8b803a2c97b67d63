// The outages and events on a lesson's timeline. Going back forks the lab, and a fork doesn't know its parent's
// history, so the page carries it over.

import { failures } from "../state/history.js";
import { storage } from "../storage.js";

const keyOf = (lab) => `clusterlab.timeline.${lab}`;

/**
 * Return a timeline up to an instant.
 * @param {{outages: [number, number][], marks: {at: number}[]}} timeline
 */
const cutAt = ({ outages, marks }, end) => ({
  outages: outages.filter(([from]) => from < end).map(([from, until]) => [from, Math.min(until, end)]),
  marks: marks.filter(({ at }) => at <= end),
});

export class Timeline {
  /** @param {{lab: {id: string}, fork: {of: string, at: number} | null}} told the run's state */
  constructor({ lab, fork }, store) {
    const parent = fork && JSON.parse(storage.getItem(keyOf(fork.of)));
    Object.assign(this, { id: lab.id, store, inherited: parent ? cutAt(parent, fork.at) : { outages: [], marks: [] } });
  }

  read() {
    const { store: { history }, inherited } = this;
    const marks = history.marks.filter(({ level }) => level !== "info");
    return {
      outages: [...inherited.outages, ...failures(history.samples, this.store.liveNow())],
      marks: [...inherited.marks.filter(({ id }) => !history.seen.has(id)), ...marks].sort((a, b) => a.at - b.at),
    };
  }

  /** Keep the timeline for the forks of this lab. */
  save() {
    if (this.store.loaded) storage.setItem(keyOf(this.id), JSON.stringify(this.read()));
  }
}
