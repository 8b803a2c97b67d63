// Lays out the roads from the customers to each pod, between things whose places have been measured. Lengths are in em.
//
// Each Service has one lane. It starts at the signpost, joins its own trunk beside the workers, and branches into each
// floor. A route is a list of corners.

import type { Arrangement } from "./arrangement.ts";
import { ANY_WORKER } from "./model/flows.ts";
import type { Flow, Pile, Place, Scene, Traffic } from "./model/scene.ts";
import type { Ends, Point, Rect } from "./wires.ts";

export interface Route {
  flow: Flow;
  /** From where the customers come in to the Service's signpost, which all of its requests share. */
  street: Point[];
  /** From there to where the requests stop. It's empty if they stop on the street. */
  lane: Point[];
  /** How many of the lane's corners are drawn. A worker without a walkway has no room for the rest. */
  drawn: number;
}

export interface Roads {
  routes: Route[];
  /** The streets of the Services that customers can reach, whether or not they get requests. */
  streets: Point[][];
  /** The middle of each pile's base. */
  piles: { pile: Pile; at: Point }[];
}

/** The distance between neighboring lanes. */
const PITCH = { trunk: 1.3, walkway: 0.28, least: 0.2 };
/** The lanes take the lowest third of a walkway, or this much of a narrow one. */
const LANES_EM_MIN = 0.5;
/** Requests to a dead machine stop this far from its wall, which leaves room for their pile. */
const DOORSTEP = 3.2;
/** Requests that a Service can't send anywhere stop this far past its signpost. */
const DEAD_END = 0.6;
/** A pile is this far to the side of the place where its requests stop. */
const PILE_OFFSET = 1.5;

const last = (points: Point[]): Point => points.at(-1)!;

class Planner {
  readonly #ends: Ends;
  readonly #sources: string[];
  readonly #gaps = new Map<number, number>();
  readonly #isNarrow: boolean;
  readonly #isColumn: boolean;
  /** The direction in which customers walk into a floor. On a phone, the street leads to the right of the workers. */
  readonly #inward: 1 | -1;

  constructor(
    readonly traffic: Traffic,
    { shape }: Arrangement,
    ends: Ends,
  ) {
    this.#ends = ends;
    this.#isNarrow = shape === "narrow";
    this.#isColumn = !this.#isNarrow && shape !== "wide" && Boolean(ends.workers);
    this.#inward = this.#isNarrow ? -1 : 1;
    const used = new Set([...traffic.flows, ...traffic.piles].map(({ source }) => source));
    this.#sources = [...new Set([...traffic.services.map(({ key }) => key), ...used])].filter((key) => used.has(key));
  }

  /** Return the way to the Ingress, or just into the picture. */
  entrance(): Point[] {
    const { street, ingress } = this.#ends;
    if (!street) return ingress ? [[ingress.x, ingress.bottom]] : [];
    const y = (ingress ?? street).bottom;
    return [
      [street.left, y],
      [ingress?.x ?? street.right, y],
    ];
  }

