// The instructor's console. The Lab tab has the shared lab, and the Class tab has the students and the cue sheet.

import { h, render } from "preact";
import { isWithin } from "../core/clock.ts";
import { keepDrawn } from "../core/draw.ts";
import { startTooltips } from "../panels/tooltip.js";
import { lasting } from "../storage.js";
import { closeMenusOnLeave } from "../ui/menu.ts";
import { because, many, t } from "../words.js";
import { banner, wrong } from "./banner.js";
import { Board, poster } from "./board.js";
import { head, name, tabs } from "./console-head.js";
import { toolbar } from "./console-toolbar.js";
import { mountLab } from "./lab-frame.js";
import { beside, later, notes, now, onScreen, steps } from "./lead.js";
import { prompter } from "./prompter.js";
import { returnRequests } from "./returns.js";
import { Room } from "./room.js";
import { sheet, unreachable } from "./sheets.js";
import { said, typed, whyNot } from "./shown.js";
import { wall } from "./wall.js";

const AIMING_MS = 4_000;
const PREVIEW_KEY = "clusterlab.preview";

const $ = (id) => document.getElementById(id);
const data = JSON.parse($("class").textContent);
/** A teaching assistant helps students, and has none of the controls that run the class. */
const isAssistant = data.role === "assistant";
const changed = keepDrawn(draw);
const room = new Room(data, changed);
const board = new Board($("board"), room, { join: data.join, changed });

/** When the pointer moved over the wall last: it may be about to press. A resting one keeps nobody in place. */
let aimedAt = -Infinity;
$("wall").addEventListener("pointermove", () => (aimedAt = performance.now()));

/** What the parts of this page share. */
const page = {
  data, room, board, isAssistant,
  token: document.querySelector("[name=csrfmiddlewaretoken]").value,
  /** Learners in the order in which they stand on the wall. */
  order: [],
  /** The learner for whom something can be done. */
  opened: 0,
  isAllShown: false,
  sheet: null,
  /** The task and goal that self-paced work last started with. */
  handOut: undefined,
  /** "lab" or "class". The URL's fragment keeps it across reloads. */
  tab: isAssistant ? "class" : { "#lab": "lab", "#class": "class" }[location.hash] ?? (room.state.demo ? "lab" : "class"),
  /** Whether the Lab tab shows the projector preview. */
  hasPreview: room.state.rehearsal || lasting.getItem(PREVIEW_KEY) === "on",
  get title() {
    return said(room.state.title) || data.title;
  },
  get isAtDoor() {
    return !isAssistant && this.tab === "class" && !room.state.started;
  },
  get isPaused() {
    return Boolean(board.picture.store?.pace?.paused);
  },
  get isAsking() {
    return room.state.question?.stage === "asking";
  },
  get isWallBusy() {
    return isWithin(aimedAt, AIMING_MS) || Boolean($("wall").querySelector(":focus-visible"));
  },
  open(id) {
    this.opened = this.opened === id ? 0 : id;
    changed();
  },
  turn(what) {
    this[what] = !this[what];
    changed();
  },
  showTab(tab) {
    this.tab = tab;
    history.replaceState(null, "", `#${tab}`);
    draw();
    $(`${tab}-tab`).focus();
  },
  togglePreview() {
    this.turn("hasPreview");
    lasting.setItem(PREVIEW_KEY, this.hasPreview ? "on" : "off");
  },
  ask(name, to = []) {
    // A running lab would reveal the answer while the instructor writes the question.
    this.sheet = { name, to, isSending: false, resumesLab: name === "question" && !this.isPaused };
    if (this.sheet.resumesLab) room.act("run", { on: false });
    room.refused = null;
    draw();
    $("sheet").showModal();
  },
  close() {
    $("sheet").close();
  },
  refusal: () => whyNot(room.refused),
};
$("sheet").addEventListener("close", () => {
  if (page.sheet?.resumesLab) room.act("run", { on: true });
  page.sheet = null;
  render(null, $("sheet"));
});

let isLeaving = false;

