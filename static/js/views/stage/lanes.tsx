// Draws the Services' lanes. Each Service's are drawn together, so that crossings are clean.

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

interface Props {
  routes: Route[];
  /** The Service whose lanes stand out. */
  focus: string;
}

/** A lane that serves anyone covers those that don't. */
export function Lanes({ routes, focus }: Props): VNode {
  return (
    <>
      {bySource(routes).map((own) => {
        if (!own.length) return null;
        const { source, color } = own[0].flow;
        const blocked = own.filter(({ flow }) => isBlocked(flow, own));
        const lanes = [...blocked, ...own.filter((each) => !blocked.includes(each))].map((route) => ({
          route,
          points: rounded(route.lane.slice(0, route.drawn)),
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
            <path class={styles.verge} d={lanes.map(({ points }) => pathOf(points)).join("")} />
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
