// What the console's blue button does next, and how cues are named in lists. Pure.

import { t } from "../../words.js";
import type { Text } from "../../workspace/text/sentences.ts";
import type { CueSummary, NextCue, StaffState } from "../types.ts";
import { isImprovised, isRevealed } from "./questions.ts";
import { firstParagraph, localize } from "./text.ts";

interface Description {
  /** The small heading above `about`. */
  when: string;
  about: Text | string;
  label: string;
  /** "wait" disables the button, and "none" hides it. */
  act?: "next" | "together" | "skip" | "poster" | "run" | "dismiss" | "wait" | "none";
}

/** A longer command would bury what the cue is about. */
const COMMAND_LENGTH_MAX = 60;

export type NextStep = Required<Description>;

export function nextStep(state: StaffState, isPaused = false): NextStep {
  const { next } = state;
  if (next.do === "end") return afterLastCue(state, isPaused);
  if (next.do !== "go") return { act: "next", ...STEPS[next.do](state) };
  const scene = state.scenes.find(({ cue }) => cue === next.cue);
  if (scene) {
    const when = state.mode === "own" ? t("Bring everyone back and continue") : t("Next");
    return { act: "next", when, about: localize(scene.title)!, label: t("Next scene") };
  }
  // A lesson brings a question back in order to reveal its answer.
  const cue = CUES[state.lesson && next.kind === "recall" ? "reveal" : kindOf(next)](next);
  const label = next.kind === "ask" ? t("Bring everyone back and ask") : t("Bring everyone back and continue");
  return { act: "next", ...cue, ...(next.together && { label }) };
}

/** The button finishes whatever the instructor has started. It never ends the class. */
function afterLastCue(state: StaffState, isPaused: boolean): NextStep {
  const { poster, question, recalled, experiment } = state;
  if (poster)
    return {
      act: "poster",
      when: t("The projector shows the join code"),
      about: t("Latecomers can still join."),
      label: t("Show the lab"),
    };
  if (state.mode === "own")
    return { act: "together", when: t("Next"), about: t("Students keep their labs."), label: t("Bring everyone back") };
  if (question && isRevealed(question) && !recalled) {
    if (question.stage !== "shown" || !isImprovised(question))
      return {
        act: "dismiss",
        when: t("Next"),
        about: t("Take the question off every screen."),
        label: t("Dismiss question"),
      };
    return isPaused
      ? {
          act: "run",
          when: t("The lab is paused"),
          about: t("Run the lab to see what happens."),
          label: t("Run the lab"),
        }
      : {
          act: "wait",
          when: t("Waiting for the result"),
          about: experiment
            ? t("The lab will mark the correct answer.")
            : t("Choose what happened to score the question."),
          label: t("The lab is running"),
        };
  }
  if (state.demo) return { act: "none", when: "", about: "", label: "" };
  return { act: "wait", when: "", about: t("Keep experimenting in the lab."), label: t("That was the last cue") };
}

/** A lesson's bookmarks only have numbers, which mean nothing to the instructor. */
const isNamed = (bookmark: string) => /\D/.test(bookmark ?? "");

const kindOf = ({ kind, copy, revisit, bookmark, reveal, dismiss, lines }: CueSummary) => {
  if (copy) return "copy";
  if (isNamed(revisit) && (kind === "act" || kind === "run")) return "revisit";
  // A cue without commands is named by what it does, even if it also lets time pass.
  const isQuiet = (kind === "say" || kind === "run") && !lines.length;
  if (reveal && (kind !== "run" || isQuiet)) return "reveal";
  if (dismiss && isQuiet) return "dismiss";
  return isNamed(bookmark) && isQuiet ? "bookmark" : kind;
};

const STEPS: Record<Exclude<NextCue["do"], "go" | "end">, (state: StaffState) => Description> = {
  start: () => ({
    when: t("Next"),
    about: t("Start when everyone’s here. Latecomers can still join."),
    label: t("Start class"),
  }),
  "go-on": ({ cue_failed }) =>
    cue_failed
      ? {
          when: t("This cue didn’t get its expected result"),
          about: t("If a command failed or you changed the lab, go back to an earlier cue to reset it."),
          label: t("Continue anyway"),
        }
      : {
          when: t("The lab paused automatically"),
          about: t("Read the screen with the class, then continue."),
          label: t("Continue"),
        },
  close: () => ({
    when: t("The question is open"),
    about: t("Close voting. You’ll see the results before the class does."),
    label: t("Close question"),
  }),
  experiment: ({ experiment }) => ({
    when: t("Next: close voting and run"),
    about: [["code", experiment]],
    label: t("Run it"),
  }),
  talk: () => ({
    when: t("Next: discuss for two minutes, then vote again"),
    about: t("Ask neighbors who disagree to convince each other."),
    label: t("Discuss and revote"),
  }),
  show: () => ({ when: t("Next"), about: t("Show everyone how the class answered."), label: t("Show answers") }),
  "ask-again": () => ({
    when: t("Students are discussing"),
    about: t("Give them two minutes, then ask the same question again."),
    label: t("Ask again"),
  }),
  diagnoses: () => ({
    when: t("Next"),
    about: t("Bring everyone back, and chart their diagnoses. The cause stays hidden."),
    label: t("Show diagnoses"),
  }),
  cause: () => ({
    when: t("Next"),
    about: t("Ask students for their evidence first. Then mark the correct diagnosis."),
    label: t("Reveal the cause"),
  }),
  wait: ({ skipping }) =>
    skipping
      ? {
          act: "skip",
          when: t("Fast-forwarding"),
          about: t("The lab stops at the next pause, or at the end of this cue."),
          label: "",
        }
      : {
          act: "skip",
          when: t("The lab is running"),
          about: t("It pauses by itself. Fast-forward to get there sooner."),
          label: "",
        },
};

