// The class above a learner's lab that their instructor has opened: whose it is, what their own screen says
// there, and the way out. It closes when the lab is given back, for then nobody is told any more who is in it.

import { h, render } from "preact";
import { keepDrawn } from "../core/draw.ts";
import { newId } from "../core/socket.ts";
import { paragraphs } from "../workspace/text/prose.tsx";
import { t } from "../words.js";
import { lookIn } from "./lookin.js";
import { Room } from "./room.js";
import { said, whyNot } from "./shown.js";

/** The server ends the visit soon after the heartbeats stop (classroom/live/visits.py). */
const HEARTBEAT_MS = 2_000;

const place = document.getElementById("class-bar");
const { ws, room: id, member, name, page } = place.dataset;
const token = document.querySelector("[name=csrfmiddlewaretoken]").value;
const changed = keepDrawn(draw);
const room = new Room({ ws }, changed);
let isLeaving = false;

// A heartbeat that is lost must not be sent again later, so these bypass `room.act`.
const report = (more) => room.socket.send({ do: "visiting", id: newId(), member: Number(member), ...more });
setInterval(report, HEARTBEAT_MS);
addEventListener("pagehide", () => report({ closed: page }));

function draw() {
  const row = room.rows.get(Number(member));
  if (room.connection === "gone" || room.state?.ended || (row && !row.help)) leave();
  if (!row?.help) return;
  const isTaken = row.help === "taken";
  const way = (takes, text) => lookIn({ room: id, token, member, takes, text });
  render([
    h("b", { class: "who" }, t("{name}’s lab", { name })),
    h("div", { class: "told" },
      row.screen.lab === document.body.dataset.lab ? onTheirScreen(row)
        : [notice("is-held", t("{name} started a different lab.", { name })), way(isTaken, t("Go to that lab"))]),
    room.refused && notice("is-bad", whyNot(room.refused)),
    !isTaken && way(true, t("Take control")),
    h("button", { type: "button", class: "small to-class", onclick: () => room.act("give-back", { member: Number(member) }) }, isTaken ? t("Return control") : t("Stop watching")),
  ], place);
}

const notice = (look, text) => h("p", { class: `notice ${look}`, role: "status" }, text);

/** What the learner reads: their task, and what went wrong with it. */
function onTheirScreen({ screen, near, need, disrupted, error }) {
  const words = (text, values, step) => paragraphs(text ?? [], { values, step });
  const wrong = near ? words(said(near.text), near.values, near.step) : need === "failed" && t("You can’t reach the goal from here. Try the step again.");
  const task = said(screen.text) ?? said(room.state.task);
  return [
    task?.length > 0 && h("div", { class: "notice theirs" }, h("b", null, t("On their screen:")), words(task, screen.values, screen.step)),
    disrupted && notice("is-held", t("Their step failed after your fault.")),
    wrong && h("div", { class: "notice theirs is-held" }, wrong),
    error && h("div", { class: "notice theirs" }, h("b", null, t("Last error:")), h("code", { class: "is-bad" }, error)),
  ];
}

/** The browser closes what it opened for the console; else the page goes back there. */
function leave() {
  if (isLeaving) return;
  isLeaving = true;
  close();
  location.replace(`/class/${id}/console`);
}
