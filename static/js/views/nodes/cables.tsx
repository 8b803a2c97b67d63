// The cables between machines: etcd's connections, faults, and heartbeats that don't arrive.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { namesOf } from "../../cluster/inventory.ts";
import type { LinkRow } from "../../cluster/rows.ts";
import { Cross, WirePath } from "../../cluster/wire.tsx";
import { linkWords } from "../../cluster/wording.ts";
import { cutBetween, linkOf } from "../../state/links.js";
import type { Boxes } from "./measure.ts";
import styles from "./overlay.module.css";
import { cableRoute, pathOf, type Point } from "./routes.ts";
import { objectProps, type Scene } from "./scene.ts";

interface Props {
  scene: Scene;
  boxes: Boxes;
}

/** Return the route between two machines, or null unless both are drawn. */
export function routeBetween({ scene, boxes }: Props, a: string, b: string): Point[] | null {
  const [from, to] = [boxes.get(`node ${a}`), boxes.get(`node ${b}`)];
  return from && to ? cableRoute(from, to, scene.layout.fontPx) : null;
}

/** Return the route from the API server to a worker's kubelet, along the right side of the workers above it. */
export function routeToKubelet({ scene, boxes }: Props, name: string): Point[] | null {
  const [plane, worker] = [boxes.get("control plane"), boxes.get(`node ${name}`)];
  if (!plane || !worker) return null;
  const em = scene.layout.fontPx;
  if (worker.top - plane.bottom < 2 * em) return [[worker.right - 2 * em, plane.bottom], [worker.right - 2 * em, worker.top]];
  const [x, y] = [worker.right + 0.25 * em, worker.top + em];
  return [[x, plane.bottom], [x, y], [worker.right, y]];
}

export function Cables(props: Props): VNode {
  const { scene } = props;
  const faults = Object.entries(scene.store.table("link")).flatMap(([key, link]) => {
    const [a, b] = key.split("|");
    const route = routeBetween(props, a, b);
    return route ? [{ key, link, route }] : [];
  });
  return (
    <>
      <svg aria-hidden="true">
        {scene.shows.includes("members") && raftCables(props)}
        {!scene.layout.isStacked && missedHeartbeats(props)}
        {faults.map(({ key, link, route }) => <WirePath key={key} d={pathOf(route)} state={link.cut ? "broken" : "lookup"} color="var(--warn)" />)}
      </svg>
      {faults.map(({ key, link, route }) => {
        const [x, y] = signPoint(route);
        const label = `${key.replace("|", ", ")}: ${linkWords(link)}`;
        return (
          <Box key={key} {...objectProps(scene, "Cable", key)} class={styles.sign} style={{ left: `${x}px`, top: `${y}px` }} label={label} data-term="cable">
            <small data-level={link.cut ? "bad" : "warn"}>{signOf(link)}</small>
          </Box>
        );
      })}
    </>
  );
}

/** A sign goes on the edge of a card, where it covers no pod. */
function signPoint(route: Point[]): Point {
  const [upper, lower] = [route[0], route.at(-1)!].sort((a, b) => a[1] - b[1]);
  return upper[1] === lower[1] ? [(upper[0] + lower[0]) / 2, lower[1]] : lower;
}

function signOf(link: LinkRow): string {
  if (link.cut) return link.one_way ? "→" : "✕";
  return [link.delay_ms > 0 && `+${link.delay_ms} ms`, link.loss > 0 && `−${link.loss}%`, link.held && "❚❚"].filter(Boolean).join(" ");
}

/** The leader's working connections are solid. With more than three members, the others are left out. */
function raftCables(props: Props) {
  const { store } = props.scene;
  const members = Object.entries(store.table("member"));
  return members.flatMap(([a, first], i) => members.slice(i + 1).map(([b, second]) => {
    const roles = [first.role, second.role];
    const route = routeBetween(props, a, b);
    if (!route || linkOf(store, a, b) || (members.length > 3 && !roles.includes("leader"))) return null;
    const state = roles.includes("leader") && !roles.includes("down") ? "idle" : "lookup";
    return <g key={`${a} ${b}`} opacity="0.5"><WirePath d={pathOf(route)} color="var(--raft)" state={cutBetween(store, a, b) ? "broken" : state} /></g>;
  }));
}

/** A silent worker's line to the control plane breaks off at its top edge. */
function missedHeartbeats({ scene: { store, layout: { fontPx: em } }, boxes }: Props) {
  return namesOf(store).workers.map((name) => {
    const worker = boxes.get(`node ${name}`);
    if (!worker || !boxes.has("control plane") || typeof store.table("node")[name]?.heartbeat !== "number") return null;
    const [x, y] = [worker.right - 2 * em, worker.top];
    return <g key={name} class={styles.missed} data-term="lease"><WirePath d={`M${x} ${y}v${-em}`} state="broken" /><Cross x={x} y={y} /></g>;
  });
}
