// The pods on a node.

import type { VNode } from "preact";
import { Pod, podProps, StatusIcon } from "../../cluster/pod.tsx";
import type { PodRow } from "../../cluster/rows.ts";
import { nameSuffix, nodeStatus } from "../../cluster/status.ts";
import { arrangePods, type PodSize } from "./layout.ts";
import { objectProps, type PictureStore, type Scene } from "./scene.ts";
import styles from "./worker.module.css";

/** The least width of a pod with its gap, in em. */
const WIDTHS = { tile: 4.1, compact: 4.3, dot: 2.15, detailed: 7 };
/** A tile has room for about this many characters. */
const NAME_LENGTH = 8;

export const podsOn = (store: PictureStore, node: string): PodRow[] =>
  Object.values(store.table("pod")).filter((pod) => pod.node === node && (!pod.system || store.showSystem));

export const hasPodDetails = ({ shows }: Scene): boolean => ["addresses", "versions", "labels", "containers"].some((part) => shows.includes(part));

const podsPerRow = (scene: Scene, size: PodSize): number =>
  Math.max(1, Math.floor((scene.layout.workerWidth - 1) / WIDTHS[hasPodDetails(scene) ? "detailed" : size]));

export const isCrowded = (scene: Scene, pods: number): boolean => pods > 2 * podsPerRow(scene, "compact");

/** Only the pods on crowded nodes lose their names. */
const podSizeOn = (scene: Scene, node: string): PodSize =>
  (scene.podSize === "dot" && !isCrowded(scene, podsOn(scene.store, node).length) ? "compact" : scene.podSize);

/** Return the gap between rows of pods in em. Wires run through it. */
export const podRowGap = (scene: Scene, node: string): number => (scene.layout.isDense || podSizeOn(scene, node) === "dot" ? 0.55 : 1.1);

export function PodGrid({ scene, node }: { scene: Scene; node: string }): VNode {
  const size = podSizeOn(scene, node);
  const perRow = podsPerRow(scene, size);
  const slots = arrangePods(podsOn(scene.store, node), perRow);
  const length = Math.max(1, Math.ceil(slots.length / perRow)) * perRow;
  let room = scene.shows.includes("usage") ? roomForPods(scene.store, node) : 0;
  return (
    <div class={styles.pods} style={{ "--per-row": perRow, rowGap: `${podRowGap(scene, node)}em` }} data-size={size} data-anchor={`pods ${node}`}>
      {Array.from({ length }, (_, i) => {
        const pod = slots[i];
        return pod ? <ScenePod key={`${pod.ns}/${pod.name}`} scene={scene} pod={pod} size={size} /> : <i key={i} class={room-- > 0 ? styles.vacant : undefined} />;
      })}
    </div>
  );
}

/** Return how many more pods would fit, judging by the next one in the queue or else by the average. */
function roomForPods(store: PictureStore, name: string): number {
  const node = store.table("node")[name];
  if (node?.ready !== "True" || nodeStatus(store, name).look !== "ok") return 0;
  const pods = Object.values(store.table("pod")).filter((pod) => !pod.system && pod.deleting === null);
  const cpu = pods.find((pod) => !pod.node)?.cpu ?? pods.reduce((sum, pod) => sum + pod.cpu, 0) / pods.length;
  return cpu ? Math.floor((node.allocatable_cpu - node.requested_cpu) / cpu) : Infinity;
}

export function ScenePod({ scene, pod, size }: { scene: Scene; pod: PodRow; size: PodSize }): VNode {
  const props = podProps(scene.store, pod);
  const hasContainers = size === "tile" && scene.shows.includes("containers") && pod.containers.length > 1;
  return (
    <Pod
      {...props}
      {...objectProps(scene, "Pod", props["data-key"])}
      name={hasPodDetails(scene) ? props.name : shortName(props.name)}
      title={props.label}
      size={size}
      detail={detailOf(scene, pod)}
      load={scene.shows.includes("usage") && pod.cpu ? pod.used_cpu / pod.cpu : 0}
    >
      {hasContainers && pod.containers.map(({ name, ready }) => (
        <small key={name} class={styles.container}><StatusIcon status={ready ? "ok" : "bad"} /> {name}</small>
      ))}
    </Pod>
  );
}

/** Whole words are easier to read than a cut-off name: "nginx" for nginx-deployment. */
function shortName(name: string): string {
  const end = name.lastIndexOf("-", NAME_LENGTH);
  return name.length > NAME_LENGTH && end > 2 ? name.slice(0, end) : name;
}

export const imageTag = (image: string): string => image.split("/").at(-1)!.split(":")[1] ?? "latest";

function detailOf({ shows, names = [] }: Scene, pod: PodRow): string {
  if (shows.includes("addresses") && pod.ip) return pod.ip;
  if (shows.includes("versions")) return imageTag(pod.image);
  if (shows.includes("labels")) return Object.entries(pod.labels)[0]?.join("=") ?? "";
  return [pod.node, pod.app, "all"].some((name) => names.includes(name)) ? nameSuffix(pod.name) : "";
}
