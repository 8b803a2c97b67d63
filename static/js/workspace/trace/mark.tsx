// The stage's shape for whatever a step is about.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import type { Store } from "../../core/store.ts";
import { splitKey } from "../../state/commands.js";
import { Cube, Customer, Icon, type STROKES } from "../../views/stage/icons.tsx";
import styles from "./sequence.module.css";
import type { Step } from "./steps.ts";

const ICONS: Record<string, keyof typeof STROKES> = {
  Node: "power",
  Machine: "power",
  Service: "signpost",
  EndpointSlice: "signpost",
  Ingress: "door",
  PersistentVolume: "disk",
  PersistentVolumeClaim: "disk",
};
const MOODS: Record<string, "angry" | "happy"> = { "users-fail": "angry", "users-recover": "happy" };

/** Pods, ReplicaSets and EndpointSlices are named after their app. The longest such name is the closest match. */
function colorOf(store: Store, key: string): string | undefined {
  const [namespace, name] = splitKey(key);
  const ns = namespace || "default";
  const [app] = Object.values(store.table("workload"))
    .filter((each) => each.ns === ns && `${name}-`.startsWith(`${each.name}-`))
    .sort((a, b) => b.name.length - a.name.length);
  return app && appColor(store, { ns, app: app.name, system: app.system });
}

function shapeOf({ type, kind = "", reason }: Step): VNode {
  const mood = reason && MOODS[reason.key];
  if (type === "stop") return <Icon name="cross" />;
  if (type === "wait") return <b data-shape="timer" />;
  if (mood) return <Customer mood={mood} />;
  if (kind === "Pod") return <Cube />;
  return kind in ICONS ? <Icon name={ICONS[kind]} /> : <b data-shape="slot" />;
}

export function Mark({ step, store }: { step: Step; store: Store }): VNode {
  return (
    <span class={styles.mark} style={{ "--app": step.name && colorOf(store, step.name) }} aria-hidden="true">
      {shapeOf(step)}
    </span>
  );
}
