// A replay's layout: the stage, the current command, and the chapter bar.

import type { VNode } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { PowerButton } from "../../cluster/power-button.tsx";
import { useSize } from "../../ui/use-size.ts";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { t } from "../../words.js";
import { viewOf } from "../../workspace/why/step-picture.ts";
import { ChapterBar } from "./chapter-bar.tsx";
import { localize } from "./format.ts";
import type { Playback } from "./playback.ts";
import styles from "./player.module.css";
import { stopsOf } from "./stops.ts";

/** A smaller frame shows the same layout scaled down, like a slide. */
const SLIDE = { width: 1_280, height: 720 };
const PHONE_MAX_PX = 700;

export function Player({ playback, tryUrl }: { playback: Playback; tryUrl?: string }): VNode {
  const screen = useRef<HTMLDivElement>(null);
  const size = useSize(screen);
  const { width, height } = size.width ? size : SLIDE;
  const isPhone = width <= PHONE_MAX_PX && height > width;
  const scale = isPhone ? 1 : Math.min(1, width / SLIDE.width, height / SLIDE.height);
  return (
    <div ref={screen} class={styles.screen}>
      <h1 class="unseen">{document.title}</h1>
      <div class={styles.player} style={{ "--scale": scale }} data-phone={isPhone || undefined}>
        <CloseUpCaption playback={playback} />
        <Picture playback={playback} isProjected={!isPhone} />
        <Terminal playback={playback} />
        {playback.replay.is_partial && !playback.chapterIndex && (
          <p class={styles.notice}>{t("Some earlier history can’t be replayed, so it’s left out.")}</p>
        )}
        <ChapterBar playback={playback} tryUrl={tryUrl} />
      </div>
      {playback.isBlank && <div class={styles.blank} data-blank onClick={() => (playback.isBlank = false)} />}
    </div>
  );
}

/** The stage draws the author's caption, but a close-up has no place for it. */
function CloseUpCaption({ playback: { chapter, store } }: { playback: Playback }): VNode | null {
  const text = localize(chapter.caption);
  if (!text || !chapter.close_up || !store.closeUp) return null;
  return (
    <p class={styles.heading} data-announce data-heading>
      <b>{text}</b> {localize(chapter.detail ?? {})}
    </p>
  );
}

/** A slide's picture. Its caption becomes the slide's title. */
export function Still({ playback, hasDiagram }: { playback: Playback; hasDiagram: boolean }): VNode {
  return (
    <div class={`${styles.player} ${styles.still}`}>
      {hasDiagram && <Picture playback={playback} isProjected isStill />}
      <Terminal playback={playback} />
    </div>
  );
}

function Picture({
  playback,
  isProjected,
  isStill,
}: {
  playback: Playback;
  isProjected: boolean;
  isStill?: boolean;
}): VNode {
  const { chapter, choices, step } = playback;
  const isChoosing = playback.isChoosing && !isStill;
  const caption = isStill ? undefined : playback.narration.caption;
  // Traffic keeps flowing at each stop, while a presenter talks.
  const isRunning = playback.isPlaying || !playback.index || stopsOf(playback.chapter).includes(playback.index);
  // The stage follows the store by itself, and new settings would make it draw each frame twice.
  const stage = useMemo(
    () => ({
      isRunning,
      isProjected,
      powerButton: (name: string) =>
        isChoosing &&
        choices.includes(name) && <PowerButton name={name} power="on" onPress={() => playback.choose(name)} />,
      hasCaption: !isStill,
      caption: caption && isChoosing ? { ...caption, next: t("Press a power button to choose a node.") } : caption,
      // While the viewer chooses a node, the power buttons are the only ones.
      ...((isStill || isChoosing) && { select: undefined }),
      ...(step && viewOf(step)),
    }),
    [playback, isRunning, isProjected, isStill, isChoosing, step, JSON.stringify(caption)],
  );
  return (
    <div class={styles.picture} data-hides-claim={(chapter.close_up && chapter.hides_claim) || undefined}>
      <ClusterPicture lab={playback} actions={null} view="nodes" isStill={isStill} stage={stage} />
    </div>
  );
}

/** Lines that haven't been printed yet keep their room, so that the stage doesn't move during a chapter. */
function Terminal({ playback }: { playback: Playback }): VNode | null {
  const {
    terminal: { commands, output, printed },
    chapterIndex,
  } = playback;
  if (!output.length) return null;
  return (
    <div
      key={chapterIndex}
      class={styles.terminal}
      role="log"
      aria-live="off"
      data-announce
      aria-label={t("Terminal")}
      tabIndex={0}
    >
      {commands.map(([, line], number) => (
        <kbd key={number}>{line}</kbd>
      ))}
      <samp>
        {output.map(([, line], number) => (
          <span key={number} data-later={number >= printed || undefined}>
            {line}
            {"\n"}
          </span>
        ))}
      </samp>
    </div>
  );
}
