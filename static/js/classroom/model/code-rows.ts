// Fits a terminal or a file into a number of rows and columns, for a screen that nobody can scroll. Pure.
//
// Long lines wrap. A table that's too wide loses its least useful columns instead, and only a long last column, such as a
// message, wraps. Text that's too long keeps its marked lines, or else its start and end. A note row says what was left out.

import type { Size } from "../../views/stage/arrangement.ts";
import { many, t } from "../../words.js";
import { STATUS_TONES } from "../../workspace/terminal/statuses.ts";
import type { CodePanel, Command, FilePanel, TerminalPanel } from "../types.ts";
import { isMirrorGap, keyLines, oneObject, withoutMinorFields } from "./described.ts";

/** Hangul, CJK and emoji take two cells. */
const DOUBLE_WIDTH = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uff00-\uff60\u{1f300}-\u{1faff}]/u;
/** Headings are in capitals, apart from a unit, as in `CPU(cores)`. */
const TABLE_HEADER = /^(?=.*\S {2,}[A-Z])[A-Z](?:[A-Z\d()%/ -]|\([a-z]+\))*$/;
const KEPT_COLUMNS = ["NAME", "READY", "STATUS", "TARGETS", "REPLICAS"];
const SPARE_COLUMNS = ["AGE", "CREATED", "COMMAND", "LAST SEEN"];
/** These go only if the table is still too wide without its spare and uniform columns. */
const MINOR_COLUMNS = ["RESTARTS", "CONTAINER ID", "CLUSTER-IP", "IP", "TYPE", "REFERENCE"];
/** A last column that's wider than this can wrap. It stays under its heading if it has this much room there. */
const MESSAGE_WIDTH = 32;
/** What comes before the message in an event of `kubectl describe`: the type, reason, age and source. */
const EVENT_START = /^ *(?:Normal|Warning) {2,}(?:\S+(?: \S+)* {2,}){3}/;
const WARNING_EVENT = /^ *Warning {2}/;
/** The ReplicaSet's hash in a pod's name. */
const POD_HASH = /(?<=-)[b-df-hj-np-tv-z\d]{8,10}(?=-[a-z\d]{5}$)/;
/** Where rows are scarce, earlier commands only stay while the whole terminal is this short. */
const HISTORY_ROWS = 4;
const COLUMN_GAP = 2;
const HANGING_INDENT = "    ";
/** The cells that a file's line numbers take. */
export const GUTTER = 4;
/** A projector's font sizes. Text that doesn't fit at the last one is cut instead. */
const FONT_SIZES_PX = [32, 28, 24];
/** Longer output gets the smallest font, because each row takes room from the picture. */
const LARGE_ROWS_MAX = 8;
/** A character's size in em, and the space around a projector's rows in pixels. These match panel.module.css. */
export const CELL = { width: 0.6, height: 1.34 };
const PADDING = { x: 80, y: 20 };

export interface Row {
  kind: "command" | "output" | "error" | "typing" | "code" | "note";
  text: string;
  isMarked?: boolean;
  /** Whether it belongs to a Warning event. */
  isWarning?: boolean;
  /** Whether it belongs to an earlier command. */
  isOld?: boolean;
  /** A file's line number. */
  number?: number;
  /** The whole line, where the row starts in it, and how many spaces come first. */
  line?: string;
  offset?: number;
  indent?: number;
}

/** A screen that scrolls has infinite rows, so its tables stay whole. */
interface Grid {
  columns: number;
  rows: number;
}

export interface Fit {
  rows: Row[];
  /** 0 if the text is shown as it is. It grows with what's wrapped or cut. */
  loss: number;
}

/** A heading, followed by its cells. */
type Column = string[];

const linesOf = (text: string) => (text.trim() ? text.trimEnd().replaceAll("\t", "    ").split(/\r?\n/) : []);

