// The projector's screen: the cluster, with the class's text and the instructor's terminal, file or web page beside it.
// It has the same size in its own pixels everywhere, and is scaled to fit the projector or the console's preview.

import { h, render } from "preact";
import { isRunning } from "../core/lab.ts";
import { Live } from "../core/signals.ts";
import { paragraphs, pressed } from "../workspace/text/prose.tsx";
import { language, clock, lasting, many, number, t } from "../words.js";
import { boardLayout, boardSize, hasResultStrip } from "./board-layout.js";
import { follow, showsProgress } from "./following.js";
import { essentials, objectCard } from "./object-card.js";
import { PanelView } from "./panel.js";
import { Picture } from "./picture.js";
import { ClassProgress } from "./progress.tsx";
import { isOpen, QuestionFocus } from "./question-focus.ts";
import { answersOf, said, shownOf, signOf, spaced, typed } from "./shown.js";
import { Typed } from "./typed.js";

/** From so many seconds a second on the wall says that time is sped up. */
const FAST = 1.5;
/** Text shrinks through these font sizes until it fits. Its large sentence is a third larger, and board.css keeps all of it at 24 px or more. */
const TEXT_SIZES = [44, 40, 36, 33, 30, 28, 26, 24];

/** Draw what a lesson or a cue sheet says, with the values of the class's own lab. */
export function spoken(state, words, which = "first") {
  return paragraphs(said(words) ?? [], { values: state.values, step: state.cue.step }, which);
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
    this.picture = new Picture(element.querySelector(".board-picture"), changed, true);
    this.panel = new PanelView(element.querySelector(".shown-panel"), changed, true);
    this.typed = new Typed(changed);
    this.focus = new QuestionFocus();
    this.size = boardSize({ width: 1_920, height: 1_080 });
    this.layout = null;
    this.arranged = this.fitted = "";
    new ResizeObserver(([{ contentRect }]) => {
      const { width, height, scale } = (this.size = boardSize(contentRect));
      Object.assign(element.style, { width: `${width}px`, height: `${height}px`, transform: `scale(${scale})` });
      changed();
    }).observe(element.parentElement);
  }

  draw() {
    const { element, picture, room: { state, mirror } } = this;
    const find = (name) => element.querySelector(name);
    picture.follow(state.lab);
    const { lab, store } = picture;
    this.typed.follow(state, lab, mirror);
    const shown = follow(state, mirror, this.typed.command);
    const { panel, overlay, selection, picture: { view, figures, explains } } = shown;
    const card = selection && store?.loaded && essentials(store, selection, explains);
    const hasProgress = showsProgress(state, mirror);
    const subject = figures.length ? "figures" : view;
    const isBrief = this.focus.hasMovedOn(state.question, panel, Boolean(store?.loaded) && isRunning(store)) && hasResultStrip(this.size, subject) && !state.cue.beside;
    // The progress takes the picture's place, so it needs no column.
    const words = state.ended ? "text" : hasProgress ? "" : { lab: "", door: "", question: isBrief ? "result" : "question" }[shownOf(state, overlay)] ?? "text";
    const { hasCard } = this.arrange({ words, panel, hasSelection: Boolean(card), picture: subject });
    element.classList.toggle("has-progress", hasProgress);
    element.classList.toggle("has-poster", state.poster);
    render(state.poster ? poster(state, this.join) : null, find(".poster"));
    render(state.poster ? null : beside(state, overlay, hasProgress), find(".poll"));
    render(hasCard && objectCard(card), find(".board-card"));
    this.panel.element.hidden = !panel;
    this.fitText(find(".poll"));
    this.panel.draw(panel, lab, explains);
    picture.draw(shown, { hasCard });
    find(".under").classList.toggle("held", state.frozen);
    find(".under").classList.toggle("fast", !state.frozen && isFast(store));
    find(".under").classList.toggle("past", Boolean(store?.isPast));
    render(under(state, this.join, store), find(".under"));
  }

  arrange(content) {
    const { element } = this;
    const arranged = JSON.stringify([content, this.size]);
    if (arranged === this.arranged) return this.layout;
    const { arrangement, side, bottom, text } = (this.layout = boardLayout(this.size, content));
    this.arranged = arranged;
    Object.assign(element.dataset, { arrangement, words: content.words, panel: content.panel?.kind ?? "" });
    for (const [name, size] of Object.entries({ side, bottom, text })) element.style.setProperty(`--${name}-size`, `${size ?? 0}px`);
    return this.layout;
  }

  /** Use the largest font size at which the text or the question fits. */
  fitText(text) {
    const fitted = JSON.stringify([text.textContent, text.offsetWidth, this.element.dataset, this.layout, document.fonts.status]);
    if (fitted === this.fitted) return;
    this.fitted = fitted;
    text.style.maxHeight = "";
    for (const size of TEXT_SIZES) {
      text.style.setProperty("--size", `${size}px`);
      if (text.scrollHeight <= text.clientHeight) return;
    }
    // A panel can leave lines out, and text can't.
    text.style.maxHeight = "none";
  }
}

