// Connects a task to its lab: opens the terminal and the editor, records commands, and keeps the learner's work.

import { Lab } from "../net/lab.js";
import { drawBanner } from "../panels/banner.js";
import { Beside } from "../panels/beside.js";
import { Dock } from "../panels/dock.js";
import { storage } from "../storage.js";
import { keepOutput, trackRightEdge } from "./output.js";
import { guardUnsavedEdits } from "./save-guard.ts";

const BANNER_MS = 500;

const phone = matchMedia("(max-width: 700px)");
const ignore = () => {};

/** Open the attempt's current lab. `view` is the picture to start with: "apps" or "nodes". */
export async function openLab(attempt, view) {
  const { mode, lab: { id, ws } } = attempt.state;
  Object.assign(document.body.dataset, { lab: id, ws });
  const { lab, dock } = mode === "exam" ? openDock(ws, attempt) : await openPicture(id, view);
  lab.store.beside.startWith("terminal");
  // On a phone, the terminal would cover the task before the learner has read it.
  if (phone.matches) lab.store.beside.turn("terminal", false);
  dock.tools.loaded = (screen) => {
    keepOutput(screen, `clusterlab.task-output.${id}`);
    trackRightEdge(screen);
  };
  document.body.classList.remove("preparing");
  recordCommands(attempt, lab, dock);
  attempt.saveEdits = () => dock.files.save();
  attempt.maySubmit = guardUnsavedEdits(dock.files, () => dock.show("editor"));
  await dock.keepTab(`clusterlab.task-draft.${id}`);
}

function openDock(ws, attempt) {
  const lab = new Lab(ws, { changed: ignore, moved: () => location.reload(), gone: () => attempt.poll() });
  const draw = () => {
    document.body.dataset.beside = lab.store.beside.names.join(" ");
    dock.draw();
  };
  lab.store.beside = new Beside(storage, () => phone.matches, draw);
  phone.addEventListener("change", draw);
  const dock = new Dock(lab);
  dock.tools.isExam = true;
  dock.start();
  setInterval(() => drawBanner(lab), BANNER_MS);
  return { lab, dock };
}

function openPicture(id, view) {
  const key = `clusterlab.view.${id}`;
  storage.setItem(key, storage.getItem(key) ?? view);
  return import("../main.js");
}

function recordCommands(attempt, lab, { tools }) {
  const ended = ({ line, isReadOnly }) => {
    const file = !isReadOnly && line.includes(tools.files.target.name) ? tools.files.text : "";
    attempt.act("command", { line, file });
    if (!isReadOnly) attempt.checkSoon();
  };
  tools.listener = { ended, typed: ignore, printed: ignore, cleared: ignore, opened: ignore, edited: ignore };
  tools.sent = (line, file) => {
    attempt.act("command", { line, file });
    attempt.checkSoon();
  };
  tools.stored = lab.page.pressed = () => attempt.checkSoon();
}
