// Something to do: the task, what is nearly right, and hints for who wants them.

import { h } from "preact";
import { t } from "../words.js";
import { mainButton, paragraphs, reveal } from "./parts.js";
import { chips, commandsOf } from "./chips.js";
import { isControlBelowText, underThumb } from "./control.js";
import { CoachCard } from "../pages/lesson/coach/coach-card.tsx";
import { reopenButton } from "../pages/lesson/tool-buttons.tsx";
import { hintCard, solvedCard } from "./help.js";
import { written } from "./texts.js";

/** Draw the task. Its control stands in the picture, at the thing itself; on a phone also here, under the thumb. */
export function task(page) {
  const { run } = page;
  return [
    solvedCard(page),
    paragraphs(page, run.phase.text),
    meanwhile(page),
    page.free && h("p", { class: "more" }, t("Select anything in the diagram to see what you can do with it.")),
    !run.told.retry && chips(page, commandsBelowText(page)),
    !(run.told.retry && run.told.fault) && h(CoachCard, { player: page }),
    h("div", { class: "nearly", role: "status" }, run.told.retry && retry(page)),
    h("div", { class: `thumb ${isControlBelowText(page) ? "needed" : ""}` }, underThumb(page)),
    reopenButton(page),
    hintCard(page),
  ];
}

/** Return the commands to offer. A prefilled one comes first, except on a phone, where its Run button is right below. */
function commandsBelowText({ run, dock, isLooking, isPhone }) {
  const others = commandsOf(run).filter((line) => !isLooking || line !== dock.model);
  return isLooking && dock.offered && !isPhone ? [dock.offered, ...others] : others;
}

/** While a line is at work, the words of the run that follows say what it does. */
function meanwhile({ run, dock }) {
  const [text] = (run.phase.terminal && dock.isRunning && run.step.run?.waiting) || [];
  return text && h("p", { class: "more", role: "status" }, written(text));
}

/** The goal is out of reach: the step can begin anew. */
function retry(page) {
  const text = page.run.told.fault || (!page.coach.message && t("You can’t reach the goal from here. Try the step again."));
  return [text && h("p", { class: "near", ref: reveal }, text), mainButton(t("Try again"), () => page.act("reset"))];
}
