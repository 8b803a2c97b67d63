// The control plane in the calm picture: a bar that says what it believes, its machines, or etcd's members.

import { h } from "preact";
import { belief, membersSentence } from "../state/belief.js";
import { roomOf } from "../state/room.js";
import { whatIsFull, whyNotScheduled } from "../state/scheduling.js";
import { t } from "../words.js";
import { SPARE } from "./calmlayout.js";
import { podIn } from "./calmpods.js";
import { cutBetween, faultyCables, faultyLines } from "./links.js";
import { controlPlane, crown } from "./members.js";
import { chosen, circle, colour, cross, dotted, fit, rect, ring, text, widthOf } from "./pen.js";
import { queue } from "./pods.js";
import { lookOf } from "./workers.js";

/** Draw the control plane as its lesson needs it. */
export function control(draws) {
  const { places, lights } = draws;
  if (places.control.cards) return members(draws);
  return [
    bar(draws),
    Object.entries(places.machines).map(([name, place]) => machine(draws, name, place)),
    !draws.view.shows.includes("faults") && cuts(draws),
    lights.isLit("control-plane") && ring(places.control, 14),
  ];
}

/** One bar with one sentence; a dot for each machine. */
function bar({ state, now, places, view }) {
  const box = places.control;
  const small = places.isNarrow;
  const [size, step] = small ? [12.5, 11] : [15, 15];
  const { said, tone, still } = belief(state, now, small);
  const middle = box.y + (small ? 18 : 25);
  const right = box.x + box.w - (small ? 10 : 18);
  const pill = still ? widthOf(still, size - 1) + (small ? 16 : 24) : 0;
  const dots = Object.values(state.table("machine")).filter((each) => each.role === "control-plane");
  const title = box.x + (small ? 16 : 24) + dots.length * step + (small ? 0 : 3);
  const left = title + widthOf(t("Control plane"), size, { weight: 650 }) + 10;
  const room = right - left - (pill ? pill + 8 : 0);
  return [
    h("g", { key: "bar", ...chosen(view.actions, "Cluster", "", `${t("Control plane")}, ${said} ${still}`) },
      rect(box, { rx: small ? 11 : 14, fill: colour("raft-soft"), stroke: colour("line") }),
      dots.map(({ power }, i) => circle(box.x + (small ? 16 : 24) + i * step, middle, small ? 4 : 5, power === "on" ? { fill: colour("raft") } : dotted())),
      text(title, middle + size * 0.35, t("Control plane"), { size, weight: 650, term: "control-plane" }),
      text(right - (pill && pill + 8), middle + size * 0.35, fit(said, room, size - 1, { weight: 600 }), {
        size: size - 1, weight: tone ? 600 : 500, anchor: "end", fill: colour(tone || "text2") }),
      still && h("g", { "data-term": "notready" },
        rect({ x: right - pill, y: middle - size * 0.9, w: pill, h: size * 1.8 }, { rx: size * 0.9, fill: colour("ok") }),
        text(right - pill / 2, middle + size * 0.34, still, { size: size - 1, weight: 650, anchor: "middle", fill: colour("surface") }))),
  ];
}

/** The members of etcd with their logs, as in the lab, and what became of their cables. */
function members({ state, now, places, lights, view }) {
  const zone = places.control;
  const drawn = { ...places, zone, tall: places.isNarrow, api: { x: zone.x + zone.w / 2, y: zone.y + zone.h } };
  return [
    controlPlane(view.actions, drawn, state, now, membersSentence(state)),
    view.actions && rect({ x: zone.x, y: zone.y, w: zone.w, h: 36 }, {
      key: "all", fill: "transparent", rx: 14, ...chosen(view.actions, "Cluster", "", t("Control plane")) }),
    !view.shows.includes("faults") && [faultyLines(drawn, state), faultyCables(null, drawn, state)],
    Object.entries(places.members).map(([name, box]) => [
      name === SPARE && spare(box, 14), lights.isLit(name) && ring(box, 14, 4)]),
  ];
}

/** A place where a machine is about to stand. */
export function spare(box, radius) {
  return rect(box, {
    key: "spare", rx: radius, fill: "none", stroke: colour("line2"), "stroke-width": 1.6, "stroke-dasharray": "3 7", "stroke-linecap": "round" });
}

/** A machine of the control plane, with the users' pods that it was given. */
function machine(draws, name, place) {
  const { state, view, lights, slots, places } = draws;
  if (name === SPARE) return spare(place, 9);
  const node = state.table("node")[name];
  const reality = state.table("machine")[name];
  const look = lookOf(node, reality);
  // Of what is left, processors alone: there is no room for more.
  const left = view.shows.includes("resources") && node ? roomOf(node)[0].left : "";
  const word = look.isOff ? t("powered off") : look.booting ? t("starting") : left;
  const pods = Object.entries(state.table("pod")).filter(([key]) => slots[key]?.node === name && slots[key].place < place.slots);
  const hasLit = pods.some(([, pod]) => lights.isPod(pod));
  const leads = view.shows.includes("leader") && state.table("member")[name]?.role === "leader";
  return h("g", { key: `machine ${name}` },
    h("g", chosen(view.actions, "Node", name, [name, word, leads && t("Leader")].filter(Boolean).join(", ")),
      rect(place, { rx: 10, fill: colour("surface"), stroke: colour(look.isOff ? "gone" : "line2"), "stroke-dasharray": look.isOff ? "5 4" : null }),
      nameplate(name, place, { size: places.isNarrow ? 12 : 14, word, isOff: look.isOff, leads })),
    pods.map(([key, pod]) => podIn(draws, key, pod, place, hasLit)),
    lights.isLit(name) && ring(place, 10, 4));
}

/** The name of a machine, and a word beside it, or under it where the machine is narrow. */
function nameplate(name, place, { size, word, isOff, leads }) {
  const left = place.x + 25;
  const end = left + widthOf(name, size);
  const small = size - 1.5;
  const right = place.x + place.w - 10;
  const isUnder = Boolean(word) && end + 8 + widthOf(word, small) > right;
  const middle = place.y + place.head / 2 - (isUnder ? 7 : 0);
  return [
    circle(place.x + 14, middle, 4, isOff ? dotted() : { fill: colour("ok") }),
    text(left, middle + size * 0.35, name, { size, weight: 600, fill: colour(isOff ? "text2" : "text") }),
    leads && crown(end + 6, middle + 4),
    word && text(right, middle + size * 0.35 + (isUnder ? 15 : 0), fit(word, place.w - 14, small), {
      size: small, anchor: "end", weight: 600, fill: colour("text2") }),
  ];
}

/** Neighbours that no longer hear each other have a cross between them. */
function cuts({ state, places }) {
  const names = Object.keys(places.machines).filter((name) => name !== SPARE);
  return names.slice(1).map((name, i) => {
    const box = places.machines[name];
    return cutBetween(state, names[i], name) && h("g", { key: `cut ${name}`, "data-term": "cut" }, cross(box.x - 4, box.y + box.head / 2, 5));
  });
}

/** Draw the scheduling queue. */
export function tray({ state, now, places, view, laneOf, lights }) {
  const waiting = Object.entries(state.table("pod")).filter(
    ([, pod]) => !pod.node && pod.deleting === null && pod.phase === "Pending");
  return [
    queue(view.actions, places.queue, waiting, now, laneOf, null, { why: whyNotScheduled(state), full: whatIsFull(state) }),
    lights.isLit("queue") && ring(places.queue, 14),
  ];
}
