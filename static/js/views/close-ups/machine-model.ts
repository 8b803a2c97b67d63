// What runs on a machine, and on which operating system.

import { appColor, nameColor } from "../../cluster/color.ts";
import { describePod, type PodStatus } from "../../cluster/status.ts";
import type { Rows, Tables } from "../../core/rows.ts";
import { lookOfContainer, stateWord } from "../../state/servers.js";
import { many, t } from "../../words.js";
import { podsOf } from "../figures/kit/view.ts";

/** A container, a pod, or a virtual machine's app. */
export interface Tenant {
  object: [kind: string, key: string];
  name: string;
  app: string;
  color: string;
  status: PodStatus;
  /** Why it isn't running, if it isn't. */
  problem: string;
  label: string;
  /** In bytes. A pod counts with its request. */
  memory: number;
  /** The memory of a virtual machine's own operating system. */
  guest?: number;
  libraries?: Rows["container"]["libraries"];
}

export interface Machine {
  name: string;
  kind: "Machine" | "Node";
  isOff: boolean;
  vms: Tenant[];
  /** They all run on the machine's own operating system. */
  sharers: Tenant[];
  memory: { all: number; system: number };
  kernel?: string;
}

export function containerOf(store: Tables, key: string): Tenant {
  const row = store.table("container")[key];
  const isRunning = row.alive && row.state === "running";
  const status = isRunning ? "ok" : (lookOfContainer(row) as PodStatus);
  return {
    object: ["Container", key],
    // The names that Docker makes up, such as relaxed_newton, say nothing.
    name: /^[a-z]+_[a-z]+\d?$/.test(row.name) ? row.app : row.name,
    app: row.app,
    color: nameColor(row.app),
    status,
    problem: isRunning || status === "ghost" ? "" : row.oom ? t("out of memory") : stateWord(row),
    label: [row.name, row.image, stateWord(row)].join(", "),
    memory: row.takes,
    libraries: row.libraries,
  };
}

/** Return the keys of a server's containers, oldest first. */
export function containersOn(store: Tables, server: string): string[] {
  return Object.entries(store.table("container"))
    .filter(([, row]) => row.server === server)
    .sort(([, a], [, b]) => a.created - b.created || a.name.localeCompare(b.name))
    .map(([key]) => key);
}

/** Return a name that no container on the server has yet. */
export function freeName(store: Tables, server: string, app: string): string {
  const taken = containersOn(store, server).map((key) => store.table("container")[key].name);
  return [app, ...taken.map((_, i) => `${app}-${i + 2}`)].find((name) => !taken.includes(name))!;
}

function vmsOn(store: Tables, server: string): Tenant[] {
  return Object.entries(store.table("vm"))
    .filter(([, { host }]) => host === server)
    .sort(([, a], [, b]) => a.slot - b.slot)
    .map(([key, { app, state, serves, program, system }]) => {
      const problem = state === "off" ? t("down") : serves ? "" : t("booting");
      return {
        object: ["Machine", key],
        name: key,
        app,
        color: nameColor(app),
        status: state === "off" ? "ghost" : serves ? "ok" : "start",
        problem,
        label: [key, app, problem || t("own OS")].join(", "),
        memory: state === "off" ? 0 : program,
        guest: state === "off" ? 0 : system,
      };
    });
}

export function podsOn(store: Tables, node: string): Tenant[] {
  return podsOf(store)
    .filter((pod) => pod.node === node)
    .map((pod) => ({
      object: ["Pod", pod.key],
      name: pod.app,
      app: pod.app,
      color: appColor(store, pod),
      status: pod.state,
      problem: ["ok", "ghost"].includes(pod.state) ? "" : pod.status,
      label: describePod(pod, pod.state),
      memory: pod.memory,
    }));
}

export function machineOf(store: Tables, name: string): Machine {
  const [server, node] = [store.table("server")[name], store.table("node")[name]];
  const { power, memory = 0 } = store.table("machine")[name] ?? {};
  return {
    name,
    kind: server ? "Machine" : "Node",
    isOff: power !== "on",
    vms: vmsOn(store, name),
    sharers: server ? containersOn(store, name).map((key) => containerOf(store, key)) : podsOn(store, name),
    memory: { all: memory, system: server?.system ?? memory - (node?.allocatable_memory ?? memory) },
    kernel: server?.kernel,
  };
}

export const isRunning = ({ status }: Tenant): boolean => ["ok", "unready", "orphan"].includes(status);

/** Return what's true of some machines: a key for the laws, and the sentence. */
export function claimOf(machines: Machine[]): { key: string; text: string; n: number } {
  const vms = machines.flatMap((each) => each.vms).filter(({ status }) => status !== "ghost").length;
  const counts = machines.map(({ sharers }) => sharers.filter(isRunning).length);
  const n = Math.max(...counts);
  const [{ name, kind }, off] = [machines[counts.indexOf(n)], machines.find(({ isOff }) => isOff)];
  const claim = (key: string, text: string) => ({ key, text, n });
  if (off) return claim("off", t("{name} is down, so nothing on it runs.", { name: off.name }));
  if (vms && n) return claim("both", t("Each VM carries its own OS. Containers share their server’s kernel."));
  if (vms) return claim("vms", t("Each VM carries its own operating system."));
  if (!n) return claim("empty", t("No app runs on {name} right now.", { name }));
  return kind === "Node"
    ? claim(
        "pods",
        many("{n} pod runs on {name}’s operating system.", "{n} pods share {name}’s operating system.", n, { name }),
      )
    : claim(
        "containers",
        many("{n} container runs on {name}’s operating system.", "{n} containers share {name}’s operating system.", n, {
          name,
        }),
      );
}

/** Put tenants that look alike together, in the order of the first of each. */
export function groupAlike(tenants: Tenant[]): Tenant[][] {
  return [...Map.groupBy(tenants, ({ app, problem }) => `${app} ${problem}`).values()];
}