/** Who sees five minutes pass in seconds has to know it. */
const isFast = (store) => Boolean(store?.loaded) && store.pace?.running_at > FAST;

/** A still picture could also mean that nothing happens, so say when it shows the past or a paused lab. */
export function stillTag(store) {
  if (store?.isPast) return h("span", { class: "past-tag" }, t("Viewing the past: {at}", { at: clock(store.past.place) }));
  return Boolean(store?.loaded && store.pace?.paused) && h("span", { class: "paused-tag" }, t("Paused"));
}

/** Draw how to join, for all who can see it. */
export function poster({ code, locked, people, rehearsal }, join) {
  if (rehearsal) return h("div", { class: "way-in" }, h("p", { class: "addr" }, t("Rehearsal")), h("p", null, t("In a real class, students see the join code here.")));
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

function beside(state, overlay, hasProgress) {
  if (state.ended) return [h("h2", { class: "sentence" }, t("The class has ended")), h("p", { class: "more" }, t("Your lab and progress are saved."))];
  const shown = shownOf(state, overlay);
  if (shown === "stop") return spoken(state, state.stop);
  if (shown === "question") return question(state);
  if (shown === "words") return spoken(state, state.cue.show);
  if (shown === "own") return own(state, hasProgress);
  return null;
}

/** What a cue shows besides its question. */
export const besides = ({ cue }) => cue.beside && said(cue.show)?.map((text) => h("p", { class: "more besides" }, pressed(text)));

/** While they are on their own the task stays in sight: who looks up has lost it. */
export function own(state, hasProgress) {
  const progress = hasProgress && h(ClassProgress, { progress: state.progress });
  if (state.frozen) return [h("p", { class: "call" }, t("All labs are paused")), state.task && spoken(state, state.task), progress];
  const { goal, done, of } = state.progress ?? {};
  const hand = !(goal && of > 0 && done >= of) && h("p", { class: "more" }, t("Stuck? Raise your hand on your screen."));
  if (!state.task) return [h("h2", { class: "sentence" }, t("Continue at your own pace.")), progress, hand];
  return [h("p", { class: "call" }, t("On your own")), spoken(state, state.task), progress, hand];
}

function question(state) {
  const { question: asked } = state;
  const isTalk = asked.stage === "talking";
  // The instructor knows more than the wall shows: their copy of it must not.
  const shown = isOpen(asked) ? { ...asked, spread: undefined } : asked;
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
    isOpen(asked) && !isTalk && h("p", { class: "count" }, answered(asked)),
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
    state.rehearsal ? h("p", null, t("Rehearsal")) : code && !state.locked && !state.poster && h("p", null, join ? [t("Join at"), " ", h("b", null, typed(join)), " "] : null, h("span", { class: "code" }, spaced(code))),
    h("p", { class: "right" }, underRight(state, asked, store)),
  ];
}

function underRight(state, asked, store) {
  if (store?.isPast) return stillTag(store);
  if (state.frozen) return t("All labs are paused");
  if (isFast(store)) return [t("Fast-forwarding"), " ", h("b", { class: "num" }, h(Live, { draw: () => clock(store.now()) }))];
  if (state.lead) return t("{name} is controlling the shared lab", { name: state.lead.name });
  if (asked?.stage === "asking") return t("Answer on your own screen");
  // Students' labs keep running, whatever the shared lab's clock does.
  if (state.mode === "own" && !state.rehearsal) return many("{n} student", "{n} students", state.people);
  if (!store?.loaded) return null;
  return [!state.rehearsal && [many("{n} student", "{n} students", state.people), " · "], stillTag(store) || t("lab"), " ", h("b", { class: "num" }, h(Live, { draw: () => clock(store.now()) }))];
}
