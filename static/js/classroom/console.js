// The instructor's page: the class at the left, what to say and to do at the right, and never in the way.

import { h, render } from "preact";
import { startTooltips } from "../panels/tooltip.js";
import { because, many, t } from "../words.js";
import { banner, wrong } from "./banner.js";
import { Board, poster } from "./board.js";
import { keepDrawn } from "./drawing.js";
import { beside, later, modes, now, toSay } from "./lead.js";
import { Room } from "./room.js";
import { sheet } from "./sheets.js";
import { spaced, typed, whyNot } from "./shown.js";
import { wall } from "./wall.js";

const AIMING_MS = 4_000;

const $ = (id) => document.getElementById(id);
const data = JSON.parse($("class").textContent);
const changed = keepDrawn(draw);
const room = new Room(data, changed);
const board = new Board($("board"), room, { join: data.join, changed });

/** When the pointer moved over the wall last: it may be about to press. A resting one keeps nobody in place. */
let aimedAt = -Infinity;
$("wall").addEventListener("pointermove", () => (aimedAt = performance.now()));

/** What the parts of this page share. */
const page = {
  data, room, board,
  token: document.querySelector("[name=csrfmiddlewaretoken]").value,
  /** Learners in the order in which they stand on the wall. */
  order: [],
  /** The learner for whom something can be done. */
  opened: 0,
  isAllShown: false,
  sheet: null,
  get isAsking() {
    return room.state.question?.stage === "asking";
  },
  get isWallBusy() {
    return performance.now() - aimedAt < AIMING_MS || Boolean($("wall").querySelector(":focus-visible"));
  },
  open(id) {
    this.opened = this.opened === id ? 0 : id;
    changed();
  },
  turn(what) {
    this[what] = !this[what];
    changed();
  },
  ask(name, to = []) {
    this.sheet = { name, to };
    draw();
    $("sheet").showModal();
  },
  close() {
    $("sheet").close();
  },
  refusal: () => whyNot(room.refused),
};
$("sheet").addEventListener("close", () => {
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
    fetch(location.href, { method: "HEAD" }).then((response) => response.redirected && location.replace(response.url), () => {});
  }
  document.body.classList.toggle("at-door", !state.started);
  render(head(state), $("class-head"));
  if (state.started) {
    render(wall(page), $("wall"));
    render(now(page), $("now"));
    render(beside(page), $("beside"));
    render(later(page), $("later"));
    board.draw();
  } else door(state);
  if (page.sheet) render(sheet(page, page.sheet), $("sheet"));
  // What is old must not look as if it were so now.
  document.body.classList.toggle("is-lost", room.connection === "lost");
  banner(room.connection === "gone" ? because({ key: "class-gone" })
    : wrong(room, board.picture) || (room.refused && !page.sheet ? page.refusal() : ""));
}

/** The code stays in sight: somebody always comes late. */
function head(state) {
  return [
    state.started && h("p", { class: "joining" }, data.join && h("span", null, t("Join at"), " ", h("b", null, typed(data.join))), h("b", { class: "code" }, spaced(state.code)),
      h("button", { type: "button", class: "small", "aria-pressed": String(state.poster), onclick: () => room.act("poster", { on: !state.poster }) }, state.poster ? t("Hide code") : t("Enlarge code"))),
    h("a", { class: "pill", href: state.projector, target: "_blank", rel: "noopener" }, t("Projector")),
    h("button", { type: "button", class: "pill", "aria-pressed": String(state.locked), onclick: () => room.act("lock", { on: !state.locked }) }, state.locked ? t("Unlock class") : t("Lock class")),
    h("button", { type: "button", class: "pill", onclick: () => page.ask("end") }, t("End class")),
  ];
}

/** Before it begins: how to join, who has come, and how the class works. */
function door(state) {
  const rows = [...room.rows.values()];
  render([
    h("p", { class: "title", "aria-hidden": true }, data.title),
    h("h2", null, t("Class pacing")),
    modes(page),
    h("p", { class: "more" }, state.mode === "together" ? t("Everyone stays on the same step, and you open each question.") : t("Students work at their own pace, and you see who’s stuck.")),
    h("h2", null, t("Join link")),
    data.join ? h("p", { class: "more" }, h("b", null, typed(data.join))) : [
      h("p", { class: "more" }, t("This server only accepts connections from this computer, so students can’t join. Stop it and restart it with this command:")),
      h("p", null, h("code", { class: "how" }, data.how)),
    ],
    h("h2", null, t("Projector setup")),
    h("p", { class: "more" }, t("Open the projector view and drag it to the classroom screen. It works with a presentation remote.")),
    h("p", { class: "links" },
      h("a", { class: "small", href: state.projector, target: "_blank", rel: "noopener" }, t("Open projector")),
      h("a", { class: "small", href: `/class/${data.id}/notes`, target: "_blank", rel: "noopener" }, t("All speaker notes"))),
    toSay(t("What to say before you continue"), state.next.note),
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
  if (page.sheet || event.target !== document.body) return;
  if (event.key === "PageDown") room.next();
  else if (event.key === "PageUp" && room.state.cue.n > 0) room.go(room.state.cue.n - 1);
  else return;
  event.preventDefault();
});
startTooltips();
