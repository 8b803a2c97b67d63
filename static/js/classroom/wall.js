// The wall: who needs me? Raised hands by waiting time, then who is stuck, then everybody.

import { h } from "preact";
import { pressed, written } from "../workspace/text/prose.tsx";
import { lasting, many, number, span, t } from "../words.js";
import { lookIn } from "./lookin.js";
import { palm } from "./notices.js";
import { ClassProgress } from "./progress.tsx";
import { returnRequests } from "./returns.js";
import { answersOf, byNeed, said, signOf, steady } from "./shown.js";

/** Up to here each learner has a tile; above, a square in the shape of the class. */
const TILES_MAX = 40;
const NEEDY_MAX = 9;

/** Draw the wall as the class is at present. */
export const wall = (page) => [returnRequests(page), students(page)];

function students(page) {
  const rows = inOrder(page);
  const { question: asked } = page.room.state;
  if (!rows.length) return h("p", { class: "aside" }, t("No one has joined yet. Share the code above."));
  if (asked?.stage === "asking") return [hands(page, rows), asking(page, rows)];
  if (asked?.stage === "closed" || asked?.stage === "talking") return [hands(page, rows), whoSaidWhat(page, rows, asked)];
  return needs(page, rows);
}

/** Nobody moves away under the pointer, or from under the focus. */
function inOrder(page) {
  const rows = [...page.room.rows.values()].sort((a, b) => a.seat.localeCompare(b.seat, undefined, { numeric: true }) || a.id - b.id);
  const needy = byNeed(rows);
  const fresh = [...needy, ...rows.filter((row) => !row.need)];
  const found = page.isWallBusy ? steady(fresh, page.order) : fresh;
  page.order = found.map((row) => row.id);
  return found;
}

const title = (text, n, more = "") => h("h2", null, text, " ", h("small", null, number(n), more && `, ${more}`));

function needs(page, rows) {
  const { state } = page.room;
  const needy = rows.filter((row) => row.need);
  const rest = rows.filter((row) => !row.need);
  const shown = page.isAllShown ? needy : needy.slice(0, NEEDY_MAX);
  const hasShape = rows.length > TILES_MAX && rows.some((row) => row.of);
  const isSelfPaced = state.mode === "own";
  const everyoneElse = isSelfPaced && rows.length <= TILES_MAX ? h("div", { class: "needs" }, rest.map((row) => tile(page, row))) : chips(page, rest);
  return [
    isSelfPaced && h(ClassProgress, { progress: state.progress }),
    title(t("Need help"), needy.length),
    needy.length ? h("div", { class: "needs" }, shown.map((row) => tile(page, row)))
      : h("p", { class: "aside" }, t("No raised hands, and no one is stuck.")),
    needy.length > NEEDY_MAX && h("button", { type: "button", class: "quiet", onclick: () => page.turn("isAllShown") }, page.isAllShown ? t("Show fewer") : t("Show all {n}", { n: number(needy.length) })),
    disruptedNote(rows),
    hasShape
      ? [title(t("Everyone"), rows.length, t("one square per student; amber means stuck")), shape(rows), h("details", { class: "by-name" }, h("summary", null, t("List by name")), chips(page, rest))]
      : rest.length > 0 && [title(t("Everyone else"), rest.length), everyoneElse],
    !isSelfPaced && h("p", { class: "aside" }, t("Students are following your lab."), rows.some(hasSeat) && [" ", t("Numbers indicate seats.")]),
  ];
}

/** A step that failed after the instructor's own fault isn't a call for help. */
function disruptedNote(rows) {
  const n = rows.filter((row) => row.disrupted).length;
  return n > 0 && h("p", { class: "aside" }, many("{n} student has to retry a step after your fault.", "{n} students have to retry a step after your fault.", n));
}

/** Raised hands come first, whatever else the wall shows. */
function hands(page, rows) {
  const up = rows.filter(isUp);
  return up.length > 0 && [title(t("Need help"), up.length), h("div", { class: "needs" }, up.map((row) => tile(page, row)))];
}

const isUp = (row) => row.need === "hand";
/** A seat may be left empty: then no number stands there that would have to be explained. */
const hasSeat = (row) => Boolean(row.seat);

function asking(page, rows) {
  const [open, done] = [rows.filter((row) => !row.answered), rows.filter((row) => row.answered)];
  return [
    title(t("Not answered yet"), open.length),
    h("div", { class: "needs" }, open.filter((row) => !isUp(row)).slice(0, TILES_MAX).map((row) => tile(page, row, row.need ? "" : row.here ? t("reading") : t("away")))),
    chips(page, open.filter(isUp)),
    title(t("Responded"), done.length, t("answers stay hidden until the question is closed")),
    chips(page, done),
  ];
}

function whoSaidWhat(page, rows, asked) {
  const right = page.room.state.right;
  return [
    h("h2", null, t("Answers by student"), " ", h("small", null, t("only you see this"))),
    answersOf(asked).map(({ letter, text }) => {
      const mine = rows.filter((row) => row.choice === letter);
      return h("section", { class: `said ${letter === right ? "so" : ""}`, key: letter },
        h("h3", null, h("i", null, signOf(letter)), h("span", null, pressed(text)), h("small", { class: "num" }, number(mine.length))), mine.length > 0 && chips(page, mine));
    }),
    rows.some(hasSeat) && h("p", { class: "aside" }, t("Use the seat numbers to pair up neighbors who disagree.")),
  ];
}

