// The bar under a replay: the chapter's command, one segment for each chapter, and the buttons that step through them.

import type { VNode } from "preact";
import { Button, IconButton } from "../../ui/button.tsx";
import { stopwatch, t } from "../../words.js";
import styles from "./chapter-bar.module.css";
import { type Chapter, localize } from "./format.ts";
import type { Playback } from "./playback.ts";

const COMMANDS_SHOWN = 3;

const commandsOf = ({ commands }: Chapter): string =>
  commands
    .slice(-COMMANDS_SHOWN)
    .map(([, line]) => line.split("\n")[0])
    .join("; ");

export function ChapterBar({ playback, tryUrl }: { playback: Playback; tryUrl?: string }): VNode {
  const { replay, chapters, chapter, chapterIndex, index, isPlaying, at, isOver } = playback;
  const { title } = document;
  const command = !chapter.output.length && commandsOf(chapter);
  return (
    <div class={styles.bar}>
      <IconButton
        class={styles.play}
        look="outlined"
        icon={isPlaying ? "pause" : "play"}
        label={isPlaying ? t("Pause") : t("Play")}
        onClick={() => playback.toggle()}
      />
      <p class={styles.label} data-chapter={chapterIndex}>
        {command ? <code>{command}</code> : title}
      </p>
      <span class={styles.clock}>{stopwatch(playback.elapsed)}</span>
      <nav class={styles.chapters} aria-label={t("Chapters")} style={{ "--count": chapters.length }}>
        {chapters.map((each, number) => (
          <button
            key={number}
            type="button"
            title={localize(each.caption) || commandsOf(each) || title}
            aria-current={number === chapterIndex ? "step" : undefined}
            tabIndex={-1}
            style={{
              "--played": number === chapterIndex ? index / playback.lastIndex : Number(number < chapterIndex),
              flexGrow: Math.sqrt(each.frames.length),
            }}
            onClick={() => playback.open(number)}
          />
        ))}
      </nav>
      <div class={styles.steps}>
        {tryUrl && (
          <a href={`${tryUrl}?chapter=${replay.chapters.indexOf(chapter)}&at=${at}`} target="_blank" rel="noopener">
            {t("Try it from here")}
          </a>
        )}
        <Button aria-disabled={playback.isAtStart} onClick={() => playback.back()}>
          {t("Back")}
        </Button>
        <Button look="filled" aria-disabled={isOver} onClick={() => playback.next()}>
          {t("Next")}
        </Button>
      </div>
    </div>
  );
}
