// Keeps a command's flags on one line. A browser would break `--replicas=8` after either hyphen.

import { type ComponentChild, h } from "preact";

/** A flag with its value, or only its name if both would be too wide for a phone. */
const FLAG = /((?<!\S)--?\w(?:\S{0,24}(?!\S)|[\w-]{0,28}))/;

export const unbrokenFlags = (text: string): ComponentChild[] =>
  text.split(FLAG).map((piece, i) => (i % 2 ? h("span", { class: "name" }, piece) : piece));
