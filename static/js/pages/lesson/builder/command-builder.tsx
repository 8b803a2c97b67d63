// Builds a command from words. Tapping a word in the command takes it out again.

import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { t } from "../../../words.js";
import styles from "./builder.module.css";
import type { CommandPieces, Picks } from "./pieces.ts";

export function CommandBuilder({
  part,
  words,
  onPick,
  prompt = t("Tap the words in order. Some of them don’t belong."),
}: {
  part: CommandPieces;
  words: Picks;
  onPick(words: Picks): void;
  /** Shown until there's a word. */
  prompt?: string;
}): VNode {
  const result = useRef<HTMLDivElement>(null);
  /** The next word takes the place of the one that was just removed. */
  const hole = useRef(Infinity);

  function remove(index: number): void {
    hole.current = index;
    onPick(words.filter((_, each) => each !== index));
    result.current!.focus();
  }

  function add(word: string): void {
    onPick([...words.slice(0, hole.current), word, ...words.slice(hole.current)]);
    hole.current = Infinity;
  }

  return (
    <>
      <div ref={result} class={styles.command} role="group" aria-label={t("Your command")} tabIndex={-1}>
        {words.map((word, index) => (
          <button
            key={index}
            type="button"
            aria-label={t("Remove {word}", { word })}
            data-follows-hole={index === hole.current || undefined}
            onClick={() => remove(index)}
          >
            {word}
          </button>
        ))}
        {!words.length && <p>{prompt}</p>}
      </div>
      <p class="unseen" data-announce>
        {words.join(" ")}
      </p>
      <div class={styles.tray} role="group" aria-label={t("Words")}>
        {part.pieces.map((word) => (
          <button key={word} type="button" lang="en" onClick={() => add(word)}>
            {word}
          </button>
        ))}
      </div>
    </>
  );
}
