// The − and + buttons that scale a workload.

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { announce } from "../core/announce.ts";
import { isWithin } from "../core/clock.ts";
import type { SentCommand } from "../core/commands.ts";
import type { WorkloadRow } from "../core/rows.ts";
import type { Store } from "../core/store.ts";
import { namespaceFlag } from "../state/commands.js";
import { listed, short, t } from "../words.js";
import { type Commander, whyNot } from "./action.ts";
import { Outcome } from "./outcome.tsx";
import styles from "./scaler.module.css";
import { isMany } from "./size.ts";

export const SCALABLE_KINDS = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];
/** The frame with the new count can arrive this long after kubectl has exited. */
const FRAME_LAG_MS = 1_000;

type Workload = Pick<WorkloadRow, "kind" | "ns" | "name" | "wanted" | "ready">;
type Scale = { do: string; kind: string; key: string; replicas: number };

interface Props {
  store: Store;
  actions: Commander;
  row: Workload;
  hasCount?: boolean;
  /** Tells apart two scalers of the same workload. */
  where?: string;
}

export function Scaler({ store, actions, row, hasCount = true, where = "" }: Props): VNode | null {
  const place = `scale ${where} ${row.ns}/${row.kind}/${row.name}`;
  const target = requestedReplicas(store, row);
  const count = hasCount ? <Count store={store} row={row} target={target} /> : null;
  // While the lab runs, the caption reports the way there.
  const isSettled = target === row.wanted && (row.ready === target || !store.isPlaying);
  const news = isSettled && store.askedAt(place)?.state === "applied" ? describeScaled(store, row) : "";
  useEffect(() => void (news && announce(news, place)), [news]);
  if (store.isTerminalOnly) return count;

  const button = (step: number, sign: string, label: string) => (
    <button
      disabled={!store.mayCommand}
      aria-busy={(target - row.wanted) * step > 0}
      aria-disabled={target + step < 0 || undefined}
      aria-label={label}
      title={whyNot(store)}
      data-do="scale"
      data-term="replicas"
      data-command={scaleCommand(row, Math.max(0, target + step))}
      onClick={(event) => {
        event.stopPropagation();
        // Another click may have come since this button was drawn.
        const body: Scale = {
          do: "scale",
          kind: row.kind,
          key: `${row.ns}/${row.name}`,
          replicas: requestedReplicas(store, row) + step,
        };
        if (body.replicas >= 0) actions.command(body, place, label);
      }}
    >
      {sign}
    </button>
  );
  return (
    <div class={styles.scaler} data-scaler>
      {button(-1, "−", t("Scale {name} down", { name: row.name }))}
      {count}
      {button(1, "+", t("Scale {name} up", { name: row.name }))}
      <Outcome store={store} place={place} warning={autoscalerWarning(store, row, target)} />
    </div>
  );
}

export const scaleCommand = ({ kind, ns, name }: Pick<Workload, "kind" | "ns" | "name">, replicas: number): string =>
  `kubectl scale ${kind.toLowerCase()}/${name}${namespaceFlag(ns)} --replicas=${replicas}`;

const isScale = (sent: SentCommand): sent is SentCommand & { command: Scale } => sent.command.do === "scale";

/** Return the count of the latest scale command that the frames don't show yet, or else the current count. */
function requestedReplicas(store: Store, { kind, ns, name, wanted }: Workload): number {
  const last = [...store.commands.all.values()]
    .filter(isScale)
    .findLast(({ command }) => command.kind === kind && command.key === `${ns}/${name}`);
  if (!last || store.isPast) return wanted;
  const isPending =
    ["asked", "waiting"].includes(last.state) || (last.state === "applied" && isWithin(last.at, FRAME_LAG_MS));
  return isPending ? last.command.replicas : wanted;
}

function Count({ store, row: { ready, wanted }, target }: { store: Store; row: Workload; target: number }): VNode {
  // In a large lab, "4.5K / 4.5K" would hide ten missing pods.
  const format = (n: number) => short(n, isMany(store) ? 100_000 : 1_000);
  return (
    <b class={target !== wanted || ready < wanted ? styles.changing : undefined} data-term="replicas">
      {target === wanted ? `${format(ready)} / ${format(wanted)}` : `${format(wanted)} → ${format(target)}`}
    </b>
  );
}

export function describeScaled(store: Store, { kind, ns, name, ready, wanted }: Workload): string {
  const pods = Object.values(store.table("pod")).filter(
    (pod) => pod.workload === `${ns}/${kind}/${name}` && pod.node && pod.state !== "ghost" && pod.deleting === null,
  );
  const nodes = [...new Set(pods.map(({ node }) => node))].sort();
  const count = t("Ready {name} pods: {ready} of {wanted}.", { name, ready, wanted });
  return nodes.length && !isMany(store) ? `${count} ${t("The pods are on {nodes}.", { nodes: listed(nodes) })}` : count;
}

function autoscalerWarning(store: Store, { kind, ns, name }: Workload, replicas: number): string | undefined {
  const autoscaler = Object.values(store.table("autoscaler")).find((each) => each.workload === `${ns}/${kind}/${name}`);
  if (!autoscaler) return undefined;
  return replicas === 0
    ? t("The {name} autoscaler stops at 0 replicas, until you scale up again.", { name: autoscaler.name })
    : t("The {name} autoscaler controls this count, so it will change it back to match the load.", {
        name: autoscaler.name,
      });
}
