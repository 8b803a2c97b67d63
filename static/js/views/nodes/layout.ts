// Chooses the Nodes view's arrangement for the size of its box. CSS does the rest. Lengths are in em unless noted.

export type PodSize = "tile" | "compact" | "dot";

export interface Layout {
  fontPx: number;
  heightPx: number;
  /** The traffic is above the workers instead of beside them. */
  isStacked: boolean;
  /** There's no room for etcd's logs, the legend or an empty queue. */
  isDense: boolean;
  columns: number;
  workerWidth: number;
}

/** The smallest text is 0.85em, so a projector's is 18px. */
const FONT_PX = { desk: { min: 13, max: 20 }, projector: { min: 21.5, max: 32 }, phone: 12 };
/** The default lab fits in this. */
const FULL = { width: 57, height: 37 };
const SIDE_BY_SIDE_MIN = { width: 48, height: 29 };
const PHONE_WIDTH = 38;
const TRAFFIC_WIDTH = 17.6;
const WORKER_WIDTH_MIN = 12;
const GAP = 1.2;
/** A phone's keyboard leaves only a strip, which scrolls over the usual picture. */
const STRIP_PX = 200;
const PHONE_HEIGHT_PX = 330;

export function fontSize({ width, height }: { width: number; height: number }, isProjected = false): number {
  const { min, max } = isProjected ? FONT_PX.projector : FONT_PX.desk;
  if (!isProjected && width < PHONE_WIDTH * min) return FONT_PX.phone;
  return Math.max(min, Math.floor(Math.min(max, width / FULL.width, height / FULL.height)));
}

export function chooseLayout(size: { width: number; height: number }, workers: number, hasTraffic: boolean, isProjected = false): Layout {
  const fontPx = fontSize(size, isProjected);
  const heightPx = size.height < STRIP_PX ? PHONE_HEIGHT_PX : size.height;
  const [width, height] = [size.width / fontPx, heightPx / fontPx];
  const isShort = height < SIDE_BY_SIDE_MIN.height;
  const isStacked = isShort || width < SIDE_BY_SIDE_MIN.width;
  const room = width - (hasTraffic && !isStacked ? TRAFFIC_WIDTH : 0);
  const fitting = Math.max(2, Math.floor(room / (WORKER_WIDTH_MIN + GAP)));
  const isOneRow = workers <= 2 || (isShort && workers <= fitting);
  const columns = Math.max(1, isOneRow ? workers : Math.min(fitting, Math.ceil(workers / 2)));
  const isDense = isShort || width < PHONE_WIDTH || (isStacked && height < FULL.height);
  return { fontPx, heightPx, isStacked, isDense, columns, workerWidth: room / columns - GAP };
}

/** Return the pods of a node by grid position. A pod keeps its slot when others leave, unless the gaps would waste rows. */
export function arrangePods<Pod extends { slot: number; system: boolean }>(pods: Pod[], perRow: number): (Pod | undefined)[] {
  const sorted = [...pods].sort((a, b) => a.slot - b.slot);
  const slots: Pod[] = [];
  for (const pod of sorted) if (!pod.system) slots[pod.slot] = pod;
  const spread = [...slots, ...sorted.filter((pod) => pod.system)];
  const rows = Math.max(2, Math.ceil(pods.length / perRow));
  return spread.length <= rows * perRow && spread.filter(Boolean).length === pods.length ? spread : sorted;
}
