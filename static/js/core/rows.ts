// The rows of a lab's tables that pictures read. simulation/projection/rows.py builds them.

import type { AppRow, CallRow, NamespaceRow } from "./app-rows.ts";
import type { FactRows } from "./fact-rows.ts";
import type { SubjectRows } from "./subject-rows.ts";

export interface PodRow {
  name: string;
  ns: string;
  app: string;
  /** "namespace/Kind/name", or empty for a bare pod. */
  workload: string;
  /** "Kind/name" of its controller. */
  owner: string;
  node: string;
  slot: number;
  services: string[];
  phase: string;
  /** The STATUS column of `kubectl get pods`. */
  status: string;
  ready: boolean;
  restarts: number;
  created: number;
  deleting: number | null;
  grace?: number;
  unfit: boolean;
  scheduler?: string;
  system: boolean;
  cpu: number;
  memory: number;
  used_cpu: number;
  cpu_now: number;
  started: number | null;
  ports: number[];
  ip: string;
  image: string;
  labels: Record<string, string>;
  containers: { name: string; ready: boolean; started: number | null; restarts: number }[];
  /** Whether any of its containers really runs, whatever the API reports. */
  runs: boolean;
  /** A "ghost" is listed as running on a machine that's off. An "orphan" runs on a node that can't report it. */
  state: "ok" | "start" | "unready" | "pend" | "bad" | "gone" | "ghost" | "orphan" | "done";
}

export interface MachineRow {
  role: string;
  zone: string;
  address: string;
  power: "on" | "off" | "booting";
  since: number;
  /** When it will have booted, or null if it isn't booting. */
  ready_at?: number | null;
  cut: boolean;
  stopped: string[];
  /** It's a new control plane node, whose `stopped` components haven't had their first start yet. */
  joining?: boolean;
  cpu: number;
  memory: number;
  used_cpu?: number;
  used_memory?: number;
}

export interface NodeRow {
  ready: "True" | "False" | "Unknown";
  /** When the last heartbeat arrived, or null while they keep arriving. */
  heartbeat: number | null;
  beats_from: number | null;
  noticed: number | null;
  /** When it will be marked NotReady, or null if no controller is counting. */
  judged_at: number | null;
  evicts_at: number | null;
  pool?: string;
  version?: string;
  unschedulable: boolean;
  taints: string[];
  requested_cpu: number;
  requested_memory: number;
  allocatable_cpu: number;
  allocatable_memory: number;
}

export interface ServiceRow {
  name: string;
  ns: string;
  type: string;
  cluster_ip: string;
  external_ip: string;
  ports: number[];
  target_ports: (number | string)[];
  node_ports: number[];
  selector: Record<string, string>;
  endpoints?: string[];
  /** How many endpoints it has, in a lab that's too large to list them. */
  listed?: number;
  created?: number;
  lane: number;
  system: boolean;
}

export interface WorkloadRow {
  kind: string;
  ns: string;
  name: string;
  wanted: number;
  replicas: number;
  updated: number;
  ready: number;
  available?: number;
  paused?: boolean;
  stuck?: boolean;
  revision?: number;
  /** The Helm release whose rollback undoes its rollout. */
  release?: string;
  schedule?: string;
  containers?: string[];
  images: string[];
  system: boolean;
}

export interface LinkRow {
  cut: boolean;
  one_way: string;
  delay_ms: number;
  loss: number;
  held: boolean;
}

/** A Deployment's row has the first two fields, and a pod's row has the others. */
export interface SecurityRow {
  level?: string;
  violations?: string[];
  user?: number;
  privileged?: boolean;
  host_path?: boolean;
  escalates?: boolean;
  net_raw?: boolean;
  read_only?: boolean;
  writable?: string[];
}

export interface MemberRow {
  role: string;
  term: number;
  votes: boolean;
  /** Whom it voted for in this term. */
  vote: string;
  leader: string;
  fsync_ms?: number;
  timer: { from: number; timeout: number } | null;
  log: [index: number, term: number, isCommitted: boolean][];
}

export interface Reason {
  key: string;
  params: Record<string, string>;
}

export interface StoryRow {
  at: number;
  subject: string;
  reason: Reason;
  /** Set if the user did this. */
  action?: unknown;
  level: "bad" | "good" | "info";
  notable?: boolean;
  system?: boolean;
  /** A real client's writes in quick succession share one row. */
  burst?: { names: string[]; objects: number; requests: number };
}

/** The latest fault that silenced a node. */
export interface FaultRow {
  machine: string;
  /** The key of the reason that silenced it. */
  fault: string;
  fault_at: number;
  role: string;
  /** The process that was killed, or "". */
  process: string;
  /** Whether the machine can send heartbeats again. */
  well: boolean;
  heartbeat_at: number | null;
  /** The node controller's timeout, and the time between its checks. */
  limit_s: number;
  looks_s: number;
  not_ready_at: number | null;
  evicted_at: number | null;
  over_at: number | null;
  users: { failed: number };
}

export interface SettingsRow {
  opened: number;
  heartbeat_s: number;
  grace_s: number;
  toleration_s: number;
  kind?: "servers";
}

export interface AutoscalerRow {
  name: string;
  ns: string;
  workload: string;
  min: number;
  max: number;
  /** What its last check calculated, and what a check would calculate now. */
  sums: MetricSum[];
  live: MetricSum[];
  memory?: Record<string, number>;
  looked_at: number | null;
  /** The pods at its last check, how many the metrics called for, and how many it settled on. */
  pods: number;
  recommended: number | null;
  wanted: number;
  trouble: string;
  limited_by: string;
  held_until: number | null;
  next_at: number | null;
}

