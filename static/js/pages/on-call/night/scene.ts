// The stage's scene at night. What a line has shown is lit, and dims as it ages. The rest is a silhouette.

import { nameColor } from "../../../cluster/color.ts";
import { CUSTOMERS } from "../../../views/stage/model/flows.ts";
import { shorten } from "../../../views/stage/model/pods.ts";
import {
  type Block,
  type Card,
  type Flow,
  type Hop,
  type Light,
  present,
  type Row,
  type Scene,
  type Service,
  type Span,
  type Thing,
  type Workload,
} from "../../../views/stage/model/scene.ts";
import { customersOf, ratesByService, totalOf } from "../../../views/stage/model/traffic.ts";
import type { PictureStore } from "../../../views/stage/view.ts";
import { slotsOf } from "../../../views/stage/model/workloads.ts";
import { many, RATE_MIN, t } from "../../../words.js";
import { troubleOf } from "./findings.ts";
import { COMMANDS, DARK, type Part, partName } from "./parts.ts";
import { appOf, endpointsOf, isSystem, stateOf, workloadKey, workloadRow } from "./rows.ts";
import type { Sight, Sighting } from "./sight.ts";

/** How long a sighting stays bright, and how long it takes to fade as far as it will. */
const AGE_MS = { dim: 45_000, faint: 150_000 };

export interface Night {
  sight: Sight;
  /** The time on the lines' clock. */
  now: number;
  /** When the learner's changes last took effect. Any status from before then goes back into the dark. */
  changedAt: number;
  /** The live lab, which only says how customers fare on the alert's routes. */
  store: PictureStore;
  routes: string[];
}

const colorOf = (each: Sighting): string => (isSystem(each) ? "var(--app-system)" : nameColor(appOf(each)));
const titleOf = ({ ns, name }: Sighting): string => (ns === "default" || isSystem({ ns }) ? name : `${ns}/${name}`);
const badgeOf = (each?: Sighting): Span | undefined => {
  const found = each && troubleOf(each);
  return found && { text: found.badge, level: found.level, term: found.term };
};
/** As on the day's stage, the cluster's own parts only appear while something is wrong with them. */
const isNotable = (each: Sighting): boolean =>
  Boolean(troubleOf(each)) || !(isSystem(each) || stateOf(each) === "done");

const dark = (part: Part): Thing & { name: string } => ({
  key: `dark ${part}`,
  name: partName(part),
  target: { kind: DARK, key: part },
  label: COMMANDS[part],
  light: "dark",
});

const darkCard = (part: Part): Card => ({ ...dark(part), lines: [[{ text: partName(part), look: "title" }]] });

class Painter {
  readonly sight: Sight;

  constructor(readonly night: Night) {
    this.sight = night.sight;
  }

  lightAt(at: number): Light {
    const { now, changedAt } = this.night;
    return now - at >= AGE_MS.faint ? "faint" : now - at >= AGE_MS.dim || at < changedAt ? "dim" : "bright";
  }

  /** Pods come and go, so the dark returns to a list of them once it has dimmed. */
  isFresh(kind: string, ns?: string): boolean {
    const at = this.sight.listedAt(kind, ns);
    return at !== undefined && this.lightAt(at) === "bright";
  }

  thing(each: Sighting): Thing {
    const { kind, key, name, at } = each;
    const label = present(name, troubleOf(each)?.badge).join(", ");
    return { key, label, target: { kind, key }, light: this.lightAt(at), color: colorOf(each) };
  }

  door(): Hop {
    const doors = this.sight.all("Gateway", "Ingress").filter((each) => !isSystem(each));
    // The roads look for this key.
    const hop = { key: "ingress", details: [] };
    if (!doors.length) return { ...dark("ingress"), ...hop };
    // A shop only has a Gateway beside its Ingress once it has moved there.
    const door = doors.find(({ kind }) => kind === "Gateway") ?? doors[0];
    const name = door.kind === "Gateway" ? t("Gateway") : t("Ingress");
    return { ...this.thing(door), ...hop, name, term: door.kind.toLowerCase() };
  }

  services(): Service[] {
    const routed = this.sight.all("Ingress").flatMap(({ ns, rules = [] }) => rules.map((rule) => `${ns}/${rule[2]}`));
    const known = this.sight.all("Service").filter((each) => isNotable(each) && each.key !== "default/kubernetes");
    return present<Service>(
      ...known.map((each): Service => {
        const badge = badgeOf(each);
        const entrance = routed.includes(each.key) ? "ingress" : "inside";
        const name = shorten(titleOf(each));
        return { ...this.thing(each), name, badge, entrance, level: badge?.level, term: "service", details: [] };
      }),
      this.sight.listedAt("Service") === undefined && { ...dark("services"), entrance: "inside", details: [] },
    );
  }

  /** Customers walk into the dark. Past the door, only a Service's endpoints are known, and not who takes them. */
  flows(services: Service[], { rps, errors }: { rps: number; errors: number }): Flow[] {
    const arriving = { source: CUSTOMERS, color: "var(--app-system)", at: "unknown" } as const;
    const lanes = services.flatMap(({ key: source, color = "" }) => {
      const service = this.sight.find("Service", source);
      return ((service && endpointsOf(this.sight, service)) ?? []).map((pod): Flow => ({
        source,
        color,
        pod,
        at: "pod",
        row: this.sight.find("Pod", pod)!.node,
        outcome: "idle",
        rate: 0,
      }));
    });
    return present<Flow>(
      rps - errors >= RATE_MIN && { ...arriving, outcome: "served", rate: rps - errors },
      errors >= RATE_MIN && { ...arriving, outcome: "failed", rate: errors },
      ...lanes,
    );
  }

