// Building blocks that all figures share. css/figures/base.css has their styles, and the classes for cards and badges.

import { type ComponentChildren, type VNode, h } from "preact";
import { Box, type BoxProps, classes } from "../cluster/box.tsx";
import { serviceColor } from "../cluster/color.ts";
import type { ServiceRow, Tables } from "../core/rows.ts";
import { Wire } from "../cluster/wire.tsx";
import type { Lab, Selection } from "../core/lab.ts";
import { namesOf } from "../state/names.js";

export { kindLabel, wrappable } from "../apps/cards.js";

/** What every figure gets. */
export interface FigureView {
  store: Tables & { selection: Selection | null };
  /** Reading this redraws the figure at each tick of the clock. */
  readonly now: number;
  /** Null in a picture that isn't live. */
  lab: Lab | null;
  /** Null where nothing can be selected. */
  actions: {
    select(kind: string, key: string, byKey: boolean): void;
    powerButton?(node: string): ComponentChildren;
    /** If a lesson lets the learner move an item out of a place, return the props and the buttons for its element. */
    movable?(item: string, place: string): { props: object; buttons: ComponentChildren } | undefined;
  } | null;
  /** Whether problems may be explained without giving an answer away. */
  explains: boolean;
  /** The names to highlight. */
  light: string[];
}

/** `names` replaces the names by which a lesson highlights an object. */
export type Named<Props> = Partial<Props> & { names?: string[] };

export const highlightProps = (view: FigureView, names: string[]) =>
  ({ isLit: names.some((name) => view.light.includes(name)), "data-name": names.join(" ") });

/** Return the props with which a lesson highlights an object, a step's control finds it, and a click selects it. */
export function objectProps(view: FigureView, kind: string, key: string, names: string[] = namesOf(view.store, kind, key)) {
  const { actions, store: { selection } } = view;
  return {
    ...highlightProps(view, names),
    isSelected: selection?.kind === kind && selection.key === key,
    onSelect: actions ? (byKey: boolean) => actions.select(kind, key, byKey) : undefined,
    "data-kind": kind,
    "data-key": key,
  };
}

/** Draw an element that a lesson can highlight by any of its names. */
export function named(view: FigureView, names: string[], { tag = "div", ...props }: BoxProps & { tag?: string }, ...content: ComponentChildren[]): VNode {
  const { isLit, ...name } = highlightProps(view, names);
  return h(tag, { ...props, ...name, class: classes(props.class, isLit && "lit") }, content) as VNode;
}

/** Draw an object of the lab. It may be a button, so a card with objects inside is `named`, and its title is the `thing`. */
export function thing(view: FigureView, kind: string, key: string, { names, ...props }: Named<BoxProps>, ...content: ComponentChildren[]): VNode {
  return <Box key={`${kind} ${key}`} {...objectProps(view, kind, key, names)} {...props}>{content}</Box>;
}

/** Return the keys of the pods of some workloads, oldest first. Without names, return all but the system pods. */
export function podsOf({ store }: FigureView, apps: string[] = []): string[] {
  return Object.entries(store.table("pod"))
    .filter(([, pod]) => (apps.length ? apps.includes(pod.app) : !pod.system))
    .sort(([, a], [, b]) => a.created - b.created || a.name.localeCompare(b.name))
    .map(([key]) => key);
}

/** Return the style that gives the wires inside an element a Service's color. */
export const laneStyle = (service?: ServiceRow): string => `--lane:${service ? serviceColor(service) : "var(--muted)"}`;

export const state = (level: "ok" | "warn" | "bad" | "", text: ComponentChildren, term?: string): VNode =>
  <span class={`state ${level}`} data-term={term}>{text}</span>;

export const icon = (path: string, size = 16): VNode =>
  <svg class="line-icon" viewBox={`0 0 ${size} ${size}`} aria-hidden="true"><path d={path} /></svg>;

/** Draw a bar from parts, each with its share of the width and the name of its color token. */
export const gauge = (...parts: [number, string][]): VNode => (
  <span class="gauge" aria-hidden="true">
    {parts.map(([share, token]) => share > 0 && <i key={token} style={{ width: `${share * 100}%`, background: `var(--${token})` }} />)}
  </span>
);

const WIRES = {
  flowing: { state: "flowing", color: "var(--lane, var(--ok))" },
  connected: { state: "idle", color: "var(--lane, var(--raft))" },
  idle: { state: "lookup" },
  broken: { state: "broken" },
} as const;

export const wire = (status: keyof typeof WIRES, direction?: "right" | "down"): VNode => <Wire {...WIRES[status]} direction={direction} />;

/** Draw the wire between two cards that are above each other. Without a status, it only takes up the room. */
export const link = (status: keyof typeof WIRES | "", label?: ComponentChildren): VNode =>
  <div class="link-down">{status && wire(status, "down")}{label && <small>{label}</small>}</div>;
