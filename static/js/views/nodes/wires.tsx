// Requests on their way from the Ingress to pods. A wire runs past its Service, to each pod that the Service lists.

import type { VNode } from "preact";
import { serviceColor } from "../../cluster/color.ts";
import { namesOf } from "../../cluster/inventory.ts";
import { Beads, Cross, WirePath } from "../../cluster/wire.tsx";
import { isLed } from "../../state/ingresses.js";
import type { Boxes } from "./measure.ts";
import styles from "./overlay.module.css";
import { podRowGap } from "./pods.tsx";
import { centerX, centerY, type Lane, pastApp, pathOf, podRail, type Point, stretchesOf, toWorker } from "./routes.ts";
import type { Scene } from "./scene.ts";
import { hasIngressController } from "./traffic.tsx";

/** The distance between two Services' wires, and the width of all of them together, in em. */
const LANE_GAP = 0.27;
const LANES_WIDTH = 0.9;

interface Props {
  scene: Scene;
  boxes: Boxes;
}

export function Wires({ scene, boxes }: Props): VNode {
  const { store, shows, rates, layout: { fontPx: em, isStacked } } = scene;
  const services = namesOf(store).services.filter((id) => (shows.includes("services") ? boxes.has(`app ${id}`) : rates[id]));
  const gap = Math.min(LANE_GAP, LANES_WIDTH / services.length) * em;
  const lanes = services.map((_, i) => ({ grid: boxes.get("workers")!, em, isStacked, offset: (i - (services.length - 1) / 2) * gap }));
  const feeds = services.map((id, i) => (hasRequests(scene, id) ? approach(boxes, id, lanes[i], false).feed : []));
  return (
    <div class={styles.traffic} aria-hidden="true">
      {services.map((id, i) => <ServiceWires key={id} scene={scene} boxes={boxes} id={id} lane={lanes[i]} />)}
      <Flow routes={feeds} em={em} />
    </div>
  );
}

const hasRequests = ({ store, rates, shows }: Scene, id: string): boolean =>
  Boolean(rates[id]?.rps) && (!shows.includes("ingress") || hasIngressController(store));

function Flow({ routes, em, color }: { routes: Point[][]; em: number; color?: string }): VNode {
  return <div class={styles.beads}>{stretchesOf(routes, em).map((stretch) => <Beads {...stretch} color={color} />)}</div>;
}

function ServiceWires({ scene, boxes, id, lane }: Props & { id: string; lane: Lane }): VNode {
  const { store, rates: { [id]: rate } } = scene;
  const service = store.table("service")[id];
  const color = serviceColor(service);
  const { feed, head } = approach(boxes, id, lane, !service.endpoints?.length);
  const isAsked = hasRequests(scene, id);
  const branches = (service.endpoints ?? []).flatMap((key) => branchTo({ scene, boxes }, lane, head[1], key, isAsked && !rate?.pods[key]) ?? []);
  const served = branches.filter(({ fails }) => !fails).map(({ points }) => points);
  const failed = branches.filter(({ fails }) => fails).map(({ points }) => [head[1], ...points]);
  const deadEnds = service.endpoints?.length ? failed.map((points) => points.at(-1)!) : [head[1]];
  const tree = served.length ? served.map((points) => [...head, ...points]) : [head];
  return (
    <div style={{ opacity: store.follow && store.follow !== id ? 0.2 : 1 }} data-service={id}>
      <svg>
        {(rate || isLed(store, id)) && <WirePath d={pathOf(feed)} state={isAsked ? "flowing" : "idle"} />}
        {failed.length > 0 && <WirePath d={failed.map((points) => pathOf(points)).join("")} state="broken" />}
        <WirePath d={tree.map((points) => pathOf(points)).join("")} color={color} state={isAsked ? "flowing" : "lookup"} />
        {served.map((points) => points.at(-1)!).map(([x, y]) => <circle class={styles.socket} cx={x} cy={y} r={0.2 * lane.em} stroke={color} />)}
        {deadEnds.map(([x, y]) => <Cross x={x} y={y} />)}
      </svg>
      {isAsked && <Flow routes={tree} em={lane.em} color={color} />}
    </div>
  );
}

/** Return the route from the entry to an app (`feed`), and from there to the branching point (`head`). */
function approach(boxes: Boxes, id: string, lane: Lane, isDeadEnd: boolean): { feed: Point[]; head: Point[] } {
  const [entry, app] = [boxes.get("entry"), boxes.get(`app ${id}`)];
  const { em, offset, grid, isStacked } = lane;
  if (!app) {
    const [x, y] = [centerX(entry!) + offset, centerY(entry!) + offset];
    return { feed: [], head: isStacked ? [[x, entry!.bottom], [x, grid.top - 0.5 * em + offset]] : [[entry!.right, y], [grid.left - em + offset, y]] };
  }
  const head = pastApp(lane, app);
  if (isDeadEnd) head[1] = isStacked ? [head[0][0], app.bottom - em] : [centerX(app), head[0][1]];
  if (!entry) return { feed: [], head };
  const y = entry.bottom + (isStacked ? 0.25 : 0.45) * em;
  return { feed: [[centerX(entry), entry.bottom], [centerX(entry), y], [head[0][0], y], head[0]], head };
}

/** Return the route to a pod. It stops at the edge of a machine that's off or cut off. */
function branchTo({ scene, boxes }: Props, lane: Lane, from: Point, key: string, isUnanswered: boolean): { points: Point[]; fails: boolean } | null {
  const node = scene.store.table("pod")[key]?.node;
  const [pod, pods, worker] = [boxes.get(`pod ${key}`), boxes.get(`pods ${node}`), boxes.get(`node ${node}`)];
  if (!pod || !pods || !worker) return null;
  const rowGap = podRowGap(scene, node);
  const { y, end } = podRail(pod, pods.top, rowGap * lane.em, lane.offset * rowGap);
  const { power, cut } = scene.store.table("machine")[node];
  if (power !== "on" || (cut && isUnanswered)) return { points: toWorker(lane, from, worker, centerY(worker)), fails: true };
  const hasErrors = scene.store.table("pod")[key].services.some((id) => scene.rates[id]?.errors);
  return { points: [...toWorker(lane, from, worker, y), [end[0], y], end], fails: isUnanswered && hasErrors };
}
