// What to point at in a picture, and where its label goes. Pure.

import { type Selection, type Store, hasServers } from "../../core/lab.ts";
import type { PodRow } from "../../core/rows.ts";
import { splitKey } from "../../state/commands.js";
import { t } from "../../words.js";

/** These are in em. */
export const RING_GAP = 0.24;
const LABEL_HEIGHT = 2.3;
const LABEL_REACH = 10;

export type Box = Record<"x" | "y" | "width" | "height", number>;

/** Return what can stand for an object in a picture, best first: itself, then its owners or its pods. */
export function standIns(store: Store, target: Selection): Selection[][] {
  const { kind, key } = target;
  const [ns, name] = splitKey(key);
  const podsWhere = (test: (pod: PodRow) => boolean) =>
    Object.entries(store.table("pod"))
      .filter(([, pod]) => test(pod))
      .map(([each]) => ({ kind: "Pod", key: each }));
  const inNamespace = ([ownerKind, ownerName]: string[]) =>
    ownerName ? [{ kind: ownerKind, key: `${ns}/${ownerName}` }] : [];
  const pod = kind === "Pod" && store.table("pod")[key];
  if (pod)
    return [
      [target],
      inNamespace(pod.owner.split("/")),
      inNamespace(pod.workload.split("/").slice(1)),
      [{ kind: "Node", key: pod.node }],
    ];
  if (kind === "Node") return [[target], [{ kind: "Machine", key }], podsWhere((each) => each.node === key)];
  if (kind === "Namespace") return [[target], podsWhere((each) => each.ns === key)];
  if (kind === "Service") return [[target], podsWhere((each) => each.services.includes(key))];
  return [
    [target],
    podsWhere(
      (each) => each.ns === ns && (each.owner === `${kind}/${name}` || each.workload === `${ns}/${kind}/${name}`),
    ),
  ];
}

/** Return what a thing's label says. The cluster as a whole has none. */
export function labelOf(store: Store, { kind, key }: Selection): { label: string; name: string } | null {
  if (kind === "Cluster") return null;
  if (kind === "Cable") return { label: t("Network"), name: key.replace("|", " ↔ ") };
  const machine = hasServers(store) ? t("Server") : store.table("member")[key] ? t("Control plane") : t("Worker node");
  return {
    label: { Container: t("Container"), Machine: machine, Node: machine }[kind] ?? kind,
    name: splitKey(key)[1],
  };
}

/** Place a label above a box, or below it if there's no room. It starts after a node's name that it would cover. */
export function placeLabel(box: Box, { width, em }: { width: number; em: number }, nodeNames: Box[]) {
  const isBelow = box.y < em * LABEL_HEIGHT;
  const [x, y] = [box.x + box.width / 2, isBelow ? box.y + box.height : box.y];
  const covered =
    !isBelow &&
    nodeNames.find(
      (name) =>
        name.y < y - em && name.y + name.height > y - em && name.x < x && x < name.x + name.width + em * LABEL_REACH,
    );
  // Shifting the label by the arrow's share of the width keeps it inside the picture.
  if (!covered) return { isBelow, x, y, along: x / width, room: width, hasArrow: true };
  const start = Math.max(covered.x + covered.width - em * RING_GAP * 2, box.x);
  return { isBelow, x: start, y, along: 0, room: width - start, hasArrow: start + 1.5 * em < box.x + box.width };
}
