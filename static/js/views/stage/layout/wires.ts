// Routes requests and heartbeats between the things that the layout has placed. No wire ever crosses a machine.

import type { Flow, Scene } from "../model/scene.ts";
import { CUSTOMERS } from "../model/traffic.ts";
import type { PlacedCard } from "./cards.ts";
import { bottom, clamp, midX, midY, type Point, right, sum } from "./geometry.ts";
import type { Layout } from "./layout.ts";
import type { PlacedRow } from "./rows.ts";
import { TRUNK_WIDTH } from "./traffic.ts";

/** All the requests from one Service to one machine that have the same outcome. */
export interface Ribbon {
  source: string;
  row: string;
  outcome: Flow["outcome"];
  color: string;
  width: number;
  points: Point[];
  /** The machine doesn't respond, so the requests end at its edge. */
  isBlocked: boolean;
}

/** The way of one flow. Requests pass through cards between its legs. */
export interface Route {
  flow: Flow;
  /** From the customers to the Service. */
  entry: Point[][];
  /** From the Service to the machine. */
  ribbon: Point[];
  /** Along the machine to the pod. It's empty if they never get there. */
  rail: Point[];
}

export interface Wires {
  trunks: Point[][];
  ribbons: Ribbon[];
  routes: Route[];
  heartbeats: { row: string; state: "alive" | "silent" | "unheard"; points: Point[] }[];
}

/** The width of all ribbons together, and of a single one. */
const RIBBON_WIDTH = { total: 4.6, min: 0.16, max: 1.3 };
const CURVE_STEPS = 16;

function curve([x0, y0]: Point, [x1, y1]: Point): Point[] {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const share = step / CURVE_STEPS;
    return [x0 + (x1 - x0) * (1.5 * share - 1.5 * share ** 2 + share ** 3), y0 + (y1 - y0) * share ** 2 * (3 - 2 * share)];
  });
}

export function routeWires(scene: Scene, layout: Layout): Wires {
  const cards = new Map(layout.traffic.map((each) => [each.card.key, each]));
  const rows = new Map(layout.rows.map((each) => [each.row.key, each]));
  // Two columns have room for the wires of only one Service.
  const isThin = layout.isNarrow || layout.columns > 1;
  const flows = (scene.traffic?.flows ?? []).filter(({ source }) => layout.rows.length && cards.has(source) && (layout.columns === 1 || source === scene.traffic!.followed));
  const sources = [...new Set(flows.map(({ source }) => source))].sort((a, b) => cards.get(a)!.y - cards.get(b)!.y);
  const routes = flows.flatMap((flow): Route[] => {
    const [source, row] = [cards.get(flow.source)!, rows.get(flow.row ?? "")];
    const entry = entryTo(layout, cards, source);
    if (!flow.block) return [{ flow, entry: flow.isLost ? entry.slice(0, 1) : entry, ribbon: entry.length ? [] : stub(layout, source), rail: [] }];
    if (!row) return [];
    const ribbon = ribbonTo(layout, source, row, sources.indexOf(flow.source) - (sources.length - 1) / 2);
    const block = row.blocks.find((each) => each.block.key === flow.block);
    const isReached = block && flow.outcome !== "retried" && row.row.look !== "off" && block.block.status !== "orphan";
    const inside = Math.max(row.x, ribbon.at(-1)![0]) + 0.2;
    const rail: Point[] = isReached || (block && flow.outcome === "served") ? [[inside, ribbon.at(-1)![1]], [inside, row.railY], [midX(block), row.railY], [midX(block), bottom(block) - 0.15]] : [];
    return [{ flow, entry, ribbon, rail }];
  });
  const trunks = layout.traffic.flatMap((each) => entryTo(layout, cards, each));
  return { trunks, routes, ribbons: ribbonsOf(routes, isThin), heartbeats: heartbeatsOf(layout) };
}

function entryTo({ isNarrow, rows }: Layout, cards: Map<string, PlacedCard>, service: PlacedCard): Point[][] {
  const stops = [cards.get(CUSTOMERS), cards.get("ingress")].filter((each) => each !== undefined);
  if (isNarrow || !rows.length || !stops.length || stops.includes(service)) return [];
  const x = stops[0].x + TRUNK_WIDTH / 2;
  return stops.map((stop, i) => [[x, bottom(stop)], ...stops[i + 1] ? [[x, stops[i + 1].y]] : [[x, midY(service)], [service.x, midY(service)]]] as Point[]);
}

/** Requests that have nowhere to go fail just outside their source. */
const stub = ({ isNarrow }: Layout, source: PlacedCard): Point[] =>
  (isNarrow ? [[midX(source), bottom(source)], [midX(source), bottom(source) + 0.5]] : [[right(source), midY(source)], [right(source) + 2, midY(source)]]);

/** `lane` keeps the ribbons of different Services apart where they reach the same machine. */
function ribbonTo({ isNarrow, rowsX, rows, traffic }: Layout, source: PlacedCard, row: PlacedRow, lane: number): Point[] {
  const y = midY(row.bar) + clamp(lane * 0.75, -row.bar.h / 2, row.bar.h / 2);
  if (isNarrow) {
    const [x, turn] = [rowsX - 0.6, Math.max(...traffic.map(bottom)) + 0.42];
    return [[midX(source), bottom(source)], [midX(source), turn], [x, turn], [x, y], [rowsX, y]];
  }
  const start: Point = [right(source), midY(source)];
  const neighbor = rows.find((each) => each.y === row.y && each.x < row.x);
  if (!neighbor) return curve(start, [rowsX, y]);
  // The second column is reached through the gap below the first.
  const gap = Math.max(bottom(neighbor), bottom(row)) + 0.17;
  return [...curve(start, [rowsX, gap]), [row.x - 0.25, gap], [row.x - 0.25, y], [row.x, y]];
}

function ribbonsOf(routes: Route[], isThin: boolean): Ribbon[] {
  const total = sum(routes.map(({ flow }) => flow.rate));
  const ribbons = new Map<string, Ribbon>();
  for (const { flow: { source, row = "", outcome, color, rate }, ribbon: points, rail } of routes.filter(({ ribbon }) => ribbon.length)) {
    const key = `${source} ${row} ${outcome}`;
    const width = (ribbons.get(key)?.width ?? 0) + (RIBBON_WIDTH.total * rate) / (total || 1);
    ribbons.set(key, { source, row, outcome, color, points, width, isBlocked: !rail.length });
  }
  return [...ribbons.values()].map((ribbon) => ({ ...ribbon, width: clamp(ribbon.width, RIBBON_WIDTH.min, isThin ? 0.24 : RIBBON_WIDTH.max) }));
}

/** Heartbeats go up the right side of each column of workers. */
function heartbeatsOf({ band, rows, zones }: Layout): Wires["heartbeats"] {
  return rows.flatMap((each) => {
    const { row: { key, heartbeat }, label } = each;
    if (!band || !heartbeat) return [];
    const x = Math.max(...[...rows.filter((other) => other.x === each.x), ...zones].map(right)) + 0.5;
    return [{ row: key, state: heartbeat, points: [[right(each), midY(label)], [x, midY(label)], [x, bottom(band)]] as Point[] }];
  });
}
