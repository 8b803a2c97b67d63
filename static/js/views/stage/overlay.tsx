// What's drawn between things once they have been measured: wires, roads, requests, piles and ballots.

import type { VNode } from "preact";
import { t } from "../../words.js";
import type { Arrangement } from "./arrangement.ts";
import { Lanes } from "./lanes.tsx";
import type { Measurements } from "./measure.ts";
import type { Plane, Scene } from "./model/scene.ts";
import { crowdOf, heartbeatStreams, requestStreams } from "./motion/streams.ts";
import { Travelers } from "./motion/travelers.tsx";
import styles from "./overlay.module.css";
import { PileView } from "./piles.tsx";
import { planRoads } from "./roads.ts";
import { has, type View } from "./view.ts";
import { crossAt, type Ends, pathOf, rounded, routeWires } from "./wires.ts";

/** A customer is about as tall as a floor's walkway, and never covers a pod's name. */
const CUSTOMER_EM = { min: 1, max: 2.3, share: 0.76 };
/** Where the traffic is one strip, the customers walk below a line of text. */
const STREET_LABEL_EM = 1.35;

interface Props {
  view: View;
  scene: Scene;
  arrangement: Arrangement;
  measurements: Measurements;
  isRunning: boolean;
}

export function Overlay({ view, scene, arrangement, measurements, isRunning }: Props): VNode {
  const { store } = view;
  const { width, height, ends, fontPx, isSmall } = measurements;
  const wires = routeWires(scene, arrangement, ends);
  const { routes, streets, piles } = planRoads(scene, arrangement, ends);
  const isPlain = !arrangement.isShop || isSmall;
  const beatsPerSecond = () => (store.pace?.running_at || 1) / (store.table("settings").lab.heartbeat_s || 1);
  const box = { viewBox: `0 0 ${width} ${height}`, style: { width: `${width}em`, height: `${height}em` } };
  const walkway = Object.entries(ends).find(([name]) => name.startsWith("walkway "))?.[1];
  const street = arrangement.shape === "narrow" || !ends.workers ? ends.street : undefined;
  const customerEm = Math.min(
    CUSTOMER_EM.max,
    walkway ? CUSTOMER_EM.share * (walkway.bottom - walkway.top) : Infinity,
    street ? Math.max(CUSTOMER_EM.min, street.bottom - street.top - STREET_LABEL_EM) : Infinity,
  );
  const streams = [
    ...requestStreams(routes, isPlain, crowdOf(view)),
    ...(has(view, "timers") ? heartbeatStreams(wires, beatsPerSecond()) : []),
  ];
  return (
    <div class={styles.overlay} aria-hidden="true" data-dots={isPlain || undefined}>
      <svg {...box} class={styles.wires}>
        <path class={styles.streets} d={streets.map((corners) => pathOf(rounded(corners))).join("")} />
        {wires.map(({ kind, points, row }, i) => (
          <path key={i} d={pathOf(points)} data-wire={kind} data-to={row} />
        ))}
        <path
          class={styles.crosses}
          d={wires
            .filter(({ kind }) => kind === "silent" || kind === "unheard")
            .map(({ points }) => crossAt(points.at(-1)!))
            .join("")}
        />
      </svg>
      <svg {...box} class={styles.lanes}>
        <Lanes
          routes={routes}

          focus={store.selection?.kind === "Service" ? store.selection.key : store.follow}
        />
      </svg>
      {piles.map(({ pile, at }) => (
        <PileView key={pile.key} view={view} pile={pile} at={at} />
      ))}
      <svg {...box} class={styles.wires} data-trails />
      {streams.length > 0 && (
        <Travelers streams={streams} customerEm={isPlain ? 0 : customerEm} fontPx={fontPx} isRunning={isRunning} />
      )}
      {scene.plane && store.beat && (
        <div key={store.beat.id} style={{ "--ms": `${store.beat.ms}ms` }}>
          <Ballots plane={scene.plane} ends={ends} isQuiet={scene.plane.isBlocked && scene.rows.length > 0} />
        </div>
      )}
    </div>
  );
}

/** Several ballots would cover each other, so only the first of each kind has words. Rounds that can never end stay quiet beside the workers. */
function Ballots({
  plane: { ballots, members },
  ends,
  isQuiet,
}: {
  plane: Plane;
  ends: Ends;
  isQuiet: boolean;
}): VNode {
  const words = { request: t("Vote for me?"), yes: t("Yes"), no: t("No") };
  const all = members.flatMap(({ key }) => ends[`member ${key}`] ?? []);
  const middle = all.reduce((total, { y }) => total + y, 0) / all.length;
  const sorted = ballots.toSorted((a, b) => Number(a.isLost) - Number(b.isLost));
  return (
    <>
      {sorted.map(({ from, to, kind, isLost }, i) => {
        const [a, b] = [ends[`member ${from}`], ends[`member ${to}`]];
        if (!a || !b) return null;
        // Between two nodes that are side by side, a ballot passes on the inside of the ring.
        const lift = Math.abs(a.y - b.y) < 1 ? (a.y >= middle ? -2.2 : 2.2) : 0;
        const stop = (share: number, rise: number) =>
          `calc(${(a.x + (b.x - a.x) * share).toFixed(2)}em - 50%) calc(${(a.y + (b.y - a.y) * share + rise).toFixed(2)}em - 50%)`;
        const hasWords = !isQuiet && sorted.findIndex((each) => each.kind === kind) === i && (!isLost || !i);
        return (
          <b
            key={i}
            class={styles.ballot}
            style={{ "--start": stop(0.2, lift), "--middle": stop(0.5, lift), "--end": stop(0.8, lift) }}
            data-ballot={kind}
            data-lost={isLost || undefined}
            data-leftward={a.x > b.x || undefined}
          >
            {hasWords && words[kind]}
          </b>
        );
      })}
    </>
  );
}
