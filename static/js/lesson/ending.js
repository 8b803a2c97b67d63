// The end of a lesson or an incident. It fills the page with the recap, and offers what comes next.

import { h } from "preact";
import { t } from "../words.js";
import { Credit } from "./credit.js";
import { sentence } from "./parts.js";
import { scoreLine, sections, summary } from "./recap.js";
import { written } from "./texts.js";
import { mark, verdicts } from "./verdict.js";

const LAST_HINT = 3;

export function ending(page) {
  const { run } = page;
  const { recap } = run.told;
  const isOpen = run.lesson.has_challenge && !["unaided", "solved"].includes(recap.challenge);
  // Someone who finished the lesson before it had a challenge has still completed it.
  const isIncomplete = isOpen && run.lesson.steps.some((step) => step.challenge);
  const [title, subtitle] = run.lesson.source === "incident" ? incidentTitles(run.told) : [isIncomplete ? t("The challenge is still open") : lessonTitle(run.lesson), recap.title];
  return h("div", { class: "ending" },
    h("header", null, mark(isIncomplete ? "untested" : "correct", true), h("div", null, sentence(title), h("p", null, subtitle)), scoreLine(recap)),
    h(Credit, { token: run.token }),
    verdicts(run.told),
    isOpen && challengeOffer(run),
    recap.rule.length > 0 && summary(recap, h("h3", null, t("The rule"))),
    run.lesson.optional && optionalOffer(page),
    run.lesson.offer && offer(run.lesson.offer),
    h("div", { class: "ending-sections" }, sections(recap).map(([heading, content]) => h("section", null, h("h3", null, heading), content))),
    h("footer", null, nextSteps(run)));
}

const card = (title, text, action) => h("section", { class: "ending-offer" }, h("div", null, h("h3", null, title), h("p", null, text)), action);

const offer = ({ title, text, label, href }) => card(title, text, h("a", { class: "ending-other", href }, label));

const optionalOffer = (page) => card(t("Go further (optional)"), written(page.run.lesson.optional),
  h("button", { type: "button", class: "ending-other", onclick: () => page.act("optional") }, t("Explore")));

const challengeOffer = ({ lesson, token }) => card(t("Your turn"), t("Solve a new situation on your own to see whether the idea has stuck."),
  h("form", { method: "post", action: `/lesson/${lesson.name}/start` },
    h("input", { type: "hidden", name: "csrfmiddlewaretoken", value: token }),
    h("button", { class: "ending-other", name: "challenge", value: "1" }, t("Take the challenge"))));

const lessonTitle = ({ number }) => (number ? t("Lesson {n} complete", { n: number }) : t("You did it!"));

/** The last hint applies the fix, so using it doesn't count as finding the cause. */
function incidentTitles({ hints, recap }) {
  return Object.values(hints).some((n) => n >= LAST_HINT)
    ? [t("Incident closed"), t("You had help with this one. See how far you get on your own next time.")]
    : [t("You found the cause and fixed it."), recap.title];
}

function nextSteps({ lesson: { next, source }, told: { keep }, token }) {
  const main = (href, label) => h("a", { class: "main", href }, label);
  const other = (href, label, props) => h("a", { class: "ending-other", href, ...props }, label);
  if (keep) return [other(keep.download, t("Download your files"), { download: "" }), main(keep.lab, t("Open your lab"))];
  if (source === "incident") return [other("/", t("Go to the course")), main(next.href, t("Try another incident"))];
  if (!next) return [other("/learned", t("What you’ve learned")), main("/", t("Go to the course"))];
  return [
    h("p", null, h("small", null, t("Up next · {m} min", { m: next.minutes })), next.sentence),
    // The footer says what the next lesson's cover would, so this starts it directly.
    h("form", { method: "post", action: next.start },
      h("input", { type: "hidden", name: "csrfmiddlewaretoken", value: token }),
      h("button", { class: "main", name: "resume", value: "1" }, t("Next: {title}", { title: next.title }))),
  ];
}
