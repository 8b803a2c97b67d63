// The right half of the instructor's page: the minute, what to say now, one blue button, and what the class sees.

import { h } from "preact";
import { pressed } from "../lesson/texts.js";
import { number, t } from "../words.js";
import { answered } from "./board.js";
import { briefOf, firstOf, nextOf } from "./next.js";
import { answersOf, said, signOf } from "./shown.js";

const AHEAD = 3;

/** Draw what is to be said and done now. */
export function now(page) {
  const { room } = page;
  const { state } = room;
  return [
    h("div", { class: "when" }, minute(room), minutes(state, passedOf(room)), modes(page)),
    toSay(t("What to say now"), state.note),
    toSay(t("What to say before you continue"), state.next.note),
    next(page),
  ];
}

/** Draw what the instructor says, if there is anything. */
export function toSay(title, words) {
  return said(words)?.length > 0 && h("section", { class: "say-it" }, h("h2", null, title), said(words).map((text) => h("p", null, pressed(text))));
}

const passedOf = (room) => Math.max(0, room.now() - room.state.begun) / 60;

function minute(room) {
  const { minutes: all } = room.state;
  return h("p", { class: "minute" }, h("b", { class: "num" }, number(Math.floor(passedOf(room)))), " ", all ? t("of {n} min", { n: all }) : t("min"));
}

/** The cues as a bar: as long as they take, with the present minute. */
function minutes({ cues, minutes: all, cue: { n: at } }, passed) {
  if (!all || cues.some((cue) => cue.minute === null)) return h("span", { class: "grow" });
  const ends = [...cues.slice(1).map((cue) => cue.minute), all];
  return h("div", { class: "minutes", "aria-hidden": true },
    cues.map((cue, index) => h("i", { class: `${index < at ? "done" : index === at ? "here" : ""} ${cue.kind}`, style: `flex:${Math.max(1, ends[index] - cue.minute)}` })),
    h("u", { style: `left:${Math.min(100, (100 * passed) / all)}%` }));
}

/** One switch: is the class together, or is everybody on their own? */
export function modes({ room }) {
  const { mode } = room.state;
  const one = (name, text) => h("button", { type: "button", "aria-pressed": String(mode === name), onclick: () => mode === name || room.act("mode", { mode: name }) }, text);
  return h("div", { class: "modes", role: "group", "aria-label": t("Class pacing") }, one("together", t("Together")), one("own", t("Self-paced")));
}

function next(page) {
  const { room } = page;
  const { when, about, label, act } = nextOf(room.state);
  const isAsked = room.isAsked("next");
  const press = () => (act === "end" ? page.ask("end") : room.next());
  return h("div", { class: "next" },
    h("p", null, h("small", null, when), h("span", null, typeof about === "string" ? about : pressed(about))),
    label ? h("button", { type: "button", class: "main", id: "next", "aria-disabled": isAsked ? "true" : undefined, onclick: () => isAsked || press() }, isAsked ? t("Sending…") : label)
      : h("button", { type: "button", class: "small", onclick: () => room.state.cue.n + 1 < room.state.cue.of && room.go(room.state.cue.n + 1) }, t("Skip")));
}

/** Draw what stands beside the copy of the projector: the open question, its answers, or tools. */
export function beside(page) {
  const { state } = page.room;
  const { question: asked, recalled } = state;
  if (recalled) return tools(page);
  if (asked?.stage === "asking") return open(page, asked);
  if (asked?.stage === "closed" || asked?.stage === "talking") return spread(page, asked);
  if (asked?.stage === "shown" && asked.key.startsWith("own-")) return [outcome(page, asked), tools(page)];
  return tools(page);
}

function open({ room }, asked) {
  const share = Math.min(1, asked.answered / Math.max(1, asked.of));
  return h("section", { class: "open-question" },
    h("h3", null, t("The question is open")),
    h("p", { class: "tally" }, answered(asked)),
    h("div", { class: "bar", "aria-hidden": true }, h("u", { style: `width:${share * 100}%` })),
    h("p", null, t("Students can change their answers until you close the question.")),
    h("button", { type: "button", class: "small", onclick: () => room.act("withdraw") }, t("Cancel question")));
}

