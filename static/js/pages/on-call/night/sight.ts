// What a learner's lines have shown, and when. The night is drawn from this alone: the page has no tables of the cluster.

import type { Facts, Line } from "../types.ts";

export interface Sighting extends Facts {
  kind: string;
  /** "namespace/name", or a name alone. */
  key: string;
  ns: string;
  name: string;
  /** When a line last printed something about it. */
  at: number;
}

/** All the objects of a kind, in one namespace or with "" in all of them. */
interface Listing {
  kind: string;
  ns: string;
  at: number;
}

const KINDS: [RegExp, string][] = [
  [/^(po|pods?|all)$/, "Pod"],
  [/^(svc|services?|all)$/, "Service"],
  [/^(deploy|deployments?|all)$/, "Deployment"],
  [/^(sts|statefulsets?|all)$/, "StatefulSet"],
  [/^(no|nodes?)$/, "Node"],
  [/^(ing|ingress(es)?)$/, "Ingress"],
  [/^(gtw|gateways?)$/, "Gateway"],
];
/** A name, a selector or a pipe would leave something out. */
const LISTING =
  /^(?:kubectl|k) (?:get|describe) ([a-z,]+)((?: (?:-o ?(?:wide|yaml|json|name)|-A|--all-namespaces|--show-labels|-n \S+))*)$/;
const APP_LISTING = /^(?:kubectl|k) get (?:po|pods?)(?: -o ?wide)? -l ?app=([\w-]+)(?: -o ?wide| --show-labels)*$/;
const NOT_FOUND = /\(NotFound\): (\w+)\S* "([^"]+)" not found/g;

const kindsOf = (word: string): string[] => KINDS.flatMap(([pattern, kind]) => (pattern.test(word) ? kind : []));
const namespaceOf = (text: string): string =>
  /\s(-A|--all-namespaces)\b/.test(text) ? "" : (/ -n (\S+)/.exec(text)?.[1] ?? "default");
const isIn = (ns: string, each: { ns: string }): boolean => !ns || !each.ns || each.ns === ns;
const isOfApp = ({ labels, workload }: Sighting, app: string): boolean =>
  (labels?.app ?? workload?.split("/")[1]) === app;

function listingsOf({ text, output, shown = [], at }: Line): Listing[] {
  const words = LISTING.exec(text.replace(/\s+/g, " "))?.[1].split(",") ?? [];
  const hasWorked = shown.length > 0 || output.startsWith("No resources found");
  return hasWorked ? words.flatMap(kindsOf).map((kind) => ({ kind, ns: namespaceOf(text), at })) : [];
}

export class Sight {
  readonly #objects = new Map<string, Sighting>();
  readonly #listings: Listing[] = [];

  constructor(lines: Line[]) {
    for (const line of lines) this.#take(line);
  }

  /** Return what's still known after a change: no earlier pod, and only the names and the routes of the other objects. */
  since(changedAt: number): Sight {
    const later = new Sight([]);
    later.#listings.push(...this.#listings.filter(({ kind, at }) => kind !== "Pod" || at >= changedAt));
    for (const [id, each] of this.#objects) {
      const { kind, key, ns, name, at, rules } = each;
      if (at >= changedAt) later.#objects.set(id, each);
      else if (kind !== "Pod") later.#objects.set(id, { kind, key, ns, name, at, rules });
    }
    return later;
  }

  /** Return the objects of some kinds, in the order of their names. */
  all(...kinds: string[]): Sighting[] {
    return [...this.#objects.values()]
      .filter(({ kind }) => kinds.includes(kind))
      .sort((a, b) => a.key.localeCompare(b.key, "en", { numeric: true }));
  }

  find(kind: string, key: string): Sighting | undefined {
    return this.#objects.get(`${kind}/${key}`);
  }

  /** Return when a line last listed all objects of a kind in a namespace. */
  listedAt(kind: string, ns = "default"): number | undefined {
    return this.#listings.findLast((each) => each.kind === kind && (kind === "Node" || isIn(ns, each)))?.at;
  }

  #take(line: Line): void {
    const { text, output, shown = [], facts = {}, at } = line;
    for (const listing of listingsOf(line)) {
      this.#listings.push(listing);
      this.#forget((id, each) => each.kind === listing.kind && isIn(listing.ns, each) && !shown.includes(id));
    }
    const app = APP_LISTING.exec(text)?.[1];
    if (app && shown.length)
      this.#forget((id, each) => id.startsWith("Pod/default/") && isOfApp(each, app) && !shown.includes(id));
    for (const id of shown) {
      const [kind, ...path] = id.split("/");
      const names = { kind, key: path.join("/"), ns: path.length > 1 ? path[0] : "", name: path.at(-1)! };
      // A pod's name is enough to know its workload, so that's no news about it.
      const isNews = Object.keys(facts[id] ?? {}).some((name) => name !== "workload");
      this.#objects.set(id, { at, ...this.#objects.get(id), ...names, ...facts[id], ...(isNews && { at }) });
    }
    for (const [, word, name] of output.matchAll(NOT_FOUND))
      this.#forget(
        (_, each) => kindsOf(word).includes(each.kind) && each.name === name && isIn(namespaceOf(text), each),
      );
  }

  #forget(isGone: (id: string, each: Sighting) => boolean): void {
    for (const [id, each] of this.#objects) if (isGone(id, each)) this.#objects.delete(id);
  }
}
