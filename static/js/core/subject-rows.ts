// The rows that only figures read. simulation/projection/subjects/ and servers.py build them.
// Where a table has several kinds of rows, each row has only the fields of its kind.

export interface Layer {
  id: string;
  label: string;
  size: number;
  /** The image that it came with, if it's part of a FROM. */
  base: string;
}

export interface ReleaseRevision {
  revision: number;
  status: string;
  /** What its command passed. Only `replicaCount` and `image.tag` have their text, because others may be secret. */
  values: Record<string, string>;
  /** The revision that it rolled back to. */
  copies?: number;
}

export interface ManifestObject {
  kind: string;
  ns: string;
  name: string;
  replicas?: string;
  image?: string;
  /** The first container's memory request. */
  memory?: string;
  memory_bytes?: number;
}

export interface DiskContents {
  files?: number;
  first_file?: string;
  is_database?: boolean;
  orders?: [id: number, item: string, customer: string][];
  order_count?: number;
}

export interface InsideRow {
  /** `started` is null unless the container really runs. */
  containers: { name: string; image: string; ports: number[]; cpu: number; started: number | null; restarts: number }[];
  /** `mounts` has the path of each container that mounts it. */
  volumes: { name: string; type: string; mounts: Record<string, string> }[];
}

export interface Peer {
  type: string;
  pods: string;
  namespaces: string;
  ports: string;
}

type Outcome = "succeeded" | "failed" | "";
/** A pod's row has the parts, and a node's or a quota's has one number. */
type Amounts = Record<"used" | "request" | "limit", number> | number;

export interface SubjectRows {
  layer: Layer;
  /** By the name that pods give an image. */
  pulled: { layers: Layer[]; lines: { text: string; layer: string }[]; nodes: string[] };
  registry: { name: string; layers: Layer[] };
  work: { since: number; done: boolean; layers: (Layer & { state: string })[] };
  file: { text: string; lines?: { text: string; layer: string }[] };
  /** Each row is a whole table of the learner's own computer. */
  workstation: object;
  /** By unit: "cpu", in millicores, and "workers". */
  cost: { amount: number; settled: number };
  counters: Record<string, number>;
  inside: InsideRow;
  manifest: { objects: ManifestObject[] | null };
  config: {
    data: Record<string, string>;
    started: number;
    literals?: Record<string, string>;
    copies: (Record<"from" | "key" | "how" | "at" | "value", string> & { refreshes_at?: number })[];
  };
  secret: Record<"keys" | "readers" | "create_pods" | "read_logs", string[]> & {
    copies: { from: string; at: string; is_old: boolean; is_logged: boolean }[];
  };
  startup: {
    stages: { stage: string; detail?: string; is_done?: boolean }[];
    is_stuck?: boolean;
    restarts?: number;
    exit_code?: number | null;
    init_container?: string;
    event?: string;
    log: string[] | null;
    previous_log: string[] | null;
  };
  probes: {
    is_frozen: boolean;
    awaits_startup_probe: boolean;
    startup_ms: number;
    runs: [started: number, ended: number | null][];
    probes: {
      kind: "Startup" | "Readiness" | "Liveness";
      target: string;
      period_ms: number;
      failures: number;
      threshold: number;
      streaks: [first: number, count: number, outcome: string][];
    }[];
  };
  usage: {
    cpu: Amounts;
    memory: Amounts;
    qos: string;
    is_evicted: boolean;
    samples: [at: number, bytes: number][];
    oom_kills: number[];
  };
  volumes: DiskContents & {
    claims?: string[];
    container?: string;
    empty_dirs?: (DiskContents & { name: string; mounts?: Record<string, string> })[];
    has_unmounted_claim?: boolean;
    status?: string;
    class?: string;
    volume?: string;
    node?: string;
    zone?: string;
    is_remote?: boolean;
    is_local?: boolean;
  };
  statefulset: {
    replicas: number;
    service: string;
    image: string;
    variable: string;
    hosts: Record<string, string>;
    resolves: string[];
  };
  job: Record<"start" | "completions" | "parallelism" | "succeeded" | "retries" | "backoff_limit" | "active", number> &
    Record<"end" | "retry_at" | "next_at", number | null> &
    Record<"status" | "restart_policy" | "schedule" | "concurrency_policy", string> & {
      result: Outcome;
      runs: {
        key: string;
        start: number;
        end: number | null;
        result: Outcome;
        status: string;
        restarts: number;
        pods: number;
      }[];
    };
  policies: Record<"type" | "key" | "ns" | "pod" | "selector", string> & {
    calls: string[];
    blocked: Record<string, "Ingress" | "Egress" | undefined>;
    order: number;
    apps: string[];
    allows: Record<string, Peer[]>;
  };
  forwarding: {
    stopped: string[];
    rules: Record<
      string,
      { address: string; is_stale: boolean; targets: { ip: string; pod: string; is_stale: boolean }[] }
    >;
    pods: string[];
    pod: string;
    /** What the name resolved to, or empty. */
    address: string;
    code: number;
    trouble?: string;
    code_by_address?: number;
  };
  release: {
    defaults: Record<string, string>;
    revisions?: ReleaseRevision[];
    /** The name of its Deployment, and that object's fields in the newest revision and in the cluster. */
    app?: string;
    manifest?: { replicas?: string; image?: string };
    live?: { replicas?: string; image?: string };
    /** The managers of `replicas`. */
    owners?: string[];
  };
  permissions: {
    bindings: string[];
    kind: string;
    key: string;
    namespace: string;
    allows: string[];
    role: { kind: string; key: string; exists: boolean };
  };
  /** What a URL gets from each address. A `code` of 0 means no response, and `redirect` is a scheme. */
  migration: {
    address: string;
    responses: Record<string, { code: number; app: string; redirect: string } | undefined>;
  };
  /** An HTTPRoute. `listener` is empty if it attaches to all of them. */
  routing: {
    gateway: string;
    listener: string;
    conditions: Record<string, boolean>;
    rules: { path: string; service: string; is_resolved: boolean }[];
  };
  gateway: {
    kind: string;
    key: string;
    gateway: string;
    failing: Record<string, number>;
    backends: { service: string; rate: number; weight: number | null; header: string; has_endpoints: boolean }[];
  };
}
