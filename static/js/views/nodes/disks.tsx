// The block disks that are attached to a node. A disk stays on a dead node until it's detached.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { between, span, t } from "../../words.js";
import styles from "./disks.module.css";
import { objectProps, type Scene } from "./scene.ts";

export function Disks({ scene, node }: { scene: Scene; node: string }): VNode | null {
  const { store, now, shows } = scene;
  const disks = Object.values(store.table("disk")).filter((disk) => disk.node === node);
  if (!disks.length) return null;
  const isStuck = store.table("node")[node]?.ready !== "True";
  return (
    <div class={styles.disks}>
      {disks.map(({ claim, attached, detaches_at: due }) => {
        const name = claim.split("/")[1];
        const timer = due && due > now && shows.includes("timers") ? t("detaches in {span}", { span: span(between(now, due)) }) : t("still attached");
        const note = attached ? isStuck && timer : t("attaching");
        return (
          <Box
            key={claim} {...objectProps(scene, "PersistentVolumeClaim", claim, [`disk/${name}`])} class={styles.disk}
            data-disk={attached ? "attached" : "attaching"} label={[t("Disk for {name}", { name }), note].filter(Boolean).join(", ")}
          >
            <svg viewBox="0 0 16 16" aria-hidden="true"><ellipse cx="8" cy="4" rx="6" ry="2.5" /><path d="M2 4v8a6 2.5 0 0 0 12 0V4" /></svg>
            <small>{name}</small>
            {note && <small data-level="warn">{note}</small>}
          </Box>
        );
      })}
    </div>
  );
}
