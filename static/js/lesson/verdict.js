// Tells learners whether their answers were right. clusterlab/lessons/runs/verdicts.py decides what to show, and when.

import { h } from "preact";
import { t } from "../words.js";
import { splitAt } from "./sentences.js";
import { written } from "./texts.js";
import { withoutTerms } from "./underlines.js";

const SHORT_QUESTION_WORDS = 4;
const SHAPES = {
  correct: "M5.5 10.3l3 3 6-6.6",
  wrong: "M6.7 6.7l6.6 6.6m0-6.6l-6.6 6.6",
  unsure: "M7.6 8a2.4 2.4 0 1 1 3.6 2.1c-.8.4-1.2.9-1.2 1.6M10 14.4v.1",
  untested: "M6 10h8",
};

function label(result) {
  return { correct: t("Correct"), wrong: t("Not quite"), unsure: t("I don’t know"), untested: t("Not tested in your run") }[result];
}

/** Draw a result as a symbol. Next to a title that says the same, it's `isDecorative`. */
export function mark(result, isDecorative = false) {
  return h("svg", { class: `result-mark ${result}`, viewBox: "0 0 20 20", ...(isDecorative ? { "aria-hidden": true } : { role: "img", "aria-label": label(result) }) },
    h("circle", { cx: 10, cy: 10, r: 10 }), h("path", { d: SHAPES[result] }));
}

export function verdictCard(result, title, ...content) {
  return h("div", { class: `verdict-card ${result}`, role: "alert" }, h("b", { class: "verdict-title" }, mark(result, true), title), withoutTerms(content));
}

/** Draw the verdicts that are due. Above a prediction's verdict, an observation only states the outcome, so that there's one result to read. */
export function verdicts({ verdicts: all, values, step, phase }) {
  const hasPrediction = phase !== "debrief" && all.some((each) => each.phase !== "see");
  return all.map((each) => {
    const isEarlier = all.length > 1 || each.step !== step;
    // The scorecard has a row for each prediction.
    if (each.phase !== "see") return phase !== "debrief" && verdict(each, values, isEarlier);
    if (hasPrediction && each.mine) return h("p", { class: "verdict-line" }, mark("correct"), h("span", null, t("That’s what happened:"), " ", withoutTerms(written(each.mine))));
    return isEarlier || phase !== "after" ? confirmation(each, phase === "predict") : verdict(each);
  });
}

function confirmation({ mine }, isAboveQuestion) {
  return h("p", { class: "verdict-line", role: "status" }, mark("correct", true),
    h("span", null, h("b", null, isAboveQuestion ? t("Your last answer was right") : t("Correct")), mine && [": ", withoutTerms(written(mine))]));
}

function titleOf({ phase, result }, isEarlier) {
  if (result === "untested") return t("Your run went differently");
  if (isEarlier) return { correct: t("Your earlier prediction: Correct"), wrong: t("Your earlier prediction: Not quite"), unsure: t("Back to the earlier question") }[result];
  if (result === "unsure") return phase === "predict" ? t("Here’s what happened") : t("Here’s the answer");
  return label(result);
}

/** Draw a verdict's box. If the learner has done something else since answering, it `isEarlier` and repeats the question. */
export function verdict({ step, phase, result, question, mine, right, said }, values = {}, isEarlier = false) {
  const draw = (text) => written(text, values, step);
  const title = titleOf({ phase, result }, isEarlier);
  const yours = [
    isEarlier && h("p", { class: "verdict-question" }, draw(questionOf(question))),
    mine && h("span", { class: "verdict-mine" }, phase === "predict" ? t("You predicted") : t("Your answer"), ": ", draw(mine)),
  ];
  if (result === "untested") return verdictCard(result, title, yours, h("p", null, t("That’s fine. This prediction doesn’t count.")));
  const showsAnswer = result === "unsure" || (result === "wrong" && !said);
  return verdictCard(result, title, yours,
    showsAnswer && h("p", null, t("Correct answer"), ": ", h("strong", null, draw(right))),
    said && h("p", null, draw(said)));
}

/** Return the question at the end of a paragraph. A short one, such as "What happens?", keeps the sentence before it. */
export function questionOf(text) {
  const [setup, question] = splitAt(text, "last");
  const words = question.map(([, piece]) => piece).join("").split(" ");
  return setup.length && words.length <= SHORT_QUESTION_WORDS ? [...splitAt(setup, "last")[1], ["text", " "], ...question] : question;
}
