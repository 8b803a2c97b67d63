// Chooses how to draw a lab's machines: on the stage, or as a large cluster's tiles.

import type { VNode } from "preact";
import { isMany } from "../cluster/size.ts";
import { LargeCluster } from "./fleet/large-cluster.tsx";
import { Stage, type StageProps } from "./stage/stage.tsx";
import { has } from "./stage/view.ts";

export type MachinesProps = StageProps;

export function MachinesView(view: MachinesProps): VNode {
  const hasTiles = isMany(view.store) && has(view, "workers") && !view.setup.cards;
  return hasTiles ? <LargeCluster {...view} /> : <Stage {...view} />;
}
