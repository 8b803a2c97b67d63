// The control of a step, at the thing that it acts upon: one is lit, or where the choice is free each thing has its own.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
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

/** What was just done is not offered the other way round: the lesson is about to go on. */
const SEEN_MS = 2_500;

function lit({ lab: { store }, run }) {
  const found = controlOf(store, run.phase.control);
  const asked = store.askedAt(PLACE);
  const isFilling = found?.kind === "Machine" && store.table("server")[found.key]?.filling?.full === false;
  const isDone = isFilling || (found?.acts.length === 1 && asked?.state === "applied" && isWithin(asked.at, SEEN_MS));
  return isDone ? null : found;
}

/** Return the name by which `light` refers to the thing that the step's control acts on, or null. */
export function controlledThing(page) {
  const found = page.isDoing && lit(page);
  return found ? namesOf(page.lab.store, found.kind, found.key)[0] : null;
}

/** Draw the controls over the picture. */
export function control(page) {
  const { lab: { store }, run, free } = page;
  if (!page.apps || !page.isDoing) return null;
  // A menu would lie over what is to be tapped next on a phone: there it stands below the words.
  if (free) return page.isPhone ? null : handle(page, selected(page), "");
  const isNearly = Object.keys(page.watch?.now ?? {}).length > 0;
  return [handle(page, lit(page), "main"), isNearly && strayed(store, run.phase.control).map((found) => handle(page, found, "less"))];
}

/** Draw the acts of a thing where it stands. */
function handle(page, found, look) {
  // On a phone, the button is below the text.
  const element = found && !page.isPhone && locate(page, found);
  if (!element) return null;
  page.stage.views.viewport.redrawAfterMotion();
  const ref = (box) => box && placeNear(box, element, page.apps);
  return h("div", { class: `handle ${look ? "" : "menu"} ${found.kind}`, key: `${found.kind} ${found.key}`, ref },
    found.acts.map((act) => button(page, act, look)), look !== "less" && refusal(page.lab.store));
}

/** Return a thing's element, or null if it isn't drawn or is scrolled out of sight. */
function locate({ apps, picked }, { kind, key }) {
  const all = [...apps.querySelectorAll(`[data-kind="${CSS.escape(kind)}"][data-key="${CSS.escape(key)}"]`)];
  // A lesson's Nodes view has no Deployments, and one box for the customers of every route.
  const standIn = { Deployment: `[data-kind=Service][data-key="${CSS.escape(key)}"]`, Users: "[data-kind=Users]" }[kind];
  const element = all.includes(picked) ? picked : all[0] ?? (standIn && apps.querySelector(`#scene ${standIn}`));
  if (!element) return null;
  const [box, outer] = [element, apps].map((each) => each.getBoundingClientRect());
  return box.bottom < outer.top || box.top > outer.bottom ? null : element;
}

/** Return whether a control or a menu has no place in the picture, so that it has to appear below the text. */
export function isControlBelowText(page) {
  const found = page.apps && (page.free ? selected(page) : lit(page));
  return Boolean(found) && !locate(page, found);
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
    onclick: () => isAsked || lab.press(act.body, PLACE),
  }, act.sign && sign(act.sign), isAsked ? t("Sending…") : said);
}

const sign = (name) => h("svg", { width: 17, height: 17, viewBox: "0 0 16 16", fill: "none", stroke: "currentColor", "stroke-width": 1.8, "stroke-linecap": "round", "aria-hidden": true }, h("path", { d: SIGNS[name] }));

function refusal(store) {
  const asked = store.askedAt(PLACE);
  const text = asked && outcomeText(asked);
  return text && h("p", { class: "refusal", role: "alert" }, text);
}
