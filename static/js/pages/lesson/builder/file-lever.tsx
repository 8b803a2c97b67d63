// A lever for one blank of a file at a time, below the lines that lead up to it. It's short, so the picture stays in view.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button, IconButton } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import styles from "./file-lever.module.css";
import { type FilePieces, blanksOf } from "./pieces.ts";

/** Where indentation is the exercise, the choices differ only in their spaces. */
const showSpaces = (choice: string) => choice.replace(/^ +/, (spaces) => "·".repeat(spaces.length));

export function FileLever({ player: { dock }, part }: { player: Player; part: FilePieces }): VNode {
  const { build } = dock;
  const { picks, blank: selected } = build;
  const file = useRef<HTMLOListElement>(null);
  const line = part.lines[selected];
  const chosen = picks[selected] ?? line.initial;
  const blanks = blanksOf(part);

  // The lines above a blank say what it's for.
  useLayoutEffect(() => {
    const box = file.current!;
    const { offsetTop, offsetHeight } = box.children[selected] as HTMLElement;
    box.scrollTop = offsetTop + offsetHeight - box.clientHeight;
  }, [selected, chosen]);

  return (
    <div class={styles.lever}>
      <div class={styles.code}>
        <div class={styles.head}>
          <p lang="en">{part.name}</p>
          {(blanks.length > 1 || build.parts.length > 1) && (
            <>
              <IconButton icon="previous" label={t("Previous choice")} onClick={() => build.step(-1)} />
              <span>{`${blanks.indexOf(selected) + 1}/${blanks.length}`}</span>
              <IconButton icon="next" label={t("Next choice")} onClick={() => build.step(1)} />
            </>
          )}
          <Button look="plain" onClick={() => build.type()}>
            {t("Type it")}
          </Button>
          <IconButton icon="close" label={t("Close")} onClick={() => dock.show("")} />
        </div>
        <ol ref={file} class={styles.file} aria-label={part.name} lang="en" tabIndex={0}>
          {part.lines.map(({ prefix, choices, initial }, index) => (
            <li key={index} style={{ "--indent": `${prefix.length - prefix.trimStart().length}ch` }}>
              {choices.length ? (
                <button type="button" aria-pressed={index === selected} onClick={() => build.select(index)}>
                  {prefix}
                  <b>{picks[index] ?? (initial || "___")}</b>
                </button>
              ) : (
                <span>{prefix || " "}</span>
              )}
            </li>
          ))}
        </ol>
      </div>
      <p class="unseen" data-announce>
        {line.prefix}
        {chosen}
      </p>
      <div class={styles.choices} role="group" aria-label={t("Pieces")}>
        {line.choices.map((choice, index) => (
          <button
            key={index}
            type="button"
            lang="en"
            aria-pressed={choice === chosen}
            onClick={() => build.choose(choice)}
          >
            {showSpaces(choice)}
          </button>
        ))}
      </div>
    </div>
  );
}
