// The ways out of a task or a wait: hints, Reset step and Skip.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
import { t } from "../words.js";
import { reveal } from "./parts.js";
import { pressed, written } from "./texts.js";

/** How long the lesson gets to solve or skip something before the learner can try again. */
const PATIENCE_MS = 10_000;

const isActive = ({ told }) => ["do", "run"].includes(told.phase) && !told.done && !told.waits;

export const assigned = () => document.getElementById("assigned")?.dataset;

/** Return whether this is a graded step that the student hasn't solved alone yet. */
export const needsSolving = (run) => assigned()?.steps.split(" ").includes(run.told.step);

/** Draw the row of buttons that stays in view during every task and wait. */
export function helpBar(page) {
  const { run, dock } = page;
  // On a phone, this row would be where Continue usually is.
  if (!isActive(run) || (page.isPhone && run.told.stop && run.told.stop !== "late")) return null;
  // The second tap of a double tap on Continue can land on this row.
  const button = (label, act, props) => h("button", { type: "button", class: "quiet", onclick: (event) => event.detail > 1 || act(), ...props }, label);
  const isBusy = run.told.skipping && isRecent(page);
  return [
    page.isDoing && needsSolving(run) && h("p", { class: "credit-warning" }, assigned().warning),
    button(t("Hint"), () => page.showHint(page.hint ? 0 : Math.max(1, hintsSeen(run))), { class: "hint-button", "aria-expanded": String(page.hint > 0) }),
    page.free && button(t("Terminal"), () => dock.toggleTerminal(), { "aria-pressed": String(dock.shown === "terminal") }),
    page.mayChange && !page.controls.all.length && button(t("Undo"), () => page.act("undo")),
    button(t("Reset step"), () => page.act("reset"), { class: "quiet reset" }),
    button(isBusy ? t("Skipping…") : page.isSkipArmed ? t("Really skip?") : t("Skip"), () => isBusy || confirmSkip(page), { "aria-disabled": isBusy ? "true" : undefined }),
  ];
}

/** Return the number of the hint to show when the learner returns to a task. The last hint has been used up. */
export const hintsSeen = (run) => Math.min(run.told.hints[run.place] ?? 0, 2);

const isRecent = (page) => isWithin(page.helpedAt, PATIENCE_MS);

/** On a phone, Skip appears where Continue just was, so skipping a task takes two taps. */
function confirmSkip(page) {
  page.isSkipArmed = page.isPhone && page.isDoing && !page.isSkipArmed;
  if (page.isSkipArmed) page.changed();
  else skip(page);
}

/** Do the task for the learner, or hurry through the wait. */
function skip(page) {
  const { run, dock } = page;
  page.helpedAt = performance.now();
  page.isGivingUp = true;
  if (run.told.solved) page.act("pass");
  // The next question may be about the command's output, so it runs in the terminal.
  else if (page.isLooking && !dock.isRunning) dock.run(dock.model);
  else page.act("skip");
}

function doIt(page) {
  const { run } = page;
  if (!page.isDoing || page.isLooking) {
    skip(page);
    return;
  }
  page.helpedAt = performance.now();
  page.act("hint", { n: run.phase.hints.length });
}

/** Draw the hint that's open. Each hint offers the next, and the last one solves the task. */
export function hintCard(page) {
  const { run, hint } = page;
  if (!hint) return null;
  const all = run.phase.hints ?? [];
  if (!all.length) return card(t("Hint"), h("p", null, generalHint(page)));
  const title = t("Hint {n} of {of}", { n: hint, of: all.length });
  if (hint < all.length) {
    return card(title, [
      h("p", null, written(all[hint - 1], run.told.values, run.told.step)),
      page.hasSwitch && !page.apps && h("p", null, t("The Apps view now explains any problems that it finds.")),
    ], h("button", { type: "button", class: "next-hint", onclick: () => page.showHint(hint + 1) }, t("Next hint")));
  }
  const isBusy = (run.told.solving || run.told.skipping || run.asking > 0) && isRecent(page);
  return card(title, h("button", { type: "button", class: "less doit", "aria-disabled": isBusy ? "true" : undefined, onclick: () => isBusy || doIt(page) },
    h("span", null, isBusy ? t("Working on it…") : pressed(all.at(-1)))));
}

function generalHint({ run, isDoing }) {
  if (isDoing) return t("The command is already typed for you. Press Run, and then read its output.");
  if (run.told.dead_end) return t("The lab didn’t get to where this step expects it. Reset the step to try again.");
  if (run.told.stop) return t("The lab is paused so that you can look at the diagram. Continue when you’re ready.");
  if (run.phase.asks && !run.told.asked) return t("Press the button above to start, and then watch the diagram.");
  return t("There’s nothing to do here but watch. To get to the result faster, press Skip.");
}

const card = (title, content, next) => h("div", { class: "clue", key: title, ref: reveal },
  h("div", { role: "status" }, h("b", null, title), content), next);

/** After going back, offer the way past a task or a wait that the learner has already completed, unless they chose to redo it. */
export function solvedCard(page) {
  const { told } = page.run;
  return told.solved && !told.stop && !needsSolving(page.run) && page.resetStep !== told.step && h("div", { class: "solved" },
    h("span", null, t("You’ve already done this step.")),
    h("button", { type: "button", class: "less", onclick: () => page.act("pass") }, t("Continue")));
}