export interface MetricSum extends Record<
  "measured" | "used" | "target" | "unready" | "missing" | "pods" | "exact" | "replicas",
  number
> {
  type: string;
  metric: string;
  percent: boolean;
  kept: string;
  trouble: string;
}

/** A node's row has the first two fields, a workload's row has the others, and a pod's only has `tolerations`. */
export interface PlacementRow {
  taints: string[];
  labels: string[];
  tolerations: string[];
  selector: string[];
  required: string[];
  preferred: string[];
  verdicts: Record<string, "allowed" | "preferred" | "taint" | "label" | "unavailable">;
  tolerated: Record<string, boolean[]>;
}

/** The row `command` has the first four fields, and a budget's row has the others. */
export interface DrainRow {
  nodes: string[];
  state: "running" | "drained" | "interrupted" | "failed";
  pods_left: number;
  refusals: number;
  name: string;
  limit: string;
  healthy: number;
  required: number;
  allowed: number;
  pods: string[];
}

export interface ContainerRow {
  server: string;
  name: string;
  app: string;
  image: string;
  state: string;
  alive: boolean;
  serves: boolean;
  exit_code: number;
  oom: boolean;
  restarts: number;
  /** Frames that an earlier release stored don't have this. */
  restart_policy?: string;
  created: number;
  ports: number[][];
  /** The memory that it uses, or used before its server lost power. */
  takes: number;
  memory: number;
  limit: number;
  started: number;
  layers: string[];
  /** The files in its writable layer. */
  own: string[];
  libraries?: { name: string; required: string; found: string; is_shared: boolean }[];
}

export interface Rows extends SubjectRows, FactRows {
  pod: PodRow;
  machine: MachineRow;
  node: NodeRow;
  service: ServiceRow;
  workload: WorkloadRow;
  desired: { kind: string; name: string; wanted: number | null; labels: string[] };
  security: SecurityRow;
  link: LinkRow;
  member: MemberRow;
  disk: { node: string; claim: string; attached: boolean; detaches_at: number | null };
  scaling: {
    stage: "on" | "kept" | "upcoming" | "unneeded" | "draining";
    reason: { key: string; params: object } | null;
    removes_at?: number | null;
  };
  shutdown: { pod: string; app: string; exit_code: number } & Record<
    `${"began" | "term" | "closes" | "exits" | "kill" | "removed"}_at`,
    number
  >;
  office: { holder: string; lost: boolean; writes?: boolean; change?: { voters: string[]; committed: boolean } | null };
  ingress: {
    rules: { host: string; path: string; service: string }[];
    served: boolean;
    class: string;
    canary: number | null;
    tls: Record<string, string>;
  };
  /** A Gateway that has its own proxies. */
  proxy: {
    workload: string;
    address: string;
    listeners: {
      name: string;
      port: number;
      is_valid: boolean;
      rules: { route: string; host: string; path: string; services: string[]; redirect: string }[];
    }[];
  };
  route: {
    host: string;
    service: string;
    /** The Gateway that it enters through. It's empty if that Gateway is gone. */
    gateway?: string;
    canary?: string;
    failed: Record<string, number>;
    pods: [key: string, rate: number][];
    keeps: boolean;
  } & Record<"rps" | "ok" | "slow" | "latency_ms", number>;
  problem: {
    at: string;
    level: string;
    app: string;
    service: string;
    symptom: Reason;
    retry_at: number | null;
    reason: Reason;
    object: { kind: string; key: string };
  };
  server: { memory: number; system: number; free: number; disk: number; kernel: string; context: boolean };
  image: { server: string; names: string[]; layers: string[]; created: number; containers: number };
  container: ContainerRow;
  vm: {
    host: string;
    image: string;
    system: number;
    app: string;
    memory: number;
    program: number;
    slot: number;
    state: string;
    serves: boolean;
  };
  story: StoryRow;
  clocks: FaultRow;
  settings: SettingsRow;
  autoscaler: AutoscalerRow;
  app: AppRow;
  placement: PlacementRow;
  drain: DrainRow;
  heartbeats: { toleration_s: number; evicts_at: number | null };
  /** A large lab has two letters for each of a worker's pods: its status, and a hash of its workload. */
  tile: { pods: string; apps?: string };
  /** The row `pods` counts a large lab's pods by letter, and `stale` counts each workload's pods that are wrongly listed as ready. */
  census: Record<string, number | undefined>;
  namespace: NamespaceRow;
  call: CallRow;
  /** The requests up to `at`. `failed_parts` is in millionths of a request. */
  totals: { at: number; ok: number; slow: number; failed: Record<string, number>; failed_parts: number };
}

/** A live store or a recorded frame. */
export interface Tables {
  table<Name extends keyof Rows>(name: Name): Record<string, Rows[Name]>;
  /** See `Store.failedBefore`. */
  readonly failedBefore?: number;
}

/** All of a lab's tables. An empty one is left out. */
export type State = { [Name in keyof Rows]?: Record<string, Rows[Name]> };

/** A vote request or reply that doesn't arrive has "lost-" before its kind. Frames from an earlier release lack the last two fields. */
export type RaftMessage = [
  id: number,
  from: string,
  to: string,
  kind: string,
  sent: number,
  arrives: number,
  term?: number,
  isGranted?: boolean,
];

/** Why each node rejects a pod. */
export interface Verdicts {
  state: string;
  rejections: { nodes: string[]; reasons: { key: string; params: object }[] }[];
}
