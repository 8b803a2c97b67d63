// What a pod's close-up shows and claims: its containers, the address and the volumes that they share, and a call's path.

import type { Tables } from "../../core/rows.ts";
import type { InsideRow } from "../../core/subject-rows.ts";
import { t } from "../../words.js";
import type { SentRequest } from "../figures/browser-tab.ts";
import type { KeyedPod } from "../figures/kit/view.ts";
import { byAge } from "../stage/model/pods.ts";

/** More open pods than this don't fit on a phone. With their volumes, one fewer does. */
const PODS_MAX = 3;
/** With more containers than this side by side, their mount paths don't fit either. */
const MOUNTS_MAX = 4;
const LOCAL_HOST = /^(localhost|127\..*|\[?::1\]?)$/;
const HELPER = { name: "logs", image: "shop.local/v2/logs:2.0" };
const HELPER_VOLUME = "log-files";
const PATCHABLE = ["Deployment", "StatefulSet", "DaemonSet"];

export type Container = InsideRow["containers"][number];
export type Volume = InsideRow["volumes"][number];

/** A pod, or the template of a workload that has none. It can stand for several that look alike. */
export interface OpenPod extends InsideRow {
  key: string;
  app: string;
  pod?: KeyedPod;
  count: number;
  /** The nodes that they run on. */
  nodes: string[];
}

const allPods = (store: Tables): KeyedPod[] =>
  Object.entries(store.table("pod"))
    .map(([key, pod]) => ({ ...pod, key }))
    .sort(byAge);

/** `inside` leaves out system pods and those beyond its limit, and a pod's own row says less. */
function outlineOf(store: Tables, pod: KeyedPod): InsideRow {
  const names = store.table("workload")[pod.workload]?.containers ?? [];
  const only = { ...pod, name: names.length === 1 ? names[0] : pod.app };
  const containers = (pod.containers.length ? pod.containers : [only]).map(({ name, started, restarts }, i) => ({
    name,
    restarts,
    started: pod.runs ? started : null,
    ...(i ? { image: "", ports: [] } : { image: pod.image, ports: pod.containers.length ? [] : pod.ports }),
    cpu: pod.containers.length ? 0 : pod.cpu,
  }));
  return { containers, volumes: [] };
}

export const openPod = (store: Tables, pod: KeyedPod): OpenPod => ({
  key: pod.key,
  app: pod.app,
  pod,
  count: 1,
  nodes: pod.node ? [pod.node] : [],
  ...(store.table("inside")[pod.key] ?? outlineOf(store, pod)),
});

function templateOf(store: Tables, app: string): OpenPod[] {
  const row = Object.values(store.table("app")).find((each) => each.is_workload && !each.system && each.name === app);
  const containers = row?.containers.map((spec) => ({ ...spec, image: "", started: null, restarts: 0 }));
  return containers?.length ? [{ key: app, app, count: 1, nodes: [], containers, volumes: [] }] : [];
}

/** Return some apps' pods. If there are too many, those that are stopping go first, unless their app has no others, and then those that look alike share a drawing. */
export function openPodsOf(store: Tables, apps: string[], hasVolumes = false): OpenPod[] {
  const fit = (pods: OpenPod[]) =>
    hasVolumes
      ? pods.length < PODS_MAX && pods.flatMap(({ containers }) => containers).length <= MOUNTS_MAX
      : pods.length <= PODS_MAX;
  const all = apps.flatMap((app) => {
    const pods = allPods(store).filter((pod) => pod.app === app);
    return pods.length ? pods.map((pod) => openPod(store, pod)) : templateOf(store, app);
  });
  if (fit(all)) return all;
  const isStaying = ({ pod }: OpenPod) => !pod?.deleting;
  const staying = all.filter(
    (each) => isStaying(each) || !all.some((other) => other.app === each.app && isStaying(other)),
  );
  if (fit(staying)) return staying;
  const groups = new Map<string, OpenPod>();
  for (const each of staying) {
    const look = JSON.stringify([each.app, each.containers.map(({ image }) => image), each.volumes, each.pod?.ready]);
    const group = groups.get(look) ?? { ...each, count: 0 };
    groups.set(look, { ...group, count: group.count + 1, nodes: [...new Set([...group.nodes, ...each.nodes])] });
  }
  const looks = [...groups.values()];
  // During a rollout, each app's newest pods are the ones that will stay.
  return fit(looks) ? looks : apps.flatMap((app) => looks.findLast((each) => each.app === app) ?? []);
}

/** Return the pod that takes another's place: one that its workload has created since `known`, once the first is stopping or out of date. */
export function successorOf(store: Tables, old: KeyedPod, known: string[]): KeyedPod | undefined {
  const current = store.table("pod")[old.key];
  const template = store.table("workload")[old.workload]?.containers;
  const isCurrent = ({ containers }: Pick<KeyedPod, "containers">) =>
    !template || template.length === (containers.length || 1);
  if (!old.workload || (current && current.deleting === null && isCurrent(current))) return undefined;
  return allPods(store).find(
    (pod) => pod.workload === old.workload && pod.deleting === null && isCurrent(pod) && !known.includes(pod.key),
  );
}

export const isShared = ({ mounts }: Volume): boolean => Object.keys(mounts).length > 1;

/** A container that has never run is only waiting for its turn. */
export const isDown = ({ pod }: OpenPod, { started, restarts }: Container): boolean =>
  started === null && Boolean(pod) && (["bad", "ghost"].includes(pod!.state) || (restarts > 0 && !pod!.deleting));

type Params = Record<string, string | number>;

export interface PodClaim {
  key: keyof typeof SENTENCES;
  params: Params;
}

