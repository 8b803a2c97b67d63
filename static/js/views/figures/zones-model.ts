// Where each zonal disk is, which worker holds it, and which pods are waiting for it.

import type { Rows, Tables } from "../../core/rows.ts";

export interface ZonalDisk {
  claim: string;
  zone: string;
  contents: Rows["volumes"];
  attachment?: Rows["disk"];
  /** The other workers that have a pod that needs it. */
  waiting: string[];
  /** Whether a pod that needs it fits on no worker. */
  hasUnplacedPod: boolean;
}

export function zonalDisks(store: Tables): ZonalDisk[] {
  const volumes = store.table("volumes");
  return Object.entries(volumes).flatMap(([key, { volume }]) => {
    const contents = volumes[`PersistentVolume/${volume}`];
    if (!contents?.zone) return [];
    const claim = key.replace("PersistentVolumeClaim/", "");
    const attachment = Object.values(store.table("disk")).find((disk) => disk.claim === claim);
    const pods = Object.entries(store.table("pod"))
      .filter(([pod, { deleting }]) => deleting === null && volumes[`Pod/${pod}`]?.claims?.includes(claim))
      .map(([, pod]) => pod);
    const waiting = pods.map(({ node }) => node).filter((node) => attachment && node && node !== attachment.node);
    const hasUnplacedPod = pods.some((pod) => !pod.node && pod.unfit);
    return { claim, zone: contents.zone, contents, attachment, waiting: [...new Set(waiting)], hasUnplacedPod };
  });
}
