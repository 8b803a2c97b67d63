// Builds a command from words. Tapping a word in the command takes it out again.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { Button } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import styles from "./builder.module.css";
import type { CommandPieces } from "./pieces.ts";
import { Tray } from "./tray.tsx";

export function CommandBuilder({ part, onDone }: { part: CommandPieces; onDone(line: string): void }): VNode {
  const [words, setWords] = useState<string[]>([]);
  const result = useRef<HTMLDivElement>(null);

  function remove(index: number): void {
    setWords(words.filter((_, each) => each !== index));
    result.current!.focus();
  }

  return (
    <>
      <div ref={result} class={styles.command} role="group" aria-label={t("Your command")} tabIndex={-1}>
        {words.map((word, index) => (
          <button key={index} type="button" aria-label={t("Remove {word}", { word })} onClick={() => remove(index)}>{word}</button>
        ))}
        {!words.length && <p>{t("Tap the words in order. Some of them don’t belong.")}</p>}
      </div>
      <p class="unseen" role="status">{words.join(" ")}</p>
      <Tray pieces={part.pieces} used={words} onPick={(word) => setWords([...words, word])} />
      <div class={styles.actions}>
        <Button disabled={!words.length} onClick={() => setWords([])}>{t("Start again")}</Button>
        <Button look="filled" disabled={!words.length} onClick={() => onDone(words.join(" "))}>{t("Put in the terminal")}</Button>
      </div>
    </>
  );
}
