// The parts of a lesson's recap, which its ending and the review page share. clusterlab/lessons/pages/review.py builds it.

import { h } from "preact";
import { command } from "../panels/terms.js";
import "../../css/recap.css";
import { t } from "../words.js";
import { Still } from "./still.js";
import { written } from "./texts.js";
import { mark } from "./verdict.js";

/** Draw the lesson's picture beside its rule. `before` and `after` go around the rule. */
export function summary({ rule, also, picture, values }, before, after) {
  return h("div", { class: "recap-summary" },
    h("div", { class: "recap-rule" }, before, h("blockquote", null, rule.map((text) => h("p", null, written(text, values)))),
      also.length > 0 && h("ul", null, also.map((text) => h("li", null, written(text, values)))), after),
    picture && h(Still, { picture }));
}

/** Only the challenge is scored. Predictions are guesses made before the teaching. */
export function scoreLine({ challenge }) {
  const text = { unaided: t("Challenge passed without hints"), solved: t("Challenge passed") }[challenge];
  return text && h("p", { class: "recap-score" }, h("span", null, mark("correct", true)), text);
}

/** Return the sections that a recap has something for, as pairs of a title and its content. */
export function sections({ predictions, commands, terms, links, values }) {
  const missed = predictions.filter(({ result }) => result !== "correct");
  return [
    missed.length > 0 && [t("What surprised you"), h("ol", { class: "recap-mistakes" }, missed.map((each) => mistake(each, values)))],
    commands.length > 0 && [t("Commands you used"), h("ul", { class: "recap-commands" }, commands.map((line) => h("li", null, command(line))))],
    terms.length + links.length > 0 && [t("Related terms"), [
      h("ul", { class: "recap-terms" }, terms.map((text) => h("li", null, written(text, values)))),
      links.length > 0 && h("p", { class: "recap-links" }, h("b", null, t("Official documentation")), links.map(({ title, href }) => h("a", { href, target: "_blank", rel: "noopener" }, title))),
    ]],
  ].filter(Boolean);
}

function mistake({ step, result, question, mine, right }, values) {
  const draw = (text) => written(text, values, step);
  return h("li", null,
    h("p", null, draw(question)),
    h("p", { class: "recap-answer" }, mark("correct"), h("b", null, draw(right))),
    h("p", { class: "recap-answer mine" }, mark(result, true), h("span", null, t("Your answer"), ": ", mine ? draw(mine) : t("I don’t know"))));
}
