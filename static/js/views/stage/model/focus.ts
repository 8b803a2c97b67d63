// While requests fail, the apps that have nothing to do with it lose some color, so that the eye has one place to land.

import type { Block, Flow, Row, Scene } from "./scene.ts";

/** Return the colors of the apps whose requests fail at a known place. An app has the same color everywhere. */
export const failingColors = (flows: Flow[]): Set<string | undefined> =>
  new Set(flows.filter(({ outcome, at }) => outcome === "failed" && at !== "unknown").map(({ color }) => color));

const isCalm = ({ status, stall }: Block): boolean =>
  status === "ok" && !stall?.shutter && (!stall || stall.load === "idle" || stall.load === "serving");

export function withFocus(scene: Scene): Scene {
  const failing = failingColors(scene.traffic?.flows ?? []);
  if (!failing.size) return scene;
  const mark = (block: Block): Block => {
    if (!isCalm(block)) return block;
    if (!failing.has(block.color)) return { ...block, marks: [...block.marks, "aside"] };
    // Its app's requests fail, and none of them come to it.
    return block.stall?.load === "idle" ? { ...block, marks: [...block.marks, "unused"] } : block;
  };
  return { ...scene, rows: scene.rows.map((row): Row => ({ ...row, blocks: row.blocks.map(mark) })) };
}