function draw() {
  const { state } = room;
  if (state.ended) {
    // Once: whatever else arrives while the next page loads would begin that anew.
    if (!isLeaving) location.replace(`/class/${data.id}/results`);
    isLeaving = true;
    return;
  }
  if (room.connection === "gone" && !isLeaving) {
    isLeaving = true;
    // The socket also reports "gone" to an instructor who is signed out. In that case, this page redirects to sign-in.
    // Someone whose role has changed gets the console for their new role.
    fetch(location.href, { method: "HEAD" }).then((response) => response.ok && location.replace(response.url), () => {});
  }
  drawFrame(state);
  const isLab = page.tab === "lab";
  if (isLab) mountLab($("lab-place"), data.id, room);
  // Only the visible tab has the blue button.
  render(isLab ? prompter(page) : null, $("prompter"));
  if (page.isAtDoor) door(state);
  else {
    render(isLab || state.rehearsal ? null : wall(page), $("wall"));
    render(isLab ? null : now(page), $("now"));
    render(isLab ? null : beside(page), $("beside"));
    render(isLab ? null : onScreen(state), $("reading"));
    render(isLab || isAssistant ? null : later(page), $("later"));
    render(isLab || isAssistant ? null : steps(page), $("steps"));
    board.draw();
  }
  if (page.sheet) render(sheet(page, page.sheet), $("sheet"));
  // What is old must not look as if it were so now.
  document.body.classList.toggle("is-lost", room.connection === "lost");
  banner(room.connection === "gone" ? because({ key: "class-gone" })
    : wrong(room, board.picture) || (room.refused && !page.sheet ? page.refusal() : ""));
}

/** Draw everything around the tabs' content, and move the projector preview to the visible tab. */
function drawFrame({ rehearsal, mode }) {
  const isLab = page.tab === "lab";
  document.body.classList.toggle("at-door", page.isAtDoor);
  document.body.classList.toggle("in-lab", isLab);
  document.body.classList.toggle("is-rehearsal", rehearsal);
  document.body.classList.toggle("is-together", mode === "together" && !page.isAtDoor);
  if ($("class-title").textContent !== page.title) {
    $("class-title").textContent = page.title;
    document.title = `${page.title} · ClusterLab`;
  }
  render(name(page), $("class-name"));
  render(isAssistant ? null : tabs(page), $("class-tabs"));
  render(head(page), $("class-head"));
  if (isAssistant) $("steps").style.display = "none";
  render(page.isAtDoor || isAssistant ? null : toolbar(page), $("class-toolbar"));
  $("lab-panel").hidden = !isLab;
  $("class-panel").hidden = isLab;
  const home = $(isLab ? "lab-panel" : "showing");
  if ($("preview").parentElement !== home) home.prepend($("preview"));
  $("preview").hidden = isLab && !page.hasPreview;
}

/** Before it begins: how to join, and who has come. */
function door(state) {
  const rows = [...room.rows.values()];
  render([
    returnRequests(page),
    h("p", { class: "title", "aria-hidden": true }, page.title),
    h("h2", null, t("Join link")),
    data.join ? h("p", { class: "more" }, h("b", null, typed(data.join))) : unreachable(data),
    h("h2", null, t("Projector setup")),
    h("p", { class: "more" }, t("Open the projector view and drag it to the classroom screen. It works with a presentation remote.")),
    h("p", { class: "links" },
      h("a", { class: "small", href: state.projector, target: "_blank", rel: "noopener" }, t("Open projector")),
      h("a", { class: "small", href: `/class/${data.id}/notes`, target: "_blank", rel: "noopener" }, t("All speaker notes"))),
    notes(state),
    h("p", { class: "go" }, h("button", { type: "button", class: "main", id: "next", onclick: () => room.next() }, room.isAsked("next") ? t("Sending…") : t("Start class")), h("span", null, t("Students can still join after you start."))),
  ], $("wall"));
  render([
    h("div", { class: "poster" }, poster(state, data.join)),
    h("ul", { class: "chips" }, rows.map((row) => h("li", { key: row.id }, h("b", null, row.name), h("span", null, row.seat)))),
    rows.length > 0 && h("p", { class: "aside" }, many("{n} student", "{n} students", rows.length), rows.some((row) => row.seat) && [". ", t("Numbers indicate seats.")]),
  ], $("now"));
}

// The remote works here as well, where nothing else wants the key.
document.addEventListener("keydown", (event) => {
  if (isAssistant || page.sheet || !event.target.matches("body, button")) return;
  if (event.key === "PageDown") room.next();
  else if (event.key === "PageUp" && room.state.cue.n > 0) room.go(room.state.cue.n - 1);
  else return;
  event.preventDefault();
});
closeMenusOnLeave();
startTooltips();
