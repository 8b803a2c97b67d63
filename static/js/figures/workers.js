// The `workers` figure: the worker nodes with their pods, and the pods that have no node yet.

import { h } from "preact";
import { namesOf } from "../diagram/scene.js";
import { lookOf } from "../diagram/workers.js";
import { t } from "../words.js";
import { named, podTile, podsOf, state, thing } from "./parts.js";

export function draw(view, ...apps) {
  const { store } = view;
  const podsOn = (node) => podsOf(view, apps).filter((key) => (store.table("pod")[key].node || "") === node).map((key) => podTile(view, key));
  const waiting = podsOn("");
  return [
    h("div", { class: "cards" }, namesOf(store).workers.map((name) => worker(view, name, podsOn(name)))),
    waiting.length > 0 && named(view, ["queue"], { class: "card dashed warn" }, state("warn", t("Pending")), h("div", { class: "pods" }, waiting)),
  ];
}

function worker(view, name, pods) {
  const { isOff, isBad, word } = lookOf(view.store.table("node")[name], view.store.table("machine")[name]);
  return named(view, [name], { key: name, class: `card ${isOff ? "off" : ""} ${isBad ? "bad" : ""}` },
    thing(view, "Node", name, { class: "title", names: [] },
      h("b", null, name), state(isBad ? "bad" : "ok", word), isOff && state("", t("powered off"))),
    h("div", { class: "pods" }, pods));
}
