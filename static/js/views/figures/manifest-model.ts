// Compares an object in a file with its live counterpart.

import type { Store } from "../../core/lab.ts";
import type { ManifestObject } from "../../core/subject-rows.ts";
import { wasPrinted } from "./evidence.ts";

export const FIELDS = ["replicas", "image", "memory"] as const;
export type Field = (typeof FIELDS)[number];

export const differences = (wanted?: ManifestObject, live?: ManifestObject): Field[] =>
  FIELDS.filter((field) => {
    const compared = field === "memory" ? "memory_bytes" : field;
    return wanted?.[field] && live && live[compared] !== wanted[compared];
  });

/** Until the learner finds what differs in a pod template, all of it is covered. Anything less would point at the field. */
export function coveredFields(printed: Store["printed"], wanted?: ManifestObject, live?: ManifestObject): Field[] {
  const template: Field[] = ["image", "memory"];
  const isUnknown = (field: Field) => template.includes(field) && live?.[field] && !wasPrinted(printed, live[field]);
  return differences(wanted, live).some(isUnknown) ? template : [];
}
