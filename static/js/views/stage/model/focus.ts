// What stands out while an app's requests fail.

import type { Block, Flow, Row, Scene } from "./scene.ts";

/** Return the colors of the apps whose requests fail at a known place. An app has the same color everywhere. */
export const failingColors = (flows: Flow[]): Set<string | undefined> =>
  new Set(flows.filter(({ outcome, at }) => outcome === "failed" && at !== "unknown").map(({ color }) => color));

/** Mark the healthy pods that get none of their app's failing requests. */
export function withUnusedPods(scene: Scene): Scene {
  const failing = failingColors(scene.traffic?.flows ?? []);
  const mark = (block: Block): Block =>
    failing.has(block.color) && block.status === "ok" && block.stall?.load === "idle"
      ? { ...block, marks: [...block.marks, "unused"] }
      : block;
  return { ...scene, rows: scene.rows.map((row): Row => ({ ...row, blocks: row.blocks.map(mark) })) };
}
