// The `statefulset` figure: a column for each ordinal, with its pod, its claim and its disk.

import { h } from "preact";
import { serviceCard } from "./objects.tsx";
import { kindLabel, link, named, state, thing } from "./parts.tsx";
import { many, t } from "../words.js";
import { claimCard, claimStatus, curve, disk, storagePod, rowsOf } from "./storage-parts.js";
import "../../css/figures/statefulset.css";

export const topics = ["statefulset", "volumes"];

/** A picture always has room for the first columns, so that they stay put when the StatefulSet grows. */
const COLUMNS = { least: 3, most: 6 };

export function draw(view, name, ...options) {
  const set = view.store.table("statefulset")[`default/${name}`];
  const claims = Object.entries(rowsOf(view, "PersistentVolumeClaim"));
  const places = Array.from({ length: COLUMNS.most }, (_, ordinal) => {
    const key = `default/${name}-${ordinal}`;
    const storage = rowsOf(view, "Pod")[key];
    const claim = claims.find(([each]) => storage?.claims.includes(each)) ?? claims.find(([each]) => each.startsWith("default/") && each.endsWith(`-${name}-${ordinal}`));
    return { key, pod: view.store.table("pod")[key], claim, emptyDir: storage?.empty_dirs[0], isUnmounted: storage?.has_unmounted_claim };
  });
  const columns = places.slice(0, Math.max(COLUMNS.least, places.findLastIndex(({ pod, claim }) => pod || claim) + 1));
  const client = options.find((word) => word.startsWith("from="))?.slice("from=".length);
  return h("div", { class: "ordinals", style: `--columns:${columns.length}` },
    set?.hosts[client] !== undefined && caller(view, client, name, set, columns),
    set && named(view, [`statefulset/${name}`], { key: "frame", class: "card frame" },
      thing(view, "StatefulSet", `default/${name}`, { class: "title", names: [] }, kindLabel("StatefulSet", t("StatefulSet")), h("b", null, name),
        h("small", null, many("{n} replica", "{n} replicas", set.replicas)))),
    columns.map((place, i) => column(view, place, i + 1, set, options)));
}

/** Draw a Deployment's setting and the Service, with a line to each pod that the host name resolves to. */
function caller(view, name, app, { hosts, service: podService, variable, resolves }, columns) {
  const labels = hosts[name].split(":")[0].split(".");
  // The StatefulSet's own Service leads to any pod, and so does one that's named after it.
  const service = labels[0] === app ? app : podService;
  const found = view.store.table("service")[`default/${service}`];
  const isNamed = (pod) => labels[0] === pod.name && labels[1] === service && resolves.includes(pod.name);
  const isCalled = (pod) => found && pod?.ready && pod.deleting === null && (labels[0] === service || isNamed(pod));
  const isBroken = !columns.some(({ pod }) => isCalled(pod));
  return [
    h("div", { key: "caller", class: "caller" },
      thing(view, "Deployment", `default/${name}`, { class: `card ${isBroken ? "bad" : ""}` },
        h("b", null, name), h("code", null, `${variable}=`, h("b", null, hosts[name]))),
      h("i", { class: found && labels.slice(0, 2).includes(service) ? "lookup" : "" }),
      found && serviceCard(view, `default/${service}`, {},
        h("small", null, found.cluster_ip === "None" ? t("No IP address") : found.cluster_ip))),
    columns.map(({ pod }, i) => isCalled(pod) && curve(0.5, (i + 0.5) / columns.length, "call")),
  ];
}

const dnsName = ({ name }, { service, resolves }) => h("small", null,
  h("code", null, `${name}.${service}`), h("br"), resolves?.includes(name) ? state("ok", "✓ DNS") : state("bad", ["✕ ", t("Unknown host")]));

function column(view, { key, pod, emptyDir, isUnmounted, claim: [claimKey, claim] = [] }, number, set, options) {
  const volume = claim && rowsOf(view, "PersistentVolume")[claim.volume];
  const place = (name, ...content) => h("div", { key: `${name} ${number}`, class: name, style: `grid-column:${number}` }, content);
  return [
    place("pod-place", pod
      ? storagePod(view, key, { name: pod.name, detail: null },
        options.includes("names") && set && dnsName(pod, set),
        (!claim || isUnmounted) && emptyDir && disk(view, "emptyDir", "emptydir", emptyDir),
        options.includes("addresses") && h("code", null, pod.ip || "–"),
        options.includes("images") && h("code", { class: pod.image === set?.image ? "tag neutral" : "tag warn dashed" }, pod.image))
      : claim && h("small", { class: "card vacant" }, t("No pod"))),
    claim && place("storage",
      link(pod && !isUnmounted ? "connected" : ""),
      claimCard(view, claimKey, claim, claim.status !== "Bound" ? claimStatus(claim) : isUnmounted && state("warn", t("Not mounted"))),
      volume && [link("connected"), disk(view, t("Volume"), "persistent-volume", volume)]),
  ];
}