function spread({ room }, asked) {
  const { right, next: { do: coming } } = room.state;
  return h("section", { class: "spread" },
    h("h3", null, asked.round > 1 ? t("Second vote (only you see this)") : t("First vote (only you see this)")),
    h("ol", null, answersOf(asked).map(({ letter, text, count, share }) => h("li", { class: letter === right ? "so" : "" },
      h("i", null, signOf(letter)), h("span", null, pressed(text)), h("div", { "aria-hidden": true }, h("u", { style: `width:${share * 100}%` })), h("b", { class: "num" }, number(count ?? 0))))),
    coming === "talk" && h("p", null, t("Between 35% and 70% got it right, so this is a good time to discuss.")),
    coming === "talk" && h("button", { type: "button", class: "small", onclick: () => room.act("show") }, t("Skip discussion and show answers")));
}

/** What was asked on the spot no condition can decide: the instructor says what came. */
function outcome({ room }, asked) {
  return h("section", { class: "outcome" },
    h("h3", null, t("What happened?")),
    answersOf(asked).filter(({ letter }) => letter !== "?").map(({ letter, text }) =>
      h("button", { type: "button", class: "small", onclick: () => room.act("decide", { choice: letter }) }, signOf(letter), " ", pressed(text))));
}

function tools(page) {
  const { room, board } = page;
  const { frozen, lead, lab, mode, until } = room.state;
  const isPaused = board.picture.store?.pace?.paused;
  const tool = (text, more, press, isOn) => h("button", { type: "button", class: "tool-button", "aria-pressed": isOn === undefined ? undefined : String(isOn), onclick: press }, h("b", null, text), h("small", null, more));
  return h("div", { class: "tools" },
    tool(frozen ? t("Resume") : t("Freeze"), t("all labs"), () => room.act("freeze", { on: !frozen }), frozen),
    tool(t("Inject a fault"), t("in one, some, or all labs"), () => page.ask("fault")),
    tool(t("Send a hint"), t("to one, some, or all"), () => page.ask("hint")),
    tool(t("Ask a question"), t("about what happens next"), () => page.ask("question")),
    tool(isPaused ? t("Start the clock") : t("Stop the clock"), t("in the shared lab"), () => room.act("run", { on: Boolean(isPaused) })),
    lead
      ? tool(t("Take back the shared lab"), t("{name} has control", { name: lead.name }), () => room.act("lead", { member: null }), true)
      : h("a", { class: "tool-button", href: lab?.page, target: "_blank", rel: "noopener" }, h("b", null, t("Open the shared lab")), h("small", null, t("select a student to give them control"))),
    mode === "own" && until && tool(t("Let students finish"), t("students will stop at the next group step"), () => room.act("until", { place: "" })));
}

/** Draw what comes later, and the ways back: each cue begins as it did. */
export function later(page) {
  const { room, data } = page;
  const { cues, cue: { n: at }, left, visited, told, recalled, question: asked, next: { do: press } } = room.state;
  const isOpen = asked && !["shown", "decided"].includes(asked.stage);
  // What the blue button does next stands above it.
  const after = at + (press === "go" ? 2 : 1);
  const coming = cues.slice(after, after + AHEAD);
  const line = (cue, more) => h("li", { key: cue.cue }, h("time", { class: "num" }, cue.minute === null ? "" : t("{n} min", { n: cue.minute })), h("span", null, pressed(briefOf(cue))), more);
  return [
    left && h("section", { class: "cues left" }, h("h3", null, t("Where you left off")), h("ol", null,
      line(left, h("button", { type: "button", class: "small", onclick: () => room.goOn() }, room.isAsked("return") ? t("Sending…") : t("Resume here"))))),
    coming.length > 0 && h("section", { class: "cues" }, h("h3", null, t("Coming up")), h("ol", null, coming.map((cue) => line(cue)))),
    visited.length > 0 && h("details", { class: "cues back" }, h("summary", null, t("Go back or replay")),
      h("ol", null, cues.filter((cue) => cue.cue <= at && visited.includes(cue.cue)).reverse().map((cue) =>
        line(cue, h("button", { type: "button", class: "small", onclick: () => room.go(cue.cue) }, cue.cue === at ? t("Try again") : t("Go back to this point")))))),
    told.length > 0 && !isOpen && h("details", { class: "cues back" }, h("summary", null, t("Review earlier answers")),
      h("ol", null, told.map(({ key, text }) => h("li", { key }, h("span", null, pressed(firstOf({ about: text }))),
        h("button", { type: "button", class: "small", "aria-pressed": String(recalled === key), onclick: () => room.act("recall", { question: recalled === key ? null : key }) }, recalled === key ? t("Hide") : t("Show")))))),
    h("p", { class: "aside" }, h("a", { href: `/class/${data.id}/notes`, target: "_blank", rel: "noopener" }, t("All speaker notes"))),
  ];
}
