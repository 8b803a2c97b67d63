// Turns the lab's rates into streams of customers or dots. Colors are CSS values here.

import { sum } from "../model/scene.ts";
import { keyOfFlow, type Route } from "../roads.ts";
import { has, type View } from "../view.ts";
import { type Point, rounded, type Wire } from "../wires.ts";
import type { Leg, Stream } from "./painter.ts";

/** The default shop gets this many figures per second. More traffic gets more, but not quite in proportion. */
const USUAL = { figures: 1.6, requests: 650 };
const GROWTH = 0.8;
const WEEK_CROWD = 2.5;
const FIGURES_PER_SECOND = { min: 0.5, max: 7 };
/** Dots are smaller and faster than customers. */
const DOTS_PER_FIGURE = 4;
/** Even a few failures are worth seeing, so they get this share of the figures in all. */
const TROUBLE_SHARE_MIN = 0.2;
const HEARTBEATS_PER_SECOND_MAX = 1.2;
/** A heartbeat's way is short. */
const HEARTBEAT_PACE = 0.25;

/** The week's shop starts with a quarter of the default lab's traffic, so each of its requests draws more of a crowd. */
export const crowdOf = (view: View): number => (has(view, "widths") ? WEEK_CROWD : 1);

export const figuresPerSecond = (requests: number, isPlain: boolean): number =>
  (isPlain ? DOTS_PER_FIGURE : 1) *
  Math.min(
    FIGURES_PER_SECOND.max,
    Math.max(FIGURES_PER_SECOND.min, USUAL.figures * (requests / USUAL.requests) ** GROWTH),
  );

/** Return the way from the end of one lane to the end of another, which turns back only as far as they differ. */
function detour(from: Point[], to: Point[]): Point[] {
  const fork = from.findIndex((corner, i) => String(corner) !== String(to[i]));
  return fork < 0 ? [] : [...from.slice(fork).toReversed(), ...to.slice(fork)];
}

/** A customer stands in front of a pod's counter, and a dot goes all the way. */
const walked = ({ lane, flow }: Route, isPlain: boolean): Point[] =>
  !isPlain && flow.at !== "machine" && lane.length > 2 && lane.at(-1)![0] === lane.at(-2)![0]
    ? lane.slice(0, -1)
    : lane;

export function requestStreams(routes: Route[], isPlain: boolean, crowd = 1): Stream[] {
  const active = routes.filter(({ flow, street }) => flow.rate > 0 && street.length > 0);
  // A retried request is also counted at the pod that serves it.
  const total = sum(active.map(({ flow }) => (flow.outcome === "retried" ? 0 : flow.rate)));
  const failing = sum(active.map(({ flow }) => (flow.outcome === "failed" ? flow.rate : 0)));
  const weightOf = ({ flow: { outcome, rate } }: Route) =>
    outcome === "failed" ? rate * Math.max(1, (TROUBLE_SHARE_MIN * total) / failing) : rate;
  const perWeight = figuresPerSecond(crowd * total, isPlain) / sum(active.map(weightOf));
  return active.map((route, i): Stream => {
    const { flow, street } = route;
    const { outcome, color } = flow;
    const leg = (points: Point[], mood: Leg["mood"]): Leg => ({ points: rounded(points), color, mood });
    const stream = { key: keyOfFlow(flow), perSecond: perWeight * weightOf(route), isRequest: true };
    const way = leg([...street, ...walked(route, isPlain)], "calm");
    // Nothing says where these failed, so they're only seen leaving.
    if (flow.at === "unknown" && outcome === "failed") return { ...stream, legs: [leg(street.toReversed(), "failed")] };
    if (outcome !== "retried") return { ...stream, legs: [way], ending: outcome === "failed" ? "failed" : "served" };
    const others = active.filter((each) => each.flow.source === flow.source && each.flow.outcome === "served");
    const next = others[i % others.length];
    const retry = next ? detour(walked(route, isPlain), walked(next, isPlain)) : [];
    return retry.length
      ? { ...stream, legs: [way, leg(retry, "retrying")], ending: "served" }
      : { ...stream, legs: [way] };
  });
}

/** `perSecond` is how often each worker's heartbeat comes on screen, at the lab's speed. */
export function heartbeatStreams(wires: Wire[], perSecond: number): Stream[] {
  return wires
    .filter(({ kind }) => kind === "alive")
    .map(({ row, points }) => ({
      key: `heartbeat ${row}`,
      perSecond: Math.min(HEARTBEATS_PER_SECOND_MAX, perSecond),
      pace: HEARTBEAT_PACE,
      legs: [{ points, color: "var(--raft)", mood: "calm" }],
    }));
}
