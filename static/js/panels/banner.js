// What stands over the picture while the lab is not to be reached or stands still, with the way on.

import { because, many, t } from "../words.js";
import { say } from "./notice.js";

/** @param {import("../net/lab.js").Lab} lab */
export function drawBanner(lab) {
  const { store } = lab;
  const isGone = store.connection === "gone";
  const sentence = sentenceOf(lab);
  const place = document.getElementById("banner");
  const said = place.dataset.said ?? "";
  if (said === sentence) return;
  if (!sentence && said && store.connection === "open") say(t("Reconnected."));
  place.dataset.said = place.textContent = sentence;
  place.hidden = !sentence;
  if (isGone) place.append(" ", anotherButton());
  else if (store.trouble?.key === "lab-stopped" && store.role === "owner") place.append(" ", restartButton(lab));
  if (isGone || store.trouble) document.querySelector(".waking")?.remove();
}

function sentenceOf({ store, socket }) {
  if (store.connection === "gone") return because({ key: "lab-gone" });
  if (store.trouble) return because(store.trouble);
  if (store.connection === "lost") return lostSentence(socket.held());
  if (store.connection !== "open") return "";
  if (store.isUnheard) return t("The lab isn’t responding. If its host went down, another host will take over, and no accepted changes will be lost.");
  return store.heldFor ? because(store.heldFor) : "";
}

/** Who presses something meanwhile is told at once what becomes of it. */
function lostSentence(held) {
  const lost = t("Connection lost. Reconnecting…");
  return held ? `${lost} ${many("{n} command will be sent when you reconnect.", "{n} commands will be sent when you reconnect.", held)}` : lost;
}

/** The way on where there is no lab any more. */
function anotherButton() {
  const button = bannerButton(t("Open a new lab"));
  button.type = "submit";
  button.setAttribute("form", "another");
  return button;
}

/** What its owner presses when a lab stands still. */
function restartButton(lab) {
  const button = bannerButton(t("Resume from the last checkpoint"));
  button.onclick = () => lab.order({ restart: true }).catch(({ reason }) => say(because(reason)));
  return button;
}

function bannerButton(label) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "tool";
  button.textContent = label;
  return button;
}
