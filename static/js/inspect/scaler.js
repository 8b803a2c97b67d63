// The − and + buttons that scale a workload.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
import { short, t } from "../words.js";
import { outcome, whyNot } from "../panels/act.js";
import { namespaceFlag } from "../state/commands.js";
import { isMany } from "../tiles/size.js";

export const SCALABLE_KINDS = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];

/** The frame with the new count can arrive this long after kubectl has exited. */
const FRAME_LAG_MS = 1_000;

/**
 * Draw the buttons, and below them what came of the last click.
 * @param {{kind: string, ns: string, name: string, wanted: number, ready: number}} row
 * @param {{hasCount?: boolean, where?: string}} options `where` tells apart two scalers of the same workload
 */
export function scaler(store, actions, row, { hasCount = true, where = "" } = {}) {
  const place = `scale ${where} ${row.ns}/${row.kind}/${row.name}`;
  const target = requestedReplicas(store, row);
  if (store.isTerminalOnly) return hasCount && count(store, row, target);
  const button = (step, sign, label) => h("button", {
    class: `act ${(target - row.wanted) * step > 0 ? "waiting" : ""}`,
    disabled: !store.mayCommand,
    "aria-disabled": target + step < 0 ? "true" : undefined,
    "aria-label": label,
    title: whyNot(store),
    "data-do": "scale",
    "data-term": "replicas",
    "data-command": scaleCommand(row, Math.max(0, target + step)),
    onclick: (event) => {
      event.stopPropagation();
      // Another click may have come since this button was drawn.
      const replicas = requestedReplicas(store, row) + step;
      if (replicas >= 0) actions.command({ do: "scale", kind: row.kind, key: `${row.ns}/${row.name}`, replicas }, place, label);
    },
  }, sign);
  return h("div", { class: `scaler ${isMany(store) ? "wide" : ""}` },
    button(-1, "−", t("Scale {name} down", { name: row.name })),
    hasCount && count(store, row, target),
    button(1, "+", t("Scale {name} up", { name: row.name })),
    outcome(store, place) ?? autoscalerWarning(store, row, place));
}

export const scaleCommand = ({ kind, ns, name }, replicas) =>
  `kubectl scale ${kind.toLowerCase()}/${name}${namespaceFlag(ns)} --replicas=${replicas}`;

/** Return the count of the latest scale command that the frames don't show yet, or else the current count. */
function requestedReplicas(store, { kind, ns, name, wanted }) {
  const last = [...store.commands.all.values()].findLast(({ command }) => command.do === "scale" && command.kind === kind && command.key === `${ns}/${name}`);
  if (!last || store.isPast) return wanted;
  const isPending = ["asked", "waiting"].includes(last.state) || (last.state === "applied" && isWithin(last.at, FRAME_LAG_MS));
  return isPending ? last.command.replicas : wanted;
}

function count(store, { ready, wanted }, target) {
  // In a large lab, "4.5K / 4.5K" would hide ten missing pods.
  const format = (n) => short(n, isMany(store) ? 100_000 : 1_000);
  if (target !== wanted) return h("b", { class: "num pending" }, `${format(wanted)} → ${format(target)}`);
  return h("b", { class: `num ${ready < wanted ? "bad" : ""}`, "data-term": "replicas" }, `${format(ready)} / ${format(wanted)}`);
}

function autoscalerWarning(store, { kind, ns, name }, place) {
  const asked = store.askedAt(place);
  const found = asked && Object.values(store.table("autoscaler")).find((each) => each.workload === `${ns}/${kind}/${name}`);
  return found && h("div", { class: "outcome", onclick: () => store.commands.dismiss(place) },
    h("p", { class: "refusal warning", role: "status" }, asked.command.replicas === 0
      ? t("The {name} autoscaler stops at 0 replicas, until you scale up again.", { name: found.name })
      : t("The {name} autoscaler controls this count, so it will change it back to match the load.", { name: found.name })));
}
