// The pieces that the server sends (clusterlab/content/lessons/pieces.py), and what a learner's picks make of them.

export interface CommandPieces {
  kind: "command";
  pieces: string[];
  only_reads?: boolean;
}

export interface FilePieces {
  kind: "file";
  name: string;
  /** A line that has choices ends in a blank, which holds `initial` until the learner picks. */
  lines: { prefix: string; choices: string[]; initial: string }[];
  applies: boolean;
}

export type Pieces = CommandPieces | FilePieces;

/** A command's words in order, or a file's choices by the index of their line. */
export type Picks = string[];

/** Return the indexes of the lines that have choices. */
export const blanksOf = ({ lines }: FilePieces): number[] =>
  lines.flatMap(({ choices }, index) => (choices.length ? index : []));

export const indentOf = (prefix: string): number => prefix.length - prefix.trimStart().length;

/** Return the indexes of the other lines of the list item that starts on a line. */
export function itemLines({ lines }: FilePieces, start: number): number[] {
  const indent = indentOf(lines[start].prefix);
  const end = lines.findIndex(({ prefix }, index) => index > start && indentOf(prefix) <= indent);
  return [...lines.keys()].slice(start + 1, end < 0 ? undefined : end);
}

/** Return the first empty blank after a line, or else the first one in the file, or -1. */
export function nextBlank(part: FilePieces, picks: Picks, after = -1): number {
  const empty = blanksOf(part).filter((index) => !picks[index] && !part.lines[index].initial);
  return empty.find((index) => index > after) ?? empty[0] ?? -1;
}

/** Return whether a command can be built from a part's pieces. */
export function canBuild(part: Pieces, line: string): boolean {
  const words = part.kind === "command" ? part.pieces.join(" ").split(" ") : [];
  return line.split(" ").every((word) => words.includes(word));
}

/** Source code has the learner's own words. */
export const isSource = (file: string): boolean => !/\.ya?ml$|Dockerfile$/.test(file);

export const isFilled = (part: FilePieces, picks: Picks): boolean => nextBlank(part, picks) < 0;

/** Return the picks that make a text, or nothing if it has anything else in it. */
export function picksIn({ lines }: FilePieces, text: string): Picks | undefined {
  const rows = text.split("\n");
  const picks = lines.map(({ prefix }, index) => rows[index]?.slice(prefix.length));
  const isBuilt = lines.every(
    ({ prefix, choices }, index) =>
      rows[index]?.startsWith(prefix) && (choices.length ? choices.includes(picks[index]) : !picks[index]),
  );
  return isBuilt && rows.length === lines.length ? picks : undefined;
}

export const fileText = ({ lines }: FilePieces, picks: Picks): string =>
  lines.map(({ prefix, initial }, index) => prefix + (picks[index] ?? initial)).join("\n");
