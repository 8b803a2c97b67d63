// The console's toolbar: what the class sees, and the tools for a live demo.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
import { many, number, t } from "../words.js";
import { describeScreens, isRevealed } from "./audience.js";
import { addBookmark } from "./bookmarks.js";
import { icon } from "./console-icons.js";

/** A cue pauses the lab shortly before the class hears why, so only a longer pause is the instructor's. */
const STALLED_MS = 3_000;

const button = (key, content, onclick, more = {}) => h("button", { type: "button", class: "small", key, onclick, ...more }, content);

/** Draw the toolbar. */
export function toolbar(page) {
  const { room } = page;
  const { text, hide } = describeScreens(room.state, room.mirror, page.board.typed.command);
  return [
    h("div", { class: "on-air" },
      page.tab === "lab" && button("preview", [icon("screen"), h("span", null, t("Preview"))], () => page.togglePreview(), { id: "preview-toggle", title: t("Preview the projector"), "aria-label": t("Preview the projector"), "aria-pressed": String(page.hasPreview) }),
      h("p", { key: "text", title: text }, h("small", null, room.state.mode === "own" ? t("The projector shows") : t("The class sees")), h("b", null, text)),
      hide && button("hide", hide, () => room.act("mirror", { panel: "" })),
      room.mirror.overlay && page.tab !== "lab" && button("diagram", t("Show diagram"), () => room.act("mirror", { overlay: null })),
      page.board.picture.store?.isPast && page.tab !== "lab" && button("now", t("Back to now"), () => room.act("mirror", { past: null })),
      wayOut(page)),
    tools(page),
  ];
}

/** On the Lab tab, offer a way to resolve whatever is holding up the class, unless the blue button already does. */
function wayOut(page) {
  const { room } = page;
  const { demo, frozen, lead, mode, next, question, recalled, returns, started } = room.state;
  const offer = (content, what, fields) => button(what, content, () => room.act(what, fields), { class: "small attention" });
  if (page.tab !== "lab") return null;
  if (returns.length) return button("returns", many("{n} student wants to rejoin", "{n} students want to rejoin", returns.length), () => page.showTab("class"), { class: "small attention is-urgent" });
  if (!started) return null;
  if (frozen) return offer(t("Resume all labs"), "freeze", { on: false });
  if (lead) return offer(t("Take back the shared lab"), "lead", { member: null });
  if (recalled && demo) return offer(t("Hide answers"), "recall", { question: null });
  if (mode === "own") return !demo && !next.together && offer(t("Bring everyone back"), "mode", { mode: "together" });
  const isStalled = Boolean(page.stalledAt) && !isWithin(page.stalledAt, STALLED_MS);
  return page.isPaused && !question && (demo || isStalled) && offer([icon("play"), t("Run the lab")], "run", { on: true });
}

function tools(page) {
  const { room, data, token } = page;
  const { moments, question, started } = room.state;
  const isVoting = Boolean(question) && !isRevealed(question);
  const unless = (isOff, press) => [() => isOff || press(), { "aria-disabled": isOff ? "true" : undefined }];
  return h("div", { class: "demo-tools" },
    button("ask", t("Ask a question"), ...unless(!started || isVoting, () => page.ask("question"))),
    h("span", { class: "split", key: "bookmarks" },
      button("add", [icon("bookmark"), t("Bookmark")], ...unless(room.isAsked("bookmark"), () => addBookmark(page, ""))),
      button("list", [h("span", { class: "num" }, number(moments.length)), icon("down")], () => page.ask("bookmarks"), { "aria-label": t("Bookmarks ({n})", { n: moments.length }), "aria-haspopup": "dialog" })),
    button("copy", t("Give everyone a copy"), ...unless(!started, () => page.ask("copy"))),
    h("form", { key: "save", method: "post", action: `/class/${data.id}/save`, target: "_blank" },
      h("input", { type: "hidden", name: "csrfmiddlewaretoken", value: token }),
      h("button", { class: "small" }, t("Save this demo"))));
}
