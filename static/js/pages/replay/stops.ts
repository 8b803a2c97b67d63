// Where a replay stops, and what it says there. The player and the slides both follow this.

import type { Caption } from "../../views/stage/model/scene.ts";
import { language } from "../../words.js";
import { type Chapter, localize, type StoryStop } from "./format.ts";

const LONG_WAIT_MS = 20_000;

/** Whether a chapter's command only took a look during an earlier action's story. Its output is only true of the first frame. */
export const isInterlude = ({ steps, starts_story, output, frames }: Chapter): boolean =>
  Boolean(steps?.length) && !starts_story && output.at(-1)?.[0] === frames[0][0];

/** Return the frames that a remote stops at. The last one ends the chapter. */
export function stopsOf(chapter: Chapter): number[] {
  const { frames, steps = [], caption, ends_at_step } = chapter;
  const inside = steps.length || localize(caption) ? steps.map(({ frame }) => frame) : countdownsOf(chapter);
  if (isInterlude(chapter)) inside.unshift(0);
  return ends_at_step ? inside : [...inside, frames.length - 1];
}

/** A chapter with neither steps nor a caption stops at the start of each long countdown. */
function countdownsOf({ frames, shown_ms: shown }: Chapter): number[] {
  const longest = Math.max(...shown);
  const changes = [...frames.keys()].filter((frame) => shown[frame] === longest);
  const startsCountdown = (frame: number, next?: number) =>
    frame > 0 && next && next - frame > 2 && frames[next][0] - frames[frame][0] >= LONG_WAIT_MS;
  return changes.filter((frame, i) => startsCountdown(frame, changes[i + 1]));
}

export const stepAt = ({ steps }: Chapter, frame: number): StoryStop | undefined =>
  steps?.find((step) => step.frame === frame);

/**
 * Return a frame's one caption, and the explanation behind it. `own` is what the lab would say.
 * An author's text leads up to the stop that shows the chapter's action, or else to its last stop.
 */
export function narrate(chapter: Chapter, frame: number, own?: Caption): { caption?: Caption; explanation: string[] } {
  const [step, stops] = [stepAt(chapter, frame), stopsOf(chapter)];
  const isAuthors = chapter.starts_story || isInterlude(chapter) ? frame <= stops[0] : frame > (stops.at(-2) ?? -1);
  const text = isAuthors && localize(chapter.caption);
  const sentences = step?.sentences[language] ?? [];
  const [happened, next = ""] = text ? [text, sentences.join(" ") || localize(chapter.detail ?? {})] : sentences;
  return {
    caption: happened ? { level: step?.level ?? own?.level ?? "", happened, next, claims: [] } : own,
    explanation: step || !own ? sentences : [own.happened, own.next],
  };
}
