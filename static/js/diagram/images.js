// How a program gets to a server: a Dockerfile is built into an image, a stack of layers; the image is pushed
// to a registry, and pulled where it runs. On a server each layer lies once, under all containers that use it.
//
// drawImages(svg, state, at, view) is a function of what is known, as the other pictures are.

import { h, render } from "preact";
import { shownLayers, strata } from "../state/layers.js";
import { number, t } from "../words.js";
import { imagesLayout } from "./imageslayout.js";
import { circle, chosen, colour, dotted, fit, path, rect, ring, text, widthOf } from "./pen.js";
import { COLOUR, DASH } from "./phases.js";
import { glyph } from "./pods.js";
import { lookOfContainer, stateWord } from "./servers.js";

const MB = 1e6;
/** A small layer is on its way for a blink: so long it can still be seen what came. */
const SEEN_MS = 1_000;
const INKS = ["l-2", "l-3", "l-4", "l-0", "l-1", "l-5"];

/** Read off the tables who builds, who runs, and what there is. */
function seen(state, now) {
  const servers = Object.entries(state.table("server"));
  const [desk] = servers.find(([, row]) => row.context) ?? servers[0];
  const [target] = servers.find(([name]) => name !== desk) ?? servers[0];
  const layersOf = (server, ids) => shownLayers(ids.map((id) => state.table("layer")[`${server}/${id}`]).filter(Boolean));
  const images = (server) => Object.values(state.table("image")).filter((each) => each.server === server);
  const built = images(desk).filter((each) => each.names.length).sort((a, b) => b.created - a.created)[0];
  const containers = Object.entries(state.table("container")).filter(([, each]) => each.server === target)
    .sort((a, b) => a[1].created - b[1].created).map(([key, each]) => ({ key, container: each, layers: layersOf(target, each.layers) }));
  const unused = images(target).filter((each) => !each.containers).map((each) => ({ key: each.id, image: each, layers: layersOf(target, each.layers) }));
  return {
    desk, target, built: built && { ...built, layers: layersOf(desk, built.layers) }, ...strata([...containers, ...unused]),
    pushed: Object.values(state.table("registry")).map((each) => ({ ...each, layers: shownLayers(each.layers) })),
    work: (kind) => Object.values(state.table("work")).find((each) => each.kind === kind && (!each.done || now - each.until < SEEN_MS)),
  };
}

/** Layers are coloured as the lines of the Dockerfile that they come from; others by what they hold. */
function inksOf({ built, rows, pushed }) {
  const labels = [...(built?.layers ?? []), ...rows.flat().map(({ layer }) => layer), ...pushed.flatMap((each) => each.layers)].map((each) => each.label);
  const found = new Map([...new Set(labels)].map((label, i) => [label, INKS[i % INKS.length]]));
  return (label) => found.get(label) ?? "l-5";
}

/**
 * Make an SVG group show the way of an image, and return where everything stands.
 * @param {SVGGElement} svg
 * @param {import("./calm.js").View} view
 */
export function drawImages(svg, state, now, view) {
  const found = seen(state, now);
  const lines = state.table("file").Dockerfile?.lines ?? [];
  const places = imagesLayout({ ...view, lines: lines.length, layers: Math.max(3, found.built?.layers.length ?? 0), rows: Math.max(3, found.rows.length), servers: [found.desk, found.target] });
  const lit = new Set(view.light);
  const frames = { ...places.workers, registry: places.registry, image: places.image };
  const draws = { state, view, places, found, lines, lit, ink: inksOf(found),
    // On a phone there is room for one word.
    word: (said) => (places.isNarrow ? said.replace(/\(.*\)/, "") : said), aside: (name) => (lit.size && !lit.has(name) ? "aside" : "") };
  render([
    places.dockerfile && h("g", { key: "desk", class: draws.aside(found.desk) }, dockerfile(draws)),
    h("g", { key: "image", class: lit.has(found.desk) ? "" : draws.aside("image") }, image(draws), places.arrows.build && arrow(places.arrows.build, draws.word(t("build")), found.work("build"), draws.ink)),
    h("g", { key: "registry", class: draws.aside("registry") }, registry(draws), arrow(places.arrows.push, draws.word(t("push")), found.work("push"), draws.ink), arrow(places.arrows.pull, draws.word(t("pull")), found.work("pull"), draws.ink)),
    h("g", { key: "target", class: draws.aside(found.target) }, server(draws)),
    view.light.map((name) => frames[name] && ring(frames[name], 14, places.isNarrow ? 3 : 7)),
  ], svg);
  return places;
}

