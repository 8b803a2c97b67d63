// Types and helpers for code that shows a lab.

import type { Store } from "./store.ts";

export type { Lab } from "./lab-client.ts";
export type { Store };

export interface Reason {
  key: string;
  params?: Record<string, unknown>;
}

export interface Selection {
  kind: string;
  key: string;
}

export interface Mark {
  id: string;
  at: number;
  level: "bad" | "good" | "info";
  reason: Reason;
}

/** A real client, such as kubectl or Helm. */
export interface Client {
  name: string;
  waiting: boolean;
}

export interface Pace {
  mode: "auto" | "manual";
  speed: number;
  running_at: number;
  paused: boolean;
  /** Whether the server can't keep up with the speed. */
  behind?: boolean;
  /** A class can freeze its students' labs. */
  held?: { frozen?: boolean } | null;
  clients?: Client[];
  /** The timer that the automatic pace is waiting for. */
  waiting?: { reason: Reason; since: number; due: number } | null;
}

/** What the lab reports about the goals of a lesson's step. */
export type Watch = {
  id?: string;
  /** The goals and stops that have been reached. */
  came?: Record<string, { at: number }>;
  /** The near misses that are true, each with its values. */
  now?: Record<string, Record<string, unknown>>;
  holding?: string[];
  readings?: Record<string, unknown>;
  failed_before?: number;
} | null;

/** Whether lab time is passing on screen. Beats that are under way outlast a pause. */
export function isRunning(store: Store): boolean {
  return (store.isPlaying || store.beat !== null) && !store.isPast && store.connection === "open" && !store.isUnheard;
}

/** Whether the lab has plain servers instead of a cluster. */
export const hasServers = (store: Store): boolean => store.settings.kind === "servers";

export const csrfToken = (): string => document.querySelector<HTMLInputElement>("[name=csrfmiddlewaretoken]")!.value;

/** Return an address below this page's lab, with the link's secret. */
export const labUrl = (path: string, ws = document.body.dataset.ws!): string =>
  ws.replace("/ws/", "/").replace("?", `/${path}?`);

/** Parse the JSON that the server put into a script element. */
export const pageData = <T>(id: string): T => JSON.parse(document.getElementById(id)?.textContent ?? "{}");
