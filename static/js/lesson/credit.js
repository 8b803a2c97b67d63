// Tells a student whether an assigned lesson counts: at its end, and after they redo a graded step.

import { Component, h } from "preact";
import { assigned, needsSolving } from "./help.js";

export class Credit extends Component {
  state = { notices: [], isFinished: false };

  async componentDidMount() {
    const response = assigned() && (await fetch(assigned().url).catch(() => null));
    if (!response?.ok) return;
    const credit = await response.json();
    assigned().steps = credit.steps;
    this.setState(credit);
  }

  render({ token }, { notices, isFinished }) {
    return isFinished && notices.map(({ counts, title, text, redo, label, href }) =>
      h("section", { class: `ending-offer credit ${counts ? "counts" : ""}`, role: "status" },
        h("div", null, h("h3", null, title), text && h("p", null, text)),
        redo && h("form", { method: "post", action: redo.url },
          h("input", { type: "hidden", name: "csrfmiddlewaretoken", value: token }),
          h("button", { class: "main", name: redo.field, value: redo.step }, redo.label)),
        h("a", { class: "ending-other", href }, label)));
  }
}

/** The number of the latest graded step that the student worked on. */
let latest = NaN;

/** Check the credit after a graded task. The notice stays through the next step, because a task may end its own. */
export function creditAfterTask({ run, isDoing }) {
  const { number, done } = run.told;
  const isSolving = isDoing && needsSolving(run);
  if (isSolving) latest = number;
  return !isSolving && !done && [latest, latest + 1].includes(number) && h(Credit, { key: "credit", token: run.token });
}
