// Translates ClusterLab's own terminal messages, such as `help`. The engine prints English and lists its
// messages next to the output. Everything else imitates a real tool and stays as it is.

import { language } from "../words.js";

/** A slow network must not delay the terminal. */
const PATIENCE_MS = 3_000;
const PLACE = /\{(\w+)\}/g;

/** Return a function that translates the listed messages in some output into the reader's language. */
export async function printed() {
  if (language === "en") return (text) => text;
  const answer = await fetch(`/terminal/${language}.json`, { signal: AbortSignal.timeout(PATIENCE_MS) });
  if (!answer.ok) throw new Error(answer.statusText);
  return translator((await answer.json()).messages);
}

/** @param {Object<string, string>} templates by message key */
export function translator(templates) {
  const render = (message) => typeof message === "string" ? message
    : templates[message.key]?.replace(PLACE, (_, name) => render(message.params[name] ?? "")) ?? message.text;
  // Longest first, because one message can contain the text of another.
  return (output, messages = []) => [...messages].sort((a, b) => b.text.length - a.text.length)
    .reduce((text, message) => text.replaceAll(message.text, () => render(message)), output);
}
