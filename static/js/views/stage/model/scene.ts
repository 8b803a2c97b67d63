// A scene is everything that the stage shows, as plain data: what to say about each thing, but not where it goes.

import type { PodStatus } from "../../../cluster/status.ts";
import type { Ballot } from "../../../core/beats.ts";
import type { Protection } from "../../../core/fact-rows.ts";
import type { WorkloadRow } from "../../../core/rows.ts";
import type { Claim } from "../caption/claims.ts";
import type { Target } from "../view.ts";

export type Level = "ok" | "warn" | "bad" | "";
export type Resource = "cpu" | "memory";

/** Text, or a clock: text that depends on the lab's time. */
export type Text = string | ((now: number) => string);

export interface Span {
  text: Text;
  look?: "title" | "code" | "pill" | "standby" | "detail" | "sentence";
  level?: Level;
  /** The glossary entry that explains it. */
  term?: string;
  /** The names by which a lesson highlights it. */
  names?: string[];
}

/** At night, how recently a command has shown a thing. A "dark" one is a silhouette. */
export type Light = "bright" | "dim" | "faint" | "dark";

/** What everything on the stage has in common. */
export interface Thing {
  key: string;
  /** The object that a click selects. */
  target?: Target;
  /** Overrides whether it looks selected. */
  isMarked?: boolean;
  names?: string[];
  /** Says in words what the shapes and colors show. */
  label?: string;
  term?: string;
  level?: Level;
  color?: string;
  light?: Light;
}

/** A few lines about one subject in the control plane. */
export interface Card extends Thing {
  lines: Span[][];
  look?: "bare" | "vacant" | "timer";
  /** Draws a bar that's this full. */
  gauge?(now: number): number;
}

/** A small label on a worker. */
export interface Tag extends Thing {
  text: Text;
  look?: "plain" | "code" | "disk" | "dashed";
  /** Draws recent heartbeats. Each is a share of the line's length, and `end` is where it goes flat. */
  pulse?(now: number): { beats: number[]; end: number };
  gauge?(now: number): number;
}

/** How a pod meets its requests. */
export interface Stall {
  /** It's "down" while the pod isn't listening, and "closing" while a stopping pod still is. */
  shutter?: "down" | "closing";
  /** A Service sends requests to a port that it doesn't listen on. */
  isMissed: boolean;
  load: "idle" | "serving" | "busy" | "overloaded";
  /** The requests per second that it serves, and that it could. */
  rates?: [served: number, capacity: number];
  protections: { kind: Protection; isActing: boolean }[];
}

/** A pod, a container or a virtual machine. */
export interface Block extends Thing {
  name: string;
  status: PodStatus;
  /** What it reserves of the scene's resource. */
  size: number;
  /** A word for whatever is changing or wrong. */
  badge?: Text;
  version?: string;
  /** The line below the name. */
  detail?: string;
  /** The key of its workload. */
  origin?: string;
  /** The share that a virtual machine's own operating system takes. */
  guest?: number;
  stall?: Stall;
  marks: (
    | "alive"
    | "new"
    | "updated"
    | "departed"
    | "unused"
    | "busy"
    | "muted"
    | "shielded"
    | "tolerating"
    | "placeholder"
    | "related"
    | "virtual"
  )[];
}

/** A dead worker's wait for the next step toward recovery. */
export interface Countdown {
  text: Text;
  term: string;
  due?: number;
  /** How much of the wait has passed. */
  share?(now: number): number;
}

/** A machine that runs things. */
export interface Row extends Thing {
  look: "ok" | "off" | "broken" | "cordoned" | "booting" | "spare";
  /** Replaces its key on the office. */
  name?: string;
  /** What a click beside its name selects, if not the machine. */
  wallTarget?: Target;
  /** At night, its pods have been seen, but not the node itself. */
  isOfficeDark?: boolean;
  zone: string;
  capacity: number;
  /** What's reserved, but isn't drawn as blocks. */
  system: { size: number; text: string };
  blocks: Block[];
  /** What's really wrong with the machine, and what Kubernetes has recorded. */
  notes: Span[];
  countdown?: Countdown;
  /** Its pods were replaced, so it's no longer news. */
  isOver?: boolean;
  hasGauge?: boolean;
  /** The words beside the gauge. */
  figures: Span[];
  tags: Tag[];
  /** The size of a waiting pod that doesn't fit here. */
  wanted?: number;
  /** Its connection to the control plane. */
  heartbeat?: "alive" | "silent" | "unheard";
  /** A control plane node has its power button in the control plane. */
  isMember?: boolean;
}

