// A few lines of the learner's file.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../../words.js";
import styles from "./pieces.module.css";
import type { Line } from "./types.ts";

interface Props {
  file: string;
  lines: Line[];
  /** The line to keep in view. */
  focus?: number;
  status: string;
  onEdit?(): void;
}

export function Excerpt({ file, lines, focus, status, onEdit }: Props): VNode {
  const code = useRef<HTMLPreElement>(null);
  // Opening a piece changes nothing, so only a later status is news.
  const first = useRef<string | undefined>(status);
  if (status !== first.current) first.current = undefined;
  const indent = Math.min(...lines.map(([, text]) => text.search(/\S/)).filter((column) => column >= 0));
  // Lines from different places have no shape to keep.
  const isScattered = lines.some(([number], index) => number !== lines[0][0] + index);
  useLayoutEffect(() => {
    const [box, line] = [code.current!, code.current!.querySelector<HTMLElement>("[data-focus]")];
    const height = line?.getBoundingClientRect().height ?? 0;
    // Whole lines only, so that a phone's two aren't cut in half.
    if (line) box.scrollTop = line.offsetTop - height * Math.floor(Math.round(box.clientHeight / height) / 2);
  }, [focus, lines.length]);
  return (
    <figure class={styles.excerpt}>
      <figcaption>
        {onEdit ? (
          <button type="button" title={t("Edit the file")} onClick={onEdit}>
            {file}
          </button>
        ) : (
          file
        )}
        <span data-announce={first.current === undefined || undefined}>{status}</span>
      </figcaption>
      <pre ref={code} tabIndex={0} role="group" aria-label={file} data-yaml translate={false}>
        {lines.map(([number, text]) => (
          <span key={number} data-focus={number === focus || undefined}>
            {isScattered ? text.trim() : text.slice(indent)}
            {"\n"}
          </span>
        ))}
      </pre>
    </figure>
  );
}
