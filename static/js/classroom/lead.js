// The controls of the console's Class tab: the minute, the speaker notes, the blue button and the cues.

import { h } from "preact";
import { pressed } from "../workspace/text/prose.tsx";
import { number, t } from "../words.js";
import { isRevealed } from "./audience.js";
import { spoken } from "./board.js";
import { icon } from "./console-icons.js";
import { briefOf, firstOf, nextOf } from "./next.js";
import { questionPanel } from "./question-panel.js";
import { said, shownOf } from "./shown.js";

const AHEAD = 3;

/** Draw the class's progress through its cues. */
export function now(page) {
  const { room } = page;
  return h("div", { class: "when" }, minute(room), minutes(room.state, passedOf(room)));
}

/**
 * Draw the speaker notes: the running cue's, the current one and the next cue's.
 * The last may be many minutes away, so it names its minute and stands back while there is another.
 */
export function notes({ before, note, next, cue, rehearsal }, props = {}) {
  const draw = (key, look, title, words) => said(words)?.length > 0 && h("section", { class: look, key: `${key} ${cue.n}`, "aria-label": title, ...props },
    h("h2", null, title), said(words).map((text) => h("p", null, pressed(text))));
  // A rehearsal's first note already includes the one before the cue.
  const running = !(rehearsal && cue.n === 0) && draw("running", "say-it", t("While the lab runs"), before);
  const current = draw("current", "say-it", t("What to say now"), note);
  const title = next.minute ? t("At minute {n}, before you continue", { n: next.minute }) : t("What to say before you continue");
  return [running, current, draw("next", running || current ? "say-later" : "say-it", title, next.note)];
}

/** Draw the text that the class is reading. */
export function onScreen(state, props = {}) {
  const words = { stop: state.stop, question: state.question?.text, words: state.cue.show, own: state.task }[shownOf(state)];
  return words && h("section", { class: "on-screen", key: "on-screen", "aria-label": t("On screen"), ...props },
    h("h2", null, t("On screen")), spoken(state, words));
}

const passedOf = (room) => (room.state.started ? Math.max(0, room.now() - room.state.begun) / 60 : 0);

