// Reads a replay. simulation/replay/format.py describes the fields.

import type { RaftMessage } from "../../core/rows.ts";
import type { Caption } from "../../views/stage/model/scene.ts";
import { language } from "../../words.js";
import type { StepPicture } from "../../workspace/why/step-picture.ts";
import type { Recording } from "../../core/frame-cursor.ts";

const VERSION = 1;

type Localized = Record<string, string>;

export interface StoryStop extends StepPicture {
  frame: number;
  sentences: Record<string, string[]>;
  level: Caption["level"];
  evidence: string;
}

/** Some stored replays lack the optional fields. */
export interface Chapter extends Recording {
  caption: Localized;
  output: [at: number, line: string][];
  shown_ms: number[];
  messages: Record<number, RaftMessage[]>;
  choice: string;
  steps?: StoryStop[];
  starts_story?: boolean;
  ends_at_step?: boolean;
  is_dropped?: boolean;
  detail?: Localized;
  notes?: Localized;
  hides_claim?: boolean;
  close_up?: [kind: string, key: string] | null;
}

export interface Replay {
  version: number;
  chapters: Chapter[];
  is_partial: boolean;
}

export const localize = (text: Localized): string => text[language] ?? Object.values(text)[0] ?? "";

export async function decode(base64: string): Promise<Replay> {
  const bytes = Uint8Array.from(atob(base64), (each) => each.charCodeAt(0));
  const replay: Replay = await new Response(
    new Response(bytes).body!.pipeThrough(new DecompressionStream("gzip")),
  ).json();
  if (replay.version !== VERSION) throw new Error(`Unknown replay version ${replay.version}`);
  return replay;
}
