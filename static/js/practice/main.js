// The page where a learner works on a task. It shows the text right away, and opens the lab when it's ready.

import { h, render } from "preact";
import { say } from "../panels/notice.js";
import { t } from "../words.js";
import { Attempt } from "./attempt.js";
import { attemptBar } from "./bar.js";
import { column } from "./column.js";
import { Confirmation } from "./confirmation.js";
import { mayExplain } from "./feedback.js";
import { openLab } from "./lab.js";

const CLOCK_MS = 250;
/** Edits are saved every second when this little time is left. */
const LAST_SAVES_S = 5;

const $ = (id) => document.getElementById(id);
const { url, state, task } = JSON.parse($("task-page").textContent);
const token = document.querySelector("[name=csrfmiddlewaretoken]").value;
const attempt = new Attempt(url, state, { token, changed: draw, failed: say });
const preparation = Object.assign(document.createElement("p"), { className: "preparation", role: "status" });
let labId = "";
let isLeaving = false;
/** The action that waits for confirmation: "submit", "reset" or "". */
let asking = "";

function confirm(action) {
  asking = action;
  draw();
}

function leave(navigate) {
  if (!isLeaving) navigate();
  isLeaving = true;
}

function followLab({ lab, lab_error: error }) {
  // The task was reset, here or on another device.
  if (labId && lab?.id !== labId) leave(() => location.reload());
  if (labId) return;
  preparation.textContent = error || t("Preparing your cluster…");
  if (!lab) return;
  labId = lab.id;
  openLab(attempt, task.view).catch(() => (preparation.textContent = t("The terminal didn’t load. Reload the page.")));
}

const drawBar = () => render(attemptBar(attempt, confirm), $("attempt-bar"));

function draw() {
  if (attempt.state.is_finished) leave(() => location.replace(attempt.state.results_url));
  else followLab(attempt.state);
  document.body.dataset.explains = mayExplain(attempt.state);
  drawBar();
  render(column(task, attempt, confirm), $("task"));
  render(h(Confirmation, { attempt, action: asking, onClose: () => confirm("") }), $("confirmation"));
}

$("pane-terminal").append(preparation);
draw();
if (state.left_s !== null) setInterval(drawBar, CLOCK_MS);
if (state.left_s !== null) setInterval(() => attempt.secondsLeft <= LAST_SAVES_S && attempt.saveEdits?.(), 1_000);
document.addEventListener("visibilitychange", () => document.hidden || attempt.poll());
// The server has to know which task is open, also after the Back button.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
