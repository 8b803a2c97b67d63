// The `layers` figure: an image is built from a Dockerfile, pushed to a registry, and pulled by a server.

import { h } from "preact";
import { PageFrame } from "../browser/frame.js";
import { shownLayers, strata } from "../state/layers.js";
import { named } from "./parts.tsx";
import { number, t } from "../words.js";
import { containerBox, containerState, containersOn, serverCard } from "./servers-parts.js";
import "../../css/figures/layers.css";

const MB = 1e6;
const DEFAULT_PARTS = ["dockerfile", "image", "registry", "server"];
/** A layer's color depends on its height in the stack. */
const COLORS = ["l-2", "l-4", "l-0", "l-3", "l-1", "l-5"];
const REGISTRY_NAMES_MAX = 3;
const ID_LENGTH = 4;
const WORKSTATION = "workstation";
const LOCAL_PARTS = { code, page, dockerfile, image };

const colorAt = (height) => `--tone:var(--${COLORS[height % COLORS.length]})`;
const megabytes = (bytes) => (bytes < MB ? t("under 1 MB") : t("{n} MB", { n: number(bytes / MB) }));

export const topics = ["workstation"];

/** In a lab with a cluster, the learner's own computer builds the images. */
function workstationView(view) {
  const tables = view.store.table("workstation");
  return { ...view, isWorkstation: true, store: { table: (name) => tables[name] ?? {}, settings: view.store.settings } };
}

export function draw(labView, ...words) {
  const servers = labView.store.table("server");
  const names = Object.keys(servers).sort();
  const view = names.length ? labView : workstationView(labView);
  const builder = names.find((name) => servers[name].context) ?? names[0] ?? WORKSTATION;
  const target = names.find((name) => name !== builder) ?? builder;
  const parts = words.length ? words : DEFAULT_PARTS;
  const local = parts.filter((part) => part in LOCAL_PARTS);
  const [hasRegistry, hasServer] = ["registry", "server"].map((part) => parts.includes(part));
  return h("div", { class: `pipeline ${local.length && hasRegistry && hasServer ? "long" : ""}` },
    local.length > 0 && builderCard(view, builder, local, words.includes("later")),
    local.length > 0 && hasRegistry && arrow(view, t("push"), `${builder}/push`),
    hasRegistry && registryCard(view),
    hasRegistry && hasServer && arrow(view, t("pull"), `${target}/pull`),
    hasServer && !view.isWorkstation && targetCard(view, target, words.includes("writable")));
}

const layersOf = (store, server, ids) => shownLayers(ids.map((id) => store.table("layer")[`${server}/${id}`]).filter(Boolean));
const imagesOn = (store, server) => Object.values(store.table("image")).filter((row) => row.server === server);

/** Return the layers that a build, a push or a pull has transferred so far. */
const transferred = (work, states = ["done", "moving"]) => shownLayers((work?.layers ?? []).filter((layer) => states.includes(layer.state)));

function builderCard(view, server, parts, waitsForBuild) {
  const { store } = view;
  const work = store.table("work")[`${server}/build`];
  const latest = imagesOn(store, server).filter((row) => row.names.length).sort((a, b) => b.created - a.created)[0];
  const built = work && !work.done
    ? { name: t("building…"), layers: transferred(work, ["done", "cached", "exists"]) }
    : latest && { name: latest.names[0], layers: layersOf(store, server, latest.layers) };
  const content = h("div", { class: "local" }, parts.map((part) => LOCAL_PARTS[part](view, built, waitsForBuild && !work)));
  return view.isWorkstation ? h("div", { class: "card server" }, h("span", { class: "kind" }, t("Your computer")), content) : serverCard(view, server, "", content);
}

const sourceFile = (store) => Object.entries(store.table("file")).find(([, row]) => !row.lines) ?? [];

/** Preview the HTML in the source file's first triple-quoted string. */
function page(view) {
  const [name, file] = sourceFile(view.store);
  return file && named(view, ["page"], { class: "card preview" }, h("small", null, t("Preview of {file}", { file: name })),
    h(PageFrame, { html: file.text.split('"""')[1] ?? "", visit: 0, onOpen: () => {} }));
}

function code(view) {
  const [name, file] = sourceFile(view.store);
  return file && named(view, ["code"], { class: "card file" }, h("b", null, name), h("pre", null, file.text.trim().replace(/\n{3,}/g, "\n\n")));
}

