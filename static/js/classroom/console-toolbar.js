// The console's toolbar: what the class sees, and the tools for a live demo.

import { h } from "preact";
import { many, t } from "../words.js";
import { describeScreens, isRevealed } from "./audience.js";
import { icon } from "./console-icons.js";
import { NOTHING_SHOWN, isShowingLab } from "./following.js";
import { PauseControl } from "./pause-control.tsx";

const button = (key, content, onclick, more = {}) => h("button", { type: "button", class: "small", key, onclick, ...more }, content);

/** Draw the toolbar. */
export function toolbar(page) {
  const { room } = page;
  const { text, hide } = describeScreens(room.state, room.mirror, page.board.typed.command);
  const canShowProgress = room.state.mode === "own" && isShowingLab(room.mirror);
  return [
    h("div", { class: "on-air" },
      page.tab === "lab" && button("preview", [icon("screen"), h("span", null, t("Preview"))], () => page.togglePreview(), { id: "preview-toggle", title: t("Preview the projector"), "aria-label": t("Preview the projector"), "aria-pressed": String(page.hasPreview) }),
      h("p", { key: "text", title: text }, h("small", null, room.state.mode === "own" ? t("The projector shows") : t("The class sees")), h("b", null, text)),
      canShowProgress ? button("progress", t("Show progress"), () => room.act("mirror", NOTHING_SHOWN)) : [
        hide && button("hide", hide, () => room.act("mirror", { panel: "" })),
        room.mirror.overlay && page.tab !== "lab" && button("diagram", t("Show diagram"), () => room.act("mirror", { overlay: null })),
        page.board.picture.store?.isPast && page.tab !== "lab" && button("now", t("Back to now"), () => room.act("mirror", { past: null })),
      ],
      wayOut(page)),
    tools(page),
  ];
}

/** On the Lab tab, offer a way to resolve whatever is holding up the class. */
function wayOut(page) {
  const { room } = page;
  const { demo, lead, recalled, returns, started } = room.state;
  const offer = (content, what, fields) => button(what, content, () => room.act(what, fields), { class: "small attention" });
  if (page.tab !== "lab") return null;
  if (returns.length) return button("returns", many("{n} student wants to rejoin", "{n} students want to rejoin", returns.length), () => page.showTab("class"), { class: "small attention is-urgent" });
  if (!started) return null;
  if (lead) return offer(t("Take back the shared lab"), "lead", { member: null });
  return recalled && demo && offer(t("Hide answers"), "recall", { question: null });
}

function tools(page) {
  const { room, data, token } = page;
  const { mode, question, started } = room.state;
  const isVoting = Boolean(question) && !isRevealed(question);
  const canAsk = started && !isVoting;
  return h("div", { class: "demo-tools" },
    button("ask", t("Ask a question"), () => canAsk && page.ask("question"), { "aria-disabled": canAsk ? undefined : "true" }),
    mode === "own" ? button("pacing", t("Bring everyone back"), () => room.act("mode", { mode: "together" }), { id: "pacing", class: "small attention" })
      : button("pacing", t("Start self-paced work"), () => started && page.ask("own"), { id: "pacing", "aria-haspopup": "dialog", "aria-disabled": started ? undefined : "true" }),
    h("form", { key: "save", method: "post", action: `/class/${data.id}/save`, target: "_blank" },
      h("input", { type: "hidden", name: "csrfmiddlewaretoken", value: token }),
      h("button", { class: "small" }, t("Save this demo"))),
    h(PauseControl, { key: "pause", room, isPaused: page.isPaused, state: room.state }));
}
