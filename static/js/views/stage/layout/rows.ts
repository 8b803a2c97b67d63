// Lays out one machine's row: its name, its labels, and the bar that its pods fill.
//
// A tall row has its name above the bar, and a slim one has it on the left. Labels that don't fit beside the name go
// on shelves above the bar, and so do pods that reserve nothing.

import { t } from "../../../words.js";
import { type Block, present, type Row, type Span, type Stop, type Tag, textAt } from "../model/scene.ts";
import { chipWidth, labelBlock, type PlacedBlock } from "./blocks.ts";
import { type Rect, right, sum } from "./geometry.ts";
import { shorten, textWidth } from "./text.ts";

export interface PlacedTag extends Rect {
  tag: Tag;
}

export interface PlacedRow extends Rect {
  row: Row;
  /** The power button, the name and the fault. */
  label: Rect;
  /** The fault, or a slim row's free room, for the label. */
  note?: Span;
  /** What's written at the end of the header, and in the gap. */
  free: (Rect & { span: Span })[];
  bar: Rect;
  system: Rect;
  /** The outline of a waiting pod. It starts at the gap, and sticks out of the machine by `excess`. */
  wanted?: Rect & { excess: number };
  /** The height at which requests travel along the row. */
  railY: number;
  tags: PlacedTag[];
  blocks: PlacedBlock[];
}

export interface RowStyle {
  now: number;
  isSlim: boolean;
  /** The width of a slim row's label. */
  labelWidth: number;
  /** Em for each unit of the resource. */
  scale: number;
  barHeight: number;
  /** A row does without a key if it would need a shelf for just one. */
  skipsLoneKey: boolean;
  /** How far right a waiting pod may reach. */
  overhangEnd: number;
  /** The least width of a row. */
  widthMin: number;
}

export const ROW_PADDING = 0.4;
export const TAG_HEIGHT = 1.4;
const HEADER = 2.1;
const SHELF = 1.6;
const RAIL = 0.45;
const TAG_GAP = 0.35;
const BLOCK_GAP = 0.14;
const POWER_WIDTH = 2.2;
const DOT = { size: 1.15, gap: 0.12 };
const WIDGET_WIDTH = { pulse: 7.4, gauge: 4.4, swatch: 1, disk: 1.2, connector: 1.55 };

type Item = { w: number; gap?: number } & ({ tag: Tag } | { block: Block });

const trackWidth = (stops: Stop[], now: number): number => sum(stops.map(({ text }) => textWidth(textAt(text, now)) + WIDGET_WIDTH.connector)) - WIDGET_WIDTH.connector + 0.4;

/** Return a tag that's no wider than some room, with its width. */
export function fitTag(tag: Tag, room: number, now: number): { tag: Tag; w: number } {
  if (tag.track) {
    // The stop that comes next matters most, and then the one before it.
    const next = Math.max(1, tag.track.findLastIndex(({ state }) => state !== "later"));
    const track = [tag.track, tag.track.slice(next - 1, next + 2), tag.track.slice(next - 1, next + 1)].find((stops) => trackWidth(stops, now) <= room) ?? [tag.track[next]];
    return { tag: { ...tag, track }, w: Math.min(room, trackWidth(track, now)) };
  }
  const extras = sum([tag.pulse && WIDGET_WIDTH.pulse, tag.gauge && WIDGET_WIDTH.gauge, tag.color && WIDGET_WIDTH.swatch, tag.look === "disk" && WIDGET_WIDTH.disk].map((each) => each || 0))
    + (tag.look === "plain" ? 0.1 : 0.9);
  const { text } = tag;
  const w = textWidth(textAt(text, now)) + extras;
  return w <= room ? { tag, w } : { tag: { ...tag, label: textAt(text, now), text: (at) => shorten(textAt(text, at), room - extras) }, w: room };
}

function byName(blocks: Block[]): Block[][] {
  const groups = new Map<string, Block[]>();
  for (const block of blocks) groups.set(block.name, [...groups.get(block.name) ?? [], block]);
  return [...groups.values()];
}

