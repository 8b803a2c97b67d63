// A workload's pods: tiles for a few, small squares for dozens, and counts by status for more.

import { h } from "preact";
import { number, t } from "../words.js";
import { phaseOf, phaseWord } from "../diagram/phases.js";
import { glyph, tile } from "../diagram/pods.js";
import { objectKey } from "./arrange.js";
import { pickable, wrappable } from "./cards.js";

const TILES_MAX = 12;
/** With many pods, this many of the failing ones still get a full tile. */
const FAILING_TILES_MAX = 4;
const [TILE, SQUARE] = [47, 20];
/** The letters are defined in simulation/projection/tiles.py. */
const PHASES = { r: "ok", s: "start", t: "gone", g: "ghost", o: "orphan", c: "done", f: "bad", w: "pend", u: "pend" };
const FAILING = ["f", "u"];

export const podCount = (group) => Object.values(group.counts).reduce((total, n) => total + n, 0);

/** Draw the pods of one group, such as a ReplicaSet. */
export function pods(view, row, group) {
  const total = podCount(group);
  if (total <= TILES_MAX) return group.pods.map((pod) => fullTile(view, row, pod));
  const failing = group.pods.filter((pod) => FAILING.includes(pod.letter)).slice(0, FAILING_TILES_MAX);
  const rest = group.pods.filter((pod) => !failing.includes(pod));
  return [
    group.pods.length < total ? counts(group) : h("div", { class: "squares", key: "squares" }, rest.map((pod) => podTile(view, row, pod, SQUARE))),
    failing.map((pod) => fullTile(view, row, pod)),
  ];
}

function podTile(view, row, pod, size) {
  const key = objectKey({ ns: row.ns, name: pod.name });
  // A large lab's pod table only has the failing pods.
  const known = view.store.table("pod")[key];
  const phase = known ? phaseOf(known) : PHASES[pod.letter];
  const lane = row.fronts.find((each) => each.service.matches)?.service.lane;
  const label = [pod.name, ...new Set([phaseWord(phase), pod.status]), pod.node].filter(Boolean).join(", ");
  return pickable(view, "Pod", key, { class: size === TILE ? "tile" : "square", label },
    h("svg", { viewBox: `0 0 ${size} ${size}`, "aria-hidden": true }, tile(null, key, known ?? { ...pod, app: row.name }, { x: 0, y: 0 }, size, { phase, lane })));
}

function fullTile(view, row, pod) {
  const containers = view.store.table("pod")[objectKey({ ns: row.ns, name: pod.name })]?.containers ?? [];
  const count = { ready: containers.filter((each) => each.ready).length, all: containers.length };
  return h("div", { class: "member", key: pod.name },
    h("div", { class: "placed" }, podTile(view, row, pod, TILE), h("small", { title: pod.node }, pod.node || t("no node")),
      count.all > 1 && h("small", { class: "num", title: t("{ready} of {all} containers ready", count) }, `${count.ready}/${count.all}`)),
    pod.claims.map((claim) => disk(view, row, claim)));
}

function disk(view, row, claim) {
  const isBound = claim.phase === "Bound";
  return pickable(view, "PersistentVolumeClaim", objectKey({ ns: row.ns, name: claim.name }), { class: `disk ${isBound ? "" : "unbound"}` },
    h("code", { "data-term": "claim" }, wrappable(claim.name)),
    h("span", null, [claim.size, isBound ? claim.node : claim.phase].filter(Boolean).join(" · ")));
}

function counts(group) {
  const byPhase = {};
  for (const [letter, phase] of Object.entries(PHASES)) {
    if (group.counts[letter]) byPhase[phase] = (byPhase[phase] ?? 0) + group.counts[letter];
  }
  return h("ul", { class: "counts", key: "counts" }, Object.entries(byPhase).map(([phase, n]) => h("li", { key: phase, "data-term": `phase-${phase}` },
    h("svg", { viewBox: "-7 -7 14 14", "aria-hidden": true }, glyph(0, 0, phase)), h("b", { class: "num" }, number(n)), " ", phaseWord(phase))));
}
