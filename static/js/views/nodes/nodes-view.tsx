// The Nodes view: the control plane, the workers with their pods, and the traffic that reaches them.
//
// CSS lays out the cards. After each render they're measured, and the wires are drawn over them.

import { render, type VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { namesOf, queuedPods, SPARE } from "../../cluster/inventory.ts";
import { demandOf } from "../../state/demand.js";
import { dragCable } from "./cable-drag.ts";
import { Cables } from "./cables.tsx";
import { ControlPlane } from "./control-plane.tsx";
import { Footer } from "./footer.tsx";
import { chooseLayout, type PodSize } from "./layout.ts";
import { type Boxes, measure } from "./measure.ts";
import { Motion } from "./motion.ts";
import styles from "./nodes-view.module.css";
import { hasPodDetails, isCrowded, podsOn } from "./pods.tsx";
import type { Scene, ViewOptions } from "./scene.ts";
import { Unchanged, useRevision } from "./unchanged.ts";
import { Traffic } from "./traffic.tsx";
import { Wires } from "./wires.tsx";
import { Worker } from "./worker.tsx";

export function NodesView(options: ViewOptions): VNode {
  const { store, size, shows, spare, only, controls } = options;
  const root = useRef<HTMLDivElement>(null);
  const overlay = useRef<HTMLDivElement>(null);
  const moving = useRef<HTMLDivElement>(null);
  const [motion] = useState(() => new Motion());
  const workers = only ? [only] : [...namesOf(store).workers, ...(spare === "worker" ? [SPARE] : [])];
  const hasTraffic = ["users", "ingress", "services"].some((part) => shows.includes(part));
  const layout = chooseLayout(size, workers.length, hasTraffic, options.isProjected);

  // Pods start as tiles, and shrink before the next paint if the workers don't fit.
  const mostPods = Math.max(0, ...workers.map((name) => podsOn(store, name).length));
  const content = [size.width, size.height, shows, workers.length, mostPods, queuedPods(store).length > 0].join(" ");
  const [shrunk, setShrunk] = useState<{ content: string; podSize: PodSize } | null>(null);
  const podSize = shrunk?.content === content ? shrunk.podSize : "tile";
  const scene: Scene = { ...options, layout, podSize, revision: useRevision(options, podSize), rates: demandOf(store) as Scene["rates"] };

  useLayoutEffect(() => {
    const boxes = measure(root.current!);
    const smaller = root.current!.offsetHeight > layout.heightPx + 1 && smallerPods(scene, boxes, mostPods);
    if (smaller) setShrunk({ content, podSize: smaller });
    const wires = hasTraffic && <Unchanged scene={scene} also={JSON.stringify([...boxes])}><Wires scene={scene} boxes={boxes} /></Unchanged>;
    render(<>{wires}<Cables scene={scene} boxes={boxes} /></>, overlay.current!);
    motion.update(moving.current!, scene, boxes);
  });

  return (
    <div
      id={options.id}
      ref={root}
      class={styles.scene}
      style={{ fontSize: `${layout.fontPx}px`, minHeight: only ? undefined : `${layout.heightPx}px`, "--columns": layout.columns }}
      data-stacked={layout.isStacked || undefined}
      data-dims={Boolean(options.light?.length) || undefined}
      data-dense={layout.isDense || undefined}
      onPointerDown={(event) => controls && dragCable(event, moving.current!, store, controls)}
    >
      <ControlPlane scene={scene} />
      <div class={styles.body}>
        {hasTraffic && <Traffic scene={scene} />}
        <div class={styles.workers} data-anchor="workers" data-pods={podSize}>
          {workers.map((name) => <Worker key={name} scene={scene} name={name} />)}
        </div>
      </div>
      <Footer scene={scene} binding={motion.binding} />
      <div ref={overlay} class={styles.overlay} />
      <div ref={moving} id={options.id && "motion"} class={styles.overlay} aria-hidden="true" />
    </div>
  );
}

/** Return the next smaller size of pod, or null if that wouldn't help or would hide what a lesson is about. */
function smallerPods(scene: Scene, boxes: Boxes, mostPods: number): PodSize | null {
  const isTrafficTaller = (boxes.get("traffic")?.bottom ?? 0) >= boxes.get("workers")!.bottom - 1;
  if (isTrafficTaller || hasPodDetails(scene)) return null;
  if (scene.podSize === "tile") return "compact";
  return scene.podSize === "compact" && isCrowded(scene, mostPods) ? "dot" : null;
}
