// The `manifest` figure: what a file asks for, beside what the cluster has.

import { h } from "preact";
import { podBlock, serviceCard } from "./objects.tsx";
import { icon, kindLabel, link, named, podsOf, state, thing } from "./parts.tsx";
import { many, t } from "../words.js";
import "../../css/figures/manifest.css";

export const topics = ["manifest"];

const PODS_SHOWN = 4;
const UNKNOWN = "?";
const LATER = "later";
const FIELDS = ["replicas", "image"];
const ICONS = {
  file: "M3.5 1.8h5.5l3.5 3.5v9h-9zM9 1.8v3.5h3.5",
  folder: "M1.5 3.5h4.5l1.5 2h7v7.5h-13z",
  cluster: "M8 1.5l5.6 3.2v6.6L8 14.5l-5.6-3.2V4.7z",
};

export function draw(view, path, ...words) {
  const overlays = words.filter((word) => word !== LATER);
  return overlays.length ? overlayTree(view, path, overlays) : comparison(view, path, words.includes(LATER) && !view.explains);
}

/** Return a row's objects: null if its file has an error, and none before the table arrives. */
function objectsOf({ store }, key) {
  const row = store.table("manifest")[key];
  return row ? row.objects : [];
}

/** Return the live object that a manifest's object refers to, with the same fields, or null. */
function liveOf({ store }, { kind, ns, name }) {
  const row = kind === "Service" ? store.table("service")[`${ns}/${name}`] : store.table("workload")[`${ns}/${kind}/${name}`];
  return row ? { kind, ns, name, replicas: String(row.wanted), image: row.images?.[0], endpoints: row.endpoints?.length ?? row.listed } : null;
}

const differences = (wanted, live) => FIELDS.filter((name) => wanted?.[name] && live && ![wanted[name], UNKNOWN].includes(live[name]));
const heading = (symbol, text) => h("b", { class: "title" }, icon(ICONS[symbol]), text);
const fileError = () => state("bad", t("The file has an error"));

function field(name, value, look = "") {
  const text = name === "image" ? value.split("/").at(-1) : value;
  return h("code", { class: `field ${value ? look : "withheld"}` }, h("span", null, `${name}: `), h("b", null, text));
}

function comparison(view, path, isCovered) {
  const inFile = objectsOf(view, `File/${path}`);
  const isInFile = (object) => inFile?.some((each) => each.kind === object.kind && each.name === object.name);
  const leftOver = objectsOf(view, "Applied").filter((each) => each.ns === "default" && !isInFile(each));
  const pairs = [...(inFile ?? []).map((each) => [each, liveOf(view, each)]), ...leftOver.map((each) => [null, liveOf(view, each)])];
  if (isCovered) for (const [, live] of pairs) if (live?.kind === "Deployment") live.image = UNKNOWN;
  return h("div", { class: "roomy comparison", style: `--rows:${pairs.length + 1}` },
    named(view, ["file"], { class: "card tinted paper" }, heading("file", path),
      pairs.map(([wanted, live]) => (wanted ? fileEntry(wanted, differences(wanted, live)) : h("div", { class: "entry vacant" }, inFile ? t("Not in the file") : fileError())))),
    h("div", { class: "signs", "aria-hidden": true }, h("i"), pairs.map(([wanted, live]) => {
      const isSame = wanted && live && !differences(wanted, live).length;
      if (isSame && live.image === UNKNOWN) return h("b", { class: "state" }, UNKNOWN);
      return h("b", { class: isSame ? "state ok" : "state warn" }, isSame ? "=" : "≠");
    })),
    h("div", { class: "card tinted neutral" }, heading("cluster", t("In the cluster")), pairs.map(([wanted, live]) => liveCard(view, wanted, live))));
}

function fileEntry(object, different) {
  return h("div", { class: "entry" },
    h("span", { class: "title" }, kindLabel(object.kind), h("b", null, object.name)),
    object.kind === "Deployment" && FIELDS.map((name) => field(name, object[name], different.includes(name) ? "tag warn" : "")));
}

function liveCard(view, wanted, live) {
  const { kind, ns, name } = live ?? wanted ?? {};
  if (!live) return named(view, [`${kind}/${name}`.toLowerCase()], { class: `card vacant live ${kind}` }, t("Not in the cluster"));
  const title = [kindLabel(kind), h("b", null, name)];
  if (kind === "Service") {
    return serviceCard(view, `${ns}/${name}`, { class: `live ${kind}` }, h("small", null, many("Sends requests to {n} pod", "Sends requests to {n} pods", live.endpoints)));
  }
  const different = differences(wanted, live);
  const pods = podsOf(view, [name]).filter((key) => key.startsWith(`${ns}/`) && view.store.table("pod")[key].deleting === null);
  return named(view, [`deployment/${name}`].filter(() => ns === "default"), { class: `card live ${kind} ${different.length || !wanted ? "warn" : ""}` },
    thing(view, kind, `${ns}/${name}`, { class: "title", names: [] }, title),
    FIELDS.map((each) => field(each, live[each], different.includes(each) ? "tag warn" : "")),
    h("div", { class: "pods" }, pods.slice(0, PODS_SHOWN).map((key) => podBlock(view, key))));
}

function overlayTree(view, folder, overlays) {
  const deploymentIn = (each) => objectsOf(view, `Folder/${each}`)?.find(({ kind }) => kind === "Deployment");
  const paper = (name, role, content) => named(view, [name], { class: `card tinted paper ${role}` },
    h("span", { class: "spread" }, heading("folder", `${name}/`), h("small", null, role === "base" ? t("Base") : t("Overlay"))),
    objectsOf(view, `Folder/${name}`) ? content : fileError());
  const base = deploymentIn(folder);
  return h("div", { class: "overlay-tree" },
    paper(folder, "base", base && h("span", { class: "title" }, FIELDS.map((name) => field(name, base[name])))),
    h("div", { class: "cards" }, overlays.map((name) => {
      const built = deploymentIn(name);
      const live = built && liveOf(view, built);
      return h("div", { class: "branch", key: name },
        link("idle"),
        paper(name, "overlay", built && [built.ns !== base?.ns && field("namespace", built.ns), differences(built, base).map((each) => field(each, built[each]))]),
        link("idle"),
        built && liveCard(view, built, live));
    })));
}
