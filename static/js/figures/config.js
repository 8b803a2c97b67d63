// The `config` figure: one key of a ConfigMap, the value that each pod holds, and how the pod got it.

import { h } from "preact";
import { podStatus, statusWord } from "../cluster/status.ts";
import { podCard } from "./objects.tsx";
import { icon, kindLabel, link, named, podsOf, state, thing, wrappable } from "./parts.tsx";
import { between, lasting, many, t } from "../words.js";
import "../../css/figures/config.css";

export const topics = ["config"];

const PODS_SHOWN = 4;
const MINUTE_MS = 60_000;
const ICONS = {
  variable: "M11 5c-1-2.5-6-2-6 .7 0 3 6 1.6 6 4.6 0 2.7-5 3.2-6.2.7M8 1.5v13",
  folder: "M1.5 3.5h4.5l1.5 2h7v7.5h-13z",
  "sub-path": "M3.5 1.8h5.5l3.5 3.5v9h-9zM9 1.8v3.5h3.5",
};

export function draw(view, name, key, ...apps) {
  const source = view.store.table("config")[`ConfigMap/default/${name}`];
  const value = source?.data[key];
  const pods = apps.flatMap((app) => podsOf(view, [app])).filter((pod) => view.store.table("pod")[pod].deleting === null);
  return h("div", { class: "roomy label-on-wire" },
    source
      ? thing(view, "ConfigMap", `default/${name}`, { class: "card spread source" },
        h("span", { class: "title" }, kindLabel("ConfigMap"), h("b", null, name)),
        h("span", { class: "title" }, h("code", null, key), valueChip(value)))
      : named(view, [`configmap/${name}`], { class: "card vacant source" }, t("No ConfigMap named {name} yet", { name })),
    h("div", { class: "even" }, pods.slice(-PODS_SHOWN).map((pod) => holder(view, pod, { name, key, value }))));
}

const valueChip = (value, isStale) => h("b", { class: `tag ${value === undefined ? "neutral" : isStale ? "warn dashed" : ""}` }, value === undefined ? t("not set") : wrappable(value));

function holder(view, key, source) {
  const pod = view.store.table("pod")[key];
  const held = view.store.table("config")[`Pod/${key}`];
  const literal = held?.literals?.[source.key];
  const copy = literal ? undefined : held?.copies.find((each) => each.from === source.name && each.key === source.key);
  const isStale = literal ? ![undefined, literal].includes(source.value) : Boolean(copy) && copy.value !== source.value;
  const phase = podStatus(pod, view.store);
  return h("div", { class: "holder", key },
    feed(view, copy),
    podCard(view, key, pod.owner ? {} : { name: pod.name, detail: "\u00a0" },
      h("small", { class: "num" }, held ? uptime(view, pod, held) : statusWord(phase)),
      h("span", { class: "delivery" }, copy || literal ? place(copy ?? { how: "literal", at: source.key }) : phase === "bad" ? state("bad", pod.status) : h("code", null, source.key)),
      valueChip(literal ?? copy?.value, isStale),
      h("span", { class: "staleness" }, isStale && state("warn", ["! ", t("Old value")]))));
}

function uptime(view, pod, { started }) {
  if (pod.restarts) return ["↻ ", many("{n} restart", "{n} restarts", pod.restarts)];
  const ms = between(started, view.now);
  return t("Up for {span}", { span: lasting(ms < MINUTE_MS ? ms : ms - ms % MINUTE_MS) });
}

/** Draw the line from the ConfigMap to a pod. Its style and label would give a prediction away, so they wait. */
function feed(view, copy) {
  const isSynced = copy?.how === "folder";
  if (!copy || !view.explains) return link(copy ? "idle" : "");
  return isSynced ? link("connected", t("kept in sync")) : link("idle", t("copied at start"));
}

function place({ how, at }) {
  const label = { literal: t("Set in the manifest"), variable: t("Variable"), folder: t("Mounted file"), "sub-path": t("subPath file") }[how];
  return [
    h("b", { class: "centered" }, icon(ICONS[how] ?? ICONS.variable), label),
    h("code", null, wrappable(at)),
  ];
}
