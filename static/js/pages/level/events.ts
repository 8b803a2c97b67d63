// What a disaster does to the shop, and when. The chart marks these.

import type { Recording } from "../../core/frame-cursor.ts";
import type { Moment } from "../../core/past.ts";
import type { Tables } from "../../core/rows.ts";
import { t } from "../../words.js";

const KINDS = {
  off: { line: /^power-off (\S+)/, name: (place: string) => t("{place} off", { place }) },
  on: { line: /^power-on (\S+)/, name: () => t("Power back") },
  rush: { line: /^load /, name: () => t("Rush") },
  release: { line: /^kubectl set env /, name: () => t("New release") },
  drain: { line: /^kubectl drain (\S+)/, name: (node: string) => t("Drain {node}", { node }) },
};

export interface RunEvent {
  /** Counted from the start of the run. */
  atMs: number;
  kind: keyof typeof KINDS | "repair";
  /** A worker or a zone, such as "zone/a", or "". */
  subject: string;
}

/** One dead worker's run is mostly a wait, so its end is an event too. */
export function addRepair(events: RunEvent[], moments: Moment[]): RunEvent[] {
  const isEvicted = ({ state }: Moment) => state.lost?.[events[0]?.subject]?.phase === "evicted";
  const repair = events.length === 1 && moments.find(isEvicted);
  return repair ? [...events, { atMs: repair.at - moments[0].at, kind: "repair", subject: "" }] : events;
}

/** Commands of one kind that follow each other at the same instant are one event. */
export function listEvents({ frames: [[start]], commands }: Recording): RunEvent[] {
  const events = commands.flatMap(([at, command]) =>
    Object.entries(KINDS).flatMap(([kind, { line }]) => {
      const match = line.exec(command);
      return match ? { atMs: at - start, kind: kind as RunEvent["kind"], subject: match[1] ?? "" } : [];
    }),
  );
  return events.filter(({ atMs, kind }, i) => atMs !== events[i - 1]?.atMs || kind !== events[i - 1].kind);
}

export const zoneOf = ({ subject }: RunEvent): string | undefined => subject.split("zone/")[1];

export function nameEvent(event: RunEvent): string {
  if (event.kind === "repair") return t("Replaced");
  const zone = zoneOf(event);
  return KINDS[event.kind].name(zone ? t("Zone {zone}", { zone }) : event.subject);
}

/** A won day shows how its run ends. If a rush ends in a power cut, it shows the full shop just before. */
export function chooseVictory({ moments, events }: { moments: Moment[]; events: RunEvent[] }): Moment | undefined {
  const cut = events[0]?.kind === "rush" ? events.find(({ kind }) => kind === "off") : undefined;
  return moments.findLast(({ at }) => at < moments[0].at + (cut?.atMs ?? Infinity));
}

/** Answer the question whether any pods move back to a zone. */
export function describeReturn(store: Tables, zone: string): string {
  const hasPods = Object.values(store.table("pod")).some(
    (pod) => !pod.system && pod.deleting === null && store.table("machine")[pod.node]?.zone === zone,
  );
  return hasPods ? t("No, but zone {zone} has pods again.", { zone }) : t("No. Zone {zone} stays empty.", { zone });
}