/** Draw how many minutes the class has run. */
export function minute(room) {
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

/** For each kind of press, the class action that it sends and that action's fields. */
const PRESSES = {
  poster: ["poster", { on: false }],
  run: ["run", { on: true }],
  dismiss: ["dismiss", {}],
};

/** Draw the blue button and what it will do. While a cue runs, the button fast-forwards it. */
export function nextButton(page) {
  const { room } = page;
  const { cue, n, skipping } = room.state;
  const { when, about, label, act } = nextOf(room.state, page.isPaused);
  const isBusy = room.isAsked(PRESSES[act]?.[0] ?? act) || (act === "skip" && skipping);
  const isOff = isBusy || act === "score";
  const press = () => {
    if (isOff) return;
    if (act === "end") page.ask("end");
    else if (act === "lab") page.showTab("lab");
    else if (act === "next") room.next();
    else room.act(...(PRESSES[act] ?? ["skip", { n, cue: cue.n }]));
  };
  const common = { type: "button", key: "next", "aria-disabled": isOff ? "true" : undefined, onclick: press };
  return h("div", { class: "next" },
    h("p", null, h("small", null, when), h("span", null, typeof about === "string" ? about : pressed(about))),
    h("div", { class: "presses" },
      // This has its own place, so that a double click on Fast-forward can't start the next cue.
      act === "skip" && skipping && cue.n + 1 < cue.of && h("button", { type: "button", key: "leave", class: "quiet", onclick: () => room.go(cue.n + 1) }, t("Go to next cue")),
      act === "skip" ? h("button", { ...common, class: "second" }, icon("forward"), t("Fast-forward"))
        : h("button", { ...common, class: "main", id: "next" }, isBusy ? t("Sending…") : label)));
}

/** Draw the Class tab's bottom bar, which keeps the blue button in one place. */
export function steps(page) {
  const { demo, visited } = page.room.state;
  return [
    !demo && h("button", { type: "button", key: "back", class: "small", "aria-haspopup": "dialog", disabled: !visited.length, onclick: () => page.ask("back") }, t("Go back or replay")),
    nextButton(page),
  ];
}

/** Draw what goes beside the projector preview: the current question, the notes, and the tools unless students are voting. */
export function beside(page) {
  const { room } = page;
  const { demo, left, question } = room.state;
  if (page.isAssistant) return [h("p", null, h("button", { type: "button", class: "small", onclick: () => page.ask("hint") }, t("Send a hint"))), notes(room.state)];
  return [
    !demo && left && h("section", { class: "cues left" }, h("h2", null, t("Where you left off")), h("ol", null,
      cueRow(left, h("button", { type: "button", class: "small", onclick: () => room.goOn() }, room.isAsked("return") ? t("Sending…") : t("Resume here"))))),
    questionPanel(page),
    notes(room.state),
    (!question || isRevealed(question)) && tools(page),
  ];
}

function tools(page) {
  const { room } = page;
  const { lead, mode, until, rehearsal } = room.state;
  const tool = (text, more, press, isOn) => h("button", { type: "button", class: "tool-button", "aria-pressed": isOn === undefined ? undefined : String(isOn), onclick: press }, h("b", null, text), h("small", null, more));
  return h("div", { class: "tools" },
    tool(t("Inject a fault"), t("in one, some, or all labs"), () => page.ask("fault")),
    !rehearsal && tool(t("Send a hint"), t("to one, some, or all"), () => page.ask("hint")),
    lead && tool(t("Take back the shared lab"), t("{name} has control", { name: lead.name }), () => room.act("lead", { member: null }), true),
    mode === "own" && until && tool(t("Unlock the next steps"), t("students now stop after this task"), () => room.act("until", { place: "" })));
}

const cueRow = (cue, button) => h("li", { key: cue.cue },
  h("time", { class: "num" }, cue.minute === null ? "" : t("{n} min", { n: cue.minute })), h("span", null, pressed(briefOf(cue))), button);

/** Draw the cues that the class can go back to, latest first. */
export function visitedCues(page) {
  const { room } = page;
  const { cues, cue: { n: at }, visited } = room.state;
  const go = (number) => {
    room.go(number);
    page.close();
  };
  return h("div", { class: "cues visited" }, h("ol", null, cues.filter(({ cue }) => cue <= at && visited.includes(cue)).reverse().map((cue) =>
    cueRow(cue, h("button", { type: "button", class: "small", onclick: () => go(cue.cue) }, cue.cue === at ? t("Replay this cue") : t("Go back to this point"))))));
}

/** Draw the coming cues and the earlier questions. */
export function later(page) {
  const { room, data } = page;
  const { demo, cues, cue: { n: at }, told, recalled, question: asked, next: { do: press } } = room.state;
  const isOpen = asked && !isRevealed(asked);
  // What the blue button does next stands above it.
  const after = at + (press === "go" ? 2 : 1);
  const coming = cues.slice(after, after + AHEAD);
  return [
    coming.length > 0 && h("section", { class: "cues" }, h("h2", null, t("Coming up")), h("ol", null, coming.map((cue) => cueRow(cue)))),
    told.length > 0 && !isOpen && h("details", { class: "cues back" }, h("summary", null, t("Review earlier answers")),
      h("ol", null, told.map(({ key, text }) => h("li", { key }, h("span", null, pressed(firstOf({ about: text }))),
        h("button", { type: "button", class: "small", "aria-pressed": String(recalled === key), onclick: () => room.act("recall", { question: recalled === key ? null : key }) }, recalled === key ? t("Hide") : t("Show")))))),
    !demo && h("p", { class: "aside" }, h("a", { href: `/class/${data.id}/notes`, target: "_blank", rel: "noopener" }, t("All speaker notes"))),
  ];
}
