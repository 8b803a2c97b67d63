// The projector's screen: the cluster, and beside it one thing. It is 1,920 pixels wide wherever it stands, and
// made to fit: on the wall, and as a small copy on the instructor's page.

import { h, render } from "preact";
import { paragraphs } from "../lesson/parts.js";
import { pressed } from "../lesson/texts.js";
import { language, clock, lasting, many, number, t } from "../words.js";
import { Picture } from "./picture.js";
import { answersOf, said, shownOf, signOf, spaced, typed } from "./shown.js";
import { Typed, sizeOf } from "./typed.js";

const WIDTH = 1_920;
const HEIGHT = 1_080;
/** From so many seconds a second on the wall says that time is sped up. */
const FAST = 1.5;
/** At 21.5 px, the Apps view's smallest text has 18 px. */
const APPS_FONT_PX = { min: 21.5, max: 36 };

/** Draw what a lesson or a cue sheet says, with the values of the class's own lab. */
export function spoken(state, words, which = "first") {
  return paragraphs({ run: { told: { values: state.values, step: state.cue.step } } }, said(words) ?? [], which);
}

export class Board {
  /**
   * @param {HTMLElement} element templates/classroom/board.html, in what it has to fit into
   * @param {import("./room.js").Room} room
   * @param {{join: string, changed: () => void}} page
   */
  constructor(element, room, { join, changed }) {
    this.element = element;
    this.room = room;
    this.join = join;
    this.picture = new Picture(element.querySelector(".board-picture"), changed, APPS_FONT_PX);
    this.typed = new Typed(changed);
    new ResizeObserver(([{ contentRect }]) => this.fit(contentRect)).observe(element.parentElement);
  }

  fit({ width, height }) {
    const scale = Math.min(width / WIDTH, height / HEIGHT) || 1;
    Object.assign(this.element.style, { width: `${width / scale}px`, height: `${height / scale}px`, transform: `scale(${scale})` });
  }

  draw() {
    const { state } = this.room;
    const find = (name) => this.element.querySelector(name);
    this.element.classList.toggle("has-poster", state.poster);
    this.picture.follow(state.lab);
    this.picture.draw(state.picture, { isCompact: true });
    this.typed.follow(state, this.picture.lab);
    const { text } = this.typed;
    this.element.classList.toggle("has-terminal", Boolean(text));
    render(text ? h("pre", { style: `font-size:${sizeOf(text)}px` }, linesOf(text, state.cue.mark)) : null, find(".board-terminal"));
    render(state.poster ? poster(state, this.join) : null, find(".poster"));
    render(state.poster ? null : beside(state), find(".poll"));
    // A picture that nobody speaks about has the whole wall.
    this.element.classList.toggle("is-bare", !state.ended && shownOf(state) === "lab");
    find(".poll").classList.toggle("alone", state.ended || shownOf(state) !== "question");
    find(".under").classList.toggle("held", state.frozen);
    find(".under").classList.toggle("fast", !state.frozen && isFast(this.picture.store));
    render(under(state, this.join, this.picture.store), find(".under"));
  }
}

/** The line that somebody is to read aloud stands out. */
const linesOf = (text, mark) => text.split("\n").map((line) => [mark && line.startsWith(mark) ? h("mark", null, line) : line, "\n"]);

/** Who sees five minutes pass in seconds has to know it. */
const isFast = (store) => Boolean(store?.loaded) && store.pace?.running_at > FAST;

/** Draw how to join, for all who can see it. */
export function poster({ code, locked, people }, join) {
  return [
    h("div", { class: "way-in" },
      locked ? h("p", { class: "addr" }, t("This class is locked")) : [
        join ? [h("p", null, t("Scan the QR code, or go to")), h("p", { class: "addr" }, typed(join)), h("p", null, t("and enter"))] : h("p", null, t("Class code")),
        h("p", { class: "code", "aria-label": spaced(code) }, h("span", null, code.slice(0, 3)), " ", h("span", null, code.slice(3))),
      ],
      h("p", { class: "come" }, h("b", { class: "num" }, number(people)), language === "ko" ? "" : " ", t("joined"))),
    join && !locked && h("div", { class: "code-picture", role: "img", "aria-label": t("QR code for joining the class"), dangerouslySetInnerHTML: { __html: document.getElementById("qr").innerHTML } }),
  ];
}

function beside(state) {
  if (state.ended) return [h("h2", { class: "sentence" }, t("The class has ended")), h("p", { class: "more" }, t("Your lab and progress are saved."))];
  const shown = shownOf(state);
  if (shown === "stop") return spoken(state, state.stop);
  if (shown === "question") return question(state);
  if (shown === "words") return spoken(state, state.cue.show);
  if (shown === "own") return own(state);
  return null;
}

/** What a cue shows besides its question. */
export const besides = ({ cue }) => cue.beside && said(cue.show)?.map((text) => h("p", { class: "more besides" }, pressed(text)));

/** While they are on their own the task stays in sight: who looks up has lost it. */
function own(state) {
  const hand = h("p", { class: "more" }, t("Stuck? Raise your hand on your screen."));
  if (!state.task) return [h("h2", { class: "sentence" }, t("Continue at your own pace.")), hand];
  return [h("p", { class: "call" }, t("On your own")), spoken(state, state.task), hand];
}

function question(state) {
  const { question: asked } = state;
  const isTalk = asked.stage === "talking";
  const isOpen = asked.stage === "asking" || asked.stage === "closed" || isTalk;
  // The instructor knows more than the wall shows: their copy of it must not.
  const shown = isOpen ? { ...asked, spread: undefined } : asked;
  return [
    isTalk && h("p", { class: "call" }, t("Talk to your neighbor.")),
    asked.stage === "decided" && asked.took !== null
      ? h("h2", { class: "sentence" }, t("It took {span}.", { span: lasting(asked.took * 1000) }))
      : spoken(state, asked.text, "last"),
    h("ol", { class: `choices ${asked.stage}` }, answersOf(shown).map(({ letter, text, count, share, look }) =>
      h("li", { class: `${look} ${letter === "?" ? "unknown" : ""}` },
        count !== null && h("u", { style: `width:${(share * 100).toFixed(1)}%` }),
        h("i", null, signOf(letter)), h("span", null, pressed(text)), count !== null && h("b", { class: "num" }, number(count))))),
    besides(state),
    isOpen && !isTalk && h("p", { class: "count" }, answered(asked)),
  ];
}

/** Say how many have answered, the number large. */
export function answered({ answered: count, of }) {
  const [before, after] = t("{n} of {of} answered", { n: "\n", of: number(of) }).split("\n");
  return [before, h("b", { class: "num" }, number(count)), after];
}

/** The code stays for those who come late; at the right stands what to do now. */
function under(state, join, store) {
  const { question: asked, code } = state;
  return [
    code && !state.locked && !state.poster && h("p", null, join ? [t("Join at"), " ", h("b", null, typed(join)), " "] : null, h("span", { class: "code" }, spaced(code))),
    h("p", { class: "right" }, underRight(state, asked, store)),
  ];
}

function underRight(state, asked, store) {
  if (state.frozen) return t("All labs are paused");
  if (isFast(store)) return [t("Fast-forwarding"), " ", h("b", { class: "num" }, clock(store.now()))];
  if (state.lead) return t("{name} is controlling the shared lab", { name: state.lead.name });
  if (asked?.stage === "asking") return t("Answer on your own screen");
  if (!store?.loaded) return null;
  return [many("{n} student", "{n} students", state.people), " · ", t("lab"), " ", h("b", { class: "num" }, clock(store.now()))];
}
