// Your progress: a card for each lesson, and a search field that filters the cards and the terms.

import { render, type VNode } from "preact";
import { pageData } from "../../core/lab.ts";
import { t } from "../../words.js";
import { scoreLine, sections, summary } from "../lesson/recap/recap.tsx";
import type { Recap } from "../lesson/types.ts";

const field = document.querySelector<HTMLInputElement>("#look-up")!;
const found = document.getElementById("found")!;

function card(recap: Recap): VNode {
  const title = (
    <h3>
      <a href={recap.url}>
        {recap.number > 0 && <small>{t("Lesson {n}", { n: recap.number })}</small>}
        {recap.title}
      </a>
    </h3>
  );
  return (
    <li class="entry">
      {summary(recap, title, scoreLine(recap))}
      {sections(recap).map(([heading, content]) => (
        <details>
          <summary>{heading}</summary>
          {content}
        </details>
      ))}
    </li>
  );
}

/** Show the entries that contain every word of the query. Pictures aren't searched. */
function search(): void {
  const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
  for (const entry of document.querySelectorAll<HTMLElement>(".entry")) {
    const text = [...entry.querySelectorAll(".recap-rule, :scope > :is(details, dt, dd)")]
      .map((part) => part.textContent)
      .join(" ")
      .toLowerCase();
    entry.hidden = !words.every((word) => text.includes(word));
  }
  for (const section of document.querySelectorAll<HTMLElement>(".learned > section"))
    section.hidden = !section.querySelector(".entry:not([hidden])");
  found.textContent = document.querySelector(".entry:not([hidden])") ? "" : found.dataset.none!;
}

render(pageData<Recap[]>("recaps").map(card), document.getElementById("recap-cards")!);
field.addEventListener("input", search);
// The browser may have restored the query.
search();
