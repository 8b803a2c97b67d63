// What a pod looks like: shape, stroke and colour, never colour alone.

import { t } from "../words.js";

const FAILING = /Error|BackOff|Failed|Evicted|OOMKilled|Invalid|Unknown/;

/**
 * Return the look of a pod.
 * @param {any} pod a row
 * @returns {"ok"|"start"|"pend"|"bad"|"gone"|"ghost"|"orphan"|"done"}
 */
export function phaseOf(pod) {
  if (pod.deleting !== null) return "gone";
  if (pod.ghost) return "ghost";
  if (pod.orphan) return "orphan";
  if (!pod.node) return "pend";
  if (pod.phase === "Succeeded") return "done";
  // One that was evicted may have ended by itself meanwhile: kubectl then prints Completed.
  if (pod.phase === "Failed" || FAILING.test(pod.status)) return "bad";
  if (pod.ready) return "ok";
  return "start";
}

/** Return what a phase is called. */
export function phaseWord(phase) {
  return {
    ok: t("Ready"),
    start: t("Starting"),
    pend: t("Pending"),
    bad: t("Failing"),
    gone: t("Terminating"),
    ghost: t("Ghost"),
    orphan: t("Unreachable"),
    done: t("Completed"),
  }[phase];
}

const USUAL = ["ok", "start", "pend", "bad", "gone", "ghost"];
const SELDOM = ["orphan", "done"];

/**
 * Return the looks that the legend explains: the usual ones. One that is seldom seen, and is now, takes
 * the place of the last that is not.
 */
export function legendOf(pods) {
  const seen = new Set(pods.map(phaseOf));
  const found = [...USUAL];
  for (const phase of SELDOM.filter((each) => seen.has(each))) {
    const free = found.findLastIndex((each) => !seen.has(each));
    if (free >= 0) found[free] = phase;
  }
  return found;
}

export const COLOUR = {
  ok: "ok",
  start: "ok",
  pend: "warn",
  bad: "bad",
  gone: "gone",
  ghost: "gone",
  orphan: "warn",
  done: "gone",
};

export const DASH = { pend: "4 3.4", gone: "2 3", ghost: "5 3", orphan: "6 2" };

/** Return the last five letters of a pod's name: the ones that are its own. */
export function ownLetters(name) {
  const tail = name.slice(name.lastIndexOf("-") + 1);
  return tail === name ? "" : tail.slice(-5);
}
