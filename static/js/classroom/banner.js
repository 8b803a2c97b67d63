// What stands over a page of a class when that may show what was, and not what is.

import { t } from "../words.js";

/**
 * Return what is wrong with the connection to a class or to its lab, empty if nothing is.
 * @param {import("./room.js").Room} room
 * @param {import("./picture.js").Picture} picture
 */
export function wrong({ connection }, { store }) {
  if (connection === "lost" || (store?.loaded && store.connection === "lost")) return t("Connection lost. Reconnecting…");
  if (store?.isUnheard) return t("The lab isn’t responding. If its host went down, another host will take over, and no accepted changes will be lost.");
  return "";
}

/** Show a sentence, or nothing; it is read out once. */
export function banner(sentence) {
  const place = document.getElementById("banner");
  if (place.textContent !== sentence) place.textContent = sentence;
  place.hidden = !sentence;
}