function dockerfile({ places, lines, state, found, ink }) {
  const box = places.dockerfile;
  const layers = Object.fromEntries((found.built?.layers ?? []).map((each) => [each.id, each.label]));
  const of = (id) => Object.entries(layers).find(([ids]) => id && ids.includes(id))?.[1];
  const first = found.built?.layers[0]?.label;
  return [
    text(box.x, box.y - 10, found.desk, { size: 15, weight: 650 }),
    h("g", chosen(null, "File", "Dockerfile", `Dockerfile: ${lines.map((each) => each.text).join("; ")}`),
      rect(box, { rx: 14, fill: colour("surface"), stroke: colour("line2") }),
      text(box.x + 18, box.y + 30, "Dockerfile", { size: 14.5, weight: 650 }),
      path(`M${box.x} ${box.y + 46}h${box.w}`, { stroke: colour("line") }),
      lines.map(({ text: said, layer }, i) => {
        const y = box.y + 70 + i * box.line;
        const label = said.startsWith("FROM") ? first : of(layer);
        return h("g", { key: i },
          label && rect({ x: box.x + 16, y: y - 13, w: 5, h: 18 }, { rx: 2.5, fill: colour(ink(label)) }),
          text(box.x + 32, y, fit(said, box.w - 44, 14, { weight: 500, mono: true }), { size: 14, mono: true, fill: colour(label ? "text" : "text2") }));
      })),
    changed(state, box),
  ];
}

/** The program itself: the line that a customer reads is what changes from version to version. */
function changed(state, box) {
  const [name, row] = Object.entries(state.table("file")).find(([each]) => each !== "Dockerfile") ?? [];
  const said = row?.text.match(/return "([^"]+)"/)?.[1];
  return said && h("g", { key: "program" },
    rect({ x: box.x, y: box.y + box.h + 12, w: box.w, h: 58 }, { rx: 14, fill: colour("surface"), stroke: colour("line2") }),
    text(box.x + 18, box.y + box.h + 36, name, { size: 14.5, weight: 650 }),
    text(box.x + 18, box.y + box.h + 56, fit(said, box.w - 34, 13, { weight: 500 }), { size: 13, fill: colour("text2") }));
}

function image({ places, found, ink }) {
  const box = places.image;
  const small = places.isNarrow;
  const name = found.built?.names[0] ?? t("no image yet");
  return [
    text(box.x, box.y - 12, fit(name, box.w, small ? 12 : 14.5, { weight: 650 }), { size: small ? 12 : 14.5, weight: 650 }),
    found.built
      ? found.built.layers.map((layer, i) => slab({ x: box.x, y: box.y + box.h - (i + 1) * box.line, w: box.w, h: box.line - 5 }, layer, ink, small))
      : rect(box, { rx: 10, fill: "none", stroke: colour("gone"), "stroke-dasharray": "4 5" }),
  ];
}

/** A layer: its colour, what it holds, and how large it is. */
function slab(box, { label, size, id }, ink, small) {
  const letters = small ? 11 : 14;
  const said = size < MB ? t("under 1 MB") : t("{n} MB", { n: number(size / MB) });
  const hasSize = widthOf(label, letters) + widthOf(said, 11) + 44 <= box.w;
  return h("g", { key: `layer ${id}`, class: "arriving" },
    rect(box, { rx: 9, fill: colour("surface"), stroke: colour(ink(label)), "stroke-width": 1.8 }),
    rect({ x: box.x + 9, y: box.y + box.h * 0.2, w: 5, h: box.h * 0.6 }, { rx: 2.5, fill: colour(ink(label)) }),
    text(box.x + 22, box.y + box.h / 2 + letters * 0.36, fit(label, box.w - 28, letters), { size: letters, weight: 650 }),
    hasSize && text(box.x + box.w - 11, box.y + box.h / 2 + 4.4, said, { size: small ? 11 : 12.5, anchor: "end", fill: colour("text2") }));
}

const NAMES_MAX = 3;

function registry({ places, found, ink }) {
  const box = places.registry;
  const shown = found.pushed.slice(-NAMES_MAX);
  return h("g", chosen(null, "Registry", "registry", [t("registry"), ...found.pushed.map((each) => each.name)].join(", ")),
    rect(box, { rx: 14, fill: colour("surface"), stroke: colour("line2") }),
    text(box.x + 16, box.y + 25, t("registry"), { size: places.isNarrow ? 13 : 15, weight: 650, term: "registry" }),
    !shown.length && text(box.x + 16, box.y + 46, t("nothing pushed yet"), { size: 12, fill: colour("muted") }),
    shown.map((each, i) => {
      const y = box.y + 46 + i * 21;
      return h("g", { key: each.name, class: "arriving" },
        each.layers.map(({ label }, n) => rect({ x: box.x + 16, y: y + 1 - n * 5, w: 16, h: 4 }, { rx: 1.5, fill: colour(ink(label)) })),
        text(box.x + 40, y + 4, fit(each.name, box.w - 50, 12, { weight: 500 }), { size: 12, fill: colour("text2") }));
    }));
}

