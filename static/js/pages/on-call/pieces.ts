// "Choose words", for a list of whole commands: each tap chooses among the commands that are still possible.

/** Split a line at the spaces outside its quotes. */
export const wordsOf = (line: string): string[] => line.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? [];

const startsWith = (words: string[], start: string[]) => start.every((word, index) => words[index] === word);

/** Return the lines that act on an object. A label that is being set only mentions its name. */
export const linesAbout = (lines: string[], name: string): string[] =>
  lines.filter((line) => line.split(/ -l \w+=|[\s/]/).includes(name));

/** Return the pieces that can follow. A piece has several words if nothing branches off between them. */
export function nextPieces(lines: string[], picked: string[]): string[] {
  const start = picked.flatMap(wordsOf);
  const rests = lines.map(wordsOf).flatMap((words) => (startsWith(words, start) ? [words.slice(start.length)] : []));
  return [...new Set(rests.flatMap(([first]) => first ?? []))].map((first) => {
    const [one, ...others] = rests.filter((rest) => rest[0] === first);
    const end = one.findIndex((word, index) => others.some((other) => other[index] !== word));
    return one.slice(0, end < 0 ? undefined : end).join(" ");
  });
}

/** Keep the picks up to the first one that no line continues with. */
export function keepValid(lines: string[], picked: string[]): string[] {
  const end = picked.findIndex((piece, index) => !nextPieces(lines, picked.slice(0, index)).includes(piece));
  return end < 0 ? picked : picked.slice(0, end);
}
