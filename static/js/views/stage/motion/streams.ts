// Turns the lab's rates and messages into streams of dots. Colors are CSS values here.

import type { PlacedCard } from "../layout/cards.ts";
import { bottom, clamp, midX, type Point, sum } from "../layout/geometry.ts";
import type { Route, Wires } from "../layout/wires.ts";
import type { Leg, Stream } from "./painter.ts";

/** The default shop gets this many dots per second. More traffic gets more, but not in proportion. */
const USUAL = { dots: 20, requests: 650 };
const DOTS_PER_SECOND = { min: 3, max: 45 };
/** Even a few failures are worth seeing. */
const TROUBLE_DOTS_MIN = 1.2;
const HEARTBEATS_PER_SECOND_MAX = 1.2;
const HOP_SECONDS = 0.6;

export function requestStreams(routes: Route[]): Stream[] {
  const total = sum(routes.map(({ flow }) => flow.rate));
  const dots = clamp(USUAL.dots * Math.sqrt(total / USUAL.requests), DOTS_PER_SECOND.min, DOTS_PER_SECOND.max);
  return routes.filter(({ flow }) => flow.rate > 0).flatMap(({ flow, entry, ribbon, rail }, i) => {
    const leg = (points: Point[], color = flow.color): Leg => ({ points, color });
    const legs = [...entry, [...ribbon, ...rail]].filter((points) => points.length > 1).map((points) => leg(points));
    const others = routes.filter((each) => each.flow.source === flow.source && each.flow.outcome === "served");
    // A request that gets no response goes back, and is sent to another pod.
    const retry = flow.outcome === "retried" && others[i % others.length];
    if (retry) legs.push(leg(ribbon.toReversed(), "var(--warn)"), leg([...retry.ribbon, ...retry.rail], "var(--warn)"));
    const perSecond = Math.max((dots * flow.rate) / total, flow.outcome === "served" ? 0 : TROUBLE_DOTS_MIN);
    return legs.length ? [{ key: `${flow.source} ${flow.block} ${flow.outcome}`, legs, perSecond, fails: flow.outcome === "failed" }] : [];
  });
}

/** `perSecond` is how often each worker's heartbeat comes on screen, at the lab's speed. On a phone, a cross would seem to belong to a Service. */
export function heartbeatStreams(heartbeats: Wires["heartbeats"], perSecond: number, isNarrow: boolean): Stream[] {
  return heartbeats.filter(({ state }) => state !== "silent").map(({ row, state, points }) => ({
    key: `heartbeat ${row}`, perSecond: Math.min(HEARTBEATS_PER_SECOND_MAX, perSecond), size: 1.2,
    legs: [{ points, color: "var(--raft)" }], fails: state === "unheard" && !isNarrow,
  }));
}

/** Return a dot for each of etcd's messages, apart from its heartbeats. A reply follows its request. */
export function voteMessages(messages: [at: number, from: string, to: string, kind: string][], cards: PlacedCard[]): (Omit<Stream, "perSecond"> & { delay: number })[] {
  const distinct = new Map(messages.map(([, ...message]) => [message.join(" "), message]));
  return [...distinct].flatMap(([key, [from, to, kind]]) => {
    const [a, b] = [from, to].map((name) => cards.find(({ card }) => card.machine === name));
    if (!a || !b || kind.startsWith("heartbeat")) return [];
    const dip = Math.max(bottom(a), bottom(b)) + 0.2;
    const points: Point[] = [[midX(a), bottom(a) - 0.3], [midX(a), dip], [midX(b), dip], [midX(b), bottom(b) - 0.3]];
    return [{ key, legs: [{ points, color: "var(--raft)" }], size: kind.includes("vote") ? 2 : 1.2, delay: kind.endsWith("reply") ? HOP_SECONDS : 0 }];
  });
}
