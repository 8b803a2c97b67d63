// What the engine has worked out about failures. The page words and draws these rows, and derives none of it again.

/** See simulation/projection/quorum.py. */
export interface QuorumRow {
  all: number;
  up: number;
  /** The most voters that any one of them reaches, counting itself. */
  connected: number;
  quorum: number;
  has: boolean;
  /** How many more voters can fail, whichever they are. */
  spare: number;
  reaches: Record<string, string[] | undefined>;
}

/** A machine that can't report to the control plane. */
export interface LostRow {
  fault: "off" | "booting" | "cut" | "kubelet" | "container-runtime";
  /** A node that's "waiting" is NotReady, and still has pods to evict. */
  phase: "unnoticed" | "waiting" | "evicted" | "empty";
  /** When it's marked NotReady, or its next pod is evicted. It's null unless that countdown is really running. */
  due: number | null;
  /** How long its next pod stays after the node is tainted, or null if none is ever evicted. */
  toleration: number | null;
  /** The same for each workload that still has a pod there. */
  tolerations?: Record<string, number | null>;
  /** The pods that were deleted by force and still run, each with a container's name. */
  strays?: Record<string, string>;
  /** Why no countdown is running. */
  stalled: "" | "no-controller" | "queued" | "too-many" | "tolerated" | "deleted";
  /** Whether none of its apps' pods are missing anymore. */
  recovered: boolean;
}

/** Where some of a route's requests fail, or where they go first if the `cause` is "retried". */
export interface ObstacleRow {
  route: string;
  /** Only an older recording leaves it "unknown". */
  at: "ingress" | "service" | "pod" | "unknown";
  cause: string;
  rate: number;
  service: string;
  pods: string[];
  /** The workloads of these pods, if they're overloaded. */
  apps?: string[];
}

/** The requests that have recently failed at one place. See simulation/projection/piles.py. */
export interface PileRow {
  at: "ingress" | "service" | "pod";
  service: string;
  /** The pod may have left the API since. It's empty if too many pods fail to count each one. */
  pod: string;
  node: string;
  created: number;
  /** Thousandths of a request up to `since`, and per second after it. */
  failed: number;
  rate: number;
  since: number;
  /** When it's cleared away, or null while it grows. */
  until: number | null;
}

/** Whether a pod behind a Service really accepts connections. */
export interface DoorRow {
  is_open: boolean;
  /** It's still open, but its kubelet has begun to stop it. */
  is_closing: boolean;
  /** In thousandths of a request per second. */
  capacity: number;
  /** The Services that send it requests on a port that it doesn't listen on. */
  missed_by: string[];
}

export type Protection = "probe" | "pre-stop" | "spread" | "budget" | "autoscaler" | "high-priority" | "low-priority";

/** The requests that fail for one root cause. */
export interface HarmRow {
  /**
   * A lost "node", a dead "ingress" controller, "no-ingress", a faulty "cable" or "dns". A Service that has "no-pods", or whose pods are
   * "unready", "failing", "pending", "unlisted", "stopping" or "not-listening", or call an "unknown-host".
   * A Gateway whose proxies have "no-controller" to update them, or an address that has "no-listener".
   * Otherwise, the requests' own error.
   */
  cause: string;
  /** The Service at fault, which may be a dependency of the one that customers call. */
  service: string;
  /** Thousandths of a request per second, by route. */
  failed: Record<string, number>;
  nodes: string[];
  pods: string[];
  /** Whether it's about a Service's only pod, or about just one ingress controller. */
  only: boolean;
  /** Whether a Gateway's proxies are at fault. */
  proxy?: boolean;
  /** The workloads of the pods at fault. */
  apps?: string[];
  /** Whether the requests only fail because the pods that outlived a node are overloaded. */
  overloaded?: boolean;
  /** The limit that throttles the overloaded pods, in millicores. For several apps, it's the lowest one. */
  cpu_limit?: number;
}

/** See simulation/kube/faults/outage_log.py. */
export interface OutageRow {
  start: number;
  end: number | null;
  actions: number[];
  /** Whether requests failed behind the Ingress, where an app's settings matter. */
  preventable?: boolean;
  /** The kind of failure that a rematch would repeat. */
  rematch?: "" | "node" | "zone" | "drain" | "traffic";
  nodes: string[];
  phases: [start: number, name: string][];
  /** The failed requests by route. */
  hurt: Record<string, number>;
  failed: number;
  failing_ms: number;
}

/** An app that the lab doesn't know. See simulation/projection/guesses.py. */
export interface GuessRow {
  /** The Services through which customers' requests reach it. */
  services: string[];
  /** Why it may be failing. */
  doubts: { key: string; params: Record<string, string> }[];
  /** Whether its annotations leave nothing to guess. */
  is_described: boolean;
  /** Its requests per second per core, or 0 if an annotation states them. */
  guessed_rps: number;
}

export interface FactRows {
  guess: GuessRow;
  quorum: QuorumRow;
  lost: LostRow;
  obstacle: ObstacleRow;
  pile: PileRow;
  door: DoorRow;
  /** A pod's protections, each with whether it's acting now. */
  protection: Partial<Record<Protection, boolean>>;
  harm: HarmRow;
  outage: OutageRow;
  /** A color of the timeline, which lasts until the next one. */
  period: { at: number; kind: "healthy" | "slow" | "no-quorum" | "failing" };
}
