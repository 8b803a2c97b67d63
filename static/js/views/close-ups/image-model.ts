// An image's layers: which instruction made each one, where they are, and which a push or a pull has to carry.

import type { Rows, Tables } from "../../core/rows.ts";
import type { Layer } from "../../core/subject-rows.ts";
import { shownLayers } from "../../state/layers.js";
import { many, t } from "../../words.js";
import { containerOf, containersOn, podsOn, type Tenant } from "./machine-model.ts";

export type Cargo = Layer & { trip: "skipped" | "waiting" | "moving" | "arrived" };

/** The layers of a base image are drawn as one. */
export const identityOf = ({ base, id }: Layer): string => base || id;

/** Return each instruction's layer. Edits move the lines that a build recorded, so a layer's name counts first. */
export function layersByLine(lines: NonNullable<Rows["file"]["lines"]>, layers: Layer[]): (Layer | undefined)[] {
  const candidates = lines.map(({ text }) =>
    layers.filter(({ base }) => (base ? /^FROM/i : /^(RUN|COPY|ADD)/i).test(text)),
  );
  const named = lines.map(({ text }, i) => {
    const found = candidates[i].filter(({ label }) => text.toLowerCase().includes(label.toLowerCase()));
    return found.find(({ id }) => id === lines[i].layer) ?? found[0];
  });
  return lines.map(
    ({ layer }, i) =>
      named[i] ?? candidates[i].find((each) => !each.base && each.id === layer && !named.includes(each)),
  );
}

/** Return a transfer's layers, lowest first. Each size counts only what has to travel. */
export function cargoOf({ layers }: Rows["work"]): Cargo[] {
  return (shownLayers(layers) as Layer[]).map((layer) => {
    const parts = layers.filter(
      (each) => identityOf(each) === identityOf(layer) && ["waiting", "moving", "done"].includes(each.state),
    );
    const areAll = (state: string) => parts.every((each) => each.state === state);
    return {
      ...layer,
      size: parts.reduce((total, { size }) => total + size, 0),
      trip: !parts.length ? "skipped" : areAll("done") ? "arrived" : areAll("waiting") ? "waiting" : "moving",
    };
  });
}

/** An image, as a stack of layers. */
export interface Stack {
  key: string;
  layers: Layer[];
  tag?: string;
  /** What runs from it. */
  tenants?: Tenant[];
  /** The files in its container's writable layer. */
  written?: string[];
}

/** An image's way from a Dockerfile through a registry to the machines. */
export interface Journey {
  lines?: Rows["file"]["lines"];
  /** What the Dockerfile has built. */
  built?: Stack;
  registry: Stack[];
  push?: Rows["work"];
  pull?: Rows["work"];
  machines: { name: string; stacks: Stack[] }[];
  /** Every layer, oldest first, so that each keeps its color. */
  palette: string[];
}

const REGISTRY_NAMES_MAX = 3;
export const DOCKER_HUB = "Docker Hub";
const WORKSTATION = "workstation";

const layersOf = (tables: Tables, server: string, ids: string[]): Layer[] =>
  shownLayers(ids.map((id) => tables.table("layer")[`${server}/${id}`]).filter(Boolean));
const imagesOn = (tables: Tables, server: string) =>
  Object.values(tables.table("image")).filter((row) => row.server === server && row.names.length);

/** In a lab with a cluster, the learner's own computer builds the images. */
export const dockerTables = (store: Tables): Tables =>
  Object.keys(store.table("server")).length
    ? store
    : ({ table: (name: string) => store.table("workstation")[name] ?? {} } as Tables);

/** Return the server that builds images, and the one that runs them. */
export function serversOf(store: Tables): { builder: string; target: string } {
  const servers = Object.keys(store.table("server")).sort();
  const builder = servers.find((name) => store.table("server")[name].context) ?? servers[0] ?? WORKSTATION;
  return { builder, target: servers.find((name) => name !== builder) ?? builder };
}

/** `isBuiltHere` leaves out the images that the server only pulled. */
function latestImage(tables: Tables, server: string, isBuiltHere: boolean): Stack | undefined {
  const work = tables.table("work")[`${server}/build`];
  if (work && !work.done) {
    const done = work.layers.filter(({ state }) => ["done", "cached", "exists"].includes(state));
    return { key: server, tag: t("building…"), layers: shownLayers(done) };
  }
  const [latest] = isBuiltHere && !work ? [] : imagesOn(tables, server).sort((a, b) => b.created - a.created);
  return latest && { key: server, tag: latest.names[0], layers: layersOf(tables, server, latest.layers) };
}

/** The newest image comes first, and stays there when its container starts. */
function stacksOn(store: Tables, server: string): Stack[] {
  const builtAt = (layers: string[]) =>
    Object.values(store.table("image")).find((row) => row.layers.at(-1) === layers.at(-1))?.created ?? 0;
  return [
    ...containersOn(store, server).map((key) => {
      const { image: tag, layers, own: written } = store.table("container")[key];
      return { key, tag, layers, written, tenants: [containerOf(store, key)] };
    }),
    ...imagesOn(store, server)
      .filter((row) => !row.containers)
      .map(({ names: [tag], layers }) => ({ key: tag, tag, layers })),
  ]
    .sort((a, b) => builtAt(b.layers) - builtAt(a.layers))
    .map((each) => ({ ...each, layers: layersOf(store, server, each.layers) }));
}

