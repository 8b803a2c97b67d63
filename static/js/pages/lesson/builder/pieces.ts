// The pieces that the server sends (clusterlab/content/lessons/pieces.py), and how lines make up a file.

export interface CommandPieces {
  kind: "command";
  pieces: string[];
}

export interface FilePieces {
  kind: "file";
  name: string;
  /** The lines that stay as they are. Null is a gap. */
  rows: (string | null)[];
  pieces: string[];
}

export type Pieces = CommandPieces | FilePieces;

/** A line that the learner has placed. `gap` is an index into `rows`. */
export interface Line {
  gap: number;
  text: string;
  indent: number;
}

export const INDENT = 2;

export const lineText = ({ text, indent }: Line): string => " ".repeat(indent) + text;

/** Return where an editor would put the cursor after this line. A list's next item lines up with its last one. */
export function indentAfter(previous: string, text: string): number {
  const [, spaces, dash = ""] = previous.match(/^( *)(- )?/)!;
  const opensBlock = previous.trimEnd().endsWith(":");
  if (dash && text.startsWith("- ") && !opensBlock) return spaces.length;
  return spaces.length + dash.length + (opensBlock ? INDENT : 0);
}

export function fileText({ rows }: FilePieces, lines: Line[]): string {
  return rows.flatMap((row, gap) => row ?? lines.filter((line) => line.gap === gap).map(lineText)).join("\n");
}
