// The canvas of workers. One button lies on top of it, at the current tile, for the keyboard and for screen readers.

import { useSignal } from "@preact/signals";
import type { RefObject, VNode } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { Box } from "../../cluster/box.tsx";
import { describeWorker, groupsOf, groupWord, standings, type WorkerStanding } from "../../cluster/fleet.ts";
import { onInk } from "../../ink.js";
import { many, number, t } from "../../words.js";
import { thingProps } from "../stage/parts.tsx";
import type { View } from "../stage/view.ts";
import { colorsByMark } from "./colors.ts";
import styles from "./fleet.module.css";
import { BAND_EM, layOut, type Layout, neighbor, workerAt } from "./layout.ts";
import { capacityFor, isLost, Painter, type Surface } from "./painter.ts";
import type { FleetState } from "./state.ts";

export interface TilesProps {
  view: View;
  state: FleetState;
}

/** Measure an element. A new theme or font also gives a new result, because the canvas has to be repainted. */
function useSurface(root: RefObject<HTMLElement | null>): Surface | undefined {
  const surface = useSignal<Surface>();
  useLayoutEffect(() => {
    const element = root.current!;
    function measure(): void {
      const { offsetWidth: width, offsetHeight: height } = element;
      if (width)
        surface.value = {
          width,
          height,
          em: parseFloat(getComputedStyle(element).fontSize),
          ratio: Math.min(2, devicePixelRatio),
        };
    }
    const observer = new ResizeObserver(measure);
    const stopListening = onInk(measure);
    observer.observe(element);
    document.fonts.ready.then(measure);
    return () => {
      observer.disconnect();
      stopListening();
    };
  }, []);
  return surface.value;
}

export function Tiles({ view, state }: TilesProps): VNode {
  const { store, select } = view;
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const surface = useSurface(root);
  const [workers, groups, tiles, colors] = [
    standings(store),
    groupsOf(store, state.grouping),
    store.table("tile"),
    colorsByMark(store),
  ];
  // Each change to a machine makes new groups, which mostly have the same members.
  const members = useMemo(() => JSON.stringify(groups), [groups]);
  const layout = useMemo(() => surface && layOut(groups, surface, surface.em), [members, surface]);
  const [capacity, down] = useMemo(
    () => [capacityFor(workers), new Set(workers.filter(isLost).map(({ name }) => name))] as const,
    [workers],
  );
  const painter = useMemo(
    () => layout && new Painter(canvas.current!, surface!, layout, capacity, colors),
    [layout, capacity, JSON.stringify(colors)],
  );
  useLayoutEffect(() => painter?.paint(workers, tiles), [painter, workers]);

  function workerUnder({ clientX, clientY }: MouseEvent): string | undefined {
    const { left, top, width } = root.current!.getBoundingClientRect();
    // A class's console shows a scaled picture.
    const scale = width / root.current!.offsetWidth;
    return layout && workerAt(layout, (clientX - left) / scale, (clientY - top) / scale);
  }

  function open(event: MouseEvent): void {
    const name = workerUnder(event);
    if (!name || !select) return;
    event.stopPropagation();
    state.current = name;
    state.pointAt();
    select("Node", name);
  }

  return (
    <div
      ref={root}
      class={styles.tiles}
      style={{ "--bands": groups.length, "--heading": `${BAND_EM.heading}em` }}
      role="group"
      aria-label={select ? t("Workers. Use the arrow keys to move between them.") : t("Workers")}
      data-fleet
      onPointerMove={(event) => state.pointAt(workerUnder(event))}
      onPointerLeave={() => state.pointAt()}
      onClick={open}
    >
      {layout?.bands.map((band) => (
        <Band key={band.name} view={view} state={state} band={band} down={down} />
      ))}
      <canvas ref={canvas} aria-hidden="true" />
      {layout && <Cursor view={view} state={state} layout={layout} workers={workers} />}
    </div>
  );
}

/** A finger can't hit a tile of a few pixels, so the heading leads to the first worker that's down. */
function Band({
  view,
  state: { grouping },
  band: { name, workers, top, height },
  down,
}: TilesProps & { band: Layout["bands"][number]; down: Set<string> }): VNode {
  const { select } = view;
  const silent = useMemo(() => workers.filter((each) => down.has(each)), [workers, down]);
  const key = `${grouping}/${name}`;
  return (
    <div
      class={styles.band}
      style={{ top: `${top}px`, height: `${height}px` }}
      data-off={silent.length === workers.length || undefined}
    >
      <h2>
        <Box {...thingProps(view, { key, target: view.controls && name ? { kind: "Group", key } : undefined })}>
          <b>{groupWord(grouping, name)}</b>
        </Box>{" "}
        {silent.length ? (
          <Box data-level="bad" onSelect={select && ((byKey) => select("Node", silent[0], byKey))}>
            {t("{n} of {all} workers silent", { n: number(silent.length), all: number(workers.length) })}
          </Box>
        ) : (
          <span>{many("{n} worker", "{n} workers", workers.length)}</span>
        )}
      </h2>
    </div>
  );
}

function Cursor({
  view: { select, pointedAt = "" },
  state,
  layout,
  workers,
}: TilesProps & { layout: Layout; workers: WorkerStanding[] }): VNode {
  const place = useRef<HTMLDivElement>(null);
  const name = [pointedAt, state.current].find((each) => layout.tiles.has(each)) ?? layout.rows[0].workers[0];
  const { x, y, width, height } = layout.tiles.get(name)!;
  const description = describeWorker(workers.find((each) => each.name === name)!);

  useLayoutEffect(() => {
    if (state.wantsFocus) place.current!.querySelector("button")?.focus({ preventScroll: true });
    state.wantsFocus = false;
  });

  function move(event: KeyboardEvent): void {
    const next = neighbor(layout, name, event.key);
    // At the edge, the arrow keys go on to the rest of the stage.
    if (!next) return;
    event.preventDefault();
    event.stopPropagation();
    Object.assign(state, { wantsFocus: next !== name, current: next, isPointed: false });
  }

  return (
    <div
      ref={place}
      class={styles.cursor}
      style={{
        left: `${x}px`,
        top: `${y}px`,
        width: `${width}px`,
        height: `${height}px`,
        "--across": x / (layout.columns * layout.cell.width),
      }}
      data-cursor
      data-pointed={state.isPointed || undefined}
    >
      {/* Each worker gets a new button, so that a screen reader announces it. */}
      <Box
        key={name}
        role={select ? undefined : "img"}
        aria-label={description}
        data-kind="Node"
        data-key={name}
        onKeyDown={move}
        onSelect={select && ((byKey) => select("Node", name, byKey))}
      />
      <p aria-hidden="true">{description}</p>
    </div>
  );
}