/** Split a line into rows, after a space if there's one nearby. The rows after the first are indented. */
function wrap(row: Row, columns: number, indent = HANGING_INDENT): Row[] {
  const rows: Row[] = [];
  const line = row.text;
  let [offset, end, cells] = [0, 0, 0];
  const push = (to: number) =>
    rows.push({
      ...row,
      text: (offset ? indent : "") + line.slice(offset, to),
      offset,
      line,
      indent: offset ? indent.length : 0,
    });
  while (end < line.length) {
    const character = String.fromCodePoint(line.codePointAt(end)!);
    cells += DOUBLE_WIDTH.test(character) ? 2 : 1;
    if (cells > columns && end > offset) {
      const space = line.lastIndexOf(" ", end);
      const isAtSpace = space > offset + (end - offset) / 4 && line.slice(offset, space).trim().length > 1;
      push(isAtSpace ? space : end);
      if (isAtSpace) end = space + 1;
      [offset, cells] = [end, indent.length];
    } else end += character.length;
  }
  if (end > offset || !rows.length) push(end);
  return rows;
}

/** Wrap a line whose message begins at `start`. The message stays in its column, or else moves to the next row. */
function wrapMessage(row: Row, start: number | undefined, columns: number): Row[] {
  if (!start || row.text.length <= columns) return wrap(row, columns);
  if (columns - start >= MESSAGE_WIDTH) return wrap(row, columns, " ".repeat(start));
  return [row.text.slice(0, start).trimEnd(), HANGING_INDENT + row.text.slice(start)].flatMap((text) =>
    wrap({ ...row, text }, columns),
  );
}

