// The stage's layout: a pure function from a size and a scene to rectangles. It never measures the page.
//
// The control plane is on top, traffic is on the left, and each machine is a row. The layout tries denser and denser
// arrangements until one fits. If none does, the stage scrolls, and a projector shrinks its text.

import type { Card, Scene } from "../model/scene.ts";
import { type Band, BAND_PADDING, placeBand, QUEUE_LABEL_MIN } from "./band.ts";
import { fitCard, type PlacedCard } from "./cards.ts";
import { bottom, clamp, type Rect, right, sum } from "./geometry.ts";
import { fitTag, type PlacedRow, type PlacedTag, placeRow, ROW_PADDING, type RowStyle, TAG_HEIGHT, widestUsage } from "./rows.ts";
import { textWidth } from "./text.ts";
import { columnHeight, placeColumn, placeLine } from "./traffic.ts";

export interface Size {
  width: number;
  height: number;
}

export interface Layout {
  fontPx: number;
  width: number;
  /** Of the map, without the footer and the caption below it. */
  height: number;
  fits: boolean;
  isNarrow: boolean;
  isSlim: boolean;
  columns: number;
  band?: Band;
  traffic: PlacedCard[];
  /** Where requests enter the rows. */
  rowsX: number;
  rows: PlacedRow[];
  zones: (Rect & { name: string; isDown: boolean; tags: PlacedTag[] })[];
  crowd?: Rect & { label: PlacedCard; columns: number };
  /** 0 without a caption. */
  captionLines: number;
  hasFooter: boolean;
}

interface Density {
  isSlim: boolean;
  /** Whatever is idle or optional gives up its room. */
  isTight: boolean;
  columns: number;
  /** A healthy control plane shrinks to one line, as it does on a phone. */
  isEnlarged?: boolean;
}

const DENSITIES: Density[] = [
  { isSlim: false, isTight: false, columns: 1 },
  { isSlim: true, isTight: false, columns: 1 },
  { isSlim: false, isTight: true, columns: 1 },
  { isSlim: true, isTight: true, columns: 1 },
  { isSlim: true, isTight: true, columns: 2 },
];
const ENLARGED: Density = { isSlim: false, isTight: true, columns: 1, isEnlarged: true };

/** A projector's small text is at least 18px. It shrinks below that only to keep every worker in view. */
const FONT_PX = { desk: { min: 13, max: 22 }, projector: { min: 20.5, max: 36 }, phone: 12.5, crowdedProjector: 14 };
/** If a whole lab's text would be smaller than `below` on a projector, the stage gives up detail to reach `max`. */
const ENLARGED_PX = { below: 28, max: 29 };
/** The default lab is comfortable in this many em. Without workers, less is enough. */
const COMFORTABLE = { map: { width: 57, height: 34 }, projector: { width: 50, height: 26 }, plane: { width: 46, height: 22 } };
const NARROW_WIDTH = 38;
const COLUMN_WIDTH_MIN = 19;
const BAR_HEIGHT = { tall: { min: 2.3, max: 7 }, slim: { min: 1.85, max: 4 } };
const OVERHANG_MAX = 5;
const ROW_GAP = 0.35;
const ZONE = { label: 1.4, padding: 0.25 };
export const FOOTER_HEIGHT = 2.1;
export const captionHeight = (lines: number): number => [0, 1.9, 3.1, 3.6][lines];

export function fontSize({ width, height }: Size, { rows, isProjected }: Pick<Scene, "rows" | "isProjected">): number {
  const { min, max } = isProjected ? FONT_PX.projector : FONT_PX.desk;
  if (!isProjected && width < NARROW_WIDTH * min) return FONT_PX.phone;
  const comfortable = COMFORTABLE[!rows.length ? "plane" : isProjected ? "projector" : "map"];
  return clamp(Math.floor(2 * Math.min(width / comfortable.width, height / comfortable.height)) / 2, min, max);
}

