// Building blocks that all figures share. css/figures/base.css styles them.

import { h } from "preact";
import { phaseOf, phaseWord } from "../diagram/phases.js";
import { tile } from "../diagram/pods.js";
import { laneFinder } from "../diagram/scene.js";
import { namesOf } from "../state/names.js";

export { kindLabel, wrappable } from "../apps/cards.js";

const TILE = 47;
const LANES = 6;

/** Draw an element that a lesson can highlight by any of its names. `props.tag` defaults to a div. */
export function named(view, names, { tag = "div", ...props }, ...content) {
  const isLit = names.some((name) => view.light.includes(name));
  return h(tag, { ...props, class: [props.class, isLit && "lit"].filter(Boolean).join(" "), "data-name": names.join(" ") }, content);
}

/**
 * Draw an object of the lab. A lesson can highlight it, a step's control appears at it, and a click selects it.
 * It may be a button, so don't put another object inside it. For a card with objects inside, use `named` for the
 * card and `thing` for its title.
 */
export function thing(view, kind, key, { label, names = namesOf(view.store, kind, key), ...props }, ...content) {
  const { selection } = view.store;
  const classes = [props.class, view.actions && "pick", selection?.kind === kind && selection.key === key && "marked"];
  const behavior = view.actions
    ? { tag: "button", type: "button", onclick: (event) => view.actions.select(kind, key, event.detail === 0) }
    : { role: label && "img" };
  return named(view, names, {
    key: `${kind} ${key}`, ...props, ...behavior, class: classes.filter(Boolean).join(" "), "aria-label": label, "data-kind": kind, "data-key": key,
  }, content);
}

/** Draw a pod as the lab does, with a line below it for each caption. */
export function podTile(view, key, ...captions) {
  const pod = view.store.table("pod")[key];
  const phase = phaseOf(pod);
  const label = [pod.name, ...new Set([phaseWord(phase), pod.status]), pod.node].filter(Boolean).join(", ");
  return h("div", { class: "placed", key },
    thing(view, "Pod", key, { class: "tile", label, title: label },
      h("svg", { viewBox: `0 0 ${TILE} ${TILE}`, "aria-hidden": true },
        tile(null, key, pod, { x: 0, y: 0 }, TILE, { phase, lane: laneFinder(view.store)(pod) }))),
    captions.filter(Boolean).map((caption) => h("small", null, caption)));
}

/** Return the keys of the pods of some workloads, oldest first. Without names, return all but the system pods. */
export function podsOf({ store }, apps = []) {
  return Object.entries(store.table("pod"))
    .filter(([, pod]) => (apps.length ? apps.includes(pod.app) : !pod.system))
    .sort(([, a], [, b]) => a.created - b.created || a.name.localeCompare(b.name))
    .map(([key]) => key);
}

/** Return the style that gives an element a Service's color. */
export const laneStyle = (service) => `--lane:var(--l-${(service?.lane ?? LANES - 1) % LANES})`;

/** Draw a status in words. `level` is "ok", "warn", "bad" or "". */
export const state = (level, text, term) => h("span", { class: `state ${level}`, "data-term": term }, text);

/** Draw the vertical line between two cards. `status` is "flowing", "broken" or "idle". */
export const link = (status, label) => h("div", { class: `link-down ${status}` }, h("i", { "aria-hidden": true }), label && h("small", null, label));
