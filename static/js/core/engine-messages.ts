// Translates ClusterLab's own terminal messages, such as `help`. The engine prints English and lists its
// messages next to the output. Everything else imitates a real tool and stays as it is.

import { language } from "../words.js";
import { request } from "./requests.ts";

/** A slow network must not delay the terminal. */
const TIMEOUT_MS = 3_000;

export interface EngineMessage {
  key: string;
  text: string;
  params: Record<string, EngineMessage | string | undefined>;
}

export type Translate = (output: string, messages?: EngineMessage[]) => string;

/** Return a function that translates the listed messages in some output into the reader's language. */
export async function loadTranslator(): Promise<Translate> {
  if (language === "en") return (text) => text;
  const response = await request(`/terminal/${language}.json`, { timeoutMs: TIMEOUT_MS });
  return translator((await response.json()).messages);
}

export function translator(templates: Record<string, string | undefined>): Translate {
  const render = (message: EngineMessage | string): string =>
    typeof message === "string"
      ? message
      : (templates[message.key]?.replace(/\{(\w+)\}/g, (_, name) => render(message.params[name] ?? "")) ??
        message.text);
  // Longest first, because one message can contain the text of another.
  return (output, messages = []) =>
    [...messages]
      .sort((a, b) => b.text.length - a.text.length)
      .reduce((text, message) => text.replaceAll(message.text, () => render(message)), output);
}
