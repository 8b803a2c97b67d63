// Describes what the class sees right now, for the console's toolbar. Pure.

import { t } from "../words.js";
import { shownOf } from "./shown.js";

const PANELS = {
  terminal: () => ({ name: t("your terminal"), hide: t("Hide terminal") }),
  editor: () => ({ name: t("your YAML"), hide: t("Hide YAML") }),
  browser: () => ({ name: t("the app"), hide: t("Hide app") }),
};

/**
 * Return what is on the class's screens, and the label of the button that hides the instructor's panel, if one is shown.
 * @returns {{text: string, hide: string}}
 */
export function describeScreens(state, mirror) {
  if (state.poster) return { text: t("The join code"), hide: "" };
  const view = (mirror?.view || state.picture.view) === "apps" ? t("Apps view") : t("Nodes view");
  const panel = PANELS[mirror?.panel]?.();
  return { text: [view, panel?.name ?? cuePanel(state.cue), sidebar(state)].filter(Boolean).join(" + "), hide: panel?.hide ?? "" };
}

function cuePanel({ display, url, terminal }) {
  if (display) return display.name || t("a command");
  if (url) return t("the app");
  return terminal ? t("a command") : "";
}

function sidebar(state) {
  const shown = shownOf(state);
  if (shown === "question") return isRevealed(state.question) ? t("the answers") : t("the question");
  if (shown === "own") return t("the task");
  return shown === "lab" ? "" : t("the cue’s text");
}

/** Return whether the class can see a question's votes. */
export const isRevealed = (question) => question?.stage === "shown" || question?.stage === "decided";
