// A large cluster's workers: their groups, their health, and what to look at first.
//
// A large lab sends one letter for each pod (simulation/projection/tiles.py).

import type { MachineRow, NodeRow, Tables } from "../core/rows.ts";
import { many, number, t } from "../words.js";
import { queuedPods } from "./inventory.ts";
import { once, workersOf } from "./size.ts";
import { STATUS_OF_LETTER, statusWord } from "./status.ts";

/** More workers than this with the same trouble in a zone are listed as one. */
const NAMED_MAX = 3;
const LISTED_MAX = 9;

/** The most serious comes first. A "lost" worker is NotReady, and a "silent" one is about to be. */
export const STANDINGS = ["lost", "silent", "failing", "starting", "cordoned", "well"] as const;
export type Standing = (typeof STANDINGS)[number];

export interface WorkerGroup {
  name: string;
  workers: string[];
}

export interface WorkerStanding {
  name: string;
  zone: string;
  standing: Standing;
  /** One for each pod. A dot is a free place. */
  letters: string;
}

/** Something to look at. `kind` and `name` select it. */
export interface FleetProblem extends Record<"key" | "title" | "detail" | "kind" | "name", string> {
  tone: Standing | "waiting";
}

/** The group without a name comes last. */
function groupBy(workers: string[], nameOf: (worker: string) => string): WorkerGroup[] {
  const groups = new Map<string, string[]>();
  for (const worker of workers) {
    const name = nameOf(worker);
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name)!.push(worker);
  }
  return [...groups.keys()]
    .sort((a, b) => Number(!a) - Number(!b) || a.localeCompare(b))
    .map((name) => ({ name, workers: groups.get(name)! }));
}

const zonesIn = once((machines: Record<string, MachineRow>) =>
  groupBy(workersOf(machines), (name) => machines[name].zone),
);
const poolsIn = once((workers: string[]) =>
  once((nodes: Record<string, NodeRow>) => groupBy(workers, (name) => nodes[name]?.pool ?? "")),
);

export const zonesOf = (store: Tables): WorkerGroup[] => zonesIn(store.table("machine"));
export const poolsOf = (store: Tables): WorkerGroup[] =>
  poolsIn(workersOf(store.table("machine")))(store.table("node"));
export const groupsOf = (store: Tables, kind: string): WorkerGroup[] =>
  kind === "pool" ? poolsOf(store) : zonesOf(store);

export function groupWord(kind: string, name: string): string {
  if (kind === "zone") return t("Zone {zone}", { zone: name });
  return name ? t("Pool {pool}", { pool: name }) : t("No pool");
}

/** Return the worker with a name or a number, or else the first one whose name contains the text. */
export function findWorker(workers: string[], typed: string): string | undefined {
  const text = typed.trim().toLowerCase();
  if (!text) return undefined;
  return (
    workers.find((name) => name === text || name.endsWith(`-${text}`)) ?? workers.find((name) => name.includes(text))
  );
}

function standingOf(machine: MachineRow, node: NodeRow | undefined, letters: string, isLost: boolean): Standing {
  if (machine.power === "booting") return "starting";
  if (!node) return machine.power === "off" ? "silent" : "starting";
  // A node that reports NotReady itself has usually just joined.
  if (node.ready !== "True") return node.ready === "False" ? "starting" : "lost";
  if (isLost || machine.power === "off") return "silent";
  return letters.includes("f") ? "failing" : node.unschedulable ? "cordoned" : "well";
}

export function standingWord(standing: Standing): string {
  return {
    lost: "NotReady",
    silent: t("silent"),
    failing: t("pods failing"),
    starting: t("starting"),
    cordoned: t("cordoned"),
    well: "Ready",
  }[standing];
}

let latest = { inputs: [] as unknown[], workers: [] as WorkerStanding[] };

/** Return the health of every worker. */
export function standings(store: Tables): WorkerStanding[] {
  const [machines, nodes, tiles] = [store.table("machine"), store.table("node"), store.table("tile")];
  const lost = store.table("lost");
  const inputs = [machines, nodes, tiles, lost];
  if (inputs.every((each, i) => each === latest.inputs[i])) return latest.workers;
  const workers = workersOf(machines).map((name) => {
    const letters = tiles[name]?.pods ?? "";
    return {
      name,
      zone: machines[name].zone,
      letters,
      standing: standingOf(machines[name], nodes[name], letters, name in lost),
    };
  });
  latest = { inputs, workers };
  return workers;
}

/** Count some pods in words, by status unless they're all ready. */
export function podsWord(letters: string): string {
  const pods = letters.replaceAll(".", "");
  const total = many("{n} pod", "{n} pods", pods.length);
  const counts = Object.entries(STATUS_OF_LETTER)
    .filter(([letter]) => pods.includes(letter))
    .map(([letter, status]) => `${statusWord(status)} ${number(pods.split(letter).length - 1)}`);
  return /[^r]/.test(pods) ? `${total}: ${counts.join(", ")}` : total;
}

export const describeWorker = ({ name, zone, standing, letters }: WorkerStanding): string =>
  [name, t("zone {zone}", { zone }), standingWord(standing), podsWord(letters)].join(", ");

/** Return what to look at, starting with the most serious. */
export function problems(store: Tables): FleetProblem[] {
  const workers = standings(store).filter(({ standing }) => standing !== "well");
  const found = STANDINGS.slice(0, 3).flatMap((tone) =>
    zonesOf(store).flatMap(({ name: zone }): FleetProblem[] => {
      const members = workers.filter((each) => each.standing === tone && each.zone === zone);
      const detail = standingWord(tone);
      const title = t("Zone {zone}: {n} workers", { zone, n: number(members.length) });
      if (members.length > NAMED_MAX)
        return [{ key: `${tone} ${zone}`, kind: "Group", name: `zone/${zone}`, tone, title, detail }];
      return members.map(({ name, letters }) => ({
        key: `${tone} ${name}`,
        kind: "Node",
        name,
        tone,
        title: name,
        detail: `${detail} · ${podsWord(letters)}`,
      }));
    }),
  );
  const waiting = waitingPods(store);
  const title = many("{n} pod waiting", "{n} pods waiting", waiting);
  if (waiting)
    found.push({ key: "queue", kind: "Queue", name: "pods", tone: "waiting", title, detail: t("not scheduled yet") });
  return found.slice(0, LISTED_MAX);
}

/** Return how many pods have no node. */
export function waitingPods(store: Tables): number {
  const { pods } = store.table("census");
  return pods ? (pods.w ?? 0) + (pods.u ?? 0) : queuedPods(store).length;
}
