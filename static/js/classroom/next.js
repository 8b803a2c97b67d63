// The one blue button of the instructor: what it does next, in a word, and what will happen then. Pure.

import { number, t } from "../words.js";
import { said } from "./shown.js";

/**
 * @typedef {object} Next
 * @property {string} when above it, small
 * @property {any} about a text of the class, or a sentence
 * @property {string} label of the button; empty while there is nothing to press
 * @property {string} act
 */

/** @returns {Next} */
export function nextOf(state) {
  const { next, question: asked } = state;
  return { act: next.do === "end" ? "end" : "next", ...(STEPS[next.do] ?? CUES[next.kind])(next, asked) };
}

const STEPS = {
  start: () => ({ when: t("Next"), about: t("Start when everyone’s here. Latecomers can still join."), label: t("Start class") }),
  "go-on": () => ({ when: t("The lab paused automatically"), about: t("Read the screen with the class, then continue."), label: t("Continue") }),
  close: (_, { answered, of }) => ({ when: t("{n} of {of} answered", { n: number(answered), of: number(of) }), about: t("Close the question. Only you will see the answers."), label: t("Close question") }),
  talk: () => ({ when: t("Next: discuss for two minutes, then vote again"), about: t("Ask neighbors who disagree to convince each other."), label: t("Discuss and revote") }),
  show: () => ({ when: t("Next"), about: t("Show everyone how the class answered."), label: t("Show answers") }),
  "ask-again": () => ({ when: t("Students are discussing"), about: t("Give them two minutes, then ask the same question again."), label: t("Ask again") }),
  wait: () => ({ when: t("The lab is running"), about: t("It pauses automatically when there’s something to see."), label: "" }),
  end: () => ({ when: t("That was the last cue"), about: t("End the class. Students keep their labs."), label: t("End class") }),
};

const CUES = {
  ask: (next) => ({ when: t("Next: ask the class"), about: firstOf(next), label: t("Ask") }),
  run: (next) => ({ when: t("Next: run the lab"), about: firstOf(next), label: t("Run it") }),
  recall: (next) => ({ when: t("Next: review earlier answers"), about: firstOf(next), label: t("Show again") }),
  own: (next) => ({ when: t("Next: self-paced work"), about: firstOf(next), label: t("Start self-paced work") }),
  say: (next) => ({ when: t("Next"), about: firstOf(next), label: t("Continue") }),
  act: (next) => ({
    when: next.lines.length ? t("Next, in the shared lab: {line}", { line: next.lines[0] }) : t("Next"),
    about: firstOf(next),
    label: next.lines[0]?.startsWith("power-off ") ? t("Power off") : t("Continue"),
  }),
};

/** Return the first paragraph of what a cue is about. */
export const firstOf = ({ about }) => said(about)?.[0] ?? [];

const KINDS = { own: () => t("Self-paced"), run: () => t("Run the lab") };

/** Return what a cue of the list is about; one without words says what happens. */
export const briefOf = (cue) => (firstOf(cue).length ? firstOf(cue) : [["text", KINDS[cue.kind]?.() ?? cue.lines[0] ?? ""]]);