/** Follow the lab's own Dockerfile. Until it's built, the journey of an `opened` container's image fills the rest. */
export function dockerJourney(store: Tables, opened?: string): Journey {
  const tables = dockerTables(store);
  const { builder, target } = serversOf(store);
  const works = tables.table("work");
  // What the lab's setup transferred doesn't count, and a newer build makes a transfer old news.
  const since = Math.max(store.table("settings").lab?.opened ?? 0, works[`${builder}/build`]?.since ?? 0);
  const transfer = (key: string) => (works[key]?.since >= since ? works[key] : undefined);
  const built = latestImage(tables, builder, Boolean(opened));
  const pushed = Object.values(tables.table("registry"))
    .slice(-REGISTRY_NAMES_MAX)
    .map(({ name, layers }): Stack => ({ key: name, tag: name, layers: shownLayers(layers) }));
  const container = !built && opened ? store.table("container")[opened] : undefined;
  const published = container
    ? { key: "", tag: container.image, layers: layersOf(store, container.server, container.layers) }
    : // The base image came from the registry, so it's there before anything is pushed.
      { key: "", layers: built?.layers.filter(({ base }) => base).slice(0, 1) ?? [] };
  const server = container?.server ?? target;
  const stacks = server === WORKSTATION ? undefined : stacksOn(store, server);
  const layers = [
    ...Object.values(tables.table("image"))
      .sort((a, b) => a.created - b.created)
      .flatMap((row) => layersOf(tables, row.server, row.layers)),
    ...[...Object.values(tables.table("registry")), ...Object.values(works)].flatMap((row) => shownLayers(row.layers)),
  ];
  const registry = pushed.length ? pushed : published.layers.length ? [published] : [];
  const held = container ? stacks?.filter(({ key }) => key === opened) : stacks;
  // A lesson's layers keep their colors from step to step. Elsewhere, only those in the picture need one.
  const colored = opened ? [built ?? [], registry, held ?? []].flat().flatMap((each) => each.layers) : layers;
  return {
    lines: tables.table("file").Dockerfile?.lines,
    built,
    registry,
    push: transfer(`${builder}/push`),
    pull: container ? undefined : transfer(`${server}/pull`),
    machines: held ? [{ name: server, stacks: held }] : [],
    palette: [...new Set(colored.map(identityOf))],
  };
}

/** Follow an image that a cluster's pods use. An `earlier` version stays beside it, and on the nodes that have only that. */
export function clusterJourney(store: Tables, tag: string, earlier?: Rows["pulled"] & { tag: string }): Journey {
  const { lines, nodes = [], ...row } = store.table("pulled")[tag] ?? {};
  const [layers, old]: Layer[][] = [shownLayers(row.layers ?? []), shownLayers(earlier?.layers ?? [])];
  const registry = [
    { key: "earlier", tag: earlier?.tag, layers: old },
    { key: tag, tag, layers },
  ].filter((stack) => stack.layers.length && layers.length);
  const stackOn = (node: string, image: string, shown: Layer[]): Stack => ({
    key: node,
    layers: shown,
    tenants: podsOn(store, node).filter(({ object }) => image.endsWith(store.table("pod")[object[1]].image)),
  });
  const machines = [...new Set([...nodes, ...(earlier?.nodes ?? [])])]
    .sort()
    .map((name) => ({
      name,
      stacks: [nodes.includes(name) ? stackOn(name, tag, layers) : stackOn(name, earlier!.tag, old)],
    }));
  return {
    lines,
    built: registry.at(-1),
    registry,
    machines,
    palette: [...new Set([...old, ...layers].map(identityOf))],
  };
}

/** An image's name starts with its registry. Without one, Docker means Docker Hub. */
export function registryOf(tag = ""): string {
  const [host, ...path] = tag.split("/");
  return path.length && /[.:]|^localhost$/.test(host) && host !== "docker.io" ? host : DOCKER_HUB;
}

/** Return how far the newest image has come: a key for the laws, and the sentence. */
export function claimOf({ built, registry, machines }: Journey): { key: string; text: string; n: number } {
  const { tag, layers } = built ?? registry.at(-1) ?? {};
  const isSame = (stack: Stack) => stack.layers.at(-1)?.id === layers?.at(-1)?.id;
  const n = machines.filter(({ stacks }) => stacks.some(isSame)).length;
  const claim = (key: string, text: string) => ({ key, text, n });
  if (!tag) return claim("none", t("A Dockerfile is the recipe for an image."));
  if (!registry.some((stack) => stack.tag && isSame(stack)))
    return claim("built", t("The image is a stack of layers, built from the Dockerfile."));
  if (!n) return claim("pushed", t("The image is in the registry, where any server can pull it."));
  return claim(
    "pulled",
    many(
      "The image was built once, and {n} machine has pulled it.",
      "The image was built once, and {n} machines have pulled it.",
      n,
    ),
  );
}