/** A key names the pods that are too narrow for their own names. */
function keyTag(blocks: Block[], now: number): Tag {
  const [{ name, color, status, details }] = blocks;
  const isAlike = blocks.every((block) => block.status === status);
  const note = isAlike && !["ok", "ghost", "gone"].includes(status) && details.length ? ` · ${textAt(details.at(-1)!, now)}` : "";
  return { key: `key ${name}`, look: "plain", color, text: `${name}${blocks.length > 1 ? ` ×${blocks.length}` : ""}${note}`, names: [...new Set(blocks.flatMap((block) => block.names ?? []))] };
}

/** Pods that reserve nothing have their names if they fit on two shelves. Otherwise they're dots, after their app's name. */
function shelved(blocks: Block[], room: number, now: number): Item[] {
  const isIdle = blocks.every(({ status }) => status === "done" || status === "bad") || blocks.some((block) => block.target?.kind !== "Pod");
  const note = isIdle ? [] : [fitTag({ key: "unreserved", look: "plain", term: "resource-request", text: t("Nothing reserved:") }, room, now)];
  const chips = blocks.map((block) => ({ block, w: Math.min(room, chipWidth(block, now)) }));
  if (sum(chips.map(({ w }) => w + TAG_GAP)) <= 1.5 * room) return [...note, ...chips];
  return [...note, ...byName(blocks).flatMap((group): Item[] => [
    fitTag({ key: `dots ${group[0].name}`, look: "plain", text: `${group[0].name} ×${group.length}` }, room, now),
    ...group.map((block) => ({ block, w: DOT.size, gap: DOT.gap })),
  ])];
}

/** Rows only say what's reserved if the longest such text fits. Otherwise, the fullest node alone would say what's free. */
export const widestUsage = (rows: Row[]): number => Math.max(0, ...rows.map(({ free }) => (free?.inGap ? textWidth(free.texts[0]) : 0)));