function dockerfile(view, built, isClosed) {
  if (isClosed) return named(view, ["dockerfile"], { class: "card file" }, h("b", null, "Dockerfile"), h("small", null, t("instructions for building the image")));
  const heightOf = ({ text, layer }) => (built?.layers ?? []).findIndex((each) => (text.startsWith("FROM") ? each.base : layer && each.id === layer));
  return named(view, ["dockerfile"], { class: "card file" }, h("b", null, "Dockerfile"),
    view.store.table("file").Dockerfile?.lines?.length === 0 && h("small", null, t("Docker can’t read this file yet.")),
    (view.store.table("file").Dockerfile?.lines ?? []).map((line) => h("code", { style: heightOf(line) < 0 ? "" : colorAt(heightOf(line)) }, line.text)));
}

function image(view, built) {
  return named(view, ["image"], { class: `card image ${built ? "" : "vacant"}` },
    built ? [h("small", null, t("image")), h("b", null, built.name), stack(strata([built]).rows, 1)] : h("small", null, t("no image yet")));
}

/** Draw rows of layers from the bottom up. Layers with the same label get their IDs, to tell them apart. */
function stack(rows, columns) {
  return h("div", { class: "stack", style: `--columns:${columns}` }, rows.map((row, height) => row.map(({ layer, from, to }) =>
    h("div", { key: `${layer.id} ${from}`, class: "tag spread layer arriving", style: `${colorAt(height)};grid-area:${rows.length - height}/${from + 1}/auto/${to + 1}` },
      h("b", null, layer.label), row.some((other) => other.layer.id !== layer.id && other.layer.label === layer.label) ? layerId(layer) : h("small", null, megabytes(layer.size))))));
}

const layerId = (layer) => h("code", null, layer.id.slice(0, ID_LENGTH));

function registryCard(view) {
  const images = Object.values(view.store.table("registry")).slice(-REGISTRY_NAMES_MAX);
  return named(view, ["registry"], { class: "card registry" }, h("b", { "data-term": "registry" }, t("registry")),
    images.length ? images.map(registryEntry) : h("small", null, t("nothing pushed yet")));
}

function registryEntry({ name, id, layers }) {
  const shown = shownLayers(layers);
  const top = shown.at(-1);
  return h("div", { key: `${name} ${id}`, class: "entry arriving", title: name },
    h("span", { class: "miniature", "aria-hidden": true }, shown.map((_, height) => h("i", { style: colorAt(height) }))),
    h("b", null, name.split("/").at(-1).replace(/@sha256:(\w{4}).*/, "@$1…")), top && h("small", null, top.label, " ", layerId(top)));
}

/** Draw a push or a pull, with what it transferred, until another build, push or pull starts. The lab's setup doesn't count. */
function arrow(view, verb, key) {
  const work = view.store.table("work")[key];
  const isLatest = Object.values(view.store.table("work")).every((other) => other.since <= work?.since);
  const layers = isLatest && work?.since >= view.store.settings.opened ? transferred(work) : [];
  return h("div", { class: `transfer ${work && !work.done ? "active" : ""}` },
    h("b", null, verb.replace("(", " (")), h("i", { class: "arrow" }),
    layers.length > 0 && h("small", { class: "tag moved" }, layers.length > 1 ? megabytes(layers.reduce((sum, layer) => sum + layer.size, 0)) : layers[0].label));
}

function targetCard(view, server, showsEmpty) {
  const { store } = view;
  const containers = containersOn(store, server).map((row) => ({ container: row, layers: layersOf(store, server, row.layers) }));
  const unused = imagesOn(store, server).filter((row) => row.names.length && !row.containers).map((row) => ({ layers: layersOf(store, server, row.layers) }));
  const { columns, rows } = strata([...containers, ...unused]);
  return serverCard(view, server, t("{n} MB on disk", { n: number(store.table("server")[server].disk / MB) }),
    columns.length
      ? [h("div", { class: "stack running", style: `--columns:${columns.length}` }, columns.map(({ container }) => (container ? instance(view, container, showsEmpty) : h("div")))), stack(rows, columns.length)]
      : h("small", { class: "vacant" }, t("nothing installed")));
}

/** Draw a container, with the files in its writable layer. */
function instance(view, row, showsEmpty) {
  const files = row.own.map((path) => path.split("/").at(-1)).join(", ");
  return containerBox(view, row, {}, row.alive ? h("small", null, t("container")) : containerState(row),
    (files || showsEmpty) && h("span", { class: "tag neutral dashed spread written arriving" }, h("small", null, t("writable layer")), files ? h("code", null, files) : h("small", null, t("empty"))));
}
