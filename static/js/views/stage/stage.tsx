// The stage: one picture of a cluster, in which size means something and causes move.
//
// model/ decides what to show, layout/ where it goes, and motion/ what moves. The components here only draw the result.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { t } from "../../words.js";
import { BandView } from "./band.tsx";
import { dragCable } from "./cable-drag.ts";
import { CaptionView, Footer } from "./caption.tsx";
import { CardView } from "./card.tsx";
import { layOut, type Layout, type Size } from "./layout/layout.ts";
import { textWidth } from "./layout/text.ts";
import { routeWires } from "./layout/wires.ts";
import { buildScene, naturalResource } from "./model/build.ts";
import type { Resource, Scene } from "./model/scene.ts";
import { Dots } from "./motion/dots.tsx";
import { useFlights } from "./motion/flights.ts";
import { at, isSelected, TagView } from "./parts.tsx";
import { RowView } from "./row.tsx";
import styles from "./stage.module.css";
import { TrafficView, WiresView } from "./traffic.tsx";
import type { View } from "./view.ts";

export interface StageProps extends View {
  /** In pixels. The stage fills it, and is taller if it has to be. */
  size: Size;
  /** Whether time is passing on screen. */
  isRunning: boolean;
  id?: string;
}

export function Stage(view: StageProps): VNode {
  const { store, size, controls } = view;
  const map = useRef<HTMLDivElement>(null);
  // The viewer's choice lasts until another resource starts to keep a pod waiting.
  const natural = naturalResource(view);
  const [choice, setChoice] = useState<{ resource: Resource; insteadOf: Resource }>();
  const scene = buildScene(view, choice?.insteadOf === natural ? choice.resource : natural);
  const layout = layOut(scene, size, (card) => isSelected(view, card));
  const wires = routeWires(scene, layout);
  useFlights(map, layout, store, scene.now, (key) => (store.table("pod")[key] ?? store.table("container")[key])?.created ?? -Infinity);

  // Things glide when the scene changes, but keep up when the window does.
  const previous = useRef(size.width);
  const isResizing = previous.current !== size.width;
  previous.current = size.width;

  const footer = layout.hasFooter && <Footer view={view} scene={scene} layout={layout} onChoose={(resource) => setChoice({ resource, insteadOf: natural })} />;
  return (
    <div id={view.id} class={styles.stage} style={{ fontSize: `${layout.fontPx}px` }} data-stage data-narrow={layout.isNarrow || undefined} data-resizing={isResizing || undefined}>
      <div ref={map} class={styles.map} style={{ height: `${layout.height.toFixed(2)}em` }} onPointerDown={(event) => controls && dragCable(event, map.current!, store, controls)}>
        <Zones view={view} zones={layout.zones} />
        <WiresView view={view} layout={layout} wires={wires} followed={scene.traffic?.followed} />
        {layout.band && <BandView view={view} band={layout.band} plane={scene.plane} />}
        {scene.traffic && <TrafficView view={view} traffic={scene.traffic} layout={layout} />}
        {scene.crowd && <Crowd view={view} crowd={scene.crowd} place={layout.crowd!} />}
        <div data-anchor="workers" class={styles.anchor} style={{ top: `${layout.rows[0]?.y ?? 0}em` }} />
        {layout.rows.map((each) => <RowView key={each.row.key} view={view} placed={each} isSlim={layout.isSlim} />)}
        <Dots store={store} layout={layout} wires={wires} isRunning={view.isRunning} />
      </div>
      {!layout.isNarrow && footer}
      {layout.captionLines > 0 && <CaptionView view={view} scene={scene} layout={layout} />}
      {layout.isNarrow && footer}
    </div>
  );
}

function Zones({ view, zones }: { view: View; zones: Layout["zones"] }): VNode {
  return (
    <>
      {zones.map((zone) => {
        const title = t("Zone {zone}", { zone: zone.name });
        return (
          <div key={zone.name} class={styles.zone} style={at(zone)} data-zone={zone.name} data-off={zone.isDown || undefined}>
            <small data-term="zone">{[title, zone.name, zone.name.at(-1)!].find((each) => textWidth(each) < zone.h)}</small>
            {zone.tags.map((each) => <TagView key={each.tag.key} view={view} placed={each} parent={zone} />)}
          </div>
        );
      })}
    </>
  );
}

function Crowd({ view, crowd, place }: { view: View; crowd: NonNullable<Scene["crowd"]>; place: NonNullable<Layout["crowd"]> }): VNode {
  return (
    <div class={styles.crowd} style={{ ...at(place), "--columns": place.columns }} data-crowd>
      <CardView view={view} placed={place.label} parent={place} />
      {crowd.squares.map(({ name, level, isNamed, hasGained }) => <i key={name} title={name} data-level={level} data-named={isNamed || undefined} data-gained={hasGained || undefined} />)}
    </div>
  );
}
