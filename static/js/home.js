// Home, Your progress and the covers of lessons: pages that work without this. Here terms get their explanations.

import { startCopyButtons } from "./ui/clipboard.ts";
import { startTooltips } from "./ui/tooltip.ts";
import { glossary, parts } from "./core/glossary.js";

/** Mark the terms of a text that the server wrote, each to be asked about by hand, finger and key. */
function mark(element) {
  const found = parts(element.textContent);
  if (found) element.replaceChildren(...found.map((part) => (typeof part === "string" ? part : term(...part))));
}

function term(text, name) {
  const made = document.createElement("span");
  made.className = "term";
  made.dataset.term = name;
  made.tabIndex = 0;
  made.textContent = text;
  return made;
}

/** Open a lesson at its first step, or where the learner left off. In a new tab, the link shows its title card. */
function play(event) {
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  const form = document.getElementById("play");
  form.action = `${event.currentTarget.pathname}/start`;
  form.submit();
}

for (const link of document.querySelectorAll("a[data-play]")) link.addEventListener("click", play);
startTooltips();
glossary().then(() => document.querySelectorAll("[data-terms]").forEach(mark));
startCopyButtons();
