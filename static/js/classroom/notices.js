// What a learner is told wherever they are: nothing that the instructor does goes unseen. And the raised hand.

import { h } from "preact";
import { storage } from "../storage.js";
import { t } from "../words.js";
import { whyNot } from "./shown.js";

const READ = "clusterlab.hint";

/** Draw what the instructor does at present, and the latest hint until it was read. */
export function notices(room) {
  const { state, you, refused } = room;
  if (!state || !you) return null;
  const { hint } = you;
  const isNew = hint && hint.n > Number(storage.getItem(`${READ}.${you.id}`) ?? 0);
  return [
    refused && notice("is-bad", whyNot(refused)),
    state.frozen && notice("is-held all-paused", [h("b", null, t("Look at the projector.")), " ", t("Your instructor paused all labs. Your work is saved.")]),
    you.help === "looking" && notice("is-seen", t("Your instructor is viewing your lab.")),
    you.help === "taken" && notice("is-held", t("Your instructor is controlling your lab. You can watch until you get control back.")),
    you.lead && notice("is-seen", t("You’re controlling the shared lab. Everyone can see what you do there."), h("a", { class: "small", href: you.lab.page, target: "_blank", rel: "noopener" }, t("Open lab"))),
    isNew && notice("is-hint", [h("b", null, t("Hint from your instructor")), " ", hint.text], h("button", { type: "button", class: "small", onclick: () => {
      storage.setItem(`${READ}.${you.id}`, String(hint.n));
      room.changed();
    } }, t("Got it"))),
  ];
}

const notice = (look, text, more = null) => h("p", { class: `notice ${look}`, key: look, role: "status" }, h("span", null, text), more);

/** Who raised a hand here has not been led to the field yet. */
let isRaising = false;

/** What is typed next belongs into the field, not to the answers' letters; a phone's keyboard would cover the question. */
function lead(field) {
  if (field && isRaising && matchMedia("(hover: hover)").matches) field.focus();
  isRaising &&= !field;
}

/** Draw the raised hand: up at once, and what it is about if one likes to write that. */
export function hand(room) {
  const { you } = room;
  if (!you) return null;
  const say = (up, text = "") => {
    isRaising = up && !you.hand;
    return room.act("hand", { up, text });
  };
  if (!you.hand) return h("button", { type: "button", class: "small hand", onclick: () => say(true) }, palm(), t("Raise hand"));
  return h("form", { class: "raised", onsubmit: (event) => {
    event.preventDefault();
    say(true, event.target.elements.asks.value);
    event.target.elements.asks.blur();
  } },
    h("button", { type: "button", class: "small hand on", "aria-pressed": "true", onclick: () => say(false) }, palm(), t("Lower hand")),
    h("input", { ref: lead, name: "asks", maxlength: 200, autocomplete: "off", defaultValue: you.asks, "aria-label": t("What’s your question?"), placeholder: t("What’s your question?") }),
    h("button", { class: "small" }, room.isAsked("hand") ? t("Sending…") : you.asks ? t("Sent") : t("Send")));
}

export const palm = () => h("svg", { width: 15, height: 15, viewBox: "0 0 16 16", fill: "none", stroke: "currentColor", "stroke-width": 1.5, "stroke-linecap": "round", "stroke-linejoin": "round", "aria-hidden": true },
  h("path", { d: "M4.5 8.5V4.2a1 1 0 0 1 2 0V7M6.5 7V2.8a1 1 0 0 1 2 0V7M8.5 7V3.4a1 1 0 0 1 2 0v4M10.5 7.4V5.2a1 1 0 0 1 2 0v4.6a4.7 4.7 0 0 1-4.7 4.7c-2 0-3-.9-4-2.6L2.4 9.3a1 1 0 0 1 1.7-1l.9 1.2" }));
