// The current question on the console: its vote count, its votes, and its outcome. Both tabs show it.

import { h } from "preact";
import { pressed } from "../workspace/text/prose.tsx";
import { number, t } from "../words.js";
import { isRevealed } from "./audience.js";
import { answered } from "./board.js";
import { nextOf } from "./next.js";
import { answersOf, said, signOf } from "./shown.js";

/** Return whether a question was asked on the spot, rather than by the cue sheet. */
export const isImprovised = (question) => Boolean(question?.key.startsWith("own-"));

/** Draw the current question, or return null if it needs nothing from the instructor. */
export function questionPanel(page) {
  const { question, recalled } = page.room.state;
  if (!question || recalled) return null;
  if (question.stage === "asking") return voting(page, question);
  if (!isRevealed(question)) return votes(page, question);
  return isImprovised(question) ? outcome(page, question) : null;
}

const button = (text, onclick) => h("button", { type: "button", class: "small", key: text, onclick }, text);

function voting({ room }, question) {
  const share = Math.min(1, question.answered / Math.max(1, question.of));
  return h("section", { class: "question-panel open-question", key: "question" },
    h("h2", null, pressed(said(question.text).at(-1))),
    room.state.rehearsal ? h("p", null, t("No one votes in a rehearsal. Close the question to move on.")) : [
      h("p", { class: "tally" }, answered(question)),
      h("div", { class: "bar", "aria-hidden": true }, h("u", { style: `width:${share * 100}%` })),
    ],
    h("p", { class: "offered" }, said(question.answers).map(([letter, text]) => h("span", null, h("b", null, signOf(letter)), "\u00a0", pressed(text), " "))),
    h("p", { class: "choices-row" }, button(t("Cancel question"), () => room.act("withdraw"))));
}

function votes({ room }, question) {
  const { right, next } = room.state;
  return h("section", { class: "question-panel spread", key: "question" },
    h("h2", null, question.round > 1 ? t("Second vote (only you see this)") : t("First vote (only you see this)")),
    h("ol", null, answersOf(question).map(({ letter, text, count, share }) => h("li", { class: letter === right ? "so" : "" },
      h("i", null, signOf(letter)), h("span", null, pressed(text)), h("div", { "aria-hidden": true }, h("u", { style: `width:${share * 100}%` })), h("b", { class: "num" }, number(count ?? 0))))),
    next.do === "talk" && [
      h("p", { class: "advice" }, t("Between 35% and 70% got it right, so this is a good time to discuss.")),
      h("p", { class: "choices-row" }, button(t("Skip discussion and show answers"), () => room.act("show"))),
    ]);
}

/** No condition decides an improvised question, so the instructor picks the answer that came true. */
function outcome({ room, isPaused }, question) {
  const { act } = nextOf(room.state, isPaused);
  return h("section", { class: "question-panel outcome", key: "question" },
    h("h2", null, t("What happened?"), " ", h("small", null, t("Choose the answer to mark as correct."))),
    h("p", { class: "outcomes" }, answersOf(question).filter(({ letter }) => letter !== "?").map(({ letter, text }) =>
      h("button", { type: "button", class: "small", "aria-pressed": String(question.came === letter), onclick: () => room.act("decide", { choice: letter }) }, h("b", null, signOf(letter)), " ", h("span", null, pressed(text))))),
    h("p", { class: "choices-row" },
      // Run the lab disappears when it's clicked, so it comes last and nothing takes its place.
      act !== "dismiss" && button(question.came ? t("Dismiss question") : t("Dismiss without scoring"), () => room.act("dismiss")),
      isPaused && act !== "run" && button(t("Run the lab"), () => room.act("run", { on: true }))));
}
