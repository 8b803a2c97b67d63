// A scene is everything that the stage shows, as plain data: what to say about each thing, but not where it goes.

import type { PodStatus } from "../../../cluster/status.ts";
import type { WorkloadRow } from "../../../core/rows.ts";
import type { Target } from "../view.ts";

export type Level = "ok" | "warn" | "bad" | "";
export type Resource = "cpu" | "memory";

/** Text, or a clock: text that depends on the lab's time. */
export type Text = string | ((now: number) => string);

export interface Span {
  text: Text;
  look?: "title" | "code" | "pill" | "standby";
  level?: Level;
  /** A shorter text for a narrow card. */
  brief?: Text;
  /** It's left out if its line is too long. */
  isOptional?: boolean;
  /** The glossary entry that explains it. */
  term?: string;
  /** The names by which a lesson highlights it. */
  names?: string[];
}

/** What cards, tags, rows and blocks have in common. */
export interface Thing {
  key: string;
  /** The object that a click selects. */
  target?: Target;
  names?: string[];
  /** Says in words what the shapes and colors show. */
  label?: string;
  term?: string;
  level?: Level;
  color?: string;
}

/** A few lines about a part of the control plane, or about traffic. */
export interface Card extends Thing {
  lines: Span[][];
  /** In em. It's fixed, so that a card doesn't move when its text changes. */
  width: number;
  look?: "bare" | "vacant" | "leader" | "off" | "timer";
  /** It's the picture's subject, and is taller where there's room. */
  isProminent?: boolean;
  /** Gives it that machine's power button. */
  machine?: string;
  /** Gives it that workload's scale buttons. */
  workload?: WorkloadRow;
  /** Draws a bar that's this full. */
  gauge?(now: number): number;
  /** Draws the end of an etcd log. Each entry says whether it's committed. */
  log?: boolean[];
  /** Rows with a heading each. The last column stands out. */
  table?: (string | number)[][];
}

/** A stop on the way from a node's failure to the recovery. */
export interface Stop {
  text: Text;
  state: "done" | "next" | "later";
  term?: string;
  /** How much of the way to this stop has passed. */
  share?(now: number): number;
}

/** A small label on a row. */
export interface Tag extends Thing {
  text: Text;
  look?: "plain" | "code" | "disk" | "dashed" | "open";
  /** The name of narrow pods that it already serves as a key for. */
  replacesKey?: string;
  track?: Stop[];
  /** Draws recent heartbeats. Each is a share of the line's length, and `end` is where it goes flat. */
  pulse?(now: number): { beats: number[]; end: number };
  gauge?(now: number): number;
}

/** A pod, a container or a virtual machine. */
export interface Block extends Thing {
  name: string;
  status: PodStatus;
  /** What it reserves of the scene's resource. */
  size: number;
  /** Texts for the line below the name. The first one that fits is used. */
  details: Text[];
  /** Its version, during a rollout. */
  badge?: string;
  /** The key of the card that it comes from when it's created. */
  origin?: string;
  /** The CPU that it uses, as a share of its request. */
  load?: number;
  /** It uses much more CPU than it requests. */
  isBusy?: boolean;
  /** The share that a virtual machine's own operating system takes. */
  guest?: number;
  marks: ("muted" | "ownerless" | "shielded" | "placeholder" | "endpoint" | "outdated")[];
}

/** A machine that runs things. */
export interface Row extends Thing {
  look: "ok" | "off" | "broken" | "cordoned" | "booting" | "spare";
  zone: string;
  capacity: number;
  /** What's reserved, but isn't drawn as blocks. */
  system: { size: number; text: string };
  blocks: Block[];
  /** What's really wrong with the machine. */
  fault?: Span;
  /** How much room is left: texts for the header, longest first, and for the gap itself. */
  free?: Omit<Span, "text"> & { texts: string[]; inGap?: string };
  tags: Tag[];
  /** The size of a waiting pod that doesn't fit here. */
  wanted?: number;
  /** Its connection to the control plane. */
  heartbeat?: "alive" | "silent" | "unheard";
  /** A control plane node has its power button in the control plane. */
  isMember?: boolean;
}

/** One seat for each voting node. */
export interface Tally {
  title: string;
  count: string;
  taken: number;
  all: number;
  /** 0 while it would give the answer away. */
  quorum: number;
}

/** Control plane nodes that are drawn together. */
export interface Group {
  key: string;
  heading?: Card;
  members: Card[];
  tally?: Tally;
}

export interface Plane {
  title: Card;
  isBlocked: boolean;
  /** The nodes have a line of their own, with more detail. */
  isOpen: boolean;
  /** A phone shows only the title until something happens. */
  isCalm: boolean;
  api?: Card;
  groups: Group[];
  /** The cable between two buildings. */
  cable?: Card;
  /** The lesson's control for moving nodes replaces the groups. */
  hasDragControl: boolean;
}

export interface Queue {
  card: Card;
  blocks: Block[];
  /** Some pod is doing more than passing through. */
  isBusy: boolean;
  /** It keeps its place while it's empty: never, where there's room, or always. */
  keeps: "never" | "roomy" | "always";
}

/** Requests per second that take the same way. */
export interface Flow {
  /** The key of the card that divides them among pods. */
  source: string;
  rate: number;
  color: string;
  /** "retried" requests hit a dead pod first. "failed" ones without a row fail at their source, or before it if `isLost`. */
  outcome: "served" | "retried" | "failed" | "idle";
  isLost?: boolean;
  row?: string;
  block?: string;
}

export interface Traffic {
  /** The shares of requests that fail and that are slow are drawn as people. */
  customers?: Card & { failing: number; slow: number };
  ingress?: Card;
  services: Card[];
  /** The Service whose wires a phone draws. */
  followed: string;
  flows: Flow[];
}

export interface Caption {
  level: Level;
  happened: string;
  hurt: string;
  next: Text;
}

export interface Scene {
  now: number;
  resource: Resource;
  plane?: Plane;
  workloads: Card[];
  /** Other cards in the control plane. */
  cards: Card[];
  cables: Tag[];
  queue?: Queue;
  traffic?: Traffic;
  /** A large cluster has one square for each worker. */
  crowd?: { card: Card; squares: { name: string; level: Level; isNamed: boolean; hasGained: boolean }[] };
  rows: Row[];
  /** The zones that get a frame, each with the disks that aren't drawn on a worker. */
  zones: { name: string; isDown: boolean; tags: Tag[] }[];
  /** Null keeps its place, for the key to the picture. */
  caption?: Caption | null;
  hasControls: boolean;
  hasLegend: boolean;
  /** Nobody can scroll a projector. */
  isProjected: boolean;
}

export const textAt = (text: Text, now: number): string => (typeof text === "string" ? text : text(now));

/** Drop the items that a condition left out. */
export const present = <Item>(...items: (Item | false | "" | 0 | null | undefined)[]): Item[] => items.filter(Boolean) as Item[];
