// What the moments of a lesson are made of: its one button, the sentence that is read first, and the others.

import { h } from "preact";
import { t } from "../words.js";
import { isShort, splitAt } from "./sentences.js";
import { written } from "./texts.js";

/** The main button of the page: there is one at most. */
export const mainButton = (label, onclick) => h("button", { type: "button", class: "main", onclick }, label);

export const goOn = (page, label = t("Continue")) => mainButton(label, () => page.act("next"));

/** Scroll an element into view when it appears. Use it as a `ref`. */
export const reveal = (element) => element?.scrollIntoView({ block: "nearest" });

/** The sentence that takes the focus when a new place begins: it is read out, and Tab leads on from it. */
export const sentence = (content, props = {}) => h("h2", { class: "sentence", tabindex: -1, ...props }, content);

/**
 * Draw paragraphs: one sentence is large, the others say more about it.
 * @param {"first" | "last"} which of them is the large one
 * @param {{values?: object, step?: string}} [from] where its values come from
 */
export function paragraphs(page, body, which = "first", { values, step } = {}) {
  const { told } = page.run;
  const draw = (text) => written(text, values ?? told.values, step ?? told.step);
  const [first, ...rest] = body;
  if (!first) return null;
  const more = (text) => text.length > 0 && h("p", { class: "more" }, draw(text));
  if (isShort(first)) return [sentence(draw(first)), rest.map(more)];
  const [head, tail] = splitAt(first, which);
  return which === "last"
    ? [more(head), sentence(draw(tail)), rest.map(more)]
    : [sentence(draw(head)), more(tail), rest.map(more)];
}