const SENTENCES = {
  none: () => t("There’s no pod here now."),
  plain: () => t("Containers run inside pods."),
  waiting: () => t("This pod has no node yet, so nothing in it runs."),
  starting: (params: Params) => t("This pod is starting on {node}.", params),
  stopping: () => t("This pod is being deleted, with everything in it."),
  finished: () => t("This pod’s containers have finished."),
  lost: (params: Params) => t("This pod stopped when {node} went down.", params),
  down: (params: Params) => t("The {name} container isn’t running, but its pod remains.", params),
  single: () => t("This pod holds one container, and has one IP address."),
  address: (params: Params) => t("This pod’s {n} containers share one IP address.", params),
  volume: (params: Params) => t("This pod’s {n} containers share an IP address and a volume.", params),
  several: () => t("Each pod has its own IP address and its own containers."),
};

export const sentenceOf = ({ key, params }: PodClaim): string => SENTENCES[key](params);

/** While a question is open, what the containers share could be its answer. */
export function claimOf(pods: OpenPod[], { explains = true, showsVolumes = true } = {}): PodClaim {
  const claim = (key: PodClaim["key"], params = {}): PodClaim => ({ key, params });
  if (!pods.some(({ pod }) => pod)) return claim("none");
  if (!explains) return claim("plain");
  if (pods.length > 1 || pods[0].count > 1)
    return claim(pods.every(({ pod }) => pod?.ip && !isOnHostNetwork(pod)) ? "several" : "plain");
  const [{ containers, volumes }] = pods;
  const { state, node, ip, deleting } = pods[0].pod!;
  const stopped = containers.find((each) => isDown(pods[0], each));
  if (state === "ghost") return claim("lost", { node });
  if (deleting !== null) return claim("stopping");
  if (state === "pend") return claim("waiting");
  if (state === "done") return claim("finished");
  if (stopped) return claim("down", { name: stopped.name });
  if (!ip) return state === "start" ? claim("starting", { node }) : claim("plain");
  const n = containers.length;
  if (n === 1) return claim("single");
  return claim(showsVolumes && volumes.some(({ mounts }) => Object.keys(mounts).length === n) ? "volume" : "address", {
    n,
  });
}

/** Such a pod uses its node's address, which is outside the pods' range. */
const isOnHostNetwork = ({ ip }: KeyedPod): boolean => !ip.startsWith("10.244.");

/** A call leaves a container through its pod's address, and only leaves the pod if it's for another one. */
export interface Call {
  address: string;
  failure: string;
  isLocal: boolean;
  /** Each is a pod's key and a container's name. The learner's computer has no pod. */
  from: [pod: string, container: string];
  to?: [pod: string, container: string | undefined];
}

export function callOf(sent: SentRequest, pods: OpenPod[]): Call {
  const { host, port, code, trouble, sender, container, receiver } = sent;
  const target = pods.find(({ key }) => key === receiver);
  const errors: Record<string, string> = { refused: t("Connection refused"), "no-name": t("Unknown host") };
  return {
    address: `${host}:${port}`,
    failure: code >= 400 ? `HTTP ${code}` : code ? "" : (errors[trouble ?? ""] ?? t("No response")),
    isLocal: Boolean(sender) && (LOCAL_HOST.test(host) || receiver === sender),
    from: [sender, container],
    to: code && target ? [receiver, target.containers.find(({ ports }) => ports.includes(port))?.name] : undefined,
  };
}

/** Return the container that customers reach: the one that listens on a port that the pod's Service targets. */
export function servingContainer(store: Tables, { pod, containers }: OpenPod): Container | undefined {
  const targets = pod?.services.flatMap((key) => store.table("service")[key]?.target_ports ?? []) ?? [];
  const listening = containers.filter(({ ports }) => ports.length);
  return listening.find(({ ports }) => ports.some((port) => targets.includes(port))) ?? listening[0] ?? containers[0];
}

type Choice = { label: string; line: string; yaml: string; isOn: boolean };

/** Return the commands that take a log collector out of a workload's template and put it in. A bare pod's containers can't change. */
export function helperChoices(store: Tables, workload: string): Choice[] {
  const row = store.table("workload")[workload];
  if (!row?.containers?.length || row.system || !PATCHABLE.includes(row.kind)) return [];
  const [app] = row.containers;
  const place = row.containers.indexOf(HELPER.name);
  const hasHelper = place > 0 && row.images[place] === HELPER.image;
  if (place >= 0 && !hasHelper) return [];
  const mount = { name: HELPER_VOLUME, mountPath: "/var/log/app" };
  const patch = (spec: object) =>
    `kubectl patch ${row.kind.toLowerCase()} ${row.name}${row.ns === "default" ? "" : ` -n ${row.ns}`} -p '${JSON.stringify({ spec: { template: { spec } } })}'`;
  const own = row.containers.length - Number(hasHelper);
  const yamlOf = (names: string[]) => `containers: [${names.map((name) => `{name: ${name}}`).join(", ")}]`;
  const gone = { $patch: "delete" };
  return [
    {
      label: String(own),
      isOn: !hasHelper,
      yaml: yamlOf(row.containers.slice(0, own)),
      line: patch({
        containers: [
          { name: app, volumeMounts: [{ mountPath: mount.mountPath, ...gone }] },
          { name: HELPER.name, ...gone },
        ],
        volumes: [{ name: HELPER_VOLUME, ...gone }],
      }),
    },
    {
      label: String(own + 1),
      isOn: hasHelper,
      yaml: yamlOf([...row.containers.slice(0, own), HELPER.name]),
      line: patch({
        containers: [
          ...row.containers.slice(0, own).map((name, i) => (i ? { name } : { name, volumeMounts: [mount] })),
          { ...HELPER, volumeMounts: [mount] },
        ],
        volumes: [{ name: HELPER_VOLUME, emptyDir: {} }],
      }),
    },
  ];
}
