// Turns a lesson's figures into one stage. The `stage` figure names its layers, and each other name here is a preset.

import { SPARE } from "../../cluster/inventory.ts";
import { lessonCards } from "./model/lesson-cards.ts";
import { type Layer, LAYERS, type Setup } from "./view.ts";

interface Preset {
  layers: Layer[];
  /** The layers that each option adds. */
  options?: Record<string, Layer[]>;
  /** What the other words name. A subject is an app too. */
  names?: ("apps" | "services" | "subject")[];
}

const PLANE: Layer[] = ["control-plane", "members"];
const TRAFFIC: Layer[] = ["customers", "services"];
export const MACHINE = /^(worker-\d+|cp-\d+|server(-\w+)?)$/;

const PRESETS: Record<string, Preset> = {
  stage: {
    layers: [],
    options: Object.fromEntries(LAYERS.map((layer) => [layer, [layer]])),
    names: ["apps", "services", "subject"],
  },
  workers: {
    layers: ["workers", "alone", "caption"],
    options: { small: [], "pods-only": [], suffixes: ["suffixes"], kubelets: ["kubelets"] },
    names: ["apps"],
  },
  capacity: {
    layers: ["workers", "requests", "queue", "caption"],
    options: { memory: ["memory"], scheduler: ["scheduler"] },
    names: ["apps"],
  },
  traffic: { layers: TRAFFIC, options: { plain: ["plain"], small: [] }, names: ["services"] },
  heartbeats: {
    layers: ["workers", "control-plane", "heartbeats", "timers"],
    options: { known: ["known"], follow: ["follow"] },
    names: ["subject"],
  },
  "control-plane": {
    layers: PLANE,
    options: {
      small: [],
      paths: ["workers", ...TRAFFIC, "heartbeats", "symptoms", "caption"],
      api: ["api"],
      kubelets: ["kubelets"],
      taints: ["workers", "hosts", "taints"],
      count: ["count"],
      votes: ["votes"],
      election: ["election"],
      buildings: ["buildings"],
      sites: ["sites"],
      sizes: ["sizes"],
    },
    names: ["apps", "services"],
  },
  "node-pool": { layers: ["workers", ...TRAFFIC, "control-plane", "scheduler", "queue", "cost"], names: ["services"] },
  servers: {
    layers: ["workers", "memory", "basics", "control-plane", "deployments", "heartbeats"],
    options: { users: ["customers"], memory: ["requests"] },
    names: ["apps"],
  },
};

/** What each part in a lesson's `shows` stands for. */
const SHOWS: Record<string, Layer[]> = {
  users: ["customers"],
  services: ["services"],
  ingress: ["ingress"],
  "control-plane": ["control-plane"],
  members: [...PLANE, "leaders"],
  "nodes-of-control-plane": PLANE,
  leader: ["leaders"],
  resources: ["requests"],
  queue: ["scheduler", "queue"],
  addresses: ["addresses"],
  labels: ["labels"],
  versions: ["versions"],
  containers: ["containers"],
};

/** Return whether a figure is part of the stage. Some options of `servers` draw a diagram of their own instead. */
export const isOnStage = ([name, ...words]: string[]): boolean =>
  name in PRESETS && !(name === "servers" && words.some((word) => ["libraries", "kernel", "systems"].includes(word)));

/** Merge some figures, each a name and its arguments, into one setup. */
export function setupOfFigures(figures: string[][]): Setup {
  const setup = {
    layers: [] as Layer[],
    apps: [] as string[],
    services: [] as string[],
    machines: [] as string[],
    subject: undefined as string | undefined,
    cards: lessonCards,
  };
  for (const [name, ...words] of figures) {
    const { layers, options = {}, names = [] } = PRESETS[name];
    const machines = words.filter((word) => MACHINE.test(word));
    const others = words.filter((word) => !Object.hasOwn(options, word) && !machines.includes(word));
    setup.layers.push(...layers, ...words.flatMap((word) => (Object.hasOwn(options, word) ? options[word] : [])));
    setup.machines.push(...machines);
    if (names.includes("apps")) setup.apps.push(...others);
    if (names.includes("services")) setup.services.push(...others);
    if (names.includes("subject")) setup.subject ??= others[0];
    if (name === "servers" && machines.length) setup.layers.push("only");
    if (name === "control-plane" && others.length) setup.layers.push("workers", "alone", "services", "deployments");
  }
  // Showing the kubelets gives a stopped one away, so there's nothing left to hide.
  const layers = setup.layers.filter((layer) => layer !== "symptoms" || !setup.layers.includes("kubelets"));
  return {
    ...setup,
    layers,
    isLesson: true,
    services: [...new Set(setup.services)],
    machines: [...new Set(setup.machines)],
  };
}

/** Return the setup of a step without figures. `names` has the nodes and apps whose pods show their name suffixes. */
export function setupOfParts(shows: string[], names: string[], spare = ""): Setup {
  const layers = [
    "workers",
    "caption",
    ...(names.length ? ["suffixes"] : []),
    ...shows.flatMap((part) => SHOWS[part] ?? []),
  ] as Layer[];
  return { layers, machines: { worker: [SPARE], member: [`cp-${SPARE}`] }[spare] };
}

/** Return the optional tables that a setup reads. */
export function topicsOf({ layers }: Setup): string[] {
  return layers.includes("follow") ? ["heartbeats"] : [];
}
