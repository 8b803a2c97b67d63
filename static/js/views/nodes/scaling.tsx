// What the node autoscaler is doing with a worker: booting it, waiting to remove it, or draining it.

import type { VNode } from "preact";
import { between, span, t } from "../../words.js";
import styles from "./scaling.module.css";
import type { Scene } from "./scene.ts";

export function Scaling({ scene: { store, now, shows }, node }: { scene: Scene; node: string }): VNode | null {
  const row = store.table("scaling")[node];
  if (!row || row.stage === "kept") return null;
  const left = (due?: number | null) => (due && due > now && shows.includes("timers") ? { span: span(between(now, due)) } : null);
  if (row.stage !== "upcoming") {
    const removal = left(row.removes_at);
    const unneeded = removal ? t("Unneeded, removal in {span}", removal) : t("Unneeded");
    return <small data-scaling={row.stage} data-level="warn">{row.stage === "draining" ? t("The autoscaler is draining this node") : unneeded}</small>;
  }
  const machine = store.table("machine")[node];
  if (!machine?.ready_at) return null;
  const boot = left(machine.ready_at);
  const share = Math.min(1, (now - machine.since) / (machine.ready_at - machine.since));
  return (
    <div class={styles.booting} data-scaling="booting">
      <small>{t("Added by the autoscaler")}</small>
      <i style={{ "--share": `${Math.round(share * 100)}%` }} />
      {boot && <small>{t("Boots in {span}", boot)}</small>}
    </div>
  );
}