/** The layer that is on its way, or was the last to come, stands on its arrow. */
function arrow({ from, to, label }, word, work, ink) {
  const line = colour(work ? "accent" : "muted");
  const layers = (state) => shownLayers((work?.layers ?? []).filter((each) => each.state === state));
  const moving = layers("moving")[0] ?? layers("done").at(-1);
  const [dx, dy] = [Math.sign(to[0] - from[0]), Math.sign(to[1] - from[1])];
  const [x, y] = to;
  const tip = dx ? `M${x - 9 * dx} ${y - 7}L${x} ${y}L${x - 9 * dx} ${y + 7}` : `M${x - 7} ${y - 9 * dy}L${x} ${y}L${x + 7} ${y - 9 * dy}`;
  return h("g", { key: word, "stroke-linecap": "round", "stroke-linejoin": "round" },
    path(`M${from.join(" ")}L${to.join(" ")}`, { stroke: line, "stroke-width": work ? 3 : 2 }), path(tip, { stroke: line, "stroke-width": work ? 3 : 2 }),
    text(label.x, label.y, word, { size: 13.5, weight: 600, anchor: label.anchor, fill: colour(work ? "accent" : "text2") }),
    moving && h("g", { key: moving.id, class: "arriving" },
      rect({ x: (from[0] + to[0]) / 2 - 13, y: (from[1] + to[1]) / 2 - 6, w: 26, h: 12 }, { rx: 3, fill: colour(ink(moving.label)), stroke: colour("surface"), "stroke-width": 2 }),
      text(dx ? label.x : label.x + 6, dx ? to[1] + 24 : label.y + 17, moving.label, { size: 12, weight: 600, anchor: label.anchor, fill: colour("text") })));
}

function server({ state, view, places, found, ink }) {
  const box = places.workers[found.target];
  const { columns, rows } = found;
  const machine = state.table("machine")[found.target];
  const isOff = machine.power !== "on";
  const small = places.isNarrow;
  const inner = { x: box.x + box.pad, w: box.w - 2 * box.pad };
  const each = inner.w / Math.max(1, columns.length);
  const disk = number(state.table("server")[found.target].disk / MB);
  const bottom = box.y + box.h - box.pad - box.system;
  const top = bottom - box.rows * box.line - 4;
  return [
    h("g", chosen(null, "Machine", found.target, `${found.target}, ${t("{n} MB", { n: disk })}`),
      rect(box, { rx: box.radius, fill: colour("surface"), stroke: colour("line2"), "stroke-dasharray": isOff ? "7 5" : null }),
      circle(inner.x + 5, box.y + 26, small ? 4 : 5, isOff ? dotted() : { fill: colour("ok") }),
      text(inner.x + 17, box.y + 31, found.target, { size: small ? 13 : 16, weight: 650 }),
      text(inner.x + inner.w, box.y + 31, t("{n} MB on disk", { n: disk }), { size: small ? 11 : 13.5, anchor: "end", fill: colour("text2") }),
      rect({ x: inner.x, y: bottom + 5, w: inner.w, h: box.system - 5 }, { rx: 8, fill: colour("gone-soft"), stroke: colour("line2") }),
      text(inner.x + 12, bottom + 5 + (box.system - 5) / 2 + 4.5, t("the server’s operating system"), { size: small ? 11 : 13, weight: 600, fill: colour("text2") })),
    rows.map((row, height) => row.map(({ layer, from, to }) =>
      slab({ x: inner.x + from * each + 2, y: bottom - (height + 1) * box.line, w: (to - from) * each - 4, h: box.line - 5 }, layer, ink, small || to - from === 1 && each < 120))),
    columns.map(({ key, container }, i) => container && instance(view, container, key, { x: inner.x + i * each + 3, y: top - box.tile, w: each - 6, h: box.tile }, small)),
  ];
}

/** A container on top of its image, and in it what it wrote itself. */
function instance(view, container, key, box, small) {
  const look = lookOfContainer(container);
  const size = small ? 11 : 14;
  const own = container.own.map((path) => path.split("/").at(-1));
  const room = box.w - 12;
  return h("g", { key, class: "arriving" },
    h("g", chosen(view.actions, "Container", key, [container.name, container.image, stateWord(container)].join(", "), { class: `pod ${look}` }),
      rect(box, { rx: 10, fill: colour("surface") }),
      rect(box, { rx: 10, fill: colour(`${COLOUR[look]}-soft`), stroke: colour(COLOUR[look]), "stroke-width": 1.7, "stroke-dasharray": DASH[look] }),
      glyph(box.x + 14, box.y + 15, look, small ? 0.9 : 1.2),
      text(box.x + 7, box.y + box.h - 12, fit(container.name, room, size, { weight: 650 }), { size, weight: 650 })),
    own.length > 0 && h("g", { class: "arriving" },
      rect({ x: box.x + 28, y: box.y + 5, w: box.w - 33, h: 21 }, { rx: 5, fill: colour("surface"), stroke: colour("text2") }),
      text(box.x + 28 + (box.w - 33) / 2, box.y + 19.6, fit(own.join(", "), room - 30, 11.5, { weight: 500 }), { size: 11.5, anchor: "middle", fill: colour("text2") })));
}
