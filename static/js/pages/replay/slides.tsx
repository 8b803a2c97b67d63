// Draws a slide for each of a replay's stops.

import { render } from "preact";
import { ink } from "../../ink.js";
import type { Slide, SlideSource } from "../../replays/slide.ts";
import { plain } from "../../views/stage/caption.tsx";
import { stopwatch, t } from "../../words.js";
import { capture } from "./capture.ts";
import { localize } from "./format.ts";
import type { Playback } from "./playback.ts";
import { Still } from "./player.tsx";
import { stopsOf } from "./stops.ts";

/** Longer output gets a whole slide. */
const LINES_BESIDE_DIAGRAM = 9;

const hasDiagram = ({ step, terminal }: Playback) => Boolean(step) || terminal.printed <= LINES_BESIDE_DIAGRAM;
const join = (separator: string, ...texts: (string | undefined)[]) => texts.filter(Boolean).join(separator);

export function slidesOf(playback: Playback, root: Element): SlideSource {
  async function draw(index: number, frame: number): Promise<Slide> {
    // A new picture has nothing left over from the last one, and starts with its traffic under way.
    render(null, root);
    playback.jump(index, frame);
    render(<Still playback={playback} hasDiagram={hasDiagram(playback)} />, root);
    return { picture: await capture(root), ...describe(playback) };
  }
  function titleOf(index: number, frame: number): string {
    playback.jump(index, frame);
    return headingsOf(playback)[0];
  }
  return {
    title: document.title,
    colors: { background: ink("stage"), title: ink("text"), subtitle: ink("muted") },
    slides: playback.chapters.flatMap((chapter, index) =>
      stopsOf(chapter).map((frame) => ({
        id: `${playback.replay.chapters.indexOf(chapter)}.${frame}`,
        title: () => titleOf(index, frame),
        draw: () => draw(index, frame),
      })),
    ),
  };
}

/** Without a step or an author's caption, a slide is about its command or the whole replay, unless the lab has news. */
function headingsOf(playback: Playback): string[] {
  const { chapter, step, terminal } = playback;
  const { caption } = playback.narration;
  const [happened = "", next = ""] = caption ? [caption.happened, caption.next].map(plain) : [];
  const hasNews = Boolean(caption?.level || caption?.about);
  const isAboutOutput = !hasDiagram(playback) || (terminal.output.length > 0 && !chapter.starts_story);
  if (step || caption?.happened === localize(chapter.caption) || (hasNews && !isAboutOutput)) return [happened, next];
  const command = terminal.commands[0]?.[1].split("\n")[0];
  return command ? [command, hasNews ? happened : ""] : [document.title, happened];
}

function describe(playback: Playback): Omit<Slide, "picture"> {
  const { chapter, terminal, narration, step, elapsed } = playback;
  const [title, subtitle] = headingsOf(playback);
  const commands = terminal.commands.map(([, line]) => `$ ${line}`);
  const transcript = [...commands, ...terminal.output.slice(0, terminal.printed).map(([, line]) => line)].join("\n");
  const explanation = plain(join(" ", ...narration.explanation));
  const script = localize(chapter.notes ?? {});
  return {
    title,
    subtitle,
    altText: hasDiagram(playback) ? join(" ", t("A diagram of the cluster."), explanation || title) : transcript,
    notes: join(
      "\n\n",
      script || explanation,
      transcript,
      step && t("To see this on a real cluster: {command}", { command: step.evidence }),
      script ? "" : t("Time since the start: {time}", { time: stopwatch(elapsed) }),
    ),
  };
}
