// The terminal, file or web page that a class sees with the picture. A projector fits the text to its room, and other screens scroll.

import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { CATALOG } from "../../views/figures/catalog.ts";
import { Figures } from "../../views/figures/figures.tsx";
import { t } from "../../words.js";
import {
  CELL,
  GUTTER,
  type Row,
  fileRows,
  fitCode,
  statusTokens,
  terminalRows,
  yamlTokens,
} from "../model/code-rows.ts";
import type { CodePanel, DocumentPanel } from "../types.ts";
import type { Viewer } from "../viewer.ts";
import styles from "./panel.module.css";
import { useSize } from "../../ui/use-size.ts";

/** The padding and the scroll bar of a panel that scrolls. */
const SIDES_PX = 30;

interface Props {
  viewer: Viewer;
  panel: CodePanel | DocumentPanel;
  /** A projected terminal is as tall as its rows, up to this. A file fills its place. */
  maxHeight?: number;
}

export function PanelView({ viewer, panel, maxHeight }: Props): VNode {
  const { isProjected } = viewer;
  return (
    <div
      class={`${styles.panel} ${isProjected ? styles.projected : ""}`}
      data-panel-kind={panel.kind}
      style={{ "--gutter": `${GUTTER}ch` }}
    >
      {panel.kind === "file" && <p class={styles.name}>{panel.name}</p>}
      {panel.kind === "browser" ? (
        <WebPage viewer={viewer} {...panel} />
      ) : isProjected ? (
        <FittedCode panel={panel} maxHeight={maxHeight} />
      ) : (
        <ScrollingCode panel={panel} />
      )}
      {panel.kind === "file" && panel.status && (
        <p class={`${styles.status} ${panel.failed ? styles.failed : ""}`}>
          <span>{panel.status}</span>
        </p>
      )}
    </div>
  );
}

function WebPage({
  viewer: { lab, store, screen, isProjected },
  url,
  n,
}: {
  viewer: Viewer;
  url: string;
  n: number;
}): VNode | null {
  const figures = useMemo(() => new Figures(CATALOG), []);
  // Spaces and bars would separate a figure's arguments.
  const rows = [`browser ${url.replace(/[\s|]/g, encodeURIComponent)}`];
  if (!store || !figures.load(rows)) return null;
  const view = { store, lab, actions: null, explains: screen.picture.explains, light: [] };
  // Only the projector repeats each reload. Students' pages catch up at their own pace.
  return (
    <div class={styles.page} key={isProjected ? n : 0}>
      {figures.draw(view, rows)}
    </div>
  );
}

function FittedCode({ panel, maxHeight }: { panel: CodePanel; maxHeight?: number }): VNode {
  const pre = useRef<HTMLPreElement>(null);
  const box = useSize(pre);
  const room = { width: box.width, height: maxHeight ?? box.height };
  const fit = useMemo(() => (room.width ? fitCode(panel, room) : null), [JSON.stringify([panel, room])]);
  return (
    <pre ref={pre} style={{ fontSize: fit ? `${fit.size}px` : undefined }}>
      {fit?.rows.map(drawRow)}
    </pre>
  );
}

/** It scrolls when there's something new to see. In between, the student can scroll freely. */
function ScrollingCode({ panel }: { panel: CodePanel }): VNode {
  const pre = useRef<HTMLPreElement>(null);
  const box = useSize(pre);
  const isFile = panel.kind === "file";
  const rows = useMemo(() => {
    if (!box.width) return null;
    const grid = {
      columns: Math.floor((box.width - SIDES_PX) / (parseFloat(getComputedStyle(pre.current!).fontSize) * CELL.width)),
      rows: Infinity,
    };
    return (isFile ? fileRows(panel, grid) : terminalRows(panel, grid)).rows.map(drawRow);
  }, [JSON.stringify(panel), box.width]);
  useLayoutEffect(() => {
    const scroller = pre.current!;
    const isTyping = !isFile && panel.typing;
    const marked = !isTyping && scroller.querySelector<HTMLElement>(`.${styles.marked}`);
    const latest = scroller.querySelector<HTMLElement>(
      isTyping ? `.${styles.typing}` : `.${styles.command}:not(.${styles.old})`,
    );
    scroller.scrollTo(0, marked ? marked.offsetTop - scroller.clientHeight / 5 : (latest?.offsetTop ?? 0));
  }, [JSON.stringify(isFile ? [panel.name, panel.lines] : [panel.commands.at(-1), panel.typing]), box]);
  return (
    <pre ref={pre} role="group" aria-label={isFile ? panel.name : t("Terminal")} tabIndex={0}>
      {rows}
    </pre>
  );
}

function drawRow(row: Row, index: number, rows: Row[]): VNode {
  const tokens =
    row.kind === "code" ? yamlTokens(row) : row.kind === "output" && !row.isOld ? statusTokens(row) : [["", row.text]];
  return (
    <span
      class={[styles.row, styles[row.kind], row.isMarked && styles.marked, row.isOld && styles.old]
        .filter(Boolean)
        .join(" ")}
    >
      {row.kind === "code" && <i aria-hidden="true">{row.offset ? "" : row.number}</i>}
      {tokens.map(([token, text]) => (token ? <span data-token={token}>{text}</span> : text))}
      {row.kind === "typing" && index === rows.length - 1 && <i class={styles.caret} />}
      {"\n"}
    </span>
  );
}
