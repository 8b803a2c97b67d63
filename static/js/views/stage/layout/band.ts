// Lays out the control plane from top to bottom: its nodes, the Deployments and other cards, and the scheduler.

import { t } from "../../../words.js";
import type { Card, Group, Plane, Queue, Scene, Tally } from "../model/scene.ts";
import { chipWidth, labelBlock, type PlacedBlock } from "./blocks.ts";
import { fitCard, fitsOnOneLine, type Fitting, GAP, mostImportant, naturalWidth, onOneLine, placeCards, type PlacedCard } from "./cards.ts";
import { type Rect, right, sum, wrap } from "./geometry.ts";
import { fitTag, type PlacedTag, TAG_HEIGHT } from "./rows.ts";

export interface Band extends Rect {
  cards: PlacedCard[];
  buildings: (Rect & { key: string; isBlocked: boolean })[];
  tallies: (Rect & { tally: Tally })[];
  tags: PlacedTag[];
  dragControl?: Rect;
  queue?: Rect & { label: PlacedCard; blocks: PlacedBlock[] };
}

export interface BandStyle extends Fitting {
  isSelected(card: Card): boolean;
  /** Em for each unit of the resource, and where the longest worker's bar ends. */
  scale: number;
  barEnd: number;
}

export const MORE_APPS = "more apps";
export const BAND_PADDING = 0.35;
/** The scheduler's name needs this much, however large the waiting pod is. */
export const QUEUE_LABEL_MIN = 7;
const QUEUE_HEIGHT = 2.75;
const QUEUED_WIDTH_MIN = 1.3;
const TALLY_HEIGHT = 3.1;
const DRAG_CONTROL_HEIGHT = 9.5;
const NARROW_WORKLOAD_WIDTH = 8.8;
/** Cards that only name something stop growing at this factor. */
const STRETCH_MAX = 1.45;

export function placeBand(scene: Scene, area: Omit<Rect, "h">, style: BandStyle): Band | undefined {
  const { plane, queue } = scene;
  const padding = plane ? BAND_PADDING : 0;
  const band: Band = { ...area, h: 0, cards: [], buildings: [], tallies: [], tags: [] };
  const [x, w] = [area.x + padding, area.w - 2 * padding];
  let y = area.y + padding;
  const addLine = (h: number) => (y += h > 0 ? h + GAP : 0);
  const addCards = (cards: Card[], stretchMax?: number) => {
    const placed = placeCards(cards, { x, y, w }, style, stretchMax);
    band.cards.push(...placed.cards);
    addLine(placed.h);
  };

  if (plane) {
    for (const line of headLines(plane, w, style)) addCards(line, line[0].look === "bare" ? STRETCH_MAX : undefined);
    if (plane.hasDragControl) addLine((band.dragControl = { x, y, w, h: DRAG_CONTROL_HEIGHT }).h);
    else if (plane.isOpen) addLine(placeGroups(band, plane, { x, y, w }, style));
  }
  for (const line of wrap(scene.cables.map((tag) => fitTag(tag, w, style.now)), (each) => each.w, w, GAP)) {
    band.tags.push(...line.map((each, i) => ({ ...each, x: x + sum(line.slice(0, i).map((before) => before.w + GAP)), y, h: TAG_HEIGHT })));
    addLine(TAG_HEIGHT);
  }
  const hasQueueLine = queue && (queue.isBusy || queue.keeps === "always" || (queue.keeps === "roomy" && !style.isTight));
  const idleQueue = queue?.keeps === "roomy" && !hasQueueLine && !style.isNarrow ? [{ ...queue.card, width: 8 }] : [];
  const workloads = [...chooseWorkloads(scene.workloads, w - sum(idleQueue.map((card) => card.width + GAP)), style), ...idleQueue];
  if (scene.cards.length && fitsOnOneLine([...workloads, ...scene.cards], w)) addCards([...workloads, ...scene.cards]);
  else for (const cards of [workloads, scene.cards]) addCards(cards, cards === workloads && !style.isNarrow && cards.length < 3 && cards[0]?.width < 20 ? STRETCH_MAX : undefined);
  if (hasQueueLine) addLine((band.queue = placeQueue(queue, { x, y, w, h: QUEUE_HEIGHT }, style)).h);
  return y > area.y + padding ? { ...band, h: y - GAP + padding - area.y } : undefined;
}

function headLines({ title, api, groups, isOpen, isCalm }: Plane, width: number, { isNarrow }: BandStyle): Card[][] {
  const members = isOpen ? [] : groups.flatMap((group) => group.members);
  if ((isNarrow && isCalm) || (!members.length && !api)) return [[onOneLine(title)]];
  const head = api ? [title, api] : [title];
  if (members.length && fitsOnOneLine([...head, ...members], width)) return [[...head, ...members]];
  return [head.map(onOneLine).map((card) => ({ ...card, width: card.look === "bare" ? 16 : 10.5 })), members].filter((line) => line.length);
}

