// The dialog that asks before a task is reset or an attempt is submitted.

import { h } from "preact";
import { t } from "../words.js";
import { actionButton } from "./feedback.js";

function taskLinks(attempt, heading, tasks) {
  return tasks.length > 0 && [
    h("h3", null, heading),
    h("div", { class: "task-numbers" }, tasks.map(({ number, is_flagged: isFlagged }) =>
      h("a", { href: attempt.taskUrl(number), class: isFlagged ? "flagged" : null, "aria-label": t("Task {number}", { number }) }, number))),
  ];
}

function question(attempt, action) {
  const { mode, tasks, number, withheld, attempts_note: attemptsNote } = attempt.state;
  if (action === "reset") {
    return { title: t("Reset this task?"), label: t("Reset"), text: t("The cluster goes back to how it was when the task started. You’ll lose your changes and files in this task.") };
  }
  if (withheld || attemptsNote || attempt.hasCheckLimit) {
    const text = [t("Your cluster is graded as it is now."), attemptsNote, withheld].filter(Boolean).join(" ");
    return { title: t("End this attempt?"), label: t("End this attempt"), text };
  }
  if (mode === "practice") {
    return { title: t("Stop and see the solution?"), label: t("See the solution"), text: t("This ends the attempt and grades your cluster as it is now. You can try another variant afterward.") };
  }
  const isOpened = (task) => task.is_opened || task.number === number;
  const unopened = tasks.filter((task) => !isOpened(task));
  const untouched = tasks.filter((task) => isOpened(task) && !task.has_commands);
  return {
    title: mode === "exam" ? t("Submit the exam?") : t("Submit the drill?"),
    label: t("Submit"),
    text: t("Each cluster is graded as it is now. You can’t change anything after you submit."),
    lists: [
      taskLinks(attempt, t("Flagged tasks"), tasks.filter((task) => task.is_flagged)),
      taskLinks(attempt, unopened.length === 1 ? t("You haven’t opened task {number}.", { number: unopened[0].number }) : t("You haven’t opened these tasks:"), unopened),
      taskLinks(attempt, untouched.length === 1 ? t("You haven’t run any commands in task {number}.", { number: untouched[0].number }) : t("You haven’t run any commands in these tasks:"), untouched),
    ],
  };
}

function showModal(dialog) {
  // Preact sets a ref before a new element is in the page.
  if (dialog) queueMicrotask(() => dialog.showModal());
}

export function Confirmation({ attempt, action, onClose }) {
  if (!action) return null;
  const { title, text, lists, label } = question(attempt, action);
  const close = () => document.querySelector(".task-dialog")?.close();
  const proceed = () => attempt.act(action).then(close);
  return h("dialog", { class: "task-dialog", "aria-labelledby": "confirmation-title", ref: showModal, onclose: onClose },
    h("h2", { id: "confirmation-title" }, title),
    h("p", null, text),
    lists,
    h("div", { class: "task-choices" },
      h("button", { type: "button", class: "task-button", autofocus: true, onclick: close }, t("Keep working")),
      actionButton(label, proceed, attempt.pending.includes(action), { class: "task-button filled" })));
}
