// A question with its answers: nothing goes on before one is chosen, and "I don't know" is one.

import { h } from "preact";
import { t } from "../words.js";
import { reopenButton } from "../pages/lesson/tool-buttons.tsx";
import { evidence } from "./evidence.js";
import { goOn, mainButton, paragraphs } from "./parts.js";
import { UNKNOWN, isShort } from "./sentences.js";
import { written } from "./texts.js";
import { withoutTerms } from "./underlines.js";
import { verdict, verdictCard } from "./verdict.js";

/** Answers so short stand side by side where the column is wide and low. */
const SHORT = 14;

/** Draw the question of this place. */
export function question(page) {
  const { run, chosen } = page;
  const { told } = run;
  const asked = told.phase === "recall" && told.recall ? told.recall : run.phase;
  const kicker = told.phase === "recall" && h("p", { class: "kicker" }, asked.context ? t("Try this question again")
    : asked.from?.skipped ? t("A warm-up question") : t("A quick review"));
  if (asked.verdict) return [kicker, verdict(asked.verdict), paragraphs(page, asked.after, "first", asked), goOn(page, run.lesson.source === "incident" || told.number > 1 ? undefined : t("Start the lesson"))];
  const answers = [...asked.answers, [UNKNOWN, [["text", t("I don’t know")]]]];
  const areShort = asked.answers.every(([, text]) => text.reduce((sum, [, said]) => sum + said.length, 0) <= SHORT);
  return [
    kicker,
    asked.context?.length > 0 && background(page, asked),
    told.wrong ? again(page) : paragraphs(page, asked.text, "last", asked),
    told.wrong && told.phase === "see" && evidence(page),
    reopenButton(page),
    h("div", { class: `answers ${areShort ? "short" : ""}`, role: "radiogroup", "aria-label": t("Answers") },
      answers.map(([letter, text]) => answer(page, letter, text, chosen === letter))),
    decide(page),
  ];
}

/** The text that introduced a missed prediction. It starts closed on a phone, and if the question is long enough to set the scene. */
function background(page, { context, text: [first], values, step }) {
  return h("details", { class: "background", open: !page.isPhone && isShort(first) },
    h("summary", null, t("Background")), context.map((text) => h("p", null, withoutTerms(written(text, values, step)))));
}

/** After a wrong observation, say where to look and ask again. */
function again(page) {
  const { phase, told, place } = page.run;
  const isUnsure = told.answers[place].choice === UNKNOWN;
  const advice = phase.wrong?.length ? phase.wrong.map((text) => written(text, told.values, told.step)) : t("Take another look.");
  return [
    verdictCard(isUnsure ? "unsure" : "wrong", isUnsure ? t("No problem") : t("Not quite"), h("p", null, advice)),
    paragraphs(page, phase.text, "last"),
  ];
}

function answer(page, letter, text, isChosen) {
  const { told, place } = page.run;
  const isRejected = told.wrong && letter !== UNKNOWN && told.answers[place].choice === letter;
  return h("label", { class: `answer ${letter === UNKNOWN ? "unknown" : ""} ${isRejected ? "rejected" : ""} ${isChosen ? "on" : ""}` },
    h("input", { type: "radio", name: "answer", value: letter, checked: isChosen, onchange: () => page.choose(letter) }),
    h("kbd", { "aria-hidden": true }, letter === UNKNOWN ? letter : letter.toUpperCase()),
    // Pressing an answer chooses it, so its terms couldn't show their definitions.
    h("span", null, withoutTerms(written(text))));
}

/** A prediction is given with how sure one is: one button with two halves, so that it takes no press more. */
function decide(page) {
  const { chosen, run } = page;
  if (run.told.answered) return goOn(page);
  if (!chosen) return h("button", { type: "button", class: "main off", "aria-disabled": "true" }, t("Choose an answer"));
  const give = (sure) => () => page.act("answer", { choice: chosen, sure });
  if (run.told.phase !== "predict" || chosen === UNKNOWN) return mainButton(run.told.phase === "predict" ? t("Continue") : t("Submit"), give(null));
  return h("div", { class: "main two", role: "group", "aria-label": t("How sure are you?") },
    h("button", { type: "button", onclick: give(true) }, t("I’m sure")),
    h("button", { type: "button", onclick: give(false) }, t("Just guessing")));
}
