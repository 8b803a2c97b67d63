// Draws the Services' lanes. In the shop, a lane is a path outdoors and a line on the floor indoors.

import type { VNode } from "preact";
import { failingColors } from "./model/focus.ts";
import type { Flow } from "./model/scene.ts";
import styles from "./overlay.module.css";
import type { Route } from "./roads.ts";
import { crossAt, pathOf, type Point, rounded } from "./wires.ts";

const bySource = (routes: Route[]): Route[][] =>
  [...new Set(routes.map(({ flow }) => flow.source))].map((source) =>
    routes.filter(({ flow, drawn }) => flow.source === source && drawn > 1),
  );

/** Return whether nobody on a route is served at its end. */
const isBlocked = ({ outcome, pod, at }: Flow, own: Route[]): boolean =>
  outcome !== "idle" && !own.some(({ flow }) => flow.outcome === "served" && flow.pod === pod && flow.at === at);

/** While some requests fail, the other Services are quiet. */
function isQuiet(own: Route[], all: Route[]): boolean {
  const failing = failingColors(all.map(({ flow }) => flow));
  return failing.size > 0 && !failing.has(own[0]?.flow.color);
}

/** Each Service's paths are drawn together, so that crossings are clean. */
export function Paths({ routes }: { routes: Route[] }): VNode {
  return (
    <>
      {bySource(routes).map((own, i) => {
        const d = own.map(({ lane }) => pathOf(rounded(lane))).join("");
        return (
          <g
            key={i}
            class={styles.paths}
            style={{ "--app": own[0]?.flow.color ?? "none" }}
            data-quiet={isQuiet(own, routes) || undefined}
          >
            <path d={d} />
            <path d={d} />
          </g>
        );
      })}
    </>
  );
}

interface Props {
  routes: Route[];
  /** The Service whose lanes stand out. */
  focus: string;
  /** The x of the building's wall, if `Paths` draws what's outside it. */
  wall?: number;
}

/** A lane that serves anyone covers those that don't. */
export function Lanes({ routes, focus, wall }: Props): VNode {
  return (
    <>
      {bySource(routes).map((own) => {
        if (!own.length) return null;
        const { source, color } = own[0].flow;
        const blocked = own.filter(({ flow }) => isBlocked(flow, own));
        const cornersOf = (route: Route): Point[] => {
          const corners = route.lane.slice(0, route.drawn);
          if (wall === undefined) return corners;
          const outside = corners.findLastIndex(([x]) => x < wall);
          if (!blocked.includes(route)) return [[wall, corners[outside]?.[1] ?? 0], ...corners.slice(outside + 1)];
          // Beside requests that are served, only the branch that leads nowhere is marked.
          return blocked.length < own.length ? corners.slice(corners.findLastIndex(([x]) => x < wall - 3)) : corners;
        };
        const lanes = [...blocked, ...own.filter((each) => !blocked.includes(each))].map((route) => ({
          route,
          points: rounded(cornersOf(route)),
        }));
        const ends = (some: typeof lanes, draw: (at: Point) => string) =>
          some.map(({ points }) => draw(points.at(-1)!)).join("");
        return (
          <g
            key={source}
            style={{ "--app": color }}
            data-faded={(focus && focus !== source) || undefined}
            data-quiet={isQuiet(own, routes) || undefined}
          >
            {lanes.map(({ route: { flow }, points }, i) => (
              <path
                key={i}
                d={pathOf(points)}
                data-wire={flow.outcome}
                data-service={source}
                data-to={flow.row}
                data-to-pod={flow.pod}
                data-at={flow.at}
                data-blocked={i < blocked.length || undefined}
              />
            ))}
            <path
              class={styles.stops}
              d={ends(
                lanes.slice(blocked.length).filter(({ route }) => route.flow.at === "pod"),
                (at) => `${pathOf([at])}h0`,
              )}
            />
            <path class={styles.crosses} d={ends(lanes.slice(0, blocked.length), crossAt)} />
          </g>
        );
      })}
    </>
  );
}
