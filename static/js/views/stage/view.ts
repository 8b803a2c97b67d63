// What the stage is given: a lab, the layers to draw, and what the viewer may do.

import type { ComponentChildren } from "preact";
import type { Beat } from "../../core/beats.ts";
import type { Tables, Verdicts } from "../../core/rows.ts";
import type { Caption, Card } from "./model/scene.ts";

export interface Target {
  kind: string;
  key: string;
}

export interface CaptionAction {
  label: string;
  isMain?: boolean;
  isBusy?: boolean;
  onClick(): void;
}

export interface PictureActions {
  select(kind: string | null, key?: string, byKey?: boolean): void;
  command(body: object, place: string, label: string): unknown;
  /** Follow a request in the inspector. */
  trace?(request: { url: string; from: string }, byKey: boolean): void;
}

export interface PictureStore extends Tables {
  selection: Target | null;
  showSystem: boolean;
  /** The Service whose traffic stands out. */
  follow: string;
  isPast: boolean;
  mayEver: boolean;
  mayCommand: boolean;
  isTerminalOnly?: boolean;
  pace: { paused: boolean; running_at?: number } | null;
  /** The lab time of the tables. */
  readAt: number;
  /** The lab time on screen. Only clocks read it, so that nothing else redraws when it ticks. */
  now(): number;
  beat?: Beat | null;
  hasDetails?: boolean;
  /** Why each node rejects the selected Pending pod. */
  verdicts?: Verdicts | null;
}

/** clusterlab/content/figures/stage.py explains each one to lesson authors. */
export const LAYERS = [
  "workers",
  "customers",
  "ingress",
  "services",
  "plain",
  "basics",
  "caption",
  "details",
  "control-plane",
  "members",
  "leaders",
  "api",
  "count",
  "votes",
  "election",
  "etcd",
  "buildings",
  "sites",
  "sizes",
  "hosts",
  "deployments",
  "replicas",
  "template",
  "controller",
  "speech",
  "replicasets",
  "rollout",
  "autoscalers",
  "scheduler",
  "queue",
  "memory",
  "widths",
  "requests",
  "usage",
  "shutters",
  "protections",
  "suffixes",
  "versions",
  "addresses",
  "labels",
  "containers",
  "heartbeats",
  "timers",
  "known",
  "follow",
  "recovery",
  "kubelets",
  "symptoms",
  "taints",
  "placement",
  "drain",
  "zones",
  "disks",
  "cost",
  "only",
  "alone",
] as const;

export type Layer = (typeof LAYERS)[number];

export interface Setup {
  layers: Layer[];
  /** The apps to focus on. Other pods are muted, and other Deployments are left out. */
  apps?: string[];
  /** The Services to show, if not those that customers reach. */
  services?: string[];
  /** The machines to focus on. One that doesn't exist yet gets an empty place. */
  machines?: string[];
  /** The workload whose template or controller the control plane shows. */
  subject?: string;
  /** A lesson has larger badges and fewer asides, and names a stopped process only while it `explains`. */
  isLesson?: boolean;
  /** Draws the zones even if there are only two. */
  namesZones?: boolean;
  /** A large cluster's tiles take the workers' place. */
  isFleet?: boolean;
  /** More cards for the control plane. Only lessons load their code. */
  cards?(view: View): Card[];
}

export const WHOLE_LAB: Setup = {
  layers: [
    "workers",
    "customers",
    "ingress",
    "services",
    "caption",
    "control-plane",
    "members",
    "leaders",
    "deployments",
    "autoscalers",
    "speech",
    "scheduler",
    "usage",
    "shutters",
    "protections",
    "heartbeats",
    "recovery",
    "taints",
    "zones",
  ],
};

export interface View {
  store: PictureStore;
  setup: Setup;
  /** False hides whatever would give an answer away: the caption, countdowns and problem marks. */
  explains: boolean;
  /** Hides the caption and the way to recovery, even while the view `explains`. */
  isQuestionOpen?: boolean;
  /** Hides only what's still to come: the caption's second sentence, and the countdowns. */
  hidesForecasts?: boolean;
  /** False leaves out the caption and its place, where the page has its own text. */
  hasCaption?: boolean;
  /** Replaces the lab's own caption. */
  caption?: Caption;
  /** Return the buttons beside the caption. */
  captionActions?(caption: Caption): CaptionAction[];
  /** No pod from before this lab time is marked as new. A lesson sets it to the start of its step. */
  newSince?: number;
  /** The names to highlight. */
  light?: string[];
  /** Dims everything else, and turns the picture into a still. */
  hasSpotlight?: boolean;
  /** Left out where nothing can be selected. */
  select?: PictureActions["select"];
  /** Adds the buttons that change the cluster, and cable dragging. */
  controls?: PictureActions | null;
  /** Leaves the power buttons and cable dragging out of the `controls`. */
  hidesFaults?: boolean;
  /** Instead of `controls`, a lesson can give some nodes a power button. */
  powerButton?(node: string): ComponentChildren;
  /** If selecting an object runs a lesson's command, return a name for its button that says so. */
  actionName?(key: string, text?: string): string | undefined;
  /** A lesson's control for moving nodes between buildings. */
  dragControl?(): ComponentChildren;
  /** Cuts or repairs the cable between two buildings. */
  toggleCable?(): void;
  isProjected?: boolean;
  /** The node that an instructor is pointing at. */
  pointedAt?: string;
  /** While one of these routes fails, such as "shop.local/pay", the customers' card is about it. */
  watchedRoutes?: string[];
}

export const has = ({ setup }: Pick<View, "setup">, ...layers: Layer[]): boolean =>
  layers.some((layer) => setup.layers.includes(layer));

/** Kubernetes speaks with one voice, until Details or a lesson names its components. */
export const namesComponents = (view: Pick<View, "setup">): boolean =>
  has(view, "details") || Boolean(view.setup.isLesson);