function chooseWorkloads(all: Card[], width: number, { isNarrow, isTight, isSelected }: BandStyle): Card[] {
  const cards = all.map((card) => (isNarrow && card.width < 20 ? { ...card, width: NARROW_WORKLOAD_WIDTH } : card));
  const linesMax = isTight ? 1 : 2;
  const fits = (some: Card[]) => wrap(some, (card) => card.width, width, GAP).length <= linesMax;
  if (cards.length <= 1 || fits(cards)) return cards;
  for (let count = cards.length - 1; ; count--) {
    const more: Card = { key: MORE_APPS, width: 4.6, look: "vacant", lines: [[{ text: t("+{n} more", { n: cards.length - count }) }]] };
    const chosen = [...mostImportant(cards, count, isSelected), more];
    if (count === 1 || fits(chosen)) return chosen;
  }
}

/** Place the groups side by side, with the cable between the first two, and return their height. */
function placeGroups(band: Band, { groups, cable }: Plane, { x, y, w }: Omit<Rect, "h">, style: BandStyle): number {
  const gap = cable && groups.length > 1 ? cable.width + 0.6 : GAP;
  const weight = (group: Group) => (style.isNarrow || !cable ? 1 : group.members.length + 0.5);
  const unit = (w - gap * (groups.length - 1)) / sum(groups.map(weight));
  const columns = groups.map((group, i) => {
    const frame = { x: x + sum(groups.slice(0, i).map((each) => weight(each) * unit + gap)), w: weight(group) * unit };
    const padding = group.heading ? BAND_PADDING : 0;
    const inner = { x: frame.x + padding, w: frame.w - 2 * padding };
    const heading = placeCards(group.heading ? [onOneLine(group.heading)] : [], { ...inner, y: y + padding }, style);
    const top = y + padding + (heading.h && heading.h + GAP / 2);
    const members = placeCards(group.members, { ...inner, y: top }, style);
    band.cards.push(...heading.cards, ...members.cards);
    return { group, frame, inner, padding, end: top + members.h };
  });
  const end = Math.max(...columns.map((column) => column.end));
  const tallyHeight = groups[0].tally ? TALLY_HEIGHT + (style.isNarrow && groups.length > 1 ? 1.1 : 0) : 0;
  const h = end + tallyHeight + columns[0].padding - y;
  for (const { group: { key, heading, tally }, frame, inner } of columns) {
    if (heading) band.buildings.push({ key, ...frame, y, h, isBlocked: heading.level === "bad" });
    if (tally) band.tallies.push({ tally, ...inner, y: end, h: tallyHeight });
  }
  if (cable && groups.length > 1) band.cards.push({ card: cable, x: columns[1].frame.x - gap, y: y + h / 2 - 2, w: gap, h: 4 });
  return h;
}

/**
 * Waiting pods keep their real width, and end where the workers end, so that they're easy to compare with the gaps.
 * If they don't all fit, the ones behind the first get narrower.
 */
function placeQueue({ card, blocks }: Queue, area: Rect, style: BandStyle): Band["queue"] & object {
  const { now, scale, barEnd } = style;
  const end = Math.min(barEnd, right(area) - 0.2);
  const widths = blocks.map((block) => (block.size * scale >= 1 ? block.size * scale - 0.14 : chipWidth(block, now)));
  const room = end - area.x - (widths[0] ?? 0) - GAP;
  const labelWidth = Math.min(Math.max(room, QUEUE_LABEL_MIN), naturalWidth(card, now) + 0.1);
  const squeeze = Math.min(1, (room - labelWidth - 0.14 * (blocks.length - 1)) / sum(widths.slice(1)));
  const placed: PlacedBlock[] = [];
  let left = end;
  for (const [i, block] of blocks.entries()) {
    const w = i ? Math.max(widths[i] * squeeze, Math.min(widths[i], QUEUED_WIDTH_MIN)) : widths[i];
    const rect = { x: left - w, y: area.y + 0.2, w, h: area.h - 0.4 };
    if (i && rect.x < area.x + labelWidth) break;
    placed.push({ block, ...rect, ...labelBlock(block, rect, now) });
    left = rect.x - 0.14;
  }
  const label = { ...area, w: Math.max(labelWidth, (placed.at(-1)?.x ?? end) - area.x - 0.1) };
  return { ...area, blocks: placed, label: { ...label, card: fitCard(card, label.w, style).card } };
}
