// The words beside the picture: one thing at a time, and one button.

import { h } from "preact";
import { many, t } from "../words.js";
import { ChallengeText } from "../pages/lesson/challenge/challenge.tsx";
import { CoachCard } from "../pages/lesson/coach/coach-card.tsx";
import { reopenButton } from "../pages/lesson/tool-buttons.tsx";
import { creditAfterTask } from "./credit.js";
import { debrief } from "./debrief.js";
import { ending } from "./ending.js";
import { assigned } from "./help.js";
import { goOn, paragraphs, sentence } from "./parts.js";
import { question } from "./question.js";
import { StageStill } from "./still.js";
import { task } from "./task.js";
import { written } from "./texts.js";
import { firstUsesOnly } from "./underlines.js";
import { verdicts } from "./verdict.js";
import { waiting } from "./waiting.js";

/** Draw what the learner's place in the lesson says. It fades in anew with each place. */
export function column(page) {
  const { run } = page;
  const draw = run.told.done ? ending : run.told.waits ? ahead : PHASES[run.told.phase];
  return [
    assigned() && creditAfterTask(page),
    h("div", { class: `phase ${run.told.phase}`, key: page.moment },
      !run.told.done && [verdicts(run.told), resetNote(run)], firstUsesOnly(draw(page))),
    reviewPicture(page),
  ];
}

/** A step that rewinds the lab says so, because the learner's changes disappear. A summary only needs its picture back. */
function resetNote({ step, told: { phase } }) {
  return step.resets === phase && !["debrief", "rule"].includes(phase) && h("p", { class: "kicker" }, "↺ ", t("The lab was rewound for this step."));
}

const PHASES = {
  say: spoken, recall: question, predict: question, do: task, run: waiting, see: question,
  after: spoken, challenge: (player) => h(ChallengeText, { player }), debrief, rule, simplified,
};

/** Who is as far as their class waits for it, and may repair something meanwhile. */
function ahead() {
  return [
    sentence(t("You’ve caught up with the class.")),
    h("p", { class: "more" }, t("The class will continue together from here. While you wait, there’s a broken cluster to fix.")),
    h("a", { class: "main", href: "/incident" }, t("Investigate")),
  ];
}

function spoken(page) {
  const { told, phase } = page.run;
  return [told.phase === "after" && told.differed ? usualOutcome(page) : paragraphs(page, phase.text), page.isExperimenting ? h(CoachCard, { player: page }) : reopenButton(page), goOn(page)];
}

/** The explanation describes a run that the learner didn't have, so it's folded away. */
function usualOutcome(page) {
  const { told, phase } = page.run;
  return [
    sentence(t("Try this step again to see what usually happens.")),
    h("details", { class: "more" }, h("summary", null, t("Read about the usual result")), phase.text.map((text) => h("p", null, written(text, told.values, told.step)))),
    h("button", { type: "button", class: "offer", onclick: () => page.act("back", { step: told.step }) }, t("Try again")),
  ];
}

/** The lesson's rule, with its terms. In a lesson with two parts, it ends the first one, and the terms wait for the ending. */
function rule(page) {
  const { phase, told } = page.run;
  const stepsLeft = told.of - told.number;
  const quote = h("blockquote", { class: "quote sentence", tabindex: -1 }, phase.text.map((text) => h("p", null, written(text))));
  const section = (title, content) => h("section", { class: "lookup" }, h("h3", null, title), content);
  if (phase.next.length) {
    return [
      h("h2", { class: "kicker" }, t("The rule from part 1")), quote,
      section(t("Next, in part 2"), h("p", null, written(phase.next[0]), " ", t("Your progress is saved if you’d like a break."))),
      goOn(page, t("Start part 2")),
    ];
  }
  return [
    h("h2", { class: "kicker" }, t("The rule")), quote,
    phase.terms.length > 0 && section(t("Related terms"), h("ul", null, phase.terms.map((text) => h("li", null, written(text))))),
    goOn(page, stepsLeft ? many("Continue ({n} more step)", "Continue ({n} more steps)", stepsLeft) : undefined),
  ];
}

function simplified(page) {
  return [
    sentence(t("What this lab simplifies")),
    h("ul", { class: "simpler" }, page.run.phase.text.map((each) => h("li", null, written(each)))),
    goOn(page),
  ];
}

function reviewPicture(page) {
  const { picture, from } = page.run.told.recall ?? {};
  return picture && h(StageStill, { key: picture.url, picture, from });
}
