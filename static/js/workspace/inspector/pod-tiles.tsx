// Pods in the inspector, as the stage draws them.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { type PodStatus, describePod, nameSuffix } from "../../cluster/status.ts";
import type { PodRow } from "../../core/rows.ts";
import { splitKey } from "../../state/commands.js";
import { Cube, Icon } from "../../views/stage/icons.tsx";
import { useInspector } from "./context.ts";
import { type Level, Omitted } from "./parts.tsx";
import styles from "./pod-tiles.module.css";

const TILES_MAX = 20;

export const POD_LEVELS: Record<PodStatus, Level> = {
  ok: "ok",
  start: "warn",
  unready: "warn",
  pend: "warn",
  orphan: "warn",
  bad: "bad",
  ghost: "bad",
  gone: "",
  done: "",
};

export function PodIcon({ status, color }: { status: PodStatus; color?: string }): VNode {
  return (
    <span class={styles.tile} data-phase={status} style={{ "--app": color }}>
      {status === "ghost" ? <Icon name="cross" /> : <Cube />}
    </span>
  );
}

/** `count` includes the pods that `keys` leaves out. */
export function PodTiles({ keys, count = keys.length }: { keys: string[]; count?: number }): VNode | null {
  const { store, actions } = useInspector();
  const rows = store.table("pod");
  const shown = keys.slice(0, TILES_MAX);
  const isOneApp = shown.length > 1 && new Set(shown.map((key) => rows[key]?.app)).size === 1;
  if (!shown.length) return null;
  return (
    <div class={styles.pods}>
      {shown.map((key) => {
        // A large lab's frames leave out healthy pods.
        const pod: PodRow | undefined = rows[key];
        const name = splitKey(key)[1];
        const status = pod ? pod.state : "ok";
        return (
          <button
            key={key}
            type="button"
            class={styles.tile}
            data-phase={status}
            style={{ "--app": pod && appColor(store, pod) }}
            title={pod ? describePod(pod, status) : name}
            onClick={(event) => actions.select("Pod", key, event.detail === 0)}
          >
            {status === "ghost" ? <Icon name="cross" /> : <Cube />}
            {(isOneApp && nameSuffix(name)) || pod?.app || name}
          </button>
        );
      })}
      <Omitted count={count - shown.length} />
    </div>
  );
}
