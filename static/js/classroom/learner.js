// The class on a learner's own screen: what stands on the wall, in their language, with answers to choose.

import { h, render } from "preact";
import { keepDrawn } from "../core/draw.ts";
import { pressed, sentence } from "../workspace/text/prose.tsx";
import { verdictCard } from "../workspace/text/verdict.tsx";
import { startTooltips } from "../panels/tooltip.js";
import { storage } from "../storage.js";
import { language, lasting, many, number, t } from "../words.js";
import { banner, wrong } from "./banner.js";
import { answered, besides, spoken, stillTag } from "./board.js";
import { follow } from "./following.js";
import { hand, notices } from "./notices.js";
import { essentials, objectCard } from "./object-card.js";
import { PanelView } from "./panel.js";
import { Picture } from "./picture.js";
import { Room } from "./room.js";
import { LED, answersOf, shownOf, signOf, spread } from "./shown.js";
import { Typed } from "./typed.js";

/** As many squares as a phone has room for; the number counts all. */
const SQUARES_MAX = 60;

const $ = (id) => document.getElementById(id);
const data = JSON.parse($("class").textContent);
const changed = keepDrawn(draw);
const room = new Room(data, changed);
const picture = new Picture($("place"), changed);
const panel = new PanelView($("panel"), changed, false);
const typed = new Typed(changed, () => Math.random() * spread(room.state.people));
const phone = matchMedia("(max-width: 700px)");
let shown = "";
let isLeaving = false;
let isAside = false;
let hasFolded = false;
/** The answer that was chosen here and is on its way, with the question's round. */
let chosen = { at: "", letter: "" };

function draw() {
  const { state, you } = room;
  const at = state.ended ? "ended" : shownOf(state, room.mirror.overlay);
  document.body.classList.toggle("loading", !picture.store?.loaded);
  document.body.classList.toggle("at-door", at === "door" || at === "ended");
  document.body.classList.toggle("no-text", at === "lab");
  foldText(state, at);
  render([grip(), h("div", { class: "phase", key: momentOf(state, at) }, SCREENS[at](state, you))], $("column"));
  render(notices(room), $("notices"));
  render(state.ended ? null : [hand(room), state.started && stillTag(picture.store), state.started && !picture.store?.isPast && lookAround(state)], $("foot"));
  if (!state.ended) drawLab(state, at);
  banner(room.connection === "gone" ? t("You’re no longer in this class.") : wrong(room, picture));
  tell(momentOf(state, at));
  if (isOnTheirOwn(state) && !isLeaving && room.connection === "open") goOn();
}

/** New text unfolds. A closed question folds once when the lab runs, so that a phone shows what happens. */
function foldText(state, at) {
  if (momentOf(state, at) !== shown) isAside = hasFolded = false;
  const isWatching = at === "question" && ["closed", "shown"].includes(state.question.stage) && picture.store?.pace?.paused === false;
  if (isWatching && !hasFolded) isAside = hasFolded = true;
  document.body.classList.toggle("put-aside", isAside);
}

/** Draw what the projector shows of the lab. On a phone, text or a panel leaves no room for the selected object's card. */
function drawLab(state, at) {
  picture.follow(state.lab);
  const { lab, store } = picture;
  if (lab) lab.classSize = state.people;
  typed.follow(state, lab, room.mirror);
  const followed = follow(state, room.mirror, typed.command);
  const { selection, picture: { explains } } = followed;
  const card = selection && store?.loaded && (!phone.matches || (at === "lab" && !followed.panel)) && essentials(store, selection, explains);
  document.body.classList.toggle("has-panel", Boolean(followed.panel));
  render(card && objectCard(card), $("card"));
  panel.draw(followed.panel, lab, explains);
  picture.draw(followed, { hasCard: Boolean(card) });
}

/** The words lie over the picture on a phone: they can be put aside to look at it, and come back with the next ones. */
const grip = () => h("button", { type: "button", class: "grip", key: "grip", "aria-expanded": String(!isAside), "aria-label": isAside ? t("Show text") : t("Show diagram"), onclick: () => {
  isAside = !isAside;
  changed();
} });

/** Learners on their own have a lab each; a question to all of them is answered here first. */
const isOnTheirOwn = ({ started, ended, mode, question }) => started && !ended && mode === "own" && question?.stage !== "asking";

/** Each lab is a copy that the server makes: two hundred learners do not ask for theirs in one instant. */
function goOn() {
  isLeaving = true;
  storage.setItem(LED, "yes");
  setTimeout(() => $("own").submit(), Math.random() * spread(room.state.people));
}

const SCREENS = {
  door, question,
  ended: (state, you) => [
    sentence(t("The class has ended")),
    you?.score?.of > 0 && h("p", { class: "more" }, h("b", null, t("Correct answers: {n} of {of}", { n: number(you.score.correct), of: number(you.score.of) }))),
    h("p", { class: "more" }, t("Your lab and progress are saved.")),
    h("a", { class: "main", href: "/" }, t("Go to the course")),
  ],
  stop: (state) => spoken(state, state.stop),
  words: (state) => spoken(state, state.cue.show),
  own: () => [sentence(t("Continue at your own pace.")), h("p", { class: "more" }, t("Opening your lab…"))],
  lab: () => null,
};

