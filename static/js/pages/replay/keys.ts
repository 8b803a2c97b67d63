// A replay's keys, which include those of a presenter's remote.

import { keyName } from "../../core/keys.ts";
import { BACK, BLANK, FORWARD } from "../../remote.js";
import type { Playback } from "./playback.ts";

/** Inside a slide, a remote's next press goes to the deck again. */
const returnToSlides = () => parent.focus();

function actionFor(key: string, playback: Playback): (() => void) | undefined {
  if (key === " ") return () => playback.toggle();
  if (FORWARD.has(key)) return playback.isOver ? returnToSlides : () => playback.next();
  if (BACK.has(key)) return playback.isAtStart ? returnToSlides : () => playback.back();
  if (BLANK.has(key)) return () => playback.blank();
  if (key === "Home") return () => playback.rewind();
  if (key === "End") return () => playback.showEnd(playback.chapters.length - 1);
  return key === "Escape" ? returnToSlides : undefined;
}

export function handleKey(event: KeyboardEvent, playback: Playback): void {
  const action = actionFor(keyName(event), playback);
  const pressesControl = [" ", "Enter"].includes(event.key) && (event.target as Element).matches("button, a");
  if (!action || pressesControl || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  if (playback.isBlank) playback.isBlank = false;
  else action();
}
