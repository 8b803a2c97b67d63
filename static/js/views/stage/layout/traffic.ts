// Lays out the customers, the Ingress and the Services: in a column on the left, or in a line above the workers.

import { type Card, present, type Traffic } from "../model/scene.ts";
import { fitCard, type Fitting, GAP, mostImportant, onOneLine, placeCards, type PlacedCard } from "./cards.ts";
import { clamp, type Rect, sum } from "./geometry.ts";

/** The height of the row of people on the customers' card, and of the bar that replaces them on a phone. */
const PEOPLE_HEIGHT = 1.55;
const METER_HEIGHT = 0.45;
/** The Services leave room on their left for the requests that come down from the Ingress. */
export const TRUNK_WIDTH = 1.3;
const SERVICES_MIN = 3;
const SERVICE_HEIGHT = { min: 2.6, full: 4 };
const NARROW_WIDTH = 6.6;

interface Style extends Fitting {
  isSelected(card: Card): boolean;
}

/** A Service's number of endpoints moves up beside its traffic, if it fits there. */
function withoutDetail(card: Card): Card {
  const [title, traffic, [detail] = []] = card.lines;
  return detail?.brief ? { ...card, lines: [title, [...traffic, { ...detail, text: `· ${detail.brief}`, brief: undefined, isOptional: true }]] } : card;
}

function entranceOf({ customers, ingress }: Traffic, w: number, style: Style): { card: Card; h: number }[] {
  return present(
    customers && (({ card, h }) => ({ card, h: h + PEOPLE_HEIGHT + 0.2 }))(fitCard(customers, w, style)),
    ingress && (({ card, h }) => ({ card, h: h + 0.3 }))(fitCard(ingress, w, style)),
  );
}

/** Return the least height of the column. */
export function columnHeight(traffic: Traffic, w: number, style: Style): number {
  return sum(entranceOf(traffic, w, style).map(({ h }) => h + GAP)) + Math.min(SERVICES_MIN, traffic.services.length) * (SERVICE_HEIGHT.min + GAP) - GAP;
}

export function placeColumn(traffic: Traffic, area: Rect, style: Style): PlacedCard[] {
  const entrance = entranceOf(traffic, area.w, style);
  const room = area.h - sum(entrance.map(({ h }) => h + GAP));
  const services = mostImportant(traffic.services, Math.max(SERVICES_MIN, Math.floor((room + GAP) / (SERVICE_HEIGHT.min + GAP))), style.isSelected);
  const indent = entrance.length ? TRUNK_WIDTH : 0;
  const isRoomy = room / services.length >= SERVICE_HEIGHT.full + GAP;
  const fitted = services.map((card) => fitCard(isRoomy ? card : withoutDetail(card), area.w - indent - 0.3, style)).map(({ card, h }) => ({ card, h: h + (isRoomy ? 0.2 : 0) }));
  const all = [...entrance, ...fitted];
  const spare = area.h - sum(all.map(({ h }) => h));
  const gap = clamp(spare / Math.max(1, all.length - 1), GAP, 1.6);
  let y = area.y + Math.max(0, spare - gap * (all.length - 1)) / 2;
  return all.map(({ card, h }, i) => {
    const left = i < entrance.length ? 0 : indent;
    y += h + gap;
    return { card, x: area.x + left, y: y - h - gap, w: area.w - left, h };
  });
}

export function placeLine({ customers, ingress, services }: Traffic, area: Omit<Rect, "h">, style: Style): { cards: PlacedCard[]; h: number } {
  const narrow = (card: Card): Card => ({ ...withoutDetail(card), width: NARROW_WIDTH });
  const shown = mostImportant(services, Math.max(SERVICES_MIN, Math.floor(area.w / (NARROW_WIDTH + GAP)) - 1), style.isSelected).map(narrow);
  const hasOwnLine = ingress && (!style.isTight || ingress.level === "bad");
  const lines = hasOwnLine ? [present(customers && { ...onOneLine(customers), width: 15 }, { ...ingress, width: 11 }), shown] : [present(customers && narrow(customers), ...shown)];
  const cards: PlacedCard[] = [];
  let { y } = area;
  for (const line of lines.filter((each) => each.length)) {
    const placed = placeCards(line, { ...area, y }, style, style.isNarrow ? Infinity : 2.2);
    const extra = line[0].key === customers?.key ? METER_HEIGHT : 0;
    cards.push(...placed.cards.map((each) => ({ ...each, h: each.h + extra })));
    y += placed.h + extra + GAP;
  }
  return { cards, h: y - GAP - area.y };
}
