// The `control-loop` figure. Every wire ends at the API server, and unfinished work piles up below the component that owes it.

import type { VNode } from "preact";
import { classes } from "../cluster/box.tsx";
import { namesOf } from "../cluster/inventory.ts";
import { nodeCard, podBlock } from "./objects.tsx";
import { type FigureView, link, named, podsOf, state, thing } from "./parts.tsx";
import { t } from "../words.js";
import styles from "./control-loop.module.css";

export const topics = ["desired"];

type Activity = "running" | "starting" | "stopped" | "hidden";

const WIRES = { running: "flowing", starting: "idle", stopped: "broken", hidden: "idle" } as const;
const MISSING_MAX = 6;

function activityOf({ store }: FigureView, nodes: string[], process: string): Activity {
  const isAlive = nodes.map((name) => store.table("machine")[name]).some(({ power, stopped }) => power === "on" && !stopped.includes(process));
  if (!isAlive) return "stopped";
  return store.table("office")[process]?.lost ? "starting" : "running";
}

function component(view: FigureView, name: string, title: string, activity: Activity): VNode {
  const status = { running: state("ok", t("running")), starting: state("warn", t("starting")), stopped: state("bad", t("stopped")), hidden: state("", "?") };
  return named(view, [name], { class: classes("tag spread", activity === "stopped" && "bad dashed") }, <b>{title}</b>, status[activity]);
}

/** Draw the chain of objects that leads to pods, and a gap for each pod that nobody has created yet. */
function requests(view: FigureView, pods: string[], options: string[]): VNode {
  const rows = Object.entries(view.store.table("desired"));
  const [deployments, replicaSets] = ["Deployment", "ReplicaSet"].map((kind) => rows.filter(([, row]) => row.kind === kind));
  const custom = options.includes("custom") ? rows.filter(([, row]) => !["Deployment", "ReplicaSet"].includes(row.kind)) : [];
  const active = pods.map((key) => view.store.table("pod")[key]).filter((pod) => pod.deleting === null);
  const labelSets = active.map((pod) => Object.entries(pod.labels).map((pair) => pair.join("=")));
  const missing = (deployments.length ? deployments : replicaSets).reduce((sum, [, { wanted, labels }]) =>
    sum + Math.max(0, (wanted ?? 0) - labelSets.filter((has) => labels.every((label) => has.includes(label))).length), 0);
  return (
    <div class={styles.stack}>
      {[...custom, ...deployments, ...replicaSets.filter(([, row]) => row.wanted)].map(([key, { kind, name, wanted, labels }]) => {
        const content = [
          <span key="name"><small>{kind}</small> {kind === "ReplicaSet" && deployments.length ? "" : name}</span>,
          wanted !== null && <b key="wanted">× {wanted}</b>,
          options.includes("labels") && <code key="labels">{labels.join(", ")}</code>,
        ];
        const props = { class: "tag neutral spread" };
        return kind === "Deployment" ? thing(view, kind, key.slice(kind.length + 1), props, content) : <div key={key} {...props}>{content}</div>;
      })}
      <div class={styles.missing}>
        {Array.from({ length: Math.min(missing, MISSING_MAX) }, (_, index) => <i key={index} />)}
        {missing > 0 && state("warn", t("{n} not created", { n: missing }))}
      </div>
    </div>
  );
}

export function draw(view: FigureView, ...options: string[]): VNode {
  const { store } = view;
  const { workers } = namesOf(store);
  const plane = Object.keys(store.table("machine")).filter((name) => !workers.includes(name));
  const hidesCauses = options.includes("symptoms");
  const activity = (nodes: string[], process: string) => (hidesCauses ? "hidden" : activityOf(view, nodes, process));
  const [controllers, scheduler] = [activity(plane, "kube-controller-manager"), activity(plane, "kube-scheduler")];
  const pods = podsOf(view);
  function pod(key: string): VNode {
    const { name, app } = store.table("pod")[key];
    // A pod that the learner named keeps that name when a controller adopts it.
    return podBlock(view, key, { ...(hidesCauses && { size: "compact" }), ...(!name.startsWith(app) && { name, detail: "" }) });
  }
  const podsOn = (node: string) =>
    <div class={classes(styles.pods, hidesCauses && styles.compact)}>{pods.filter((key) => store.table("pod")[key].node === node).map(pod)}</div>;
  return (
    <div class={`narrow roomy ${styles.loop}`}>
      <div class="even">{component(view, "controllers", t("Controller manager"), controllers)}{component(view, "scheduler", t("Scheduler"), scheduler)}</div>
      <div class="even">{link(WIRES[controllers])}{link(WIRES[scheduler])}</div>
      {named(view, ["api", ...plane], { class: "card tinted" },
        <div class="even">
          <div class={styles.stack}><span><b data-term="api">{t("API server")}</b> <small>{plane.join(", ")}</small></span>{requests(view, pods, options)}</div>
          <div class={`card dashed ${styles.queue}`}><small>{t("Pods without a node")}</small>{podsOn("")}</div>
        </div>)}
      <div class="even">{workers.map((name) => link(WIRES[activity([name], "kubelet")]))}</div>
      <div class="even">
        {workers.map((name) => nodeCard(view, name, hidesCauses ? { real: null, ...(store.table("node")[name]?.ready === "True" && { recorded: null, look: "ok" }) } : {},
          component(view, "kubelet", "kubelet", activity([name], "kubelet")), podsOn(name)))}
      </div>
    </div>
  );
}
