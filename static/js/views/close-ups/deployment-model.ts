// What a Deployment's close-up shows and claims: how many pods it wants, which ones it has, and what it does about the difference.

import { quorumOf } from "../../core/quorum.ts";
import type { PodRow, Tables, WorkloadRow } from "../../core/rows.ts";
import { many, number, t } from "../../words.js";
import type { KeyedPod } from "../figures/kit/view.ts";
import { latestDecision } from "../stage/model/deployment-history.ts";
import { byAge, imageTag, isFinished, isStarting } from "../stage/model/pods.ts";

/** A building with more floors than this would be too small to read. */
const FLOORS_MAX = 4;
/** The tags that the shop's own images have. */
const SHOP_VERSIONS: [RegExp, string[]][] = [
  [/^shop\.local\/v2\/(web|cart|pay|booking):/, ["2.0", "2.1"]],
  [/^shop\.local\/(web|cart|pay|catalog|report):/, ["1.4", "1.5"]],
  [/^nginx(:|$)/, ["1.27", "1.28"]],
];

export interface Member extends KeyedPod {
  /** The Deployment counts it: it's one of its own, and it hasn't been deleted or finished. */
  isCounted: boolean;
  /** It came from an earlier template. */
  isOld: boolean;
}

export interface Census {
  key: string;
  name: string;
  row?: WorkloadRow;
  /** Its pods, its neighbors, and any bare pod with its `app` label. A large lab has rows for only a few, so the list is empty there. */
  members: Member[];
  want: number;
  have: number;
  ready: number;
  old: number;
  /** The counted pods whose machine is down. */
  lost: number;
  /** Whether a controller can act on it. */
  isWatched: boolean;
}

export function censusOf(store: Tables, key: string, neighbors: string[] = []): Census {
  const [ns, , name] = key.split("/");
  const row = store.table("workload")[key] as WorkloadRow | undefined;
  const isLarge = Object.keys(store.table("tile")).length > 0;
  const newest = store.table("app")[key]?.groups[0]?.name;
  const isStray = (pod: PodRow) => !pod.workload && pod.ns === ns && pod.labels.app === name;
  const members = Object.entries(isLarge ? {} : store.table("pod"))
    .filter(([, pod]) => pod.workload === key || neighbors.includes(pod.app) || isStray(pod))
    .map(([podKey, pod]) => ({
      ...pod,
      key: podKey,
      isCounted: pod.workload === key && pod.deleting === null && !isFinished(pod),
      isOld: pod.workload === key && (newest ? pod.owner !== `ReplicaSet/${newest}` : !row?.images.includes(pod.image)),
    }))
    .sort(byAge);
  const counted = members.filter(({ isCounted }) => isCounted);
  const count = (test: (pod: Member) => boolean) => counted.filter(test).length;
  return {
    key,
    name,
    row,
    members,
    want: row?.wanted ?? 0,
    ...(isLarge && row
      ? { have: row.replicas, ready: row.ready, old: row.replicas - row.updated }
      : { have: counted.length, ready: count(({ ready }) => ready), old: count(({ isOld }) => isOld) }),
    lost: count(({ state }) => state === "ghost"),
    isWatched: quorumOf(store).has && store.table("office")["kube-controller-manager"]?.lost === false,
  };
}

/** A difference that the controller has just closed. */
export interface Gap {
  had: number;
  /** The keys of the pods that it created, if it had too few. */
  made: string[];
}

/** Return the latest gap, as long as closing it is the whole story. */
export function gapOf(store: Tables & { readAt: number }, { key, members, want, have, old }: Census): Gap | undefined {
  const app = store.table("app")[key];
  const decision = app && latestDecision(store, app, store.readAt);
  if (!decision || old || have !== want || Number(decision.wanted) !== want) return undefined;
  const counted = members.filter(({ isCounted }) => isCounted);
  const isOnItsWay = (pod: Member) => isStarting(store, pod) || (!pod.node && !pod.unfit);
  const [had, made] = [Number(decision.counted), counted.filter(({ name }) => decision.pods.includes(name))];
  const isWhole = Math.max(0, want - had) === made.length && counted.length === want;
  return isWhole && counted.every((pod) => pod.state === "ok" || isOnItsWay(pod))
    ? { had, made: made.map((pod) => pod.key) }
    : undefined;
}

export interface DeploymentClaim {
  key: keyof typeof SENTENCES;
  params: { name: string; want: number; have: number; n: number };
}

type Params = DeploymentClaim["params"];
const counts = (params: Params) => ({ ...params, want: number(params.want), have: number(params.have) });