const CUES: Record<ReturnType<typeof kindOf>, (next: CueSummary) => Description> = {
  ask: (next) => ({ when: t("Next: ask the class"), about: firstParagraph(next.about), label: t("Ask") }),
  run: (next) => ({
    ...commandOf(next, t("Next: run the lab"), t("Let time pass, and watch what changes.")),
    label: t("Run it"),
  }),
  recall: (next) => ({
    when: t("Next: review earlier answers"),
    about: firstParagraph(next.about),
    label: t("Show again"),
  }),
  own: (next) => ({
    when: t("Next: self-paced work"),
    about: firstParagraph(next.about),
    label: t("Send students to their labs"),
  }),
  copy: (next) => ({
    when: t("Next: students work in their own copies"),
    about: firstParagraph(next.about),
    label: t("Hand out copies"),
  }),
  bookmark: (next) => ({
    when: firstParagraph(next.about).length ? t("Next") : t("Next: add the bookmark “{name}”", { name: next.bookmark }),
    about: firstParagraph(next.about),
    label: t("Continue"),
  }),
  revisit: (next) => ({
    when: t("Next: return to “{name}”", { name: next.revisit }),
    about: firstParagraph(next.about),
    label: t("Return to bookmark"),
  }),
  reveal: (next) => ({
    when: t("Next: show the correct answer"),
    about: firstParagraph(next.about),
    label: t("Show the correct answer"),
  }),
  dismiss: (next) => ({
    when: t("Take the question off every screen."),
    about: firstParagraph(next.about),
    label: t("Dismiss question"),
  }),
  say: (next) => ({ when: t("Next"), about: firstParagraph(next.about), label: t("Continue") }),
  act: (next) => ({
    ...commandOf(next, t("Next"), []),
    label: next.lines[0]?.startsWith("power-off ") ? t("Power off") : t("Continue"),
  }),
};

/** Describe a cue by its command and its text. `when` and `fallback` stand in for what it doesn't have. */
function commandOf(next: CueSummary, when: string, fallback: Text | string): Omit<Description, "label"> {
  const lines = next.lines.map((each) => each.split("\n")[0]);
  const line = lines.join("; ");
  const about = firstParagraph(next.about).length ? firstParagraph(next.about) : fallback;
  // The server describes a cue without text by its command.
  const hasText = about[0]?.[1] !== lines[0];
  if (!line || line.length > COMMAND_LENGTH_MAX) return { when, about: hasText ? about : fallback };
  return hasText
    ? { when: t("Next: {line}", { line }), about }
    : { when: t("Next, in the shared lab"), about: [["code", line]] };
}

const KINDS: Partial<Record<ReturnType<typeof kindOf>, (cue: CueSummary) => string>> = {
  own: () => t("Self-paced work"),
  reveal: () => t("Show the correct answer"),
  dismiss: () => t("Dismiss question"),
  copy: () => t("Hand out copies"),
  bookmark: (cue) => t("Add the bookmark “{name}”", { name: cue.bookmark }),
  revisit: (cue) => t("Return to “{name}”", { name: cue.revisit }),
};

/** Name a cue in a list: by what the class reads, or else by what happens, or else by its speaker note. */
export function cueTitle(cue: CueSummary): Text {
  const shown = firstParagraph(cue.shown);
  if (shown.length && (cue.kind === "recall" || cue.reveal)) return [["text", `${t("Answer to:")} `], ...shown];
  // A cue without text is otherwise named by its command, which says less than its note.
  if (shown.length)
    return shown.length === 1 && shown[0][0] === "code" && cue.lines.length ? firstParagraph(cue.about) : shown;
  const action = KINDS[kindOf(cue)]?.(cue);
  if (action) return [["text", action]];
  return firstParagraph(cue.about).length
    ? firstParagraph(cue.about)
    : [["text", cue.kind === "run" ? t("Run the lab") : t("Continue")]];
}
