// Chooses how to draw a lab's machines: as plain servers, as a large cluster's tiles, or node by node.

import type { VNode } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { isMany } from "../../tiles/size.js";
import { Tiles } from "../../tiles/tiles.js";
import { ControlRow } from "./controls.tsx";
import { NodesView } from "./nodes-view.tsx";
import type { ViewOptions } from "./scene.ts";
import { ServersView } from "./servers-view.tsx";

/** The room for the button that leads from an opened worker back to the tiles. */
const BACK_ROW_PX = 72;

interface Props extends ViewOptions {
  /** The worker that an instructor is pointing at. */
  pointedAt?: string;
}

export function MachinesView(view: Props): VNode {
  if (Object.keys(view.store.table("server")).length) return <ServersView {...view} />;
  return isMany(view.store) ? <LargeCluster {...view} /> : <NodesView {...view} />;
}

function LargeCluster(view: Props): VNode {
  const { store, size, select, controls, pointedAt } = view;
  const tiles = useMemo(() => new Tiles(store, Boolean(controls)), [store]);
  tiles.actions = { select };
  if (pointedAt !== undefined) tiles.pointAt(pointedAt);
  const opened = tiles.openedWorker();
  useLayoutEffect(() => {
    if (!opened) tiles.paint();
  });
  if (opened) {
    return (
      <>
        {tiles.back(opened)}
        <NodesView {...view} only={opened} shows={["resources"]} names={["all"]} size={{ ...size, height: size.height - BACK_ROW_PX }} />
      </>
    );
  }
  return (
    <div class="tiles-picture" inert={!select} onClick={(event) => event.stopPropagation()}>
      {controls && <ControlRow view={view} />}
      {tiles.field()}
    </div>
  );
}
