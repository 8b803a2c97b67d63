// The real clients that are connected to a lab, and a notice when the lab's pace gets in their way.

import { h } from "preact";
import { invalidate } from "../core/draw.ts";
import { namesOf, noticeFor } from "./client-pace.js";
import "../../css/clients.css";
import { t } from "../words.js";
import { icon } from "./time-parts.js";

/** The notice that was closed. It stays closed while the same clients wait, because a lesson pauses at every step. */
let closed = "";

/**
 * Draw the connected clients, with a notice if they need one.
 * @param {object} controls what the viewer may do about the pace
 * @param {Function | false} [controls.play]
 * @param {Function | false} [controls.slowDown]
 */
export function clientStatus(store, { play, slowDown }) {
  const { clients = [], held } = store.pace;
  const isFree = !held?.frozen;
  const notice = noticeFor(store.pace, Boolean(play) && isFree);
  const isWaiting = clients.some((client) => client.waiting);
  if (!isWaiting) closed = "";
  const close = () => {
    closed = notice.title;
    invalidate();
  };
  const action = notice?.kind === "paused"
    ? play && h("button", { type: "button", class: "action", onclick: play }, icon("M3 1.5v9l7.5-4.5z"), t("Play"))
    : slowDown && h("button", { type: "button", class: "action", onclick: slowDown }, t("Slow to 1×"));
  return clients.length > 0 && h("div", { class: `clients ${notice?.kind ?? ""}`, key: "clients" },
    h("span", { class: `connected ${isWaiting ? "watching" : ""}`, title: clients.map(describe).join("\n") },
      h("i"), h("b", null, namesOf(clients)), h("span", null, clients.every((client) => client.waiting) ? t("watching for changes") : t("connected"))),
    h("div", { role: "status" }, notice && notice.title !== closed && h("div", { class: "pace-notice" },
      h("p", null, h("b", null, notice.title), notice.text),
      isFree && action,
      h("button", { type: "button", class: "dismiss", "aria-label": t("Close"), onclick: close }, "×"))));
}

const describe = ({ name, waiting }) => (waiting
  ? t("{name} is connected from outside the lab and is waiting for changes.", { name })
  : t("{name} is connected from outside the lab.", { name }));
