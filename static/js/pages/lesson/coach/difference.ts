// How a learner's command or manifest differs from a solution, and how to say so without calling it wrong.

import { closest } from "../../../workspace/editor/assist/spelling.ts";
import { t } from "../../../words.js";
import { type Feedback, wordsOf } from "./situation.ts";

/** With more than this, the learner is solving the step in a way of their own. */
const DIFFERENCES_MAX = 2;

export interface Difference {
  /** What the learner wrote, or "" if they left something out. */
  typed: string;
  /** What the solution has in its place, or "" if the learner added something. */
  wanted: string;
  /** The flag or the field that was left out. */
  name?: string;
  /** The learner's value and the solution's, if both are for the same flag or field. */
  values?: [string, string];
  line?: number;
  /** A sentence that says more than which part to check. */
  note?: string;
  /** Whether other values often work too. */
  isFree?: boolean;
  /** Whether this is the name of a new object, which is the learner's choice unless the instructions give it. */
  isNewName?: boolean;
}

export const isAmount = (name: string, value: string): boolean =>
  !/port|publish|number/i.test(name) && /^([a-z]+=)?-?[\d.]+(m|[KMG]i?|%|s)?$/.test(value);

export const isTypo = ([typed, wanted]: [string, string]): boolean => Boolean(closest(typed, [wanted]));

export const differs = (typed: string, wanted: string): Feedback => {
  const symptom = t("You wrote `{typed}`, but the instructions say `{wanted}`.", { typed, wanted });
  const value = (text: string) => text.replace(/^\w+: /, "");
  return {
    symptom,
    detail: { text: symptom, typed: value(typed), wanted: value(wanted) },
    offersUndo: true,
    isCertain: true,
  };
};

/** Return whether the instructions give the solution's value, and not the learner's. */
function isInstructed({ values, isFree, isNewName, line, typed }: Difference, instructions: string): boolean {
  const has = (value: string) => wordsOf(value).every((word) => wordsOf(instructions).includes(word));
  if (!values || !has(values[1]) || has(values[0])) return false;
  // A number in the instructions may be about another field.
  if (isFree) return !line || has(typed.split(":")[0]);
  return Boolean(isNewName) || /\d/.test(values[1]) || isTypo(values);
}

/** Name the kinds of slip that are hard to see. */
function noteOn({ values: [typed, wanted] = ["", ""], note }: Difference): string | undefined {
  if (note || !typed) return note;
  if (typed.toLowerCase() === wanted.toLowerCase())
    return t("Check the capital letters in `{typed}`. Names are case-sensitive.", { typed });
  // A taint's prefix and effect look like an image's registry and tag.
  if (/:(NoExecute|(Prefer)?NoSchedule)-?$/.test(wanted)) return undefined;
  const [image, full] = [typed, wanted].map((each) => each.replace(/^\w+=/, ""));
  const lacksRegistry =
    /^[\w-]+\.[\w.]+\/.+:/.test(full) && !/^[^/]+\.[^/]+\//.test(image) && full.includes(`/${image.split(":")[0]}:`);
  return lacksRegistry ? t("`{image}` names no registry, so it means an image on Docker Hub.", { image }) : undefined;
}

function pointTo({ typed, name = "", line, note }: Difference): string {
  if (note) return note;
  if (!typed) return t("You haven’t used `{name}`.", { name });
  return line
    ? t("Check `{typed}` on line {line}.", { typed, line })
    : t("Check `{typed}` in your command.", { typed });
}

/** Point to the differences from the closest solution. The solution's values wait until the learner asks. */
export function describe(bySolution: Difference[][], instructions: string): Feedback | undefined {
  const weigh = (all: Difference[]) => all.reduce((sum, { values }) => sum + (values ? 1 : 1.5), 0);
  const [nearest = []] = bySolution.toSorted((a, b) => weigh(a) - weigh(b));
  const instructed = nearest.find((each) => isInstructed(each, instructions));
  if (instructed?.values)
    return instructed.line ? differs(instructed.typed, instructed.wanted) : differs(...instructed.values);
  const found = nearest
    .filter(({ isFree, isNewName, values }) => !isFree && !(isNewName && values && !isTypo(values)))
    .map((each) => ({ ...each, note: noteOn(each) }));
  if (!found.length || found.length > DIFFERENCES_MAX) return undefined;
  const [{ note, values, typed, name }] = found;
  const text = [...new Set(found.map(pointTo))].join(" ");
  const wanted = [...new Set(found.map((each) => each.wanted))].filter(Boolean).join("`, `");
  return {
    symptom: note ? text : `${t("The goal isn’t met yet.")} ${text}`,
    detail: { text, typed: note && typed ? undefined : (values?.[0] ?? (typed || name)), isPointer: !note },
    isCertain: Boolean(note),
    cause: wanted
      ? t("The lesson’s solution has `{wanted}`.", { wanted })
      : t("The lesson’s solution works without that."),
  };
}
