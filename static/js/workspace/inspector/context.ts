// What every part of the inspector can read and do.

import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Store } from "../../core/lab.ts";
import type { ObjectActions } from "../actions.ts";

export interface InspectorActions extends ObjectActions {
  /** Lessons have none of these. */
  openApp?(url: string): void;
  follow?(service: string): void;
  view?(view: "apps"): void;
}

export interface InspectorOptions {
  store: Store;
  actions: InspectorActions;
  /** False while explaining a problem would give away an answer. */
  explains: boolean;
  /** The terms that a lesson's learner knows. Actions that need other terms are folded away. */
  taught?: string[] | null;
  /** A picture that only shows what commands have found has no close-ups. */
  hidesCloseUps?: boolean;
  /** A page's own controls, below the panel's actions. */
  extra?: ComponentChildren;
}

export const InspectorContext = createContext<InspectorOptions | null>(null);

export const useInspector = (): InspectorOptions => useContext(InspectorContext)!;

/** Return the answer to the selection's query. It's empty while it loads, and in the past. */
export function useDetail<Detail>(): Partial<Detail> {
  const { store } = useInspector();
  return (!store.isPast && store.detail) || {};
}

/** The props of every panel. `id` is the selection's key. */
export interface Target {
  kind: string;
  id: string;
}

export interface ApiObject<Spec, Status = object> {
  apiVersion: string;
  metadata: {
    labels?: Record<string, string>;
    ownerReferences?: { kind: string; name: string; controller?: boolean }[];
  };
  spec: Spec;
  status?: Status;
}