/** A control plane node. */
export interface Member extends Thing {
  name: string;
  look?: "leader" | "candidate" | "off" | "vacant";
  /** The share of its election timer that's left at the start and at the end of the beat. */
  timer?: [from: number, to: number];
  /** The lines below its name. */
  lines: Span[][];
  /** The end of its etcd log. Each entry says whether it's committed. */
  log?: boolean[];
}

/** One seat for each voting node. */
export interface Tally {
  text: string;
  taken: number;
  all: number;
  level: Level;
}

export interface Plane {
  title: Card;
  isBlocked: boolean;
  /** Its nodes are the subject, so they get more room. */
  isOpen: boolean;
  /** An election that someone can win is playing. */
  isElecting: boolean;
  /** Each node lists its components. */
  isListed: boolean;
  api?: Card;
  members: Member[];
  tallies: Tally[];
  /** The connections between neighboring nodes. */
  links: { from: string; to: string; isDown: boolean }[];
  /** The votes and the requests for votes that are on their way. */
  ballots: Ballot[];
}

/** A "stale" pod is listed as ready, but may not be. A "surge" pod is one more than the workload wants. */
export type Slot = "up" | "old" | "stale" | "starting" | "empty" | "surge";

export interface Workload extends Card {
  row: WorkloadRow;
  slots: [slot: Slot, count: number][];
  autoscalers: Card[];
  protections: Stall["protections"];
}

/** What a component believes, in its own words. */
export interface Speech {
  speaker: string;
  term: string;
  key: string;
  params: object;
  text: string;
}

export interface Queue {
  card: Card;
  blocks: Block[];
}

/** Where requests stop. */
export interface Place {
  /** A request stops at the "wall" beside a pod if it has the wrong port, and outside a "machine" that it can't reach. */
  at: "ingress" | "service" | "machine" | "pod" | "wall" | "unknown";
  row?: string;
  pod?: string;
}

/** Requests per second that take the same way. */
export interface Flow extends Place {
  /** The key of the Service that divides them among pods, or of the customers. */
  source: string;
  rate: number;
  color: string;
  /** "retried" requests go on to another pod. */
  outcome: "served" | "retried" | "failed" | "idle";
}

/** The requests that have recently failed at one place. */
export interface Pile extends Place {
  key: string;
  source: string;
  isGrowing: boolean;
  count(now: number): number;
}

/** The Ingress or a Service. */
export interface Hop extends Thing {
  name: string;
  badge?: Span;
  details: Span[];
  /** Something refers to it, but it doesn't exist. */
  isMissing?: boolean;
}

export interface Service extends Hop {
  /** Where its requests come from. Only other pods call one that's "inside". */
  entrance: "ingress" | "customers" | "inside";
}

export type Customers = Card & { rps: number };

export interface Traffic {
  customers?: Customers;
  ingress?: Hop;
  services: Service[];
  /** Lessons that haven't introduced Services leave out the word. */
  hasHeadings: boolean;
  flows: Flow[];
  piles: Pile[];
}

export interface Caption {
  level: Level;
  /** What happened, with its cause. */
  happened: string;
  next: string;
  /** The same sentences, one by one. */
  claims: Claim[];
  subject?: Target;
  /** What Why? tells the story of. See simulation/why/subject.py. */
  about?: string;
}

export interface Scene {
  resource: Resource;
  /** Whether each block is as wide as its request, even while everything fits. */
  isAboutSizes: boolean;
  isFleet?: boolean;
  plane?: Plane;
  /** The line above the workloads. */
  heading: Span[];
  workloads: Workload[];
  /** Other cards in the control plane. */
  cards: Card[];
  speech?: Speech;
  cables: Tag[];
  queue?: Queue;
  traffic?: Traffic;
  /** A large cluster has one square for each worker. */
  crowd?: { card: Card; squares: { name: string; level: Level; isNamed: boolean; hasGained: boolean }[] };
  rows: Row[];
  /** The zones that get a frame, each with the disks that aren't drawn on a worker. */
  zones: { name: string; isDown: boolean; tags: Tag[] }[];
  /** Null keeps its place. */
  caption?: Caption | null;
}

export const textAt = (text: Text, now: number): string => (typeof text === "string" ? text : text(now));

/** Drop the items that a condition left out. */
export const present = <Item>(...items: (Item | false | "" | 0 | null | undefined)[]): Item[] =>
  items.filter(Boolean) as Item[];

export const sum = (numbers: number[]): number => numbers.reduce((total, each) => total + each, 0);