const SENTENCES = {
  absent: (params: Params) => t("The {name} Deployment doesn’t exist yet.", params),
  count: (params: Params) => t("Pods of {name}: it wants {want}, and has {have}.", counts(params)),
  unwatched: () => t("No controller can act, so nothing keeps the count."),
  lost: ({ n }: Params) =>
    many(
      "{n} pod has stopped with its node, but still counts.",
      "{n} pods have stopped with their nodes, but still count.",
      n,
    ),
  paused: () => t("The rollout is paused, so the old pods stay."),
  stuck: () => t("The new pods are failing, so the rollout can’t finish."),
  rollout: () => t("The template changed, so new pods replace the old ones."),
  short: ({ n }: Params) => many("The Deployment is {n} pod short.", "The Deployment is {n} pods short.", n),
  surplus: ({ n }: Params) => many("The Deployment has {n} pod too many.", "The Deployment has {n} pods too many.", n),
  made: ({ n, want }: Params) =>
    many(
      "The Deployment wants {want} and had {had}, so {n} new pod fills the gap.",
      "The Deployment wants {want} and had {had}, so {n} new pods fill the gap.",
      n,
      { want: number(want), had: number(want - n) },
    ),
  deleted: ({ n, want }: Params) =>
    many(
      "The Deployment wants {want} and had {had}, so {n} pod was deleted.",
      "The Deployment wants {want} and had {had}, so {n} pods were deleted.",
      n,
      { want: number(want), had: number(want + n) },
    ),
  unready: ({ n }: Params) =>
    many("The count is right, but {n} pod isn’t ready.", "The count is right, but {n} pods aren’t ready.", n),
  empty: () => t("This Deployment wants no pods, so it has none."),
  steady: ({ n }: Params) =>
    many(
      "This Deployment keeps {n} copy of its template running.",
      "This Deployment keeps {n} copies of its template running.",
      n,
    ),
};

export const sentenceOf = ({ key, params }: DeploymentClaim): string => SENTENCES[key](params);

export function claimOf(census: Census, explains = true, gap?: Gap): DeploymentClaim {
  const { name, row, members, want, have, ready, old, lost, isWatched } = census;
  const claim = (key: DeploymentClaim["key"], n = 0): DeploymentClaim => ({ key, params: { name, want, have, n } });
  if (!row) return claim("absent");
  if (!explains) return claim("count");
  if (!isWatched) return claim("unwatched");
  if (lost) return claim("lost", lost);
  if (old && row.paused) return claim("paused");
  if (old)
    return claim(members.some((pod) => pod.isCounted && !pod.isOld && pod.state === "bad") ? "stuck" : "rollout");
  if (have !== want) return claim(have < want ? "short" : "surplus", Math.abs(want - have));
  if (gap) return claim(gap.had < want ? "made" : "deleted", Math.abs(want - gap.had));
  if (ready < want) return claim("unready", want - ready);
  // A pod can have stopped without the API knowing, and one that was edited by hand is no copy.
  const isCopy = ({ isCounted, runs, image }: Member) => !isCounted || (runs && image === row.images[0]);
  return want ? claim(members.every(isCopy) ? "steady" : "count", want) : claim("empty");
}

export interface Storey {
  /** One worker, or all of those that have no floor of their own. */
  nodes: string[];
  pods: Member[];
}

/** Return the workers' floors. If there are too many, the empty ones go first, and then the last floor stands for the rest. */
export function storeysOf(workers: string[], members: Member[]): Storey[] {
  const all = [...new Set([...workers, ...members.map(({ node }) => node).filter(Boolean)])].map((node) => ({
    nodes: [node],
    pods: members.filter((pod) => pod.node === node),
  }));
  if (all.length <= FLOORS_MAX) return all;
  const used = all.filter(({ pods }) => pods.length);
  if (used.length <= FLOORS_MAX) return used.length ? used : all.slice(0, FLOORS_MAX);
  const rest = used.slice(FLOORS_MAX - 1);
  return [
    ...used.slice(0, FLOORS_MAX - 1),
    { nodes: rest.flatMap(({ nodes }) => nodes), pods: rest.flatMap(({ pods }) => pods) },
  ];
}

/** Return a floor's pods, each alone if they fit, and otherwise with those that look the same. */
export function stacksOf(pods: Member[], room: number): Member[][] {
  if (pods.length <= room) return pods.map((pod) => [pod]);
  const stacks = new Map<string, Member[]>();
  for (const pod of pods) {
    const look = [pod.owner, pod.image, pod.state].join();
    stacks.set(look, [...(stacks.get(look) ?? []), pod]);
  }
  return [...stacks.values()];
}

interface Choice {
  label: string;
  line: string;
  isOn: boolean;
}

const flagOf = ({ ns }: WorkloadRow): string => (ns === "default" ? "" : ` -n ${ns}`);

/** The choices stay where they are while the lever moves, so they surround the count that the close-up opened with. */
export function countChoices(row: WorkloadRow, opened: number): Choice[] {
  const step = Math.max(1, Math.round(opened / 3));
  const around = opened > step ? [opened - step, opened, opened + step] : [opened, opened + 1, opened + 2];
  return [...new Set([...around, row.wanted])]
    .sort((a, b) => a - b)
    .map((n) => ({
      label: number(n),
      line: `kubectl scale deployment ${row.name}${flagOf(row)} --replicas=${n}`,
      isOn: n === row.wanted,
    }));
}

/** Return the versions of the first container's image, or none if the lab doesn't know any others. */
export function imageChoices(row: WorkloadRow): Choice[] {
  const [image] = row.images;
  const tags = SHOP_VERSIONS.find(([pattern]) => pattern.test(image))?.[1];
  if (!tags || !row.containers || image.includes("@")) return [];
  return [...new Set([...tags, imageTag(image)])]
    .sort()
    .map((tag) => ({
      label: tag,
      line: `kubectl set image deployment/${row.name}${flagOf(row)} ${row.containers![0]}=${image.replace(/:[^/]*$/, "")}:${tag}`,
      isOn: tag === imageTag(image),
    }));
}