export function layOut(scene: Scene, size: Size, isSelected: (card: Card) => boolean = () => false): Layout {
  const comfortablePx = fontSize(size, scene);
  if (scene.isProjected && scene.hasLegend && comfortablePx < ENLARGED_PX.below) {
    for (let fontPx = Math.min(ENLARGED_PX.max, Math.floor(size.width / NARROW_WIDTH)); fontPx > comfortablePx; fontPx--) {
      const layout = arrange(scene, size.width / fontPx, size.height / fontPx, ENLARGED, isSelected);
      if (layout?.fits) return { ...layout, fontPx };
    }
  }
  for (let fontPx = comfortablePx; ; fontPx--) {
    const attempts: Layout[] = [];
    for (const density of DENSITIES.filter(({ isTight }) => isTight || !scene.isProjected)) {
      const layout = arrange(scene, size.width / fontPx, size.height / fontPx, density, isSelected);
      if (layout?.fits) return { ...layout, fontPx };
      if (layout) attempts.push({ ...layout, fontPx });
    }
    if (!scene.isProjected || fontPx <= FONT_PX.crowdedProjector) return attempts.at(-1)!;
  }
}

function arrange(scene: Scene, width: number, height: number, { isSlim, isTight, columns, isEnlarged = false }: Density, isSelected: (card: Card) => boolean): Omit<Layout, "fontPx"> | undefined {
  const { now, rows, traffic } = scene;
  const isNarrow = width < NARROW_WIDTH;
  const pad = isNarrow ? 0.35 : 0.6;
  const style = { now, isNarrow, isTight, isSelected };
  const hasColumn = Boolean(traffic) && !isNarrow && rows.length > 0;
  const column = clamp(0.185 * width, 8.6, 11.5);
  const rowsX = pad + (hasColumn ? column + clamp(0.085 * width, 2.6, 7) : traffic && rows.length ? 0.9 : 0);
  // Heartbeats go up the right side, and a pod that doesn't fit sticks out there.
  const largest = Math.max(1, ...rows.map(({ capacity }) => capacity));
  const overhang = Math.max(0, ...rows.map(({ wanted, capacity, system, blocks }) => (wanted ? wanted + system.size + sum(blocks.map(({ size }) => size)) - capacity : 0)));
  const margin = scene.queue?.keeps === "always" ? OVERHANG_MAX : (overhang * (width - rowsX)) / (largest + overhang) - pad / 2;
  const gutter = Math.max(Math.min(margin, isNarrow ? OVERHANG_MAX / 3 : OVERHANG_MAX), rows.some((row) => row.heartbeat) ? (isNarrow ? 0.75 : 1.5) : 0);
  const inset = scene.zones.length ? ZONE : { label: 0, padding: 0 };
  const rowWidth = (width - pad - rowsX) / columns - gutter - inset.label - inset.padding - (columns - 1) * 0.2;
  if (columns > 1 && (rowWidth < COLUMN_WIDTH_MIN || scene.zones.length || rows.length < 5)) return undefined;

  const labelWidth = clamp(2.9 + Math.max(...rows.map(({ key }) => textWidth(key, 1))), isNarrow || columns > 1 ? 8.3 : 9.2, 0.45 * rowWidth);
  const barWidth = rowWidth - ROW_PADDING - (isSlim ? labelWidth : ROW_PADDING);
  const waiting = scene.queue?.isBusy ? scene.queue.blocks[0].size : 0;
  const barStart = rowsX + inset.label + rowWidth - ROW_PADDING - barWidth;
  const queueStart = pad + BAND_PADDING + QUEUE_LABEL_MIN;
  const scale = Math.min(barWidth / largest, (barStart + barWidth - queueStart) / (waiting || 1e-9));
  const barEnd = columns > 1 ? width : Math.max(barStart + largest * scale, queueStart + waiting * scale);

  const band = placeBand(scene, { x: pad, y: pad, w: width - 2 * pad }, { ...style, isNarrow: isNarrow || isEnlarged, scale, barEnd });
  let top = band ? bottom(band) + pad : pad;
  const line = traffic && !hasColumn ? placeLine(traffic, { x: pad, y: top, w: width - 2 * pad - gutter }, style) : undefined;
  if (line) top += line.h + (rows.length ? 0.85 : pad);
  const crowd = scene.crowd && placeCrowd(scene.crowd, { x: rowsX, y: top, w: width - pad - rowsX - gutter }, style);
  if (crowd) top = bottom(crowd) + pad;

  // A lesson's own text can stand in for the caption. A phone scrolls down to the footer.
  const captionLines = scene.caption === undefined || (isTight && !scene.hasLegend) ? 0 : isNarrow ? 3 : 2;
  const hasFooter = scene.hasControls || (scene.hasLegend && !scene.isProjected && !isTight);
  const room = height - captionHeight(captionLines) - (hasFooter && !isNarrow ? FOOTER_HEIGHT : 0);
  const end = room - (hasFooter && !isNarrow ? 0.1 : pad);
  const stack = (barHeight: number) => stackRows(scene, { x: rowsX, y: top, w: width - pad - rowsX - gutter }, columns, rowWidth + gutter + 0.4,
    { now, isSlim, labelWidth, scale, barHeight, widthMin: Math.min(rowWidth, 17), overhangEnd: rowsX + inset.label + rowWidth + gutter + pad / 2, skipsLoneKey: isTight && scene.hasLegend && !scene.isProjected });
  const stacked = tallestThatFits(stack, BAR_HEIGHT[isSlim ? "slim" : "tall"], end, Math.ceil(rows.length / columns));
  const needed = Math.max(stacked.end, hasColumn ? top + columnHeight(traffic!, column, style) : 0);
  const fits = needed <= end + 0.01;
  return {
    width, fits, isNarrow, isSlim, columns, band, crowd, rowsX, captionLines, hasFooter, rows: stacked.rows, zones: stacked.zones,
    // Without a control plane to hang from, a few rows are centered by their container.
    height: !rows.length ? top : fits && (band || captionLines) ? room : needed + pad,
    traffic: hasColumn ? placeColumn(traffic!, { x: pad, y: top, w: column, h: (band || captionLines ? Math.max(needed, Math.min(end, top + 22)) : needed) - top }, style) : line?.cards ?? [],
  };
}

