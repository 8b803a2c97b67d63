// What a figure gets from its page, and the questions that most figures ask of it.

import { type ComponentChildren, createContext, type FunctionComponent } from "preact";
import { useContext } from "preact/hooks";
import type { Lab, Store } from "../../../core/lab.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";

export interface FigureView {
  store: Store;
  /** Reading this redraws the component at each tick of the clock. */
  readonly now: number;
  /** Null in a picture that isn't live. */
  lab: Lab | null;
  /** Null where nothing can be selected. */
  actions: {
    select(kind: string, key: string, byKey: boolean): void;
    actionName?(key: string, text?: string): string | undefined;
    powerButton?(node: string): ComponentChildren;
    /** A lesson's control for moving nodes between buildings. */
    dragControl?(): ComponentChildren;
    /** Cuts or repairs the cable between two buildings. */
    toggleCable?(): void;
    /** If a lesson lets the learner move an item out of a place, return the props and the buttons for its element. */
    movable?(item: string, place: string): { props: object; buttons: ComponentChildren } | undefined;
  } | null;
  /** While this is false, a figure shows symptoms and doesn't name their cause. */
  explains: boolean;
  /** The names to highlight. */
  light: string[];
  /** Whether a close-up may change the lab. In a lesson, the figure's `lever` argument allows that. */
  hasLevers?: boolean;
  /** False leaves out a close-up's sentence, where the page has its own. */
  hasCaption?: boolean;
  /** Whether time is passing on screen, if the store can't tell. */
  isRunning?: boolean;
  /** Leads from a close-up back to the shop. */
  close?(): void;
}

/** What a page passes to its figures. */
export type PageView = Omit<FigureView, "now">;

export interface FigureProps {
  /** The arguments that follow the figure's name in a lesson. */
  words: string[];
}

export interface Figure {
  default: FunctionComponent<FigureProps>;
  /** The optional tables that it reads. */
  topics?: string[];
  isCloseUp?: boolean;
}

export type Catalog = Record<string, () => Promise<Figure>>;

export type Level = "ok" | "warn" | "bad" | "";
export type KeyedPod = PodRow & { key: string };

export const ViewContext = createContext<FigureView | null>(null);
export const useView = (): FigureView => useContext(ViewContext)!;

/** Return the value of an argument such as `from=web`. */
export const optionOf = (words: string[], name: string): string | undefined =>
  words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);

export const nameOf = (key: string): string => key.split("/").at(-1)!;
export const percent = (share: number): string => `${(100 * Math.max(0, Math.min(1, share))).toFixed(2)}%`;
export const isServing = (pod: PodRow): boolean => pod.ready && pod.deleting === null;

/** Return an app's pods, oldest first. Without an app, return all but the system pods. */
export function podsOf(store: Tables, app?: string): KeyedPod[] {
  return Object.entries(store.table("pod"))
    .filter(([, pod]) => (app ? pod.app === app : !pod.system))
    .map(([key, pod]) => ({ ...pod, key }))
    .sort((a, b) => a.created - b.created || a.name.localeCompare(b.name));
}
