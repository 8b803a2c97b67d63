// Marks the glossary's terms in sentences and commands, so that a tooltip can explain them.

import type { ComponentChildren, HTMLAttributes, VNode } from "preact";
import { parts } from "../core/glossary.js";
import { isName, withNames } from "../words.js";
import { type Part, optionsOf } from "./docker-options.ts";
import { unbrokenFlags } from "./flags.ts";

type TermProps = HTMLAttributes<HTMLSpanElement>;

const SHORT_COMMAND_MAX = 32;

/** Mark a sentence's terms once the glossary has loaded, and keep each name on one line. */
export function explained(sentence: ComponentChildren, props: TermProps = {}): ComponentChildren {
  if (typeof sentence !== "string") return sentence;
  const found: Part[] = parts(sentence) ?? [sentence];
  return found.flatMap((part) =>
    typeof part === "string" ? (
      unbrokenNames(part)
    ) : (
      <span class={isName(part[0]) ? "term name" : "term"} data-term={part[1]} {...props}>
        {part[0]}
      </span>
    ),
  );
}

export function command(line: string, props: TermProps = {}): VNode {
  return (
    <code class={line.length > SHORT_COMMAND_MAX ? "long" : undefined}>
      {optionsOf(line).map((part) =>
        typeof part === "string" ? (
          unbrokenFlags(part)
        ) : (
          <span class={part[0].length > SHORT_COMMAND_MAX ? "term" : "term name"} data-term={part[1]} {...props}>
            {unbrokenFlags(part[0])}
          </span>
        ),
      )}
    </code>
  );
}

const unbroken = (text: string) => <span class="name">{text}</span>;
const unbrokenNames = (text: string) =>
  withNames(text).map((piece: string) => (isName(piece) ? unbroken(piece) : piece));
