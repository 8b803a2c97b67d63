// The calm picture of a lesson: workers with their pods, and of the rest only what was taught.
//
// As the lab's own picture it is a function of what is known: drawCalm(svg, state, at, view). Its parts are
// the lab's where they are the same things; it leaves out what a lesson has not come to, and has room.

import { h, render } from "preact";
import { demandOf } from "../state/demand.js";
import { many, t } from "../words.js";
import { control, spare, tray } from "./calmcontrol.js";
import { SPARE, calmLayout } from "./calmlayout.js";
import { podIn } from "./calmpods.js";
import { room } from "./calmroom.js";
import { calmLines, calmSources } from "./calmtraffic.js";
import { faultyCables, faultyLines } from "./links.js";
import { chosen, circle, colour, cross, dotted, path, rect, ring, text } from "./pen.js";
import { glyph } from "./pods.js";
import { laneFinder, namesOf, slotsOf } from "./scene.js";
import { lookOf } from "./workers.js";

/** Of the services those from here on may lie below the editor. */
const COVERED_FROM = 2;

/**
 * @typedef {object} View
 * @property {number} width of the place, in pixels
 * @property {number} height
 * @property {string[]} shows what there is beside workers and pods
 * @property {string[]} names nodes and workloads whose pods show their own letters
 * @property {string[]} light what is lit: the rest steps back
 * @property {any} actions how things are chosen, or null where nothing can be
 * @property {{kind: string, key: string} | null} [selection] what is chosen
 * @property {string} [front] the service that is written about, and must not lie below the editor
 * @property {"worker" | "member" | ""} [spare] a place is kept free for a machine that is about to come
 */

/**
 * Make an SVG group show a state at an instant, and return where everything stands.
 * @param {SVGGElement} svg
 * @param {View} view
 */
export function drawCalm(svg, state, now, view) {
  const slots = slotsOf(state);
  const places = calmPlaces(state, view, slots);
  const lights = lightsOf(view, state, slots);
  const draws = { state, now, view, places, slots, lights, laneOf: laneFinder(state), rates: demandOf(state) };
  render([
    places.control && h("g", { key: "control", class: lights.isLit("members") ? "" : lights.aside("control-plane") }, control(draws)),
    places.queue && h("g", { key: "queue", class: lights.aside("queue") }, tray(draws)),
    h("g", { key: "workers" }, Object.entries(places.workers).map(([name, place]) => worker(draws, name, place))),
    places.hasLines && h("g", { key: "lines", class: `lines ${lights.any ? "aside" : ""}`, "stroke-linecap": "round", "stroke-linejoin": "round" },
      calmLines(draws)),
    h("g", { key: "sources" }, calmSources(draws)),
    view.shows.includes("faults") && h("g", { key: "cables" }, cables(draws)),
  ], svg);
  return { ...places, slots };
}

/** Return where everything would be, without drawing it. */
export function calmPlaces(state, view, slots = slotsOf(state)) {
  const members = state.table("member");
  const most = Math.max(0, ...Object.values(slots).map((slot) => slot.place + 1));
  const names = namesOf(state);
  const front = names.services.findIndex((key) => key.endsWith(`/${view.front}`));
  if (front >= COVERED_FROM) names.services.unshift(...names.services.splice(front, 1));
  if (view.spare === "worker") names.workers.push(SPARE);
  if (view.spare === "member") names.members.push(SPARE);
  return calmLayout({
    ...view, most, ...names,
    leader: Object.keys(members).find((name) => members[name].role === "leader") ?? "",
  });
}

/** Say what is lit: things by their names, and pods by that of their workload. */
function lightsOf({ light, selection }, state, slots) {
  const lit = new Set(light);
  const members = Object.keys(state.table("member"));
  if (members.some((name) => lit.has(name)) || lit.has(SPARE)) lit.add("members");
  const isChosen = (kind, key) => selection?.kind === kind && selection.key === key;
  const isPod = (pod) => isChosen("Pod", `${pod.ns}/${pod.name}`) || lit.has(`pod/${pod.app}`) || lit.has(`pod/${pod.name}`) || (lit.has("new-pods") && isNew(state, pod));
  const holds = new Set(Object.entries(slots).filter(([key]) => isPod(state.table("pod")[key])).map(([, slot]) => slot.node));
  const has = (name) => lit.has(name) || holds.has(name);
  const isLit = (name) => lit.has(name) || isChosen("Node", name) || isChosen("Service", name.replace("service/", "default/"));
  return { any: lit.size > 0, isPod, isLit, aside: (name) => (lit.size && !has(name) ? "aside" : "") };
}

/** Pods that came after the latest fault. */
function isNew(state, pod) {
  const since = state.table("clocks").fault?.fault_at;
  return since !== undefined && pod.created > since && pod.deleting === null;
}

