// The starting point's one thing to try (suggestion.html). Clicking the command runs it in the terminal.

import { storage } from "./storage.js";

/** Make the suggestion's buttons work. Once dismissed, it stays hidden in this lab. */
export function startSuggestion(element, labId, run) {
  const key = `clusterlab.suggestion.${labId}`;
  const command = element.querySelector(".command");
  element.hidden = storage.getItem(key) !== null;
  command.addEventListener("click", () => run(command.textContent));
  element.querySelector(".dismiss").addEventListener("click", () => {
    storage.setItem(key, "hidden");
    element.hidden = true;
  });
}
