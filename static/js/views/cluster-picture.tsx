// The picture of a live lab. It fills its parent, and shows the Nodes view or the Apps view.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Switcher } from "../apps/switcher.js";
import { appsView } from "../apps/view.js";
import { startCableDrag } from "../diagram/drag.js";
import { startDiagramKeys } from "../diagram/keys.js";
import { Motion } from "../diagram/motion.js";
import { DEFINITIONS, draw } from "../diagram/scene.js";
import { drawServers } from "../diagram/servers.js";
import { workloadStrip } from "../inspect/strip.js";
import type { Lab } from "../net/lab.js";
import { isMany } from "../tiles/size.js";
import { Tiles } from "../tiles/tiles.js";
import { t } from "../words.js";
import styles from "./cluster-picture.module.css";

export interface PictureActions {
  select(kind: string | null, key?: string, byKey?: boolean): void;
  command(body: object, place: string, label: string): unknown;
  view?(name: "nodes" | "apps"): void;
}

interface Props {
  lab: Lab;
  now: number;
  /** Null on the projector, where nothing can be selected. */
  actions: PictureActions | null;
  view: "nodes" | "apps";
  /** False hides the problems, where they would give away a task's answer. */
  explains?: boolean;
  /** A problem to scroll to. The picture scrolls once for each new object. */
  sought?: { app?: string; object: { kind: string; key: string } } | null;
}

export function ClusterPicture({ lab, now, actions, view, explains = true, sought = null }: Props): VNode {
  const { store } = lab;
  const svg = useRef<SVGSVGElement>(null);
  const parts = useRef<{ switcher: Switcher; motion: Motion; tiles?: Tiles; revealed?: object }>(null);
  const isBare = store.settings.kind === "servers";
  useLayoutEffect(() => {
    const element = svg.current!;
    element.children[0].innerHTML = DEFINITIONS;
    parts.current = { switcher: new Switcher(element.parentElement!, () => store.changed()), motion: new Motion(element.children[2] as SVGGElement) };
    startDiagramKeys(element);
    if (actions) startCableDrag(element, store, actions);
  }, []);
  useLayoutEffect(() => {
    if (!store.loaded) return;
    const [element, kept] = [svg.current!, parts.current!];
    const scene = element.children[1] as SVGGElement;
    const arrivals = store.arrivals.splice(0);
    document.body.classList.toggle("many", isMany(store));
    store.opened.follow();
    lab.subscription.set(isBare ? [] : view === "apps" ? ["problems", "apps"] : actions ? ["problems"] : []);
    const drawNodes = () => {
      if (isMany(store)) return (kept.tiles ??= new Tiles(element.parentElement!, store, actions, Boolean(actions))).draw(scene, now);
      if (isBare) return drawServers(scene, store, now, { width: 1080, height: 700, shows: ["users", "disk"], names: ["all"], light: [], actions, selection: store.selection });
      const table = (name: string) => (name === "problem" && !explains ? {} : store.table(name));
      const places = draw(scene, Object.create(store, { table: { value: table } }), now, actions, false, store.mayEver && Boolean(actions));
      for (const arrival of arrivals) kept.motion.arrive(arrival, store, places);
      if (!store.isPast) kept.motion.beat(performance.now(), store, places);
      return places;
    };
    Object.assign(kept.switcher, { wanted: view }).draw(store, () => {
      const places = drawNodes();
      if (places) element.setAttribute("viewBox", `0 0 ${places.width} ${places.height}`);
    }, () => appsView(store, now, { actions, search: store.search, explains } as Parameters<typeof appsView>[2]));
    if (sought && sought !== kept.revealed && kept.switcher.reveal({ app: "", ...sought })) kept.revealed = sought;
  });
  return (
    <div class={styles.picture}>
      {actions && store.loaded && !isBare && view === "nodes" && workloadStrip(store, actions)}
      <div class={styles.place}>
        <svg id="diagram" ref={svg} role="group" aria-label={t("Cluster diagram")} onClick={() => actions?.select(null)}>
          <defs />
          <g id="scene" />
          <g id="motion" aria-hidden="true" />
        </svg>
      </div>
    </div>
  );
}
