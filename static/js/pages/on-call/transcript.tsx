// The lines of an investigation, with their marks. The selected one shows its output.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { sentence } from "../../cluster/sentence.tsx";
import { phone } from "../../core/screen.ts";
import { t } from "../../words.js";
import { buttonWords } from "./button-words.ts";
import { sinceAlert } from "./clock.ts";
import { COMMANDS } from "./night/parts.ts";
import styles from "./review.module.css";
import type { Replay } from "./replay.ts";
import type { Mark, MarkedLine } from "./types.ts";

const markLabel = (mark: Mark): string =>
  ({ clue: t("Clue"), relief: t("Helped"), harm: t("Did harm"), repair: t("Repair") })[mark];

/** Return the output with its clues marked. */
function highlight({ output, clues }: MarkedLine): ComponentChildren {
  const characters = [...output];
  let end = 0;
  const parts = clues.flatMap(([from, to]) => {
    const [before, start] = [end, Math.max(from, end)];
    end = Math.max(to, end);
    return [characters.slice(before, start).join(""), <mark key={from}>{characters.slice(start, end).join("")}</mark>];
  });
  return [...parts, characters.slice(end).join("")];
}

/** Return only the rows of the output that have a clue. */
function clueRows(line: MarkedLine): string[] {
  const characters = [...line.output];
  return [...new Set(line.clues.map(([from, to]) => characters.slice(from, to).join("").replace(/\s+/g, " ")))];
}

/** Return whether a line that has a button ran without its own tap. A card runs its lines again, and the first hint runs each part's. */
function isAutomatic(lines: MarkedLine[], index: number): boolean {
  const [{ text }, hinted] = [lines[index], Object.values(COMMANDS)];
  const start = index - hinted.indexOf(text);
  const isHinted = hinted.every((each, i) => lines[start + i]?.text === each) && hinted.includes(text);
  return isHinted || lines.findIndex((each) => each.text === text) < index;
}

export function Transcript({ replay, since }: { replay: Replay; since: number }): VNode {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const selected = list.current!.querySelector("[data-selected]");
    const [output, clue] = [selected?.querySelector("pre"), selected?.querySelector<HTMLElement>("pre mark")];
    if (output && clue) output.scrollTop = clue.offsetTop - output.clientHeight / 3;
    // On a phone, the whole review scrolls, and it starts at the verdicts.
    if (!phone.matches || replay.which !== "own") selected?.scrollIntoView({ block: "nearest" });
  }, [replay, replay.line]);
  // A clue that's printed again is only quoted the first time.
  const quoted = new Set<string>();
  return (
    <ol ref={list} id="transcript" class={styles.transcript}>
      {replay.lines.map((line, index) => {
        const isSelected = index === replay.index;
        const quotes = clueRows(line).filter((row) => !quoted.has(row) && quoted.add(row));
        const words = buttonWords(line.text);
        const isTelling = isSelected || line.is_undone || quotes.length > 0 || line.notes.length > 0;
        if (words && !isTelling && isAutomatic(replay.lines, index)) return null;
        return (
          <li key={line.key} data-selected={isSelected || undefined} data-undone={line.is_undone || undefined}>
            <button type="button" aria-expanded={isSelected} onClick={() => replay.seek(index)}>
              <time>{sinceAlert(line.at, since)}</time>
              {line.text ? (
                <div>
                  {words && <strong>{words}</strong>} <code>{line.text}</code>
                </div>
              ) : (
                <b data-mark="repair">{t("Restored")}</b>
              )}
              <span>
                {line.marks.map((mark) => (
                  <b key={mark} data-mark={mark}>
                    {markLabel(mark)}
                  </b>
                ))}
                {line.is_undone && <b>{t("Undone")}</b>}
              </span>
            </button>
            {isSelected && line.notes.length > 0 && <p>{sentence(line.notes.join(" "))}</p>}
            {isSelected
              ? line.output && <pre tabIndex={0}>{highlight(line)}</pre>
              : quotes.map((row) => (
                  <samp key={row}>
                    <mark>{row}</mark>
                  </samp>
                ))}
          </li>
        );
      })}
    </ol>
  );
}
