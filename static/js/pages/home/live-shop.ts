// A shop that's a recorded frame until someone touches it. The first command opens a lab at that same moment.

import { effect } from "@preact/signals";
import { loadChunk } from "../../core/chunks.ts";
import type { Lab } from "../../core/lab.ts";
import { send, sendAndWait } from "../../core/requests.ts";
import type { PodRow } from "../../core/rows.ts";
import { tracked } from "../../core/signals.ts";
import { Store } from "../../core/store.ts";
import { t } from "../../words.js";

type Frame = { at: number; tables: Parameters<Store["show"]>[1] };
type Command = { do: string; node?: string; argv?: string[] };

export class LiveShop {
  @tracked accessor lab: Lab | null = null;
  /** Why the shop can't run. */
  @tracked accessor #failure = "";
  /** The commands that haven't ended yet, by the pod or the machine that each is for. */
  @tracked accessor pending: ReadonlySet<string> = new Set();
  /** The pods that were popped since `forgetPops`, and how many ready pods each one's workload had. */
  @tracked accessor #pops: ReadonlyMap<string, { workload: string; had: number }> = new Map();
  readonly #recorded = new Store("viewer");
  #opening?: Promise<Lab>;

  constructor(private readonly labUrl: string) {}

  /** A worker has to draw a learner's own shop. */
  async load(frameUrl: string, isOwn: boolean): Promise<void> {
    const { at, tables } = await (isOwn ? sendAndWait<Frame>(frameUrl, {}) : send<Frame>(frameUrl));
    this.#recorded.show(at, tables);
  }

  get store(): Store {
    return this.lab?.store.loaded ? this.lab.store : this.#recorded;
  }

  get failure(): string {
    const { store } = this.lab ?? {};
    const hasStopped = store && (store.trouble || store.connection === "gone");
    return hasStopped ? t("The shop has stopped. Reload the page to open it again.") : this.#failure;
  }

  /** The pods that can be popped. */
  get pods(): (PodRow & { key: string })[] {
    return Object.entries(this.store.table("pod"))
      .filter(([, pod]) => !pod.system && pod.workload && pod.node && pod.deleting === null)
      .map(([key, pod]) => ({ ...pod, key }));
  }

  get isPopping(): boolean {
    return this.#pops.size > 0;
  }

  /** Whether the picture shows that a pop has taken effect. */
  get hasPopped(): boolean {
    return [...this.#pops.keys()].some((key) => this.#isGone(key));
  }

  /** Whether every popped pod has a ready replacement in the picture. */
  get isRepaired(): boolean {
    const isBack = ([key, { workload, had }]: [string, { workload: string; had: number }]) =>
      this.#isGone(key) && this.#countReady(workload) >= Math.min(had, this.#countWanted(workload));
    return this.#pops.size > 0 && [...this.#pops].every(isBack);
  }

  /** How many pods the workloads that lost one want, and how many are ready. */
  get counts(): { wanted: number; ready: number } {
    const workloads = [...new Set([...this.#pops.values()].map(({ workload }) => workload))];
    const sum = (count: (workload: string) => number) => workloads.reduce((total, each) => total + count(each), 0);
    return { wanted: sum((each) => this.#countWanted(each)), ready: sum((each) => this.#countReady(each)) };
  }

  forgetPops(): void {
    this.#pops = new Map();
  }

  /** Delete some pods. One that's already on its way out is left alone. */
  async pop(keys: string[]): Promise<void> {
    const pods = this.pods.filter(({ key }) => keys.includes(key) && !this.pending.has(key));
    if (!pods.length) return;
    const pops = pods.map(({ key, workload }) => [key, { workload, had: this.#countReady(workload) }] as const);
    this.#pops = new Map([...this.#pops, ...pops]);
    // One command for all of them, so that they go at the same instant.
    const [{ ns }] = pods;
    const argv = ["kubectl", "delete", "pod", ...pods.map(({ name }) => name), "--wait=false"];
    const command = { do: "kubectl", argv: ns === "default" ? argv : [...argv, "-n", ns] };
    const popped = pods.map(({ key }) => key);
    if (!(await this.#run(command, popped)))
      this.#pops = new Map([...this.#pops].filter(([key]) => !popped.includes(key) || this.#isGone(key)));
  }

  /** Power a machine off, or on if it's off. */
  async togglePower(node: string): Promise<void> {
    const { power } = this.store.table("machine")[node];
    if (power !== "booting" && !this.pending.has(node))
      await this.#run({ do: power === "off" ? "power-on" : "power-off", node }, [node]);
  }

  /** Return whether the command succeeded. */
  async #run(command: Command, subjects: string[]): Promise<boolean> {
    this.pending = new Set([...this.pending, ...subjects]);
    this.#failure = "";
    try {
      const lab = await (this.#opening ??= this.#open());
      await lab.press(command, subjects[0]);
      return lab.store.askedAt(subjects[0])?.state === "applied";
    } catch (error) {
      this.#opening = undefined;
      this.#failure = (error as Error).message;
      return false;
    } finally {
      this.pending = new Set([...this.pending].filter((each) => !subjects.includes(each)));
    }
  }

  /** Resolve once the lab is on screen, because the picture only plays the changes that come after its first frame. */
  async #open(): Promise<Lab> {
    const [{ Lab }, { address }] = await Promise.all([
      loadChunk(import("../../core/lab-client.ts")),
      send<{ address: string }>(this.labUrl, {}),
    ]);
    const lab = (this.lab = new Lab(address, { moved: () => {} }));
    await new Promise<void>((resolve) => effect(() => void (lab.store.loaded && resolve())));
    return lab;
  }

  #isGone(key: string): boolean {
    return this.store.table("pod")[key]?.deleting !== null;
  }

  /** A pod counts once the picture has it in place, and its workload's card has caught up. */
  #countReady(workload: string): number {
    const placed = this.pods.filter((pod) => pod.workload === workload && pod.state === "ok");
    return Math.min(placed.length, this.store.table("workload")[workload]?.ready ?? 0);
  }

  #countWanted(workload: string): number {
    return this.store.table("workload")[workload]?.wanted ?? 0;
  }
}