  /** A pod that's only known by name stays a silhouette. */
  block(pod: Sighting): Block {
    const state = stateOf(pod);
    return {
      ...this.thing(pod),
      ...(!state && { light: "dark" }),
      name: shorten(pod.workload?.startsWith("StatefulSet/") ? pod.name : appOf(pod).replace(/^kube-/, "")),
      status: state ?? "ok",
      badge: troubleOf(pod)?.badge,
      size: 0,
      marks: [],
    };
  }

  /** A floor that's only known from its pods has a name, and its office stays dark. */
  floor(name: string, pods: Sighting[]): Row {
    const [node, machine] = [this.sight.find("Node", name), this.sight.find("Machine", name)];
    const notes = present(badgeOf(machine), badgeOf(node));
    const ages = present(node, machine, ...pods).map(({ at }) => at);
    return {
      ...EMPTY_FLOOR,
      ...(node?.status || notes.length
        ? { target: { kind: "Node", key: name } }
        : { ...dark("nodes"), isOfficeDark: true }),
      key: name,
      name,
      light: this.lightAt(Math.max(...ages)),
      look: notes.some(({ level }) => level === "bad") ? "broken" : node?.is_cordoned ? "cordoned" : "ok",
      blocks: pods.map((pod) => this.block(pod)),
      notes,
    };
  }

  floors(pods: Sighting[]): Row[] {
    const machines = this.sight.all("Node", "Machine").filter((each) => /^worker/.test(each.name) || troubleOf(each));
    const names = [...new Set([...machines.map(({ name }) => name), ...pods.flatMap(({ node }) => node ?? [])])];
    const floors = names
      .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
      .map((name) =>
        this.floor(
          name,
          pods.filter(({ node }) => node === name),
        ),
      );
    const unplaced = pods.filter(({ node }) => !node).map((pod) => this.block(pod));
    if (unplaced.length || !floors.length)
      floors.push({ ...EMPTY_FLOOR, ...dark("nodes"), isOfficeDark: true, blocks: unplaced });
    if (unplaced.length || !this.isFresh("Pod"))
      floors.at(-1)!.blocks.push({ ...dark("pods"), status: "ok", size: 0, marks: [], color: "var(--app-system)" });
    return floors;
  }

  workload(each: Sighting): Workload {
    const row = workloadRow(each);
    const isCounted = each.ready !== undefined && each.wanted !== undefined;
    const count = isCounted && { text: t("{ready} of {wanted} ready", { ready: row.ready, wanted: row.wanted }) };
    return {
      ...this.thing(each),
      key: workloadKey(each),
      row,
      slots: isCounted ? slotsOf(row, { all: row.ready, ready: row.ready, stale: 0, old: 0 }) : [],
      // The stage gives a title that has no words beside it a count.
      lines: [[{ text: shorten(titleOf(each)), look: "title" }, badgeOf(each) ?? (count || { text: "?" })]],
      autoscalers: [],
      protections: [],
    };
  }

  systemCard(): Card {
    const at = this.sight.listedAt("Pod", "kube-system");
    if (at === undefined) return darkCard("system");
    const ready = this.sight.all("Pod").filter((pod) => isSystem(pod) && stateOf(pod) === "ok");
    const { lines, ...card } = darkCard("system");
    const count = { text: many("{n} pod ready", "{n} pods ready", ready.length) };
    return { ...card, light: this.lightAt(at), lines: [[...lines[0], count]] };
  }
}

const EMPTY_FLOOR = {
  wallTarget: { kind: DARK, key: "pods" },
  ...{ look: "ok", zone: "", capacity: 0, system: { size: 0, text: "" } },
  ...{ blocks: [], notes: [], figures: [], tags: [] },
} satisfies Partial<Row>;

export function buildNight(night: Night): Scene {
  const { store, routes } = night;
  const sight = night.sight.since(night.changedAt);
  const rates = totalOf(Object.values(ratesByService(store)));
  const customers = customersOf({ store, setup: { layers: [] }, explains: false, watchedRoutes: routes }, rates);
  // The monitoring only counts errors. A page from the wrong app has none.
  if (customers.level === "ok") customers.lines[1] = [{ text: t("No errors"), level: "ok" }];
  const painter = new Painter({ ...night, sight });
  const services = painter.services();
  const pods = sight.all("Pod").filter(isNotable);
  const waiting = pods.filter((pod) => stateOf(pod) === "pend");
  const workloads = sight.all("Deployment", "StatefulSet").filter(isNotable);
  const title = (key: string, text: string, term: string): Card => ({
    key,
    look: "bare",
    lines: [[{ text, term, look: "title" }]],
  });
  return {
    ...{ resource: "cpu", isAboutSizes: false, heading: [], cables: [], zones: [] },
    traffic: {
      customers,
      services,
      ingress: painter.door(),
      flows: painter.flows(services, rates),
      piles: [],
      hasHeadings: false,
    },
    rows: painter.floors(pods.filter((pod) => !waiting.includes(pod))),
    workloads: workloads.map((each) => painter.workload(each)),
    cards: present(sight.listedAt("Deployment") === undefined && darkCard("workloads"), painter.systemCard()),
    queue: waiting.length
      ? { card: title("queue", t("Not placed"), "queue"), blocks: waiting.map((pod) => painter.block(pod)) }
      : undefined,
    plane: {
      ...{ isBlocked: false, isOpen: false, isElecting: false, isListed: false },
      ...{ members: [], tallies: [], links: [], ballots: [] },
      title: title("plane", t("Control plane"), "control-plane"),
    },
  };
}