function door({ people, code }, you) {
  const others = Math.min(people, SQUARES_MAX) - 1;
  return [
    sentence(you ? t("You’re in, {name}.", { name: you.name }) : t("You’re in.")),
    h("p", { class: "more" }, t("Watch the projector. This page will update when the class starts.")),
    h("p", { class: "so-far" }, h("b", { class: "num" }, number(people)), language === "ko" ? "" : " ", many("student has joined", "students have joined", people)),
    h("p", { class: "squares", "aria-hidden": true }, Array.from({ length: Math.max(0, others) }, () => h("i")), h("i", { class: "myself" })),
    h("p", { class: "more" }, t("You’ll stay in the class even if you lock your phone.")),
    h("a", { class: "quiet returning", href: `/join/${code}?returning` }, t("I already joined on another device or browser")),
  ];
}

function question(state, you) {
  const { question: asked } = state;
  const isOpen = asked.stage === "asking";
  const mine = chosen.at === roundOf(asked) ? chosen.letter : (you?.choice ?? "");
  return [
    verdict(asked, mine),
    asked.stage === "talking" && [sentence(t("Talk to your neighbor.")), h("p", { class: "more" }, t("Explain why you chose your answer. Then you’ll get the same question again."))],
    spoken(state, asked.text, "last"),
    h("div", { class: `answers ${isOpen ? "" : "closed"}`, role: "radiogroup", "aria-label": t("Answers") },
      answersOf(asked).map(({ letter, text, count, share, look }) => h("label", { class: `answer ${letter === "?" ? "unknown" : ""} ${mine === letter ? "on" : ""} ${look}` },
        h("input", { type: "radio", name: "answer", value: letter, checked: mine === letter, disabled: !isOpen, onchange: () => vote(asked, letter) }),
        count !== null && h("u", { style: `width:${(share * 100).toFixed(1)}%` }),
        h("kbd", { "aria-hidden": true }, signOf(letter)),
        h("span", null, pressed(text)),
        count !== null && h("b", { class: "num" }, number(count))))),
    besides(state),
    h("p", { class: "more", role: "status" }, standing(asked, mine)),
  ];
}

/** Once a question is decided, say whether the student was right, and name the right answer. */
function verdict(asked, mine) {
  const right = answersOf(asked).find(({ look }) => look === "so");
  if (!right) return null;
  const answer = h("strong", null, `${signOf(right.letter)}. `, pressed(right.text));
  if (!mine || mine === "?") return verdictCard("unsure", t("Correct answer"), h("p", null, answer));
  return mine === right.letter
    ? verdictCard("correct", t("Correct"), h("p", null, answer))
    : verdictCard("wrong", t("Not quite"), h("p", null, t("Correct answer"), ": ", answer));
}

/** Say how it stands with one's own answer. */
function standing(asked, mine) {
  if (asked.stage === "decided" && asked.came) return asked.took === null ? "" : t("It took {span}.", { span: lasting(asked.took * 1000) });
  if (asked.stage === "talking") return "";
  if (asked.stage !== "asking") return asked.stage === "shown" ? t("Voting is closed. Let’s see what happens.") : t("Voting is closed.");
  if (room.isAsked("vote")) return t("Sending…");
  return mine ? [t("Answer submitted. You can change it until the question closes."), " ", answered(asked)] : t("Answer on your own. It’s fine to choose “I don’t know.”");
}

const roundOf = ({ id, round }) => `${id}/${round}`;

/** What was chosen shows at once; if it came too late, what counts stands there again. */
async function vote(asked, letter) {
  chosen = { at: roundOf(asked), letter };
  const isCounted = await room.act("vote", { question: asked.id, round: asked.round, choice: letter });
  if (!isCounted) chosen = { at: "", letter: "" };
}

/** The lab that is on the wall can be looked at closely; a bar on its page leads back. */
const lookAround = ({ lab }) => lab && h("a", { class: "quiet", href: lab.page }, t("Explore the lab"));

const momentOf = ({ cue, question: asked, stop }, at) => [at, cue.n, at === "question" ? roundOf(asked) + (["talking", "decided"].includes(asked.stage) ? asked.stage : "") : "", stop ? "stop" : ""].join(" ");

/** A new thing is read out, wherever the focus is. */
function tell(moment) {
  if (moment === shown) return;
  shown = moment;
  $("column").scrollTop = 0;
  $("told").textContent = $("column").querySelector(".sentence")?.textContent ?? "";
}

/** The letters of the answers choose them. */
document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("textarea, input:not([type=radio])")) return;
  const letter = event.key.toLowerCase();
  const input = [...document.querySelectorAll("#column input:not(:disabled)")].find((each) => each.value === letter);
  if (!input) return;
  event.preventDefault();
  input.focus();
  input.click();
});
startTooltips();
