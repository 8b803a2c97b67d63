// The texts of a lesson: pieces of sentences, in which numbers of the learner's own run are filled in.

import { h } from "preact";
import { command, explained } from "../panels/terms.js";
import { BEFORE_COUNTER } from "../words.js";
import { valueOf } from "./sentences.js";

/** @typedef {import("./sentences.js").Text} Text */

const BY_KEY = { tabindex: 0 };
/** A Korean particle after a closing parenthesis belongs on the same line. */
const BEFORE_PARTICLE = /(?<=\))(?=[가-힣])/g;

/** Draw a text that is part of something to press: its terms cannot be chosen by themselves. */
export const pressed = (text) => written(text, {}, "", {});

/** Draw a text. Terms that have an explanation are dotted, as everywhere on the page. */
export function written(text, values = {}, step = "", terms = BY_KEY) {
  return text.map(([kind, piece, href]) => {
    const said = kind === "text" || kind === "strong" ? piece.replace(BEFORE_COUNTER, "\u00a0").replace(BEFORE_PARTICLE, "\u2060") : piece;
    if (kind === "code") return command(said, terms);
    if (kind === "strong") return h("strong", null, explained(said, terms));
    if (kind === "value" && href === "code") return command(valueOf(values, said, step), terms);
    if (kind === "value") return h("b", { class: "num value" }, explained(valueOf(values, said, step), terms));
    if (kind === "link") return h("a", { href, target: "_blank", rel: "noopener" }, said);
    return explained(said, terms);
  });
}
