// The review page: a card for each lesson, and a search field that filters the cards and the terms.

import { h, render } from "preact";
import { scoreLine, sections, summary } from "./lesson/recap.js";
import { startTooltips } from "./panels/tooltip.js";
import { t } from "./words.js";

const $ = (id) => document.getElementById(id);

function card(recap) {
  const title = h("h3", null, h("a", { href: recap.url }, recap.number > 0 && h("small", null, t("Lesson {n}", { n: recap.number })), recap.title));
  const details = sections(recap).map(([heading, content]) => h("details", null, h("summary", null, heading), content));
  return h("li", { class: "entry" }, summary(recap, title, scoreLine(recap)), details);
}

/** Show the entries that contain every word of the query. Pictures aren't searched. */
function search() {
  const words = $("look-up").value.toLowerCase().split(/\s+/).filter(Boolean);
  for (const entry of document.querySelectorAll(".entry")) {
    const text = [...entry.querySelectorAll(".recap-rule, :scope > :is(details, dt, dd)")].map((part) => part.textContent).join(" ").toLowerCase();
    entry.hidden = !words.every((word) => text.includes(word));
  }
  for (const section of document.querySelectorAll(".learned > section")) section.hidden = !section.querySelector(".entry:not([hidden])");
  $("found").textContent = document.querySelector(".entry:not([hidden])") ? "" : $("found").dataset.none;
}

render(JSON.parse($("recaps").textContent).map(card), $("recap-cards"));
$("look-up").addEventListener("input", search);
// The browser may have restored the query.
search();
startTooltips();
