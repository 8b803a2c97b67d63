// A lever for one blank of a file at a time, below the part of the file that has the blanks. The picture stays in view.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { Button, IconButton } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import styles from "./file-lever.module.css";
import { type FilePieces, blanksOf, indentOf, itemLines } from "./pieces.ts";

/** Where indentation is the exercise, the choices differ only in their spaces. */
const showSpaces = (choice: string) => choice.replace(/^ +/, (spaces) => "·".repeat(spaces.length));

export function FileLever({ player: { coach, dock }, part }: { player: Player; part: FilePieces }): VNode {
  const { build } = dock;
  const { picks, blank: selected } = build;
  const file = useRef<HTMLOListElement>(null);
  const line = part.lines[selected];
  const chosen = picks[selected] ?? line.initial;
  const blanks = blanksOf(part);

  useEffect(() => build.resume(), [dock.files.text]);

  // The lever moves to the line that new feedback is about.
  useEffect(() => {
    const names = [...document.querySelectorAll("#coach code")].map((code) => code.textContent.split(":")[0]);
    const named = blanks.filter((index) => names.includes(part.lines[index].prefix.match(/(\w+): /)?.[1] ?? ""));
    if (named.length && !named.includes(selected)) build.select(named[0]);
  }, [coach.message?.name, coach.message?.symptom]);

  // The view reaches as far as it can into the next blanks and this one's list item. The lines above fill the rest.
  useLayoutEffect(() => {
    const box = file.current!;
    const rows = [...box.children] as HTMLElement[];
    const endOf = (index: number) => rows[index].offsetTop + rows[index].offsetHeight;
    const [top, height] = [rows[selected].offsetTop, box.clientHeight];
    const showsAllBlanks = blanks.length > 1 && endOf(blanks.at(-1)!) - rows[blanks[0]].offsetTop <= height;
    const wanted = showsAllBlanks ? blanks : [...blanks, ...itemLines(part, selected)];
    const last = Math.max(selected, ...wanted.filter((index) => endOf(index) - top <= height));
    const isInView = top >= box.scrollTop && endOf(last) <= box.scrollTop + height;
    if (!isInView) box.scrollTop = rows.find(({ offsetTop }) => offsetTop >= endOf(last) - height)?.offsetTop ?? top;
  }, [part.name, selected, chosen]);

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
            <li key={index} style={{ "--indent": `${indentOf(prefix)}ch` }}>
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
      <div class={styles.choices} role="group" aria-label={t("Words")}>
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
