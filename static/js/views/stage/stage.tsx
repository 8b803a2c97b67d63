// The stage: one picture of a cluster. Traffic comes from the left, and control from the right.
//
// model/ decides what to show, CSS where it goes, and motion/ what moves.

import type { ComponentChildren, VNode } from "preact";
import { useRef } from "preact/hooks";
import { prefersPlainPicture } from "../../core/plain-picture.ts";
import { laptop } from "../../core/screen.ts";
import { arrange, hasPlane, hasWorkers, type Size } from "./arrangement.ts";
import { dragCable } from "./cable-drag.ts";
import { CaptionView } from "./caption.tsx";
import { useMeasurements } from "./measure.ts";
import { buildScene } from "./model/build.ts";
import type { Scene } from "./model/scene.ts";
import { useFlights } from "./motion/flights.ts";
import { Overlay } from "./overlay.tsx";
import { PlaneView } from "./plane.tsx";
import styles from "./stage.module.css";
import { useOneTabStop } from "./tab-stop.ts";
import { TrafficView } from "./traffic.tsx";
import type { View } from "./view.ts";
import { Workers } from "./workers.tsx";

export interface StageProps extends View {
  /** In pixels. The stage fills it, and is taller if it has to be. */
  size: Size;
  /** Whether time is passing on screen. */
  isRunning: boolean;
  /** Whether it's a picture in some text, which no panel ever shrinks. */
  isStill?: boolean;
  /** Keeps its pods at the smallest size that they have needed, so that runs can be compared. */
  holdsSize?: boolean;
  id?: string;
  /** Replaces the lab's own scene. */
  scene?: Scene;
  /** Drawn above the workers. */
  children?: ComponentChildren;
}

/** These change often, but move nothing. */
const IMMATERIAL = new Set([
  "label",
  "names",
  "target",
  "flows",
  "piles",
  "params",
  "rps",
  "rates",
  "log",
  "timer",
  "ballots",
  "row",
]);

/** Describe whatever takes up room. A different number is about as wide. */
const contentsOf = (scene: Scene): string =>
  JSON.stringify(scene, (key, value) => (IMMATERIAL.has(key) ? undefined : value)).replace(/\d/g, "0");

export function Stage(view: StageProps): VNode {
  const { store, size, controls, isProjected } = view;
  const root = useRef<HTMLDivElement>(null);
  const scene = view.scene ?? buildScene(view);
  const { traffic, plane, caption } = scene;
  const display = isProjected ? "projector" : laptop.matches && !view.isStill ? "laptop" : "other";
  const arrangement = arrange(scene, size, display, prefersPlainPicture.value || Boolean(store.hasDetails));
  const { shape } = arrangement;
  const showsHeartbeats =
    view.setup.isLesson &&
    shape !== "narrow" &&
    arrangement.columns === 1 &&
    (traffic?.services.length ?? 0) <= 1 &&
    scene.rows.some(({ heartbeat }) => heartbeat);

  const measurements = useMeasurements(
    root,
    arrangement,
    `${size.width} ${size.height} ${store.selection?.key} ${view.light} ${Boolean(controls)} ${Boolean(view.select)} ${contentsOf(scene)} ${scene.rows.flatMap(({ blocks }) => blocks.map(({ key }) => key))}`,
    view.holdsSize ? `${size.width} ${size.height}` : undefined,
  );
  useFlights(root, store);
  const onFocusIn = useOneTabStop(root);

  return (
    <div
      ref={root}
      id={view.id}
      class={styles.stage}
      style={{ "--height": hasWorkers(scene) || plane ? `${size.height}px` : undefined }}
      onFocusIn={onFocusIn}
      data-stage
      data-shape={shape}
      data-shop={arrangement.isShop || undefined}
      data-squeezed={arrangement.isSqueezed || undefined}
      data-grid={arrangement.columns > 1 || scene.isFleet || undefined}
      data-projected={isProjected || undefined}
      data-alone={!hasWorkers(scene) || undefined}
      data-in-lesson={view.setup.isLesson}
      onPointerDown={(event) => controls && !view.hidesFaults && dragCable(event, root.current!, store, controls)}
    >
      {caption !== undefined && <CaptionView caption={caption} actionsFor={view.captionActions} />}
      <div class={styles.parts} inert={view.hasSpotlight}>
        {traffic && (
          <div class={styles.traffic}>
            <TrafficView
              view={view}
              traffic={traffic}
              isPlain={arrangement.hasRoads ? !arrangement.isShop || Boolean(measurements?.isSmall) : undefined}
              form={shape === "narrow" || !hasWorkers(scene) ? "strip" : shape === "wide" ? "row" : "column"}
            />
          </div>
        )}
        {hasWorkers(scene) && (
          <div class={styles.workers}>
            <Workers view={view} scene={scene} arrangement={arrangement}>
              {view.children}
            </Workers>
          </div>
        )}
        {hasPlane(scene) && (
          <div class={styles.plane} data-heartbeats={showsHeartbeats || undefined}>
            <PlaneView view={view} scene={scene} />
          </div>
        )}
      </div>
      {measurements && (
        <Overlay
          view={view}
          scene={scene}
          arrangement={arrangement}
          measurements={measurements}
          isRunning={view.isRunning}
        />
      )}
    </div>
  );
}