/** Draw the faults on cables between any two machines. */
function cables({ state, places }) {
  const ends = { ...places, workers: { ...places.workers, ...places.machines } };
  return [faultyLines(ends, state), faultyCables(null, ends, state)];
}

function worker(draws, name, place) {
  const { state, view, slots, lights, places } = draws;
  if (name === SPARE) return h("g", { key: "spare" }, spare(place, place.radius), lights.isLit(SPARE) && ring(place, place.radius));
  const node = state.table("node")[name];
  const machine = state.table("machine")[name];
  const seen = lookOf(node, machine);
  // A node that says itself that it is not ready has most often just joined: that is no alarm.
  const isHeard = node?.ready === "False";
  const look = { ...seen, isBad: seen.isBad && !isHeard, booting: seen.booting || (isHeard && !seen.isOff) };
  const pods = Object.entries(state.table("pod"))
    .filter(([key]) => slots[key]?.node === name && slots[key].place < place.slots)
    .sort((a, b) => slots[a[0]].place - slots[b[0]].place);
  const status = statusOf(node, machine, look, view.shows);
  const held = pods.map(([, pod]) => pod.app).join(", ");
  const label = [name, status.word || look.word, `${many("{n} pod", "{n} pods", pods.length)}${held && `: ${held}`}`].join(", ");
  const hasLit = pods.some(([, pod]) => lights.isPod(pod));
  return h("g", { key: `worker ${name}`, class: lights.aside(name) },
    h("g", chosen(view.actions, "Node", name, label),
      rect(place, {
        rx: place.radius, fill: colour("surface"), "fill-opacity": look.isOff ? 0.6 : 1,
        stroke: colour(look.isBad ? "bad" : look.isOff ? "gone" : "line2"), "stroke-width": look.isBad || look.isOff ? 1.6 : 1,
        "stroke-dasharray": look.isOff ? "7 5" : null }),
      look.isBad && rect(place, { rx: place.radius, fill: "url(#hatch)" }),
      head(name, place, look, status, places.isNarrow),
      view.shows.includes("resources") && node && !look.isOff && room(place, node, places.isNarrow)),
    node?.heartbeat != null && silent(place, places),
    lights.isLit(name) && ring(place, place.radius, places.isNarrow ? 3 : 7),
    pods.map(([key, pod]) => podIn(draws, key, pod, place, hasLit)));
}

/** Say of a worker what is not as it should be: what the cluster believes, or else what is so. */
function statusOf(node, machine, look, shows) {
  if (look.isBad) return { word: "NotReady", ink: "bad", term: "notready" };
  if (look.isOff) return { word: t("powered off"), ink: "text" };
  if (look.booting) return { word: t("starting"), ink: "muted" };
  if (machine.cut) return { word: t("network cut"), ink: "bad", term: "cut" };
  if (node?.unschedulable) return { word: t("cordoned"), ink: "warn-text", term: "cordon" };
  if (shows.includes("faults") && machine.stopped.length) return { word: t("{n} stopped", { n: machine.stopped.length }), ink: "bad", term: "process" };
  if (!node) return { word: t("not registered"), ink: "muted" };
  return shows.includes("zones") ? { word: t("zone {zone}", { zone: machine.zone }), ink: "muted", term: "zone" } : { word: "", ink: "muted" };
}

function head(name, place, look, status, small) {
  const size = small ? 13 : 16.5;
  const [x, y] = [place.x + (small ? 16 : 22), place.y + (small ? 17 : 28)];
  const sign = look.isBad
    ? path(`M${x} ${y - 7}l7 7-7 7-7-7z`, { fill: colour("bad") })
    : look.booting ? glyph(x, y, "start") : circle(x, y, small ? 4 : 5, look.isOff ? dotted() : { fill: colour("ok") });
  const right = place.x + place.w - (small ? 10 : 18);
  return [
    sign,
    text(x + (small ? 10 : 14), y + size * 0.35, name, { size, weight: 650, fill: colour(look.isOff || look.isBad ? "text2" : "text") }),
    status.word && text(right, y + size * 0.35, status.word, {
      size: small ? 11.5 : 14, weight: 650, anchor: "end", fill: colour(status.ink), term: status.term }),
  ];
}

/** Nothing arrives from here: a broken line towards the control plane. */
function silent(place, places) {
  if (places.isNarrow || !places.control) return null;
  const x = place.x + place.w - 60;
  const top = place.row === 0 ? places.control.y + places.control.h + 3 : place.y - place.channel + 6;
  const y = (top + place.y) / 2;
  return h("g", { key: "silent", class: "silent" },
    path(`M${x} ${top}V${place.y - 2}`, { stroke: colour("bad"), "stroke-width": 2, "stroke-dasharray": "2 5", "stroke-linecap": "round" }),
    cross(x, y));
}