/** Shorter bars can need more shelves, for the names that no longer fit upright. So this steps down from an upper limit. */
function tallestThatFits<Stack extends { end: number }>(stack: (barHeight: number) => Stack, { min, max }: { min: number; max: number }, end: number, count: number): Stack {
  let barHeight = max;
  for (;;) {
    const stacked = stack(barHeight);
    const excess = stacked.end - end;
    if (excess <= 0.01 || barHeight <= min || !count) return stacked;
    barHeight = Math.max(min, barHeight - Math.max(0.02, excess / count));
  }
}

function stackRows({ rows, zones: frames, now }: Scene, area: Omit<Rect, "h">, columns: number, columnWidth: number, style: RowStyle): Pick<Layout, "rows" | "zones"> & { end: number } {
  const placed: PlacedRow[] = [];
  const zones: Layout["zones"] = [];
  const usageWidth = widestUsage(rows);
  let { y } = area;
  for (let first = 0; first < rows.length; first += columns) {
    const zone = frames.find(({ name }) => name === rows[first].zone);
    if (zone && zones.at(-1)?.name !== zone.name) {
      const tags = zone.tags.map((tag, i) => ({ ...fitTag(tag, area.w - 2 * ZONE.label, now), x: area.x + ZONE.label, y: y + ZONE.padding + i * (TAG_HEIGHT + ZONE.padding), h: TAG_HEIGHT }));
      zones.push({ ...zone, ...area, y, h: 0, tags });
      y += ZONE.padding + tags.length * (TAG_HEIGHT + ZONE.padding);
    }
    const line = rows.slice(first, first + columns).map((row, i) => placeRow(row, area.x + (frames.length ? ZONE.label : 0) + i * columnWidth, y, { ...style, overhangEnd: style.overhangEnd + i * columnWidth }, usageWidth));
    placed.push(...line);
    y = Math.max(...line.map(bottom));
    if (zone && rows[first + 1]?.zone !== zone.name) {
      y += ZONE.padding;
      zones.at(-1)!.h = y - zones.at(-1)!.y;
    }
    y += ROW_GAP;
  }
  return { rows: placed, zones, end: y - ROW_GAP };
}

function placeCrowd({ card, squares }: NonNullable<Scene["crowd"]>, area: Omit<Rect, "h">, style: Parameters<typeof fitCard>[2]): Layout["crowd"] {
  const label = { ...area, ...fitCard(card, area.w, style) };
  const columns = Math.ceil(Math.sqrt(squares.length * (style.isNarrow ? 4.5 : 7)));
  const side = (right(label) - label.x) / columns;
  return { ...area, h: label.h + Math.ceil(squares.length / columns) * side, label, columns };
}
