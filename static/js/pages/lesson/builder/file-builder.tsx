// Builds a file by arranging lines in its gaps. A new line goes below the selected one, which can be moved and indented.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import styles from "./builder.module.css";
import { type FilePieces, INDENT, type Line, fileText, indentAfter, lineText } from "./pieces.ts";
import { Tray } from "./tray.tsx";

const INDENT_MAX = 30;

export function FileBuilder({ part, onDone }: { part: FilePieces; onDone(text: string): void }): VNode {
  const { rows, pieces } = part;
  const [lines, setLines] = useState<Line[]>([]);
  /** A line, or the index of an empty gap. */
  const [selected, select] = useState<Line | number>(rows.indexOf(null));
  const file = useRef<HTMLDivElement>(null);
  const line = typeof selected === "number" ? null : selected;
  const gap = typeof selected === "number" ? selected : selected.gap;
  const linesIn = (index: number) => lines.filter((each) => each.gap === index);
  const siblings = linesIn(gap);
  const place = line ? siblings.indexOf(line) : -1;

  useLayoutEffect(() => {
    const box = file.current!;
    const current = box.querySelector<HTMLElement>("[aria-pressed=true]");
    if (current) box.scrollTop = current.offsetTop + current.offsetHeight * 1.5 - box.clientHeight;
  });

  /** Replace the selected line with `kept`, and put `added` at an index in its gap. */
  function arrange(kept: Line[], added: Line | null, index: number): void {
    const arranged = siblings.flatMap((each) => (each === line ? kept : each));
    if (added) arranged.splice(index, 0, added);
    setLines([...lines.filter((each) => each.gap !== gap), ...arranged]);
    select(added ?? arranged[Math.max(0, index - 1)] ?? gap);
  }

  function add(text: string): void {
    const above = line ? lineText(line) : rows.slice(0, gap).filter((row) => row?.trim() && !/^\s*#/.test(row)).at(-1) ?? "";
    arrange(line ? [line] : [], { gap, text, indent: indentAfter(above, text) }, place + 1);
  }

  const shift = (by: number) => line && arrange([], { ...line, indent: Math.max(0, line.indent + by) }, place);
  const tools = [
    { sign: "←", label: t("Indent less"), isPossible: line?.indent, act: () => shift(-INDENT) },
    { sign: "→", label: t("Indent more"), isPossible: line && line.indent < INDENT_MAX, act: () => shift(INDENT) },
    { sign: "↑", label: t("Move the line up"), isPossible: place > 0, act: () => arrange([], line, place - 1) },
    { sign: "↓", label: t("Move the line down"), isPossible: line && place < siblings.length - 1, act: () => arrange([], line, place + 1) },
    { sign: "✕", label: t("Remove the line"), isPossible: line, act: () => arrange([], null, place) },
  ];
  const describe = ({ text, indent }: Line) => t("{text}, indentation {indent}", { text, indent });

  return (
    <>
      <div ref={file} class={styles.file} role="group" aria-label={part.name}>
        {rows.map((row, index) => {
          if (row !== null) return <div key={index}>{row}</div>;
          if (!linesIn(index).length) return <button key={index} type="button" data-empty aria-pressed={gap === index} onClick={() => select(index)}>{t("Tap lines below to add them here")}</button>;
          return linesIn(index).map((each, n) => (
            <button key={`${index} ${n}`} type="button" aria-label={describe(each)} aria-pressed={each === line} onClick={() => select(each)}>{lineText(each)}</button>
          ));
        })}
      </div>
      <p class="unseen" role="status">{line && describe(line)}</p>
      <Tray pieces={pieces} used={lines.map(({ text }) => text)} onPick={add} />
      <div class={styles.actions}>
        {tools.map(({ sign, label, isPossible, act }) => <Button key={sign} aria-label={label} aria-disabled={!isPossible} onClick={() => isPossible && act()}>{sign}</Button>)}
        <Button look="filled" disabled={!lines.length && pieces.length > 0} onClick={() => onDone(fileText(part, lines))}>{t("Put in the editor")}</Button>
      </div>
    </>
  );
}
