// The class above a lesson or a lab: who is led sees there what the instructor does, and the way back.

import { h, render } from "preact";
import { keepDrawn } from "../core/draw.ts";
import { written } from "../workspace/text/prose.tsx";
import { storage } from "../storage.js";
import { t } from "../words.js";
import { hand, notices } from "./notices.js";
import { Room, secretOf } from "./room.js";
import { LED, said, spread } from "./shown.js";

/** So long it can be read why the page changes. */
const READ_S = 5;
const NEW_COPY_READ_S = 2;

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
const isCopy = place.classList.contains("in-copy");
let isTaskExpanded = false;
let firstSharedSecret = null;
let pageSecret = new URLSearchParams(location.search).get("k");

if (isCopy) document.addEventListener("command-sent", () => room.act("ran"));

function draw() {
  const { state, you } = room;
  if (isCopy && state?.ended) {
    place.classList.remove("has-task");
    render(h("p", { class: "notice is-seen", role: "status" }, t("The class has ended. You can keep using this lab.")), place);
    return;
  }
  if (room.connection === "gone" || state?.ended) {
    if (!place.hidden) wentOn();
    render(null, place);
    place.hidden = true;
    return;
  }
  if (!state || !you) return;
  follow(state);
  followNewLink(state, you);
  const text = taskText(state);
  place.classList.toggle("has-task", Boolean(text));
  render([
    h("b", { class: "who" }, you.name),
    text && task(state, text),
    h("span", { class: "told" }, notices(room), calls(state, you)),
    hand(room),
    // The class page would send a student in their copy straight back.
    !(isCopy && state.mode === "own") && h("a", { class: "small to-class", href: place.dataset.url }, t("Back to class")),
  ], place);
}

/** Keep a student in the shared lab when the class replaces its links. */
function followNewLink(state, you) {
  if (!state.lab || state.lab.id !== document.body.dataset.lab) return;
  firstSharedSecret ??= secretOf(state.lab);
  const lab = you.lab ?? state.lab;
  if (secretOf(state.lab) === firstSharedSecret || secretOf(lab) === pageSecret) return;
  pageSecret = secretOf(lab);
  location.replace(lab.page);
}

const hasNewCopy = (state) => state.mode === "own" && state.copies > Number(place.dataset.copies);

/** A lesson shows its steps' tasks itself, so its bar only adds what the cue says. */
function taskText(state) {
  const text = said(state.task);
  if (!text?.length || hasNewCopy(state)) return null;
  return isCopy || (!isElsewhere && JSON.stringify(state.task) === JSON.stringify(state.cue.show)) ? text : null;
}

/** A phone shows the first lines, and the rest on a tap. */
function task(state, text) {
  return h("p", { class: `task ${isTaskExpanded ? "expanded" : ""}`, role: "status", onclick: () => {
    isTaskExpanded = !isTaskExpanded;
    changed();
  } }, h("b", { class: "label" }, t("Your task")), text.map((paragraph, index) => [index && state.has_goal ? h("br") : " ", written(paragraph, state.values, state.cue.step, {})]));
}

/** Say what the class does now, if it is something else than what is done here. */
function calls(state, you) {
  if (hasNewCopy(state)) return h("p", { class: "notice is-seen", role: "status" }, t("Your instructor shared a new copy of the lab. Taking you there…"));
  if (leavesAt !== null) return h("p", { class: "notice is-seen", role: "status" }, t("The class is regrouping. Taking you there…"));
  if (state.question?.stage === "asking" && !you.choice) {
    return h("p", { class: "notice is-hint", role: "status" }, h("span", null, t("There’s a question for the class")), h("a", { class: "small", href: place.dataset.url }, t("Answer")));
  }
  if (isCopy && you.finished && state.mode === "own") return h("p", { class: "notice is-seen", role: "status" }, t("You reached the goal!"));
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
  hasGoneOn = state.mode === "own" && !isCopy && storage.getItem(LEFT_AT) !== until;
  if ((before ? before.mode === "own" : wasLed) && state.mode === "together") leavesAt = room.now() + READ_S + (Math.random() * spread(state.people)) / 1000;
  // The class page spreads out the requests for copies.
  if (state.mode === "own") leavesAt = hasNewCopy(state) ? (leavesAt ?? room.now() + NEW_COPY_READ_S) : null;
  before = state;
  if (leavesAt === null || room.now() < leavesAt) return;
  // Give the navigation time to finish, because trying again restarts it.
  leavesAt = room.now() + READ_S;
  location.assign(place.dataset.url);
}
