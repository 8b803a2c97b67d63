// What a learner can point at: the objects that their own lines have shown, and the rows behind each card's facts.

import { type CardFact, cardOf, LOG_ROWS } from "./cards.ts";
import type { Evidence } from "./diagnosis.ts";
import { troubleOf } from "./night/findings.ts";
import { isSystem } from "./night/rows.ts";
import { Sight } from "./night/sight.ts";
import { selectionOf } from "./suspects.ts";
import type { Line } from "./types.ts";

/** The server takes no more. */
const ROWS_MAX = 40;
/** Controllers make these from other objects, which answer for them. */
const DERIVED = /^(Endpoints|EndpointSlice|ReplicaSet|ControllerRevision)\//;
const RELEASE = /^helm (?:history|status|rollback|upgrade|get \w+) (\w[\w-]*)/;

/** One of a card's facts, as a line showed it. */
export interface SeenFact extends Evidence {
  /** The object whose card has it. */
  object: string;
  name: string;
  value: string | string[];
  at: number;
}

function objectsOf({ text, shown = [] }: Line): string[] {
  const release = RELEASE.exec(text)?.[1];
  const ids = shown.filter((id) => /^[A-Z]/.test(id) && !DERIVED.test(id));
  return [...(release ? [`Helm/default/${release}`] : []), ...ids.map((id) => id.replace(/^Machine\//, "Node/"))];
}

const listShown = (lines: Line[]): string[] => [...new Set(lines.flatMap(objectsOf))];

function isPodOf(pod: string, workload: string): boolean {
  const [, key] = /^(?:Deployment|StatefulSet|DaemonSet|CronJob)\/(.*)/.exec(workload) ?? [];
  return key !== undefined && pod.startsWith(`Pod/${key}-`);
}

/** Return the objects to choose from, in an order that gives nothing away. A workload stands for its pods. */
export function listObjects(lines: Line[]): string[] {
  const [shown, sight] = [listShown(lines), new Sight(lines)];
  const inspected = lines
    .map(objectsOf)
    .filter(({ length }) => length === 1)
    .flat();
  function isClutter(id: string): boolean {
    const { kind, key } = selectionOf(id);
    const seen = sight.find(kind, key);
    const isBuiltIn = seen && (isSystem(seen) || id === "Service/default/kubernetes");
    return Boolean(isBuiltIn) && !inspected.includes(id) && !troubleOf(seen!);
  }
  return shown.filter((id) => !isClutter(id) && !shown.some((each) => isPodOf(id, each) && !isClutter(each))).sort();
}

/** A workload and its pods speak for each other. */
const isKin = (a: string, b: string): boolean => a === b || isPodOf(a, b) || isPodOf(b, a);

/** Return the lines that showed an object, and then the others, each newest first. */
export function listLines(lines: Line[], object: string): [about: Line[], others: Line[]] {
  const printed = lines.filter(({ output }) => output.trim()).toReversed();
  // A command that printed the same again adds nothing.
  const distinct = printed.filter(
    (line) => line === printed.find((e) => e.text === line.text && e.output === line.output),
  );
  const about = distinct.filter((line) => objectsOf(line).some((id) => isKin(id, object)));
  return [about, distinct.filter((line) => !about.includes(line))];
}

/** Return the rows that start with one of some names, each with the rows that are indented below it. */
function readRows(output: string, fields: CardFact["fields"] = []): string[] {
  const rows = output.split("\n").filter((row) => row.trim());
  let depth = Infinity;
  const found = rows.filter((row) => {
    const indent = row.search(/\S/);
    if (indent <= depth) depth = fields.some((name) => new RegExp(`^ *${name}(:|  )`).test(row)) ? indent : Infinity;
    return depth < Infinity;
  });
  return found.length ? found.slice(0, ROWS_MAX) : rows.slice(-LOG_ROWS);
}

/** Return the facts of an object and its kin as the learner found them. After `changedAt`, another value may be their own doing. */
export function listFacts(lines: Line[], object: string, changedAt = Infinity): SeenFact[] {
  const found = new Map<string, SeenFact>();
  for (const id of new Set([object, ...listShown(lines).filter((each) => isKin(each, object))])) {
    const card = cardOf(selectionOf(id), () => [], []);
    for (const { name, line = card.lines[0], fields, read } of card.facts)
      for (const { key, text, output, at } of lines) {
        if (text !== line || !output.trim() || /^Error from server/.test(output)) continue;
        const fact = { object: id, name, value: read(output), at, line: key, rows: readRows(output, fields) };
        const identity = `${name} ${fact.value}`;
        if (fact.value.length && !found.has(identity)) found.set(identity, fact);
      }
  }
  const facts = [...found.values()];
  return facts.filter(
    ({ name, at }) => at < changedAt || !facts.some((each) => each.name === name && each.at < changedAt),
  );
}

/** Return the lines of an object's card that haven't run, each with its fact's name unless it's the card's own. */
export function listUnseen(lines: Line[], object: string): { name?: string; line: string }[] {
  const { kind, key } = selectionOf(object);
  const card = cardOf({ kind, key }, () => [], []);
  const own = kind === "Helm" ? `helm get values ${card.title}` : card.lines[0];
  const facts = card.facts.flatMap(({ name, line }) => (line ? { name, line } : []));
  return [{ line: own }, ...facts].filter(({ line }) => !lines.some(({ text }) => text === line));
}