/** Return a table's columns, each a list that starts with its heading, or null if the lines aren't one table. */
function parseTable(lines: string[]): Column[] | null {
  if (lines.length < 2 || !TABLE_HEADER.test(lines[0])) return null;
  const starts = [...lines[0].matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
  if (!lines.every((line) => line && starts.slice(1).every((start) => (line[start - 1] ?? " ") === " "))) return null;
  return starts.map((start, i) => lines.map((line) => line.slice(start, starts[i + 1]).trim()));
}

const widthOf = (column: Column) => Math.max(...column.map((cell) => cell.length));
const isBlank = ([, ...cells]: Column) => cells.every((cell) => cell === "<none>" || !cell);
const isUniform = ([heading, ...cells]: Column) =>
  cells.length > 1 && !KEPT_COLUMNS.includes(heading) && new Set(cells).size === 1;

/** Narrow a table until it fits. Return its lines, the columns that it lost, and where its message starts if it has one. */
function narrowTable(table: Column[], columns: number) {
  const message = table.at(-1)![0] === "MESSAGE" || widthOf(table.at(-1)!) > MESSAGE_WIDTH ? table.at(-1)! : null;
  const fromRight = table
    .filter((column, i) => column !== message && (i > 0 || SPARE_COLUMNS.includes(column[0])))
    .reverse();
  const named = (names: string[]) => names.map((name) => fromRight.filter(([heading]) => heading === name));
  const oneByOne = (test: (column: Column) => boolean) => fromRight.filter(test).map((column) => [column]);
  let kept = table;
  const isTooWide = (wrapping?: Column | null) =>
    kept
      .filter((column) => column !== wrapping)
      .reduce((total, column) => total + widthOf(column) + COLUMN_GAP, -COLUMN_GAP) > columns;
  const dropUntilItFits = (groups: Column[][], wrapping?: Column | null) => {
    for (const group of groups) if (isTooWide(wrapping)) kept = kept.filter((each) => !group.includes(each));
  };
  dropUntilItFits([fromRight.filter(isBlank), ...named(SPARE_COLUMNS), ...oneByOne(isUniform)]);
  if (isTooWide(message) && table[0][0] === "NAME")
    table[0].forEach((name, i, names) => (names[i] = name.replace(POD_HASH, "…")));
  dropUntilItFits(
    [...named(MINOR_COLUMNS), ...oneByOne(([heading]) => !KEPT_COLUMNS.includes(heading)), ...named(KEPT_COLUMNS)],
    message,
  );
  const widths = kept.map((column) => widthOf(column) + COLUMN_GAP);
  return {
    lines: table[0].map((_, i) =>
      kept
        .map((column, j) => column[i].padEnd(widths[j]))
        .join("")
        .trimEnd(),
    ),
    dropped: table.filter((column) => !kept.includes(column)),
    messageStart: message && widths.slice(0, -1).reduce((a, b) => a + b, 0),
  };
}

/** A line that has to wrap can't stay aligned with its neighbors, so its padding is of no use. */
const squeeze = (line: string, columns: number) =>
  line.length > columns ? line.replace(/(?<=\S) {3,}|^ {16,}/g, "  ") : line;

/** Lay out output as lines. Each table in it is narrowed by itself, unless the screen scrolls. */
function layOut(printed: string[], { columns, rows }: Grid) {
  const starts = [...printed.keys()].filter(
    (i) => !i || TABLE_HEADER.test(printed[i]) || !printed[i] || !printed[i - 1],
  );
  return starts.map((start, i) => {
    const section = printed.slice(start, starts[i + 1]);
    const gap = section.findIndex(isMirrorGap);
    const table = parseTable(section.filter((_, j) => j !== gap));
    const width = table && rows === Infinity ? Infinity : columns;
    const { lines, dropped, messageStart } = table
      ? narrowTable(table, width)
      : { lines: section.map((text) => squeeze(text, columns)), dropped: [], messageStart: null };
    if (table && gap >= 0) lines.splice(gap, 0, section[gap]);
    return { start, table, dropped, lines: lines.map((text) => ({ text, width, messageStart })) };
  });
}

const gapNote = (n: number): Row => ({
  kind: "note",
  text: `⋯ ${many("{n} line not shown", "{n} lines not shown", n)}`,
});

/**
 * Keep the lines that are closest to some others, and replace each gap with a note. `hidden` counts missing and cut lines.
 * `lines` has the rows of each line, and `focus` has indexes of lines, the most important first.
 */
function fold(lines: Row[][], focus: number[], capacity: number) {
  if (lines.flat().length <= capacity) return { rows: lines.flat(), hidden: 0 };
  const distances = lines.map((_, i) => Math.min(...focus.map((each) => Math.abs(i - each))));
  const kept = new Map<number, Row[]>();
  const isGap = (i: number) => i >= 0 && i < lines.length && !kept.has(i);
  let [used, whole] = [1, 0];
  for (const i of [...lines.keys()].sort(
    (a, b) => distances[a] - distances[b] || focus.indexOf(a) - focus.indexOf(b) || a - b,
  )) {
    const notes = [i - 1, i + 1].filter(isGap).length - 1;
    const free = capacity - used - notes;
    const isCut = lines[i].length > free;
    // Half a message misleads, so a line is only cut if it's in focus or could never fit.
    if (free < 1 || (isCut && distances[i] > 0 && lines[i].length < capacity)) break;
    if (!isCut) whole += 1;
    kept.set(
      i,
      isCut
        ? [...lines[i].slice(0, free - 1), { ...lines[i][free - 1], text: `${lines[i][free - 1].text.slice(0, -1)}…` }]
        : lines[i],
    );
    used += kept.get(i)!.length + notes;
  }
  const rows: Row[] = [];
  let next = 0;
  for (const i of [...kept.keys(), lines.length].sort((a, b) => a - b)) {
    if (i > next) rows.push(gapNote(i - next));
    rows.push(...(kept.get(i) ?? []));
    next = i + 1;
  }
  return { rows, hidden: lines.length - whole };
}

const promptLines = (prompt: string | undefined, text: string, kind: Row["kind"]): Row[] =>
  text.split("\n").map((line, i) => ({ kind, text: `${i ? " " : prompt?.trim() || "$"} ${line}` }));

function fitCommand(
  { prompt, line, output, failed }: Command,
  mark: string,
  { columns, rows: capacity }: Grid,
): Fit & { hidden: number } {
  const whole = linesOf(output);
  const fits = (texts: string[]) =>
    texts.reduce((total, text) => total + (Math.ceil(squeeze(text, columns).length / columns) || 1), 0) < capacity - 1;
  const staysWhole = fits(whole) || (mark && whole.some((text) => text.startsWith(mark)));
  // The start of one object and the end of another would read as one object.
  const object = !staysWhole && oneObject(whole);
  const printed = staysWhole ? whole : withoutMinorFields(object || whole, fits);
  const sections = layOut(printed, { columns, rows: capacity });
  const [texts, dropped] = [sections.flatMap((each) => each.lines), sections.flatMap((each) => each.dropped)];
  const command = promptLines(prompt, line, "command");
  const all = [
    ...command,
    ...texts.map(({ text }, i): Row => ({
      kind: failed ? "error" : "output",
      text,
      isWarning: WARNING_EVENT.test(text),
      isMarked: Boolean(mark) && [text, printed[i]].some((each) => each.startsWith(mark)),
    })),
  ];
  const lines = all.map((row, i) => {
    const laidOut = texts[i - command.length];
    return laidOut
      ? wrapMessage(row, laidOut.messageStart ?? EVENT_START.exec(row.text)?.[0].length, laidOut.width)
      : wrap(row, columns);
  });
  const headings = [...new Set(dropped.map(([heading]) => heading))];
  const note = [
    headings.length > 0 && t("Not shown: {columns}", { columns: headings.join(", ") }),
    printed.length < (object || whole).length && t("Some fields not shown"),
    object && t("Other objects not shown"),
  ].flatMap((text) => (text ? wrap({ kind: "note", text }, columns) : []));
  const marked = [...all.keys()].filter((i) => all[i].isMarked);
  // A table starts with its headings. Events and other output, such as `describe` or `logs`, end with the latest news.
  const news = [...keyLines(printed).map((i) => command.length + i), all.length - 1];
  const table = sections.at(-1)?.table;
  const focus = [
    0,
    ...sections.filter((each) => each.table).map(({ start }) => command.length + start),
    ...(marked.length || (table && table.at(-1)![0] !== "MESSAGE") ? marked : news),
  ];
  const { rows, hidden: folded } = fold(lines, focus, capacity - note.length);
  const hidden = folded + whole.length - printed.length;
  const wrapped = lines.slice(command.length).filter((each) => each.length > 1).length;
  const splitWords = lines.filter((each) => each.some((row) => row.offset && row.line![row.offset - 1] !== " ")).length;
  const lostColumns = dropped
    .filter((each) => !isBlank(each))
    .map((each) => (SPARE_COLUMNS.includes(each[0]) || isUniform(each) ? 1 : 4));
  return {
    rows: [...rows, ...note],
    hidden,
    loss: hidden + wrapped / 2 + splitWords + lostColumns.reduce((a, b) => a + b, 0),
  };
}

/** Fit a terminal. The latest command and what's being typed come first. Earlier commands stay if they fit whole. */
export function terminalRows(
  { commands, typing, prompt, mark }: TerminalPanel,
  { columns, rows: capacity }: Grid,
): Fit {
  const input = (typing ? promptLines(prompt, typing, "typing") : [])
    .flatMap((row) => wrap(row, columns - 1))
    .slice(-Math.ceil(capacity / 2));
  const latest = commands.length
    ? fitCommand(commands.at(-1)!, mark, { columns, rows: capacity - input.length })
    : { rows: [], loss: 0 };
  const rows = [...latest.rows, ...input];
  for (const command of commands.slice(0, -1).reverse()) {
    const earlier = fitCommand(command, "", { columns, rows: capacity - rows.length });
    if (earlier.hidden || (capacity < Infinity && earlier.rows.length + rows.length > HISTORY_ROWS)) break;
    rows.unshift(...earlier.rows.map((row) => ({ ...row, isOld: true })));
  }
  return { rows, loss: latest.loss };
}

/** Fit a file around its marked lines. */
export function fileRows({ text, lines: marked }: FilePanel, { columns, rows: capacity }: Grid): Fit {
  const texts = linesOf(text);
  // The cursor can be on a blank line at the end.
  while (texts.length < Math.min(Math.max(1, ...marked), text.split("\n").length)) texts.push("");
  // A row that continued at the left margin would look like broken indentation.
  const indentOf = (line: string) => " ".repeat(Math.min(line.search(/[^ -]|$/) + 2, Math.max(0, columns / 3)));
  const lines = texts.map((line, i) =>
    wrap(
      { kind: "code", text: line, number: i + 1, isMarked: marked.includes(i + 1) },
      columns - GUTTER,
      indentOf(line),
    ),
  );
  const { rows, hidden } = fold(lines, marked.length ? marked.map((number) => number - 1) : [0], capacity);
  return { rows, loss: hidden + lines.filter((each) => each.length > 1).length };
}

/** Return a projector's rows, at the largest font size that shows about as much as the smallest does. `room` is in pixels. */
export function fitCode(panel: CodePanel, room: Size): Fit & { size: number } {
  const fit = (shown: CodePanel, size: number) => {
    const grid = {
      columns: Math.floor((room.width - PADDING.x) / (size * CELL.width)),
      rows: Math.floor((room.height - PADDING.y) / (size * CELL.height)),
    };
    return shown.kind === "file" ? fileRows(shown, grid) : terminalRows(shown, grid);
  };
  // The size doesn't change with each keystroke.
  const fits = FONT_SIZES_PX.map((size) => fit(panel.kind === "file" ? panel : { ...panel, typing: "" }, size));
  const index = fits.findIndex(({ loss }) => loss < fits.at(-1)!.loss + 1);
  const isTall = panel.kind === "terminal" && fits[index].rows.length > LARGE_ROWS_MAX;
  const size = FONT_SIZES_PX.at(isTall ? -1 : index)!;
  return { size, ...fit(panel, size) };
}

/** Split a row of output into [tone, text] pairs. Only statuses and Warning events have a tone, and a field's name isn't one. */
export const statusTokens = ({ text, isWarning }: Row): string[][] =>
  isWarning
    ? [["warning", text]]
    : text
        .split(/((?<=\S.*[\s,])[A-Za-z]+(?=[\s,]|$))/)
        .map((part, i) => [(i % 2 && STATUS_TONES.get(part)) || "", part]);

const YAML_LINE = /^(\s*(?:- +)*)(?:([^\s#"'{[][^\s]*|"[^"]*")(:)(?=\s|$))?((?:"[^"]*"|'[^']*'|\S#|[^#])*)(.*)$/s;
const YAML_LITERAL = /^\s*(?:-?\d+(?:\.\d+)?|true|false|null)\s*$/;

/** Split a row of YAML into [kind, text] pairs for syntax colors. */
export function yamlTokens({ line = "", offset = 0, text, indent: padding = 0 }: Row): string[][] {
  const [, indent, key = "", colon = "", value, comment] = YAML_LINE.exec(line)!;
  const tokens = [
    ["plain", indent],
    ["key", key],
    ["plain", colon],
    [YAML_LITERAL.test(value) ? "literal" : "value", value],
    ["comment", comment],
  ];
  let start = -offset;
  const parts = tokens.map(([kind, token]) => {
    const part = text.slice(padding).slice(Math.max(0, start), Math.max(0, start + token.length));
    start += token.length;
    return [kind, part];
  });
  return [["plain", text.slice(0, padding)], ...parts].filter(([, part]) => part);
}
