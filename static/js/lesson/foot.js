// The lesson's navigation: back, forward to the furthest step, and out to free play.

import { h } from "preact";
import { t } from "../words.js";
import { chevron } from "./head.js";

/** Draw the buttons that lead somewhere. */
export function foot(page) {
  const { lesson, told: { back, forward } } = page.run;
  return [
    back && h("button", { type: "button", class: "quiet back", onclick: () => page.act("back", back) }, chevron(), t("Back")),
    forward && h("button", { type: "button", class: "quiet forward", onclick: () => page.act("back", forward) },
      t("Go to step {n}", { n: lesson.steps.findIndex(({ id }) => id === forward.step) + 1 }), chevron()),
    h("button", { type: "button", class: "quiet free", onclick: () => page.play() }, t("Free play")),
  ];
}
