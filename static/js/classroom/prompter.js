// The strip above the lab: the speaker notes, the current question or task, and the blue button.

import { h } from "preact";
import { pressed } from "../workspace/text/prose.tsx";
import { t } from "../words.js";
import { minute, nextButton, notes, onScreen } from "./lead.js";
import { nextOf } from "./next.js";
import { ClassProgress } from "./progress.tsx";
import { isImprovised, questionPanel } from "./question-panel.js";
import { unreachable } from "./sheets.js";
import { said } from "./shown.js";

/** Draw the strip. A demo has none until there is something to do, which leaves the room to the lab. */
export function prompter(page) {
  const { state } = page.room;
  const { act } = nextOf(state, page.isPaused);
  if (act === "lab" && state.mode !== "own") return null;
  return [h("div", { class: "prompts" }, state.started && !state.demo && minute(page.room), prompts(page, act)), act !== "lab" && nextButton(page)];
}

function prompts(page, act) {
  const { state } = page.room;
  if (act === "poster" || !state.started) return setup(page);
  const question = questionPanel(page);
  if (question && isImprovised(state.question)) return question;
  if (act === "lab") {
    return [h("section", { class: "setup" }, h("h2", null, t("Students are working in their own copies")),
      said(state.task)?.map((text) => h("p", { class: "task" }, pressed(text)))),
    h(ClassProgress, { progress: state.progress })];
  }
  const [running, now, later] = notes(state, { tabindex: 0 });
  // The text at a stop is meant to be read with the class, so it goes before the notes.
  return [question, state.stop || !(question || running || now) ? onScreen(state, { tabindex: 0 }) : now, running, later];
}

function setup({ room, data }) {
  return [
    h("section", { class: "setup" },
      h("h2", null, t("Projector setup")),
      h("p", null, t("Open the projector window and drag it to the classroom screen. It follows what you do here.")),
      h("a", { class: "small", href: room.state.projector, target: "_blank", rel: "noopener" }, t("Open projector"))),
    !data.join && h("section", { class: "setup is-warning" }, h("h2", null, t("Other devices can’t connect")), unreachable(data)),
  ];
}
