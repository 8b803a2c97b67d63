// The `paths` option of the `control-plane` figure: requests reach the workers from above, and changes from below.

import type { VNode } from "preact";
import { serviceColor } from "../cluster/color.ts";
import { namesOf } from "../cluster/inventory.ts";
import { nodeStatus } from "../cluster/status.ts";
import { Wire } from "../cluster/wire.tsx";
import { demandOf, healthOf } from "../state/demand.js";
import { quorumOf } from "../state/quorum.js";
import { nodeCard, podBlock, serviceCard } from "../views/figures/objects.tsx";
import { type FigureView, podsOf, state, thing, wire } from "../views/figures/parts.tsx";
import { t } from "../words.js";
import styles from "./control-plane-paths.module.css";
import { kubelet } from "./workers.js";

/** Its ends are percentages of the figure's width. */
interface Route {
  from: number;
  to: number;
  state: "flowing" | "idle" | "broken";
  color?: string;
}

/** Keeps two apps' wires apart where they reach the same worker. */
const LANE_GAP_PERCENT = 6;

const middle = (index: number, count: number) => ((index + 0.5) / count) * 100;
const health = ({ store }: FigureView, app: string) => healthOf((demandOf(store) as Record<string, Parameters<typeof healthOf>[0]>)[`default/${app}`]);

export function service(view: FigureView, app: string): VNode {
  const { level, text, brief } = health(view, app);
  return serviceCard(view, `default/${app}`, { class: "spread", isBroken: level === "bad" }, state(level as Parameters<typeof state>[0], brief ?? text));
}

/** The height is a percentage of the width too, so the angles are the same on every screen. */
function Fan({ routes, height }: { routes: Route[]; height: number }): VNode {
  return (
    <div class={styles.fan} style={{ aspectRatio: `100 / ${height}` }}>
      {routes.map(({ from, to, ...look }) => (
        <div key={`${from} ${to}`} style={{ left: `${from}%`, width: `${Math.hypot(to - from, height)}%`, "--angle": `${Math.atan2(height, to - from)}rad` }}>
          <Wire {...look} />
        </div>
      ))}
    </div>
  );
}

/** Return a route from each Service to each worker with one of its endpoints. An endpoint may be dead, but still listed. */
function requestRoutes(view: FigureView, apps: string[], workers: string[]): Route[] {
  return apps.flatMap((app, lane) => {
    const row = view.store.table("service")[`default/${app}`];
    const endpoints = (row?.endpoints ?? []).map((key) => view.store.table("pod")[key]);
    const { level, isDown } = health(view, app);
    return workers.flatMap((name, column): Route[] => {
      const pods = endpoints.filter((pod) => pod?.node === name);
      const isBroken = isDown || !pods.some((pod) => pod.reality === "running");
      const to = middle(column, workers.length) + (lane - (apps.length - 1) / 2) * LANE_GAP_PERCENT;
      return pods.length ? [{ from: middle(lane, apps.length), to, state: isBroken ? "broken" : level ? "flowing" : "idle", color: serviceColor(row) }] : [];
    });
  });
}

/** Without `hasKubelets`, nothing gives a stopped kubelet away until the control plane notices it. */
export function paths(view: FigureView, apps: string[], plane: VNode, hasKubelets: boolean): VNode {
  const { store } = view;
  const { workers } = namesOf(store);
  const pods = podsOf(view, apps);
  const acceptsChanges = quorumOf(store).has;

  function worker(name: string): VNode {
    const { recorded } = nodeStatus(store, name);
    const { power } = store.table("machine")[name];
    const real = power === "booting" ? { level: "warn" as const, text: t("Booting") } : null;
    return nodeCard(view, name, { look: power === "off" ? "off" : "ok", real, recorded: recorded?.level === "bad" ? recorded : null },
      <div class={styles.pods}>{pods.filter((key) => store.table("pod")[key].node === name).map((key) => podBlock(view, key, { size: "compact" }))}</div>,
      hasKubelets && view.explains && kubelet(view, name, pods));
  }

  function takesChanges(name: string): boolean {
    const { power, stopped } = store.table("machine")[name];
    return acceptsChanges && power === "on" && !(hasKubelets && stopped?.includes("kubelet"));
  }

  return (
    <div class={styles.paths}>
      {thing(view, "Users", "", { class: `tag ${styles.customers}` }, <b>{t("Customers")}</b>)}
      <Fan height={4} routes={apps.map((app, lane) => ({ from: 50, to: middle(lane, apps.length), state: health(view, app).level ? "flowing" : "idle" }))} />
      <div class={`${styles.row} ${styles.centered}`}>{apps.map((app) => service(view, app))}</div>
      <Fan height={9} routes={requestRoutes(view, apps, workers)} />
      <div class={styles.row}>{workers.map(worker)}</div>
      <div class={`${styles.row} ${styles.centered}`}>{workers.map((name) => wire(takesChanges(name) ? "connected" : "broken", "down"))}</div>
      {plane}
      <div class={styles.you}>{wire(acceptsChanges ? "connected" : "broken", "down")}<span class="tag"><b>{t("You")}</b> · kubectl</span></div>
    </div>
  );
}
