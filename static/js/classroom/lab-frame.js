// The shared lab inside the console. It loads the first time that it's shown and then stays, so the terminal keeps its text.

import { t } from "../words.js";
import { relayBookmarks } from "./bookmark-relay.ts";
import { relayMirror } from "./mirror-relay.js";
import { secretOf } from "./room.js";

/**
 * Load the lab into an element, unless it's already there.
 * @param {HTMLElement} place
 * @param {string} classId
 * @param {import("./room.js").Room} room
 */
export function mountLab(place, classId, room) {
  if (place.firstChild) return;
  const frame = Object.assign(document.createElement("iframe"), { id: "lab-frame", title: t("Shared lab"), src: `/class/${classId}/lab` });
  relayMirror(frame, room);
  relayBookmarks(frame, room);
  let secret = secretOf(room.state.lab);
  room.listeners.add(() => {
    if (secret === secretOf(room.state.lab)) return;
    secret = secretOf(room.state.lab);
    frame.contentWindow.location.replace(frame.src);
  });
  place.append(frame);
}
