// Fits a card's text to its width, and places cards side by side.

import { type Card, type Span, textAt } from "../model/scene.ts";
import { type Rect, sum, wrap, wrapEvenly } from "./geometry.ts";
import { LINE, lineCount, shorten, SMALL, textWidth } from "./text.ts";

export interface PlacedCard extends Rect {
  card: Card;
}

export interface Fitting {
  now: number;
  isNarrow: boolean;
  isTight: boolean;
}

export const GAP = 0.4;
const SPAN_GAP = 0.4;
/** These match stage.module.css. */
const PADDING = { x: 0.55, y: 0.14 };
const PILL = { padding: 0.7, line: 1.4 };
const POWER_WIDTH = 2.1;
/** The control plane's title has an arrow that opens it. */
const ARROW_WIDTH = 0.9;
const STEPPER_WIDTH = { wide: 4.5, narrow: 4.9 };
const EXTRA_HEIGHT = { gauge: 0.65, log: 1 };
/** A finger needs 44px. */
const TOUCH_HEIGHT = 3.52;
const PROMINENT_HEIGHT = 4.6;

const isPill = ({ look }: Span): boolean => look === "pill" || look === "standby";
const sizeOf = ({ look }: Span): number => (look === "title" ? 1 : SMALL);
const spanWidth = (span: Span, now: number): number => textWidth(textAt(span.text, now), sizeOf(span), span.look === "code") + (isPill(span) ? PILL.padding : 0);
const lineWidth = (line: Span[], now: number): number => sum(line.map((span) => spanWidth(span, now) + SPAN_GAP)) - SPAN_GAP;

/** Shorten a line until it fits: first with brief texts, and then without its optional parts. What's still too long wraps. */
function fitLine(line: Span[], width: number, now: number): Span[] {
  let spans = lineWidth(line, now) > width ? line.map((span) => ({ ...span, text: span.brief ?? span.text })) : line;
  while (lineWidth(spans, now) > width && spans.some(({ isOptional }) => isOptional)) spans = spans.toSpliced(spans.findLastIndex(({ isOptional }) => isOptional), 1);
  // A name has no spaces to wrap at.
  return spans.map((span) => (span.look === "title" && typeof span.text === "string" && !span.text.includes(" ") ? { ...span, text: shorten(span.text, width, 1) } : span));
}

function lineHeight(line: Span[], width: number, now: number): number {
  return sum(wrap(line, (span) => spanWidth(span, now), width, SPAN_GAP).map(([first, ...rest]) =>
    ([first, ...rest].some(isPill) ? PILL.line : LINE) * (rest.length ? 1 : lineCount(textAt(first.text, now), width - (isPill(first) ? PILL.padding : 0), sizeOf(first), first.look === "code"))));
}

/** Return a card with the text that fits a width, and the height that it needs. */
export function fitCard(card: Card, w: number, { now, isNarrow, isTight }: Fitting): { card: Card; h: number } {
  const stepper = card.workload ? STEPPER_WIDTH[isNarrow ? "narrow" : "wide"] : 0;
  const width = w - 2 * PADDING.x - (card.machine ? POWER_WIDTH : card.target?.kind === "Cluster" ? ARROW_WIDTH : 0) - stepper;
  const lines = card.lines.map((line) => fitLine(line, width, now));
  const extras = (card.gauge ? EXTRA_HEIGHT.gauge : 0) + (card.log ? EXTRA_HEIGHT.log : 0) + (card.table?.length ?? 0) * PILL.line;
  const text = sum(lines.map((line) => lineHeight(line, width, now))) + extras;
  const h = text + ((text > 3 * LINE - 0.1 || extras) && !card.workload ? 4 : card.workload && isNarrow ? 0 : 2) * PADDING.y;
  return { card: { ...card, lines }, h: Math.max(h, card.machine ? POWER_WIDTH : 0, isNarrow && card.workload ? TOUCH_HEIGHT : 0, card.isProminent && !isTight ? PROMINENT_HEIGHT : 0) };
}

/** Return the width that a card needs for all of its text. */
export const naturalWidth = ({ lines }: Card, now: number): number => Math.max(...lines.map((line) => lineWidth(line, now))) + 2 * PADDING.x;

export const onOneLine = <Kind extends Card>(card: Kind): Kind => ({ ...card, lines: [card.lines.flat()] });

export const fitsOnOneLine = (cards: Card[], width: number): boolean => sum(cards.map((card) => card.width + GAP)) - GAP <= width;

/**
 * Place cards in lines below a corner, and return them with the height that they take. Cards stretch to fill a line,
 * up to a factor. A bare card, which is a title, takes the rest.
 */
export function placeCards(cards: Card[], { x, y, w }: Omit<Rect, "h">, fitting: Fitting, stretchMax = Infinity): { cards: PlacedCard[]; h: number } {
  const placed: PlacedCard[] = [];
  let top = y;
  for (const line of wrapEvenly(cards, (card) => card.width, w, GAP)) {
    const room = w - GAP * (line.length - 1);
    const stretch = Math.min(stretchMax, room / sum(line.map((card) => card.width)));
    const rest = room - sum(line.map((card) => card.width * stretch));
    const widths = line.map((card) => card.width * stretch + (card.look === "bare" ? rest : 0));
    const fitted = line.map((card, i) => fitCard(card, widths[i], fitting));
    const h = Math.max(...fitted.map((each) => each.h));
    placed.push(...fitted.map(({ card }, i) => ({ card, x: x + sum(widths.slice(0, i)) + i * GAP, y: top, w: widths[i], h })));
    top += h + GAP;
  }
  return { cards: placed, h: Math.max(0, top - GAP - y) };
}

/** Return at most some of the cards, in their order. Those in trouble and the selected one are the last to go. */
export function mostImportant<Kind extends Card>(cards: Kind[], count: number, isSelected: (card: Card) => boolean): Kind[] {
  const rank = (card: Card) => (isSelected(card) ? 0 : card.level === "bad" ? 1 : card.lines.flat().some(({ level }) => level === "bad" || level === "warn") ? 2 : 3);
  const kept = new Set(cards.toSorted((a, b) => rank(a) - rank(b)).slice(0, count));
  return cards.filter((card) => kept.has(card));
}
