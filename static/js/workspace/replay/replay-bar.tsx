// The bar below a picture that plays a recorded run.

import type { VNode } from "preact";
import { Button, IconButton } from "../../ui/button.tsx";
import { span, t } from "../../words.js";
import styles from "./replay-bar.module.css";
import type { Replay } from "./replay.ts";

export function ReplayBar({ replay, onClose }: { replay: Replay; onClose(): void }): VNode {
  const { isPlaying, commands } = replay;
  return (
    <section id="replay" class={styles.bar} aria-label={t("Replay")}>
      <p><b>{t("Replay on a copy of your lab")}</b> {commands.length > 0 && <code title={commands.join("\n")}>$ {commands.join("; ")}</code>}</p>
      <IconButton look="outlined" icon={isPlaying ? "pause" : "play"} label={isPlaying ? t("Pause") : t("Play")} onClick={() => replay.toggle()} />
      <input
        type="range" max={replay.lastIndex} value={replay.index} aria-label={t("Lab time")} aria-valuetext={span(replay.elapsedMs)}
        onInput={(event) => replay.seek(event.currentTarget.valueAsNumber)}
      />
      <time>{span(replay.elapsedMs)}</time>
      <Button onClick={onClose}>{t("Back to my lab")}</Button>
    </section>
  );
}
