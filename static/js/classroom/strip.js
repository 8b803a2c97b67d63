// The class above a lesson or a lab: who is led sees there what the instructor does, and the way back.

import { h, render } from "preact";
import { storage } from "../storage.js";
import { t } from "../words.js";
import { keepDrawn } from "./drawing.js";
import { hand, notices } from "./notices.js";
import { Room } from "./room.js";
import { LED, spread } from "./shown.js";

/** So long it can be read why the page changes. */
const READ_S = 5;

const place = document.getElementById("class-bar");
const changed = keepDrawn(draw);
const room = new Room({ ws: place.dataset.ws }, changed);
let before = null;
/** The class may have come together again while this page was on its way. */
const wasLed = storage.getItem(LED) === "yes";
storage.setItem(LED, "");
/** When this page is left for the class, by the server's clock; null if it is not. */
let leavesAt = null;
/** Who does something else meanwhile is told when the lesson of the class goes on, also while a page is loading. */
const isElsewhere = location.pathname !== place.dataset.lesson;
const LEFT_AT = `clusterlab.left-at ${place.dataset.url}`;
let hasGoneOn = false;

function draw() {
  const { state, you } = room;
  if (room.connection === "gone" || state?.ended) {
    if (!place.hidden) wentOn();
    render(null, place);
    place.hidden = true;
    return;
  }
  if (!state || !you) return;
  follow(state);
  render([
    h("b", { class: "who" }, you.name),
    h("span", { class: "told" }, notices(room), calls(state, you)),
    hand(room),
    h("a", { class: "small to-class", href: place.dataset.url }, t("Back to class")),
  ], place);
}

/** Say what the class does now, if it is something else than what is done here. */
function calls(state, you) {
  if (leavesAt !== null) return h("p", { class: "notice is-seen", role: "status" }, t("The class is regrouping. Taking you there…"));
  if (state.question?.stage === "asking" && !you.choice) {
    return h("p", { class: "notice is-hint", role: "status" }, h("span", null, t("There’s a question for the class")), h("a", { class: "small", href: place.dataset.url }, t("Answer")));
  }
  if (hasGoneOn) return h("p", { class: "notice is-hint", role: "status" }, t("Your class has moved on."));
  return state.mode === "together" && h("p", { class: "notice" }, t("The class is working together right now."));
}

/** The page of a lesson hears of it, for it may have waited. */
const wentOn = () => document.dispatchEvent(new Event("class-went-on"));

/** Who was on their own is taken along when the class comes together; who only looks around stays. */
function follow(state) {
  if (before && before.until !== state.until) wentOn();
  const until = String(state.until);
  if (!isElsewhere || storage.getItem(LEFT_AT) === null) storage.setItem(LEFT_AT, until);
  hasGoneOn = state.mode === "own" && storage.getItem(LEFT_AT) !== until;
  if ((before ? before.mode === "own" : wasLed) && state.mode === "together") leavesAt = room.now() + READ_S + (Math.random() * spread(state.people)) / 1000;
  if (state.mode === "own") leavesAt = null;
  before = state;
  if (leavesAt !== null && room.now() >= leavesAt) location.assign(place.dataset.url);
}
