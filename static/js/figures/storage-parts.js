// Pods, claims and disks, as the `volumes` and `statefulset` figures draw them. They read the `volumes` table.

import { h } from "preact";
import { podStatus } from "../cluster/status.ts";
import { podCard } from "./objects.tsx";
import { named, state, thing } from "./parts.tsx";
import { many, t } from "../words.js";
import "../../css/figures/storage-parts.css";

const ORDERS_SHOWN = 2;
const POD_LEVELS = { ok: "ok", bad: "bad", pend: "warn", unready: "warn" };
const CLAIM_LEVELS = { Bound: "ok", Pending: "warn", Terminating: "warn" };

/** Return the table's rows of one kind, by key. */
export function rowsOf({ store }, kind) {
  const rows = Object.entries(store.table("volumes")).filter(([key]) => key.startsWith(`${kind}/`));
  return Object.fromEntries(rows.map(([key, row]) => [key.slice(kind.length + 1), row]));
}

/** Draw a pod with its status in words, and anything that's inside it. */
export function storagePod(view, key, props, ...content) {
  const pod = view.store.table("pod")[key];
  const status = podStatus(pod, view.store);
  const words = { ghost: t("Not running"), start: t("Starting"), unready: t("Not ready") }[status] ?? pod.status;
  return podCard(view, key, { key: pod.uid, class: "storage-pod", ...props }, h("small", { class: "condition" }, state(POD_LEVELS[status] ?? "", words)), content);
}

export function claimCard(view, key, claim, ...content) {
  const name = key.split("/")[1];
  return thing(view, "PersistentVolumeClaim", key, { class: "card storage-claim", names: ["claims"] },
    h("span", { class: "centered" }, h("span", { class: "kind", "data-term": "claim" }, t("Claim")), h("b", null, name)), content);
}

export const claimStatus = ({ status }) => state(CLAIM_LEVELS[status], status);

/** Draw a volume as a disk, with the shop's latest orders on it. Without contents, draw the place for one. */
export function disk(view, label, term, contents) {
  return named(view, ["volumes"], { class: `disk ${contents ? "" : "possible"}` },
    h("span", { class: "kind", "data-term": term }, label),
    h("div", { class: "contents" }, contents && stored(contents)));
}

function stored({ files, is_database: isDatabase, orders, order_count: count }) {
  if (!count) return h("small", null, isDatabase ? t("No orders") : files ? many("{n} file", "{n} files", files) : t("Empty"));
  const shown = orders.slice(0, count > ORDERS_SHOWN ? ORDERS_SHOWN - 1 : ORDERS_SHOWN);
  return [
    shown.map(([id, item, customer]) => h("span", { key: id, class: "order" }, h("b", null, `#${id} ${itemName(item)}`), " ", customer)),
    count > shown.length && h("small", null, t("+{n} more", { n: count - shown.length })),
  ];
}

/** The database stores English names, which the shop's pages translate. */
const itemName = (item) => ({ Mug: t("Mug"), "T-shirt": t("T-shirt"), Cap: t("Cap"), Socks: t("Socks") })[item] ?? item;

/** Draw a curve from the top of its box to the bottom. `from` and `to` are fractions of the width. */
export const curve = (from, to, status, style = "") =>
  h("svg", { class: `curve ${status}`, style, viewBox: "0 0 1 1", preserveAspectRatio: "none", "aria-hidden": true },
    h("path", { d: `M${from} 0C${from} 0.9 ${to} 0.1 ${to} 1` }));