export function placeRow(row: Row, x: number, y: number, { now, isSlim, labelWidth, scale, barHeight, widthMin, overhangEnd, skipsLoneKey }: RowStyle, usageWidth: number): PlacedRow {
  const barX = x + (isSlim ? labelWidth : ROW_PADDING);
  const w = Math.max(widthMin, barX - x + row.capacity * scale + ROW_PADDING);
  const end = x + w - ROW_PADDING;
  const sized = row.blocks.filter(({ size }) => size > 0);
  // A pod that's bound to a node by name can overfill it.
  const squeezed = scale * Math.min(1, row.capacity / (row.system.size + sum(sized.map(({ size }) => size)) || 1));
  const sizes = sized.map((block) => ({ w: Math.max(BLOCK_GAP, block.size * squeezed - BLOCK_GAP), h: barHeight }));
  const captions = sized.map((block, i) => labelBlock(block, sizes[i], now));
  const unnamed = byName(sized.filter((block, i) => !captions[i].name && !captions[i].badge && !row.tags.some((tag) => tag.replacesKey === block.name)));
  const keys = skipsLoneKey && unnamed.length === 1 ? [] : unnamed.map((group) => keyTag(group, now));
  const items = [...(row.tags[0]?.track ? [...keys, ...row.tags] : [...row.tags, ...keys]).map((tag) => fitTag(tag, end - barX, now)), ...shelved(row.blocks.filter(({ size }) => size === 0), end - barX, now)];

  const nameWidth = Math.min(end - barX, POWER_WIDTH + textWidth(row.key, 1) + (row.fault ? textWidth(textAt(row.fault.text, now)) + 0.6 : 0) + 0.7);
  const sayFree = (room: number, texts = row.free?.texts ?? []): Span | undefined => {
    const text = texts.find((each) => textWidth(each) <= room);
    return text ? { ...row.free, text } : undefined;
  };
  // Labels come first, as long as the shortest text fits beside them.
  const headerRoom = end - barX - nameWidth - 0.6;
  const spare = headerRoom - sum(items.map((item) => item.w + TAG_GAP));
  const texts = row.free?.texts.slice(row.free.inGap && usageWidth > headerRoom ? 1 : 0);
  const free = isSlim ? undefined : sayFree(spare, texts) ?? sayFree(headerRoom, row.free?.texts.slice(-3));
  const freeWidth = free ? textWidth(textAt(free.text, now)) + 0.6 : 0;
  const header = { from: barX + nameWidth, to: end - freeWidth };
  const { placed, shelves } = flow(items, isSlim ? { from: end, to: end } : header, { from: barX, to: end });
  const firstShelf = y + (isSlim ? 0.2 : HEADER);
  const lineY = (line: number) => (line ? firstShelf + (line - 1) * SHELF : y + (HEADER - TAG_HEIGHT) / 2);
  const bar = { x: barX, y: firstShelf + shelves * SHELF + (isSlim ? 0.05 : 0), w: row.capacity * scale, h: barHeight };
  const h = bar.y + barHeight + RAIL - y;
  const system = { ...bar, w: Math.max(0, row.system.size * squeezed) };

  let next = bar.x + system.w;
  const blocks = sized.map((block, i): PlacedBlock => {
    next += block.size * squeezed;
    return { block, x: next - block.size * squeezed + BLOCK_GAP, y: bar.y, ...sizes[i], ...captions[i] };
  });
  const tags: PlacedTag[] = [];
  for (const { item, x: left, line, w: width } of placed) {
    const rect = { x: left, y: lineY(line), w: width, h: TAG_HEIGHT };
    if ("tag" in item) tags.push({ tag: item.tag, ...rect });
    else blocks.push({ block: item.block, ...rect, ...item.gap ? { name: "", form: "blank", hasIcon: true } : labelBlock(item.block, rect, now) });
  }
  const wantedWidth = Math.min(overhangEnd - next, (row.wanted ?? 0) * scale);
  const inGap = !isSlim && !wantedWidth && row.free?.inGap && sayFree(right(bar) - next - 0.6, [row.free.inGap]);
  return {
    row, x, y, w, h, bar, system, tags, blocks,
    railY: y + h - RAIL / 2,
    label: isSlim ? { x: x + 0.25, y, w: labelWidth - 0.3, h } : { x: barX, y, w: nameWidth, h: HEADER },
    note: row.fault ? { ...row.fault, text: shorten(textAt(row.fault.text, now), (isSlim ? labelWidth : end - barX) - POWER_WIDTH - 0.3) } : isSlim ? sayFree(labelWidth - POWER_WIDTH - 0.3, row.free?.texts.slice(-2)) : undefined,
    free: present(free && { x: header.to, y, w: freeWidth, h: HEADER, span: free }, inGap && { ...bar, x: next, w: right(bar) - next - 0.3, span: inGap }),
    wanted: wantedWidth ? { ...bar, x: next + BLOCK_GAP, w: wantedWidth, excess: next + BLOCK_GAP + wantedWidth - right(bar) } : undefined,
  };
}

/** Place items from left to right: on line 0 while they fit there, and then on shelves. A track stretches to the end of its line. */
function flow(items: Item[], header: { from: number; to: number }, shelf: { from: number; to: number }) {
  const placed: { item: Item; x: number; w: number; line: number }[] = [];
  let [line, x] = [0, header.from];
  for (const [i, item] of items.entries()) {
    // Alone in the header, this label would seem to describe the node instead of the pods that follow it.
    const following = !line && "tag" in item && item.tag.key === "unreserved" ? TAG_GAP + items[i + 1].w : 0;
    if (x + item.w + following > (line ? shelf : header).to + 1e-6) [line, x] = [line + 1, shelf.from];
    placed.push({ item, x, w: item.w, line });
    x += item.w + (item.gap ?? TAG_GAP);
  }
  for (const [i, each] of placed.entries()) {
    if ("tag" in each.item && each.item.tag.track && placed[i + 1]?.line !== each.line) each.w = Math.min(1.5 * each.w, (each.line ? shelf : header).to - each.x);
  }
  return { placed, shelves: line };
}
