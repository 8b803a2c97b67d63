// The pieces of text that all of a class's screens share.

import type { ComponentChildren, VNode } from "preact";
import { Owner } from "../../ui/owner.tsx";
import { number, t } from "../../words.js";
import { paragraphs, pressed } from "../../workspace/text/prose.tsx";
import { plainText } from "../../workspace/text/sentences.ts";
import { localize } from "../model/text.ts";
import type { ClassState, Localized, Question } from "../types.ts";

/** Text from a lesson or a cue sheet, with the values of the class's own lab. */
export function CueText({
  state,
  text,
  headline,
}: {
  state: ClassState;
  text: Localized | null;
  headline?: "last";
}): ComponentChildren {
  return text && paragraphs(localize(text) ?? [], { values: state.values, step: state.cue.step }, headline);
}

/** A cue's own text, which the shop's owner may be saying. */
export function CueLine({ state }: { state: ClassState }): ComponentChildren {
  const { show, is_owner: isOwner } = state.cue;
  return isOwner ? <Owner line={localize(show)!.map(plainText).join(" ")} /> : <CueText state={state} text={show} />;
}

/** What a cue shows in addition to its question. */
export function QuestionNote({ state: { cue } }: { state: ClassState }): ComponentChildren {
  return cue.beside && localize(cue.show)?.map((text) => <p class="more">{pressed(text)}</p>);
}

export function VoteCount({ question }: { question: Question }): VNode {
  const [before, after] = t("{n} of {of} answered", { n: "\n", of: number(question.of) }).split("\n");
  return (
    <>
      {before}
      <b class="num">{number(question.answered)}</b>
      {after}
    </>
  );
}

export const ProblemBanner = ({ text }: { text: string }): VNode => (
  <p id="banner" data-announce hidden={!text}>
    {text}
  </p>
);
