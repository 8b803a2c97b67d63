// The form of a rule that explains an error message, and the sentences that many rules share.

import { closest } from "../../../workspace/editor/assist/spelling.ts";
import { t } from "../../../words.js";
import type { Command } from "./command.ts";
import type { Attempt, Feedback, Situation } from "./situation.ts";

export type Failure = Attempt & Command & Situation;

/** A pattern for an error, and a function of its groups. If that returns nothing, the next rule gets a turn. */
export type Rule = [RegExp, (failure: Failure, ...groups: string[]) => Feedback | false | undefined];

const NAMES_MAX = 8;

export const lookAt = (command: string): string => t("Look at the output of `{command}`.", { command });
export const helpFor = ({ program, verb }: Command): string => lookAt(`${program} ${verb} --help`);
export const tryThis = (example: string): string => t("Write it like this: `{example}`", { example });

/** Suggest the name that was meant. Hunting for a typo teaches nothing, so that part isn't held back. */
export function misspelled(symptom: string, word: string, known: string[], look?: string): Feedback {
  const names = [...new Set(known)].filter((each) => each !== word);
  const name = closest(word, names);
  if (name) return { symptom: `${symptom} ${t("Did you mean `{name}`?", { name })}` };
  const isShort = names.length > 0 && names.length <= NAMES_MAX;
  return { symptom, look, cause: isShort ? t("The choices are `{names}`.", { names: names.join("`, `") }) : undefined };
}
