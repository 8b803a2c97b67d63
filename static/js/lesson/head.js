// The head of a lesson: its title, and its steps as dots. A step that is done can be gone back to.

import { h } from "preact";
import { clock, t } from "../words.js";

/** Draw the title and the steps. On a phone lab time and the menu stand here too. */
export function head(page) {
  const { run, lab } = page;
  const { number, of } = run.told;
  return [
    h("a", { class: "up", href: "/", "aria-label": t("Course") }, chevron()),
    h("h1", null, run.lesson.title),
    h("span", { class: "num clock", "aria-hidden": true }, h("small", null, t("Lab time")), clock(lab.store.now())),
    h("ol", { class: "steps", "aria-label": t("Steps") }, run.lesson.steps.map((step, index) => {
      const isHere = !run.told.done && index === number - 1;
      const isVisited = run.told.visited.includes(step.id);
      const goTo = t("Go to step {n}", { n: index + 1 });
      return h("li", { class: `${isHere ? "now" : isVisited || index < number ? "done" : ""} ${step.rule?.next.length ? "part-end" : ""}`.trim(), "aria-current": isHere ? "step" : undefined },
        isVisited && !isHere
          ? h("button", { type: "button", "aria-label": goTo, title: goTo, onclick: () => page.act("back", { step: step.id }) }, h("i"))
          : h("i", { role: "img", "aria-label": t("Step {n} of {of}", { n: index + 1, of }) }));
    })),
    h("span", { class: "num at", "aria-hidden": true }, `${number} / ${of}`),
    h("button", { type: "button", class: "dots", "aria-label": t("More"), "aria-expanded": String(page.isMenuOpen), onclick: () => page.turn("isMenuOpen") },
      h("svg", { width: 20, height: 20, viewBox: "0 0 20 20", fill: "currentColor", "aria-hidden": true }, [4, 10, 16].map((x) => h("circle", { cx: x, cy: 10, r: 1.7 })))),
  ];
}

export function chevron(size = 16) {
  return h("svg", { width: size, height: size, viewBox: "0 0 16 16", fill: "none", stroke: "currentColor", "stroke-width": 1.8, "stroke-linecap": "round", "stroke-linejoin": "round", "aria-hidden": true },
    h("path", { d: "M10 3 5 8l5 5" }));
}