  street(source: string): Point[] {
    const [entrance, post] = [this.entrance(), this.#ends[`post ${source}`]];
    const service = this.traffic.services.find(({ key }) => key === source);
    if (!post) return entrance;
    const foot: Point = [post.x, post.bottom];
    if (!entrance.length || service?.entrance === "inside") return [foot];
    const [x, y] = last(entrance);
    const sign = this.#ends[`service ${source}`]!;
    const turn = this.#isColumn || this.#isNarrow ? x : (sign.left + (this.#ends.ingress?.right ?? x)) / 2;
    return [entrance[0], [turn, y], [turn, foot[1]], foot];
  }

  /** Return the width of the gap outside a wall. */
  #gap(wall: number): number {
    if (this.#gaps.has(wall)) return this.#gaps.get(wall)!;
    const walls = Object.entries(this.#ends)
      .filter(([name]) => /^(worker|service) /.test(name) && !(this.#isNarrow && name.startsWith("service")))
      .map(([, each]) => this.#inward * (wall - (this.#isNarrow ? each!.left : each!.right)))
      .filter((gap) => gap > 0);
    const edge = this.#isNarrow ? this.#ends.stage!.right - wall : wall - (this.#ends.street?.right ?? 0);
    return this.#gaps.set(wall, Math.min(edge, ...walls)).get(wall)!;
  }

  /** Return the x of a Service's trunk in the gap beside a worker. */
  #trunk(source: string, worker: Rect): number {
    const { length } = this.#sources;
    const index = this.#sources.indexOf(source);
    const wall = this.#isNarrow ? worker.right : worker.left;
    const gap = this.#gap(wall);
    const doorstep = gap > DOORSTEP + length * PITCH.trunk ? DOORSTEP : 0;
    const pitch = Math.max(PITCH.least / 2, Math.min(PITCH.trunk, (gap - doorstep) / (length + 0.6)));
    return wall - this.#inward * (doorstep + pitch * (length - index - 0.2));
  }

  /** Return a lane's corners from a signpost to a place, and how many of them are drawn. */
  lane(source: string, { at, row, pod }: Place, from: Point): Pick<Route, "lane" | "drawn"> {
    const ends = this.#ends;
    const worker = row === ANY_WORKER && !ends[`worker ${row}`] ? ends.workers : ends[`worker ${row}`];
    const sign = ends[`service ${source}`];
    const whole = (lane: Point[]) => ({ lane, drawn: lane.length });
    if (at === "service" && sign && !this.#isNarrow) return whole([from, [sign.right + DEAD_END, from[1]]]);
    if (!worker || !ends.workers) return whole([]);
    const rank = this.#sources.length - 1 - this.#sources.indexOf(source);
    const [walkway, target] = [ends[`walkway ${row}`], ends[`${at} ${pod}`] ?? ends[`pod ${pod}`]];
    const pitch = walkway
      ? Math.min(PITCH.walkway, Math.max(LANES_EM_MIN, (walkway.bottom - walkway.top) / 3) / this.#sources.length)
      : PITCH.least;
    const y = walkway
      ? walkway.bottom - pitch * (rank + 0.4)
      : (at === "machine" ? worker : (target ?? worker)).y - pitch * rank;
    const trunk = this.#trunk(source, worker);
    const wall = this.#isNarrow ? worker.right : worker.left;
    // Outdoors, the lanes spread over the whole doorway. They come together just inside it.
    const doorway = walkway && !this.#isNarrow ? walkway.bottom - walkway.top : 0;
    const outdoors = doorway ? walkway!.bottom - (doorway * 0.9 * (rank + 0.45)) / this.#sources.length : y;
    const lane: Point[] = [from, ...this.#approach(source, from, worker, rank), [trunk, outdoors]];
    if (at === "machine" || !target) {
      const isEntered = at !== "machine" && walkway;
      const doorstep = walkway && Math.abs(wall - trunk) > DOORSTEP ? DOORSTEP - 0.2 : 0.1;
      const inside = this.#isNarrow ? walkway?.right : walkway?.left;
      return whole([...lane, [isEntered ? inside! + this.#inward : wall - this.#inward * doorstep, outdoors]]);
    }
    const ramp: Point[] = doorway
      ? [
          [wall + 0.1, outdoors],
          [wall + doorway / 2, y],
        ]
      : [];
    if (walkway) return whole([...lane, ...ramp, [target.x, y], [target.x, target.bottom]]);
    return { lane: [...lane, [wall, y], [target.x, y], [target.x, target.y]], drawn: lane.length + 1 };
  }

  /** Return the corners on the way to the top of a trunk. In a grid, each further column is reached from above. */
  #approach(source: string, [x, y]: Point, worker: Rect, rank: number): Point[] {
    const workers = this.#ends.workers!;
    const trunk = this.#trunk(source, worker);
    if (this.#isNarrow) {
      const below = y + PITCH.least * (this.#sources.length - 1 - rank);
      return [
        [x, below],
        [trunk, below],
      ];
    }
    if (worker.left - workers.left < 1) return [[trunk, y]];
    const [first, above] = [this.#trunk(source, workers), workers.top - PITCH.least * (rank + 1)];
    return [
      [first, y],
      [first, above],
      [trunk, above],
    ];
  }

  route(flow: Flow): Route {
    const street = flow.at === "ingress" || flow.at === "unknown" ? this.entrance() : this.street(flow.source);
    const isPast = street.length > 0 && flow.at !== "ingress" && flow.at !== "unknown";
    return { flow, street, ...(isPast ? this.lane(flow.source, flow, last(street)) : { lane: [], drawn: 0 }) };
  }

  placePile({ at, source, row, pod }: Pile): Point | undefined {
    const ends = this.#ends;
    const [walkway, worker] = [ends[`walkway ${row}`], ends[`worker ${row}`] ?? ends.workers];
    const [sign, post, target] = [ends[`service ${source}`], ends[`post ${source}`], ends[`${at} ${pod}`]];
    if (at === "ingress") return ends.ingress && [ends.ingress.x + PILE_OFFSET / 2, ends.ingress.bottom];
    if (at === "service" && post && !this.#isNarrow) return [sign!.right + DEAD_END + PILE_OFFSET, post.bottom + 0.2];
    if (at === "service" && sign) return [sign.x + PILE_OFFSET / 3, post?.bottom ?? sign.bottom + 0.3];
    if (at === "service") return ends.street && [ends.street.right + PILE_OFFSET, ends.street.bottom];
    if (!worker) return undefined;
    const [wall, floor] = [this.#isNarrow ? worker.right : worker.left, walkway?.bottom ?? worker.bottom];
    if (at === "machine") return [wall - this.#inward * (!walkway ? 0.3 : this.#isNarrow ? 0.75 : PILE_OFFSET), floor];
    // A pod that's gone leaves its pile at the empty end of the floor, where it blames no other pod.
    if (!target) return [(walkway ?? worker).right - PILE_OFFSET / 2, floor];
    if (!walkway) return [target.right - 0.3, target.bottom + 0.3];
    // On a phone, a pile beside a pod would be just as near to the next one.
    if (this.#isNarrow) return [target.x - 0.3, floor];
    return [target.x + Math.min(PILE_OFFSET + 0.4, 0.8 * (floor - walkway.top) + 0.2), floor];
  }
}

export function planRoads({ traffic }: Scene, arrangement: Arrangement, ends: Ends): Roads {
  if (!traffic) return { routes: [], streets: [], piles: [] };
  const planner = new Planner(traffic, arrangement, ends);
  const streets = [planner.entrance(), ...traffic.services.map(({ key }) => planner.street(key))];
  return {
    routes: arrangement.hasRoads ? mergeFlows(traffic.flows).map((flow) => planner.route(flow)) : [],
    streets: arrangement.hasRoads ? streets.filter(({ length }) => length > 1) : [],
    piles: traffic.piles.flatMap((pile) => {
      const at = planner.placePile(pile);
      return at ? [{ pile, at }] : [];
    }),
  };
}

/** Requests that stop at a machine take the same way, whichever of its pods they were meant for. */
function mergeFlows(flows: Flow[]): Flow[] {
  const merged = new Map<string, Flow>();
  for (const flow of flows) {
    const key = keyOfFlow(flow);
    merged.set(key, { ...flow, rate: flow.rate + (merged.get(key)?.rate ?? 0) });
  }
  return [...merged.values()];
}

export const keyOfFlow = ({ source, color, at, row, pod, outcome }: Flow): string =>
  [source, color, at, row, at === "machine" ? "" : pod, outcome].join(" ");
