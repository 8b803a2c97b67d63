// The control of a step, at the thing that it acts upon: one is lit, or where the choice is free each thing has its own.

import { h } from "preact";
import { slotAt } from "../diagram/layout.js";
import { sendCommand } from "../net/buttons.js";
import { outcomeText } from "../panels/act.js";
import { namesOf } from "../state/names.js";
import { t } from "../words.js";
import { actsOf, controlOf, strayed } from "./acts.js";
import { placeNear } from "./placement.js";

const SIGNS = {
  power: "M8 1.8v5.6M4.6 3.8a5.6 5.6 0 1 0 6.8 0",
  cable: "M2 8h4M10 8h4M7 11l2-6",
};
const PLACE = "control";
const GAP_PX = 6;

/** What was just done is not offered the other way round: the lesson is about to go on. */
const SEEN_MS = 2_500;

function lit({ lab: { store }, run }) {
  const found = controlOf(store, run.phase.control);
  const asked = store.askedAt(PLACE);
  const isFilling = found?.kind === "Machine" && store.table("server")[found.key]?.filling?.full === false;
  const isDone = isFilling || (found?.acts.length === 1 && asked?.state === "applied" && Date.now() - asked.at < SEEN_MS);
  return isDone ? null : found;
}

/** Return the name by which `light` refers to the thing that the step's control acts on, or null. */
export function controlledThing(page) {
  const found = page.isDoing && lit(page);
  return found ? namesOf(page.lab.store, found.kind, found.key)[0] : null;
}

/** Draw the controls over the picture. */
export function control(page) {
  const { lab: { store }, places, run, free } = page;
  if (!(places || page.apps) || !page.isDoing) return null;
  // A menu would lie over what is to be tapped next on a phone: there it stands below the words.
  if (free) return page.isPhone ? null : handle(page, selected(page), "");
  const isNearly = Object.keys(page.watch?.now ?? {}).length > 0;
  return [handle(page, lit(page), "main"), isNearly && strayed(store, run.phase.control).map((found) => handle(page, found, "less"))];
}

/** Draw the acts of a thing where it stands. */
function handle(page, found, look) {
  const { places, apps } = page;
  const at = found && locate(page, found);
  if (!at) return null;
  const isMenu = !look;
  if (page.isPhone && !isMenu) return !apps && tappable(page, at, found);
  const position = apps
    ? { ref: (element) => element && placeNear(element, at, apps) }
    : { style: positioned(places, at, found.kind, isMenu), ref: (element) => keepInside(element) };
  return h("div", { class: `handle ${isMenu ? "menu" : ""} ${found.kind}`, key: `${found.kind} ${found.key}`, ...position },
    found.acts.map((act) => button(page, act, look)), look !== "less" && refusal(page.lab.store));
}

/** Move a control that would stick out of the Nodes view back inside. */
function keepInside(element) {
  if (!element) return;
  element.style.translate = "";
  const [box, place] = [element, element.offsetParent].map((each) => each?.getBoundingClientRect());
  if (!place) return;
  const shift = (from, to, min, max) => Math.max(min + GAP_PX - from, Math.min(0, max - GAP_PX - to));
  element.style.translate = `${shift(box.left, box.right, place.left, place.right)}px ${shift(box.top, box.bottom, place.top, place.bottom)}px`;
}

/** Return a thing's element in a figure or the Apps view, or null if it isn't drawn or is scrolled out of sight. */
function elementOf({ apps, picked }, { kind, key }) {
  const all = [...apps.querySelectorAll(`[data-kind="${CSS.escape(kind)}"][data-key="${CSS.escape(key)}"]`)];
  const element = all.includes(picked) ? picked : all[0];
  if (!element) return null;
  const [box, outer] = [element, apps].map((each) => each.getBoundingClientRect());
  return box.bottom < outer.top || box.top > outer.bottom ? null : element;
}

/** Return whether a control or a menu has no place in the picture, so that it has to appear below the text. */
export function isControlBelowText(page) {
  const found = page.free ? selected(page) : page.apps && lit(page);
  return Boolean(found) && !locate(page, found);
}

const locate = (page, found) => (page.apps ? elementOf(page, found) : page.places && boxOf(page.places, found.kind, found.key));

