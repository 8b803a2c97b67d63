// What the screens of a class show of its state. Pure: the state in, words and answers out.

import { UNKNOWN } from "../workspace/text/sentences.ts";
import { because, language, t } from "../words.js";

/** Return words in the reader's language, or in the one in which they were written. */
export const said = (words) => words?.[language] ?? Object.values(words ?? {})[0];

/** Where a tab keeps that the class has sent its learner on by themselves. */
export const LED = "clusterlab.led";

/** Return why something was not done: in the lab's own words, or by its reason. */
export const whyNot = ({ reason, text }) => text || because(reason);

const has = (words) => (said(words)?.length ?? 0) > 0;

/**
 * Return what stands beside the picture: one thing at a time. An overlay needs the text's room.
 * @returns {"door" | "stop" | "question" | "words" | "own" | "lab"}
 */
export function shownOf(state, overlay = null) {
  if (!state.started) return "door";
  if (has(state.stop)) return "stop";
  if (state.question) return "question";
  if (overlay) return "lab";
  if (state.mode === "own") return "own";
  return has(state.cue.show) ? "words" : "lab";
}

/**
 * Return the answers to a question, each with how many gave it once that may be known.
 * The whole width of a bar is the whole class.
 */
export function answersOf({ answers, spread, of, came, stage }) {
  const isDecided = stage === "decided" && Boolean(came);
  return [...said(answers), [UNKNOWN, [["text", t("I don’t know")]]]].map(([letter, text]) => ({
    letter,
    text,
    count: spread ? (spread[letter] ?? 0) : null,
    share: Math.min(1, (spread?.[letter] ?? 0) / Math.max(1, of)),
    look: isDecided ? (letter === came ? "so" : "not") : "",
  }));
}

/** Return a letter as all screens write it. */
export const signOf = (letter) => letter.toUpperCase();

/** Return who the instructor is needed by, in the order in which they should be gone to. */
export function byNeed(rows) {
  const rank = { hand: 0, failed: 1, stuck: 2, offline: 3 };
  const since = (row) => row.hand ?? row.since ?? row.left ?? 0;
  return rows.filter((row) => row.need).sort((a, b) => rank[a.need] - rank[b.need] || since(a) - since(b));
}

/**
 * Return rows in the order in which they stood before, new ones last: nobody moves away under a pointer.
 * @param {any[]} rows
 * @param {number[]} before ids
 */
export function steady(rows, before) {
  const place = new Map(before.map((id, index) => [id, index]));
  return [...rows].sort((a, b) => (place.get(a.id) ?? Infinity) - (place.get(b.id) ?? Infinity) || 0);
}

/** Return the milliseconds within which a class changes its page: the server answers one after the other. */
export const spread = (people) => people * 15;

/** Return a code as it is read aloud: three and three. */
export const spaced = (code) => `${code.slice(0, 3)} ${code.slice(3)}`;

/** Return an address as people type it. */
export const typed = (address) => address.replace(/^https?:\/\//, "");
