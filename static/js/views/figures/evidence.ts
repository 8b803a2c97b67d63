// What the learner has found out in the terminal. A figure keeps evidence covered until then.

import type { Store } from "../../core/lab.ts";

type Printed = Store["printed"];

/** A restarted container repeats its log with other times. */
const TIME = /^[\d:.TZ/ -]{8,} /;

/** The tables leave parts of a long text out, and mark them with an ellipsis. */
export function wasPrinted(printed: Printed, text = ""): boolean {
  const parts = text.replace(TIME, "").split("…");
  return text !== "" && printed.some(({ output }) => parts.every((part) => output.includes(part)));
}

/** Return the outputs of the commands that have all of these words, newest first. */
export const outputsOf = (printed: Printed, ...words: string[]): string[] =>
  printed
    .filter(({ line }) => words.every((word) => line.split(/[\s=/|]+/).includes(word)))
    .map(({ output }) => output.trim())
    .reverse();

/** Return a log that a user has read, if it's a single word and so can only be the leaked value. */
export const leakedValue = (printed: Printed, pod: string, user: string): string | undefined =>
  outputsOf(printed, "logs", pod, user).find((output) => /^\S+$/.test(output));

/** Return a Secret's value as the learner has seen it. No table has it, because viewers get the tables too. */
export function secretValue(printed: Printed, key: string): { encoded?: string; decoded?: string } {
  const encoded = printed
    .filter(({ output }) => /kind"?: "?Secret/.test(output))
    .flatMap(({ output }) => [...output.matchAll(/^ +"?([\w.-]+)"?: "?([\w+/]+=*)"?,?$/gm)])
    .findLast((match) => match[1] === key)?.[2];
  const encode = (text: string) =>
    btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""));
  return { encoded, decoded: outputsOf(printed, "base64").find((output) => encode(output) === encoded) };
}
