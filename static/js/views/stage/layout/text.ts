// Estimates how wide text is, so that the layout never has to measure the page. The widths are Pretendard's, rounded up.

/** The size of small text. At the smallest font size, that's 11px. */
export const SMALL = 0.88;
export const LINE = 1.14;

const CODE_WIDTH = 0.6;
const WIDTHS: [RegExp, number][] = [
  [/[ \u00a0.,:;'’|!·ijlI]/, 0.27],
  [/[ftr()[\]/-]/, 0.39],
  [/[mwMW%]/, 0.92],
  [/[a-z]/, 0.575],
  [/[\d$+=?×−–]/, 0.64],
  [/[A-Z]/, 0.69],
  [/[가-힣]/, 0.87],
];

const known = new Map<string, number>();

function characterWidth(character: string): number {
  if (!known.has(character)) known.set(character, WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? 1);
  return known.get(character)!;
}

export function textWidth(text: string, size = SMALL, isCode = false): number {
  let width = 0;
  for (const character of text) width += isCode ? Math.max(CODE_WIDTH, character > "~" ? 1 : 0) : characterWidth(character);
  return width * size;
}

/** Return a text, or its start with an ellipsis if it's too wide. */
export function shorten(text: string, width: number, size = SMALL, isCode = false): string {
  if (textWidth(text, size, isCode) <= width) return text;
  let end = text.length;
  while (end > 1 && textWidth(`${text.slice(0, end)}…`, size, isCode) > width) end--;
  return `${text.slice(0, end).trimEnd()}…`;
}

/** Return how many lines a text takes when it breaks between words. */
export function lineCount(text: string, width: number, size = SMALL, isCode = false): number {
  let [lines, used] = [1, 0];
  for (const word of text.split(" ")) {
    const length = textWidth(word, size, isCode);
    if (used > 0 && used + length > width) [lines, used] = [lines + 1, 0];
    lines += Math.floor(length / width);
    used += (length % width) + textWidth(" ", size, isCode);
  }
  return lines;
}
