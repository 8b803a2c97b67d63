// The terminal's output in a task: it survives a page load.

import { storage } from "../storage.js";

const KEPT_CHARS = 20_000;

/** Return the latest entries of the terminal's log. An entry is a command or a piece of output. */
function recentEntries(log) {
  const entries = [];
  let room = KEPT_CHARS;
  for (let node = log.lastChild; node && room > 0; node = node.previousSibling) {
    const text = node.textContent;
    // The oldest entry may not fit, so it loses its first lines.
    entries.unshift(text.length > room ? text.slice(-room).replace(/^.*\n/, "") : text);
    room -= text.length;
  }
  return entries.filter(Boolean);
}

export function keepOutput(screen, key) {
  for (const entry of JSON.parse(storage.getItem(key)) ?? []) screen.print(entry);
  addEventListener("pagehide", () => storage.setItem(key, JSON.stringify(recentEntries(screen.log))));
}
