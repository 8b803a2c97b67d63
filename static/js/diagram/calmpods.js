// A pod on its machine in the calm picture: whose it is, and one thing more where a lesson is about that.

import { h } from "preact";
import { slotAt } from "./layout.js";
import { colour, fit, path, rect, ring, text } from "./pen.js";
import { tile } from "./pods.js";

/** Draw a pod in its slot. */
export function podIn({ slots, view, lights, laneOf }, key, pod, place, hasLit) {
  const at = slotAt(place, slots[key].place);
  const isLit = lights.isPod(pod);
  const { shows, names } = view;
  const says = {
    letters: [pod.node, pod.app, "all"].some((each) => names.includes(each)),
    address: shows.includes("addresses"), version: shows.includes("versions"), label: shows.includes("labels"),
    holds: shows.includes("containers"),
  };
  // The view switcher finds pods by these attributes, which a tile only has when it can be selected.
  const identity = !view.actions && { "data-kind": "Pod", "data-key": key };
  return h("g", { key: `pod ${key}`, class: `arriving ${hasLit && !isLit ? "aside" : ""}`, ...identity },
    tile(view.actions, key, pod, at, place.tile, {
      lane: laneOf(pod), ...says, isCalm: true,
      // Whatever the cluster believes of it: it runs, and users are answered.
      phase: pod.orphan ? "ok" : undefined }),
    shows.includes("containers") && pod.containers?.length > 1 && containers(pod, at, place.tile),
    isLit && ring({ ...at, w: place.tile, h: place.tile }, place.tile * 0.22, place.tile > 50 ? 5 : 3));
}

/** The containers of a pod that has several: each is a box, struck through while it does not run. */
function containers({ containers: all }, at, size) {
  const gap = 3;
  // Within the pod's round corners.
  const inset = size * 0.08;
  const w = (size - 2 * inset - gap * (all.length - 1)) / all.length;
  const tall = Math.min(26, size * 0.26);
  const y = at.y + size - tall - inset;
  return all.map(({ name, ready }, i) => {
    const x = at.x + inset + i * (w + gap);
    const ink = colour(ready ? "ok" : "bad");
    return h("g", { key: name },
      rect({ x, y, w, h: tall }, { rx: 4, fill: colour("surface"), stroke: ink, "stroke-width": 1.3, "stroke-dasharray": ready ? null : "3 2" }),
      text(x + w / 2, y + tall * 0.5 + 4, fit(name, w - 4, 11, { weight: 600 }), {
        size: 11, weight: 600, anchor: "middle", fill: colour(ready ? "text" : "bad") }),
      !ready && path(`M${x + 3} ${y + tall / 2}h${w - 6}`, { stroke: ink, "stroke-width": 1.4 }));
  });
}