/** On a phone the button is under the thumb; the thing itself can be tapped as well. */
function tappable({ lab, places: { scale, left, top } }, { x, y, w, h: tall }, { acts }) {
  const act = acts.length === 1 && acts[0];
  const px = (units, from = 0) => `${(from + units * scale).toFixed(1)}px`;
  const style = `left:${px(x, left)};top:${px(y, top)};width:${px(w)};height:${px(tall)}`;
  return act && h("div", { class: "over", key: `over ${x} ${y}`, style, "aria-hidden": true, onclick: () => sendCommand(lab, act.body, PLACE) });
}

/** Where the choice is free: what can be done to the thing that was chosen. */
function selected({ lab: { store }, selection }) {
  const chosen = store.selection;
  const acts = selection.hasMenu ? actsOf(store, chosen.kind, chosen.key) : [];
  return acts.length ? { ...chosen, acts } : null;
}

/** Draw the lit control once more under the thumb, where the picture is small. */
export function underThumb(page) {
  const { free } = page;
  const found = free ? (page.isPhone || isControlBelowText(page)) && selected(page) : lit(page);
  return found && [
    free && h("b", { class: "chosen", key: "chosen" }, found.key.split("/").at(-1) || t("Control plane")),
    found.acts.map((act) => button(page, act, free ? "less" : "main", !free && found.acts.length === 1)), refusal(page.lab.store)];
}

function button(page, act, look, isLong = false) {
  const { lab } = page;
  if (!act.body) return h("output", { class: "num" }, act.label);
  const asked = lab.store.askedAt(PLACE);
  const isAsked = asked?.state === "asked" && JSON.stringify(asked.command) === JSON.stringify(act.body);
  const said = isLong && act.long ? act.long : act.label;
  return h("button", {
    type: "button", class: act.isLess ? "less" : look, "aria-label": act.long || undefined, "data-do": act.body.do, disabled: act.isDisabled,
    "aria-disabled": isAsked ? "true" : undefined,
    onclick: () => isAsked || sendCommand(lab, act.body, PLACE),
  }, act.sign && sign(act.sign), isAsked ? t("Sending…") : said);
}

const sign = (name) => h("svg", { width: 17, height: 17, viewBox: "0 0 16 16", fill: "none", stroke: "currentColor", "stroke-width": 1.8, "stroke-linecap": "round", "aria-hidden": true }, h("path", { d: SIGNS[name] }));

function refusal(store) {
  const asked = store.askedAt(PLACE);
  const text = asked && outcomeText(asked);
  return text && h("p", { class: "refusal", role: "alert" }, text);
}

/** Return the box of a thing in the picture. */
function boxOf(places, kind, key) {
  if (kind === "Node") return places.workers[key] ?? places.machines[key] ?? places.members[key] ?? null;
  if (kind === "Machine") return places.workers[key] ?? null;
  if (kind === "Container") return places.workers[key.split("/")[0]]?.things?.[key] ?? null;
  // The Nodes view draws no Deployments, so a step's scale buttons sit at the Service with the same name.
  if (kind === "Service" || kind === "Deployment") return places.services[key] ?? null;
  if (kind === "Cluster") return places.control && { ...places.control, h: 40 };
  if (kind === "Users") return places.users && { x: places.users.x - 45, y: places.users.y - 36, w: 90, h: 130 };
  const slot = places.slots[key];
  const worker = slot && (places.workers[slot.node] ?? places.machines[slot.node]);
  return worker ? { ...slotAt(worker, slot.place), w: worker.tile, h: worker.tile } : null;
}

/** A worker's control stands in its head; the others stand below their things, all of them within the picture. */
function positioned({ scale, width, left, top }, { x, y, w, h: tall }, kind, isMenu) {
  const px = (units, from = 0) => `${(from + units * scale).toFixed(1)}px`;
  if (kind === "Node" && tall > 100 && !isMenu) return `right:${px(width - x - w + 10, left)};top:${px(y + 7, top)}`;
  // In a server things lie from the bottom up: what can be done to it stands where it is empty longest.
  if (kind === "Machine") return `left:${px(x + w / 2, left)};top:${px(y + 64, top)};transform:translateX(-50%)`;
  // Nor is what a container stands on covered, or what stands beside its server.
  if (kind === "Container") return `left:${px(x, left)};top:${px(y - 8, top)};transform:translateY(-100%)`;
  const middle = Math.max(140, Math.min(width - 140, x + w / 2));
  const isAbove = kind === "Node" && tall > 100;
  return `left:${px(middle, left)};top:${px(isAbove ? y - 4 : y + tall + 8, top)};transform:translate(-50%,${isAbove ? "-100%" : "0"})`;
}
