// What stands on the wall. No learner's click moves it; a presenter's remote goes through the cues.

import { keepDrawn } from "../core/draw.ts";
import { BACK, BLANK, FORWARD } from "../remote.js";
import { startTooltips } from "../panels/tooltip.js";
import { t } from "../words.js";
import { banner, wrong } from "./banner.js";
import { Board } from "./board.js";
import { Room } from "./room.js";
import { whyNot } from "./shown.js";

const THEME = new Set(["t", "T"]);
const POINTED_MS = 3_000;

const $ = (id) => document.getElementById(id);
const data = JSON.parse($("class").textContent);
const changed = keepDrawn(draw);
const room = new Room(data, changed);
const board = new Board($("board"), room, { join: data.join, changed });

function draw() {
  board.draw();
  const { state, connection, refused } = room;
  banner(state.ended ? "" : connection === "gone" ? t("This projector link no longer works. If the class is still running, open the projector again from the console.")
    : wrong(room, board.picture) || (refused ? whyNot(refused) : ""));
}

/** Go back to the cue before this one; its beginning was kept. */
function back() {
  if (room.state.started && room.state.cue.n > 0) room.go(room.state.cue.n - 1);
}

function blank(isDark) {
  $("blank").hidden = !isDark;
}

/** The button for light and dark is there while somebody moves the mouse. */
let pointed = 0;
addEventListener("pointermove", () => {
  document.body.classList.add("pointed");
  clearTimeout(pointed);
  pointed = setTimeout(() => document.body.classList.remove("pointed"), POINTED_MS);
});

document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { key } = event;
  // Enter and the space bar press it, as everywhere.
  if (event.target.id === "theme" && !BACK.has(key)) return;
  if (!$("blank").hidden) blank(false);
  else if (BACK.has(key)) back();
  else if (FORWARD.has(key)) room.next();
  else if (BLANK.has(key)) blank(true);
  else if (THEME.has(key)) $("theme").click();
  else return;
  event.preventDefault();
});
$("blank").onclick = () => blank(false);
startTooltips();
