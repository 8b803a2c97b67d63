// The banner that reports a problem with the connection or the lab.

import { h, render } from "preact";
import { because, t } from "../words.js";

export function drawBanner(element, page) {
  const { store } = page.lab;
  const sentence = problem(store, page.run);
  const restart = store.trouble?.key === "lab-stopped" && store.connection !== "gone";
  element.hidden = !sentence;
  render([sentence, restart && h("button", { type: "button", class: "tool", onclick: () => page.lab.order({ restart: true }).catch(page.changed) }, t("Resume from the last checkpoint"))], element);
}

function problem(store, run) {
  if (store.connection === "gone") return because({ key: "lab-gone" });
  if (store.trouble) return because(store.trouble);
  if (run.isOut || (store.loaded && store.connection === "lost")) return t("Connection lost. Reconnecting…");
  if (store.isUnheard) return t("The lab isn’t responding. If its host went down, another host will take over, and no accepted changes will be lost.");
  const reason = store.heldFor ?? run.refused;
  return reason ? because(reason) : "";
}