function tile(page, row, otherwise = "") {
  const isOpen = page.opened === row.id;
  const now = page.room.now();
  return h("div", { class: `who ${row.need} ${row.here ? "" : "away"} ${isOpen ? "opened" : ""}`, key: row.id },
    h("button", { type: "button", class: "name", "aria-expanded": String(isOpen), onclick: () => page.open(row.id) },
      h("b", null, row.name), row.seat && h("span", null, t("seat {n}", { n: row.seat }))),
    row.need && h("em", null, row.need === "hand" ? palm() : null, needOf(row, now)),
    isUp(row) && row.asks && h("p", { class: "asks" }, row.asks),
    otherwise ? h("p", null, otherwise) : page.room.state.mode === "own" && status(row),
    !row.here && !otherwise && h("p", null, t("offline for {span}", { span: passed(now - row.left) })),
    isOpen && acts(page, row));
}

function needOf(row, now) {
  const since = (at) => passed(now - at);
  if (row.need === "hand") return t("hand raised for {span}", { span: since(row.hand) });
  if (row.need === "failed") return t("needs to retry");
  if (row.challenge && row.phase === "challenge") return t("stuck on the challenge");
  return t("{span} on step {n}", { span: since(row.since), n: row.step });
}

/** Whole minutes, once there is one. */
const passed = (seconds) => (seconds < 60 ? span(Math.max(0, seconds) * 1000) : lasting(Math.floor(seconds / 60) * 60_000));

/** Say that a student is done, or else what went wrong, or else what they did last. */
function status(row) {
  const { near, error, challenge } = row;
  if (challenge?.result) return h("p", { class: "finished" }, tick(), passOf(challenge));
  if (challenge && row.finished) return h("p", null, t("Skipped the challenge"));
  const tested = challenge?.of > 0 && h("p", null, t("Test {tests}: {passed} of {of} checks passed", challenge));
  if (row.finished) return h("p", { class: "finished" }, tick(), row.solved ? t("Solved the task") : t("Reached the end"));
  if (error) return [tested, h("p", null, activity(row)), h("p", { class: "last-error", title: error }, error)];
  const explanation = near && said(near.text)?.[0];
  return [tested, h("p", null, explanation ? written(explanation, near.values, near.step) : activity(row))];
}

function passOf({ result }) {
  if (result === "solution") return t("Passed the challenge after seeing its solution");
  return result === "helped" ? t("Passed the challenge with an instructor’s help") : t("Passed the challenge");
}

function activity({ last, failing, challenge }) {
  if (last?.line) return last.n > 1 ? t("ran {line} {n} times", { line: last.line, n: last.n }) : t("ran {line}", { line: last.line });
  if (last?.client) return t("made changes with {client} from their own computer", last);
  if (last?.act) return Object.values(last.act).join(" ");
  if (failing) return many("{n} request failing per second", "{n} requests failing per second", failing);
  return challenge?.tests ? "" : t("no activity yet");
}

/** What can be done for a learner; they see all of it. */
function acts(page, row) {
  const { room } = page;
  const { lead } = room.state;
  const way = (takes, text) => lookIn({ room: page.data.id, token: page.token, member: row.id, takes, text, target: "_blank" });
  const button = (text, press, look = "") => h("button", { type: "button", class: `small ${look}`, onclick: press }, text);
  return h("div", { class: "quick" },
    row.lab && way(false, t("View lab")),
    row.lab && row.help !== "taken" && way(true, t("Take control")),
    row.help && button(row.help === "taken" ? t("Return control") : t("Stop watching"), () => room.act("give-back", { member: row.id })),
    row.hand !== null && button(t("Mark answered"), () => room.act("lower", { member: row.id })),
    button(t("Hint"), () => page.ask("hint", [row.id])),
    !page.isAssistant && [
      row.lab && room.state.started && button(t("Chaos test on the projector"), async () => (await room.act("test-design", { member: row.id })) && page.showTab("lab")),
      lead?.id === row.id ? button(t("Take back the shared lab"), () => room.act("lead", { member: null })) : button(t("Hand off the shared lab"), () => room.act("lead", { member: row.id })),
      button(t("Remove student"), () => page.ask("remove", [row.id]), "bad"),
    ]);
}

function chips(page, rows) {
  return h("ul", { class: "chips" }, rows.map((row) => {
    // Whose hand is up has a tile above, which opens.
    const isOpen = page.opened === row.id && !isUp(row);
    return h("li", { key: row.id, class: `${row.here ? "" : "away"} ${isOpen ? "opened" : ""}` },
      h("button", { type: "button", "aria-expanded": String(isOpen), onclick: () => page.open(row.id) },
        (page.isAsking ? row.answered : row.challenge ? row.solved : row.finished) && tick(), h("b", null, row.name), !row.here && h("small", null, t("away")), h("span", null, row.seat)),
      isOpen && !row.here && h("p", null, t("offline for {span}", { span: passed(page.room.now() - row.left) })),
      isOpen && acts(page, row));
  }));
}

export const tick = () => h("svg", { width: 12, height: 12, viewBox: "0 0 12 12", fill: "none", stroke: "var(--ok)", "stroke-width": 2, "stroke-linecap": "round", "stroke-linejoin": "round", "aria-hidden": true }, h("path", { d: "M2 6.3l2.8 2.8L10 3.4" }));

/** Two hundred learners as a shape: a square each, over the step where they are. */
function shape(rows) {
  const of = Math.max(...rows.map((row) => row.of));
  const steps = Array.from({ length: of + 1 }, (_, index) => rows.filter((row) => (row.done ? of : Math.max(0, row.step - 1)) === index));
  return h("ol", { class: "shape" }, steps.map((here, index) => h("li", { class: index === of ? "done" : "" },
    h("div", { "aria-hidden": true }, [...here].sort((a, b) => (b.need ? 1 : 0) - (a.need ? 1 : 0)).map((row) => h("i", { class: row.need, title: row.name }))),
    h("b", { class: "num" }, number(here.length)), h("span", null, index === of ? t("done") : t("step {n}", { n: index + 1 })))));
}
