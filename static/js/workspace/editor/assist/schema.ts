// Fetches the schemas of built-in kinds. Types use the notation of simulation/kube/api/schema/known_fields.py.

import type { Document } from "yaml";
import { send } from "../../../core/requests.ts";
import { language } from "../../../words.js";

export interface Field {
  type: string;
  name?: string;
  text?: string;
  /** The values that are allowed. */
  values?: string[];
  /** Common values, or a map's common keys. */
  suggestions?: string[];
  hidden?: boolean;
  rank?: number;
  declaredType?: string;
}

export type Structs = Record<string, Record<string, Field>>;
type Kind = { versions: string[]; text: string };

export interface Schema {
  kinds: Map<string, Kind>;
  kind: string;
  version: string;
  structs: Structs | null;
}

const RETRY_MS = 10_000;
const TYPE_NAMES: Record<string, string> = {
  a: "",
  b: "boolean",
  i: "integer",
  q: "quantity",
  s: "string",
  t: "time",
  x: "integer or string",
};
const requests = new Map<string, Promise<unknown>>();

/** Resolve to a schema file, or to null while it can't be fetched. */
function load<File>(name: string): Promise<File | null> {
  if (!requests.has(name)) {
    requests.set(
      name,
      send(`/schema/${language}/${name}.json`).catch(() => {
        setTimeout(() => requests.delete(name), RETRY_MS);
        return null;
      }),
    );
  }
  return requests.get(name) as Promise<File | null>;
}

/**
 * Resolve to all built-in `kinds` by name, and to the `kind`, `version` and `structs` of a document. A document of another kind,
 * or of another API group or version, gets no structs.
 */
export async function schemaOf(document: Document): Promise<Schema> {
  const kinds = new Map(Object.entries((await load<Record<string, Kind>>("index")) ?? {}));
  const [kind, version] = [document.get("kind"), document.get("apiVersion")].map((value) =>
    typeof value === "string" ? value : "",
  );
  const isKnown = kinds.has(kind) && (!version || isGap(version) || version === kinds.get(kind)!.versions[0]);
  return { kinds, kind, version, structs: isKnown ? await load<Structs>(kind) : null };
}

/** Return whether a text has a gap that a lesson left for the learner to fill. */
export const isGap = (text: unknown): boolean => typeof text === "string" && text.includes("___");
export const isList = (type: string): boolean => type.startsWith("*");
export const isMap = (type: string): boolean => type.startsWith("{");
export const isScalar = (type: string): boolean => Object.hasOwn(TYPE_NAMES, type);
export const elementType = (type: string): string => (isList(type) ? type.slice(1) : type.slice(1, -1));
export const typeName = (type: string): string =>
  isList(type) ? "list" : isMap(type) ? "map" : (TYPE_NAMES[type] ?? "object");

/** Return a struct's field, or null. */
export function fieldOf(structs: Structs | null, type: string, name: string): Field | null {
  return structs?.[type] && Object.hasOwn(structs[type], name) ? structs[type][name] : null;
}

/**
 * Return the last field on a path of keys and list indexes, or null. If the path ends inside a list or a map,
 * `type` is that of the element and `declaredType` that of the field.
 */
export function resolve({ kind, structs }: Schema, path: (string | number)[]): Field | null {
  let found: Field | null = structs && { type: kind };
  for (const step of path) {
    if (!found) break;
    const isElement: boolean = typeof step === "number" ? isList(found.type) : isMap(found.type);
    const field = fieldOf(structs, found.type, String(step));
    found = isElement
      ? { ...found, type: elementType(found.type) }
      : field && { ...field, name: String(step), declaredType: field.type };
  }
  return found;
}
