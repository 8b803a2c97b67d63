// The `volumes` figure: where a workload's data is stored.
//
// Each worker is a column. The column in the middle holds what isn't on a node: pending pods and claims. From the
// top, the rows are the workers' names, the pods, the lines to the claims, a row for each claim, and the file server.

import { h } from "preact";
import { namesOf } from "../cluster/inventory.ts";
import { nodeStatus } from "../cluster/status.ts";
import { nodeCard } from "./objects.tsx";
import { named, podsOf, state } from "./parts.tsx";
import { many, t } from "../words.js";
import { claimCard, claimStatus, curve, disk, storagePod, rowsOf } from "./storage-parts.js";
import "../../css/figures/volumes.css";

export const topics = ["volumes"];

const POD_ROW = 2;
const FIRST_CLAIM_ROW = 4;

export function draw(view, app, ...options) {
  const { store } = view;
  const { workers } = namesOf(store);
  const pods = podsOf(view, [app]).map((key) => ({ ...store.table("pod")[key], key }));
  const only = workers.find((name) => options.includes(name));
  if (only) return closeUp(view, app, only, pods);
  const middle = Math.ceil(workers.length / 2);
  const places = [...workers.slice(0, middle), "", ...workers.slice(middle)];
  const [storage, volumes] = [rowsOf(view, "Pod"), rowsOf(view, "PersistentVolume")];
  const claims = Object.entries(rowsOf(view, "PersistentVolumeClaim")).filter(([key]) => key.startsWith("default/"))
    .map(([key, claim], i) => ({ ...claim, key, row: FIRST_CLAIM_ROW + i, volume: volumes[claim.volume] }));
  const classes = options.includes("classes") && !claims.length ? Object.entries(rowsOf(view, "StorageClass")) : [];
  const layout = { app, places, middle, claims, storage, classes, lastRow: FIRST_CLAIM_ROW + Math.max(1, claims.length) - 1 };
  const awaited = view.explains && claims.find(({ key, volume }) => volume?.node && pods.some((pod) => pod.unfit && storage[pod.key]?.claims.includes(key)));
  return h("div", { class: "storage-map", style: `--columns:${places.length}` },
    places.map((node, column) => [
      node && worker(view, node, column, layout),
      podsIn(view, pods.filter((pod) => pod.node === node), column, layout),
      node && awaited && awaited.volume.node !== node && cell(column, POD_ROW, "tag bad dashed out-of-reach", state("bad", `✕ ${t("Can’t reach the volume")}`)),
    ]),
    claims.map((claim) => claimWithVolume(view, claim, layout)),
    remoteStorage(view, layout));
}

/** Draw a single worker and the inside of its pod, without claims. */
function closeUp(view, app, node, pods) {
  const layout = { app, claims: [], classes: [], storage: rowsOf(view, "Pod"), lastRow: POD_ROW };
  return h("div", { class: "storage-map close-up" }, worker(view, node, 0, layout), podsIn(view, pods.filter((pod) => pod.node === node), 0, layout));
}

/** Place something in the grid. Columns count from 0, and rows as CSS counts them. */
const cell = (column, rows, name, ...content) =>
  h("div", { key: `${name} ${column} ${rows}`, class: name, style: `grid-column:${column + 1};grid-row:${rows}` }, content);

/** Draw a line from the center of one column to the center of another. */
function wire(from, to, rows, status, isStraight = false) {
  const [first, count] = [Math.min(from, to), Math.abs(from - to) + 1];
  const [start, end] = [from, to].map((column) => (column - first + 0.5) / count);
  const style = `grid-column:${first + 1}/span ${count};grid-row:${rows}`;
  return isStraight ? h("i", { class: `wire-across ${status}`, style: `${style};margin-inline:${50 / count}%` }) : curve(start, end, status, style);
}

function worker(view, name, column, { app, classes, lastRow }) {
  const { real, recorded } = nodeStatus(view.store, name);
  const pods = Object.values(view.store.table("pod")).filter((pod) => pod.node === name && !pod.system);
  const others = new Set(pods.map((pod) => pod.app).filter((each) => each !== app).sort());
  return [
    nodeCard(view, name, { class: "worker", recorded: !real && recorded.level !== "ok" ? recorded : null, style: { gridArea: `1 / ${column + 1} / ${lastRow + 1}` } },
      others.size > 0 && !classes.length && h("small", null, t("Other pods:"), h("br"), [...others].join(", "))),
    cell(column, lastRow, "disks", classes.filter(([, row]) => row.is_local).map(([key]) => disk(view, h("code", null, key), "storageclass", null))),
  ];
}

/** Draw the pods of a column. A pod that is on its way out gives up its place to its replacement. */
function podsIn(view, pods, column, { claims, classes, storage, middle, lastRow }) {
  const staying = pods.filter((pod) => pod.deleting === null);
  const shown = staying.length ? staying : pods.slice(-1);
  const used = claims.filter(({ key }) => shown.some((pod) => storage[pod.key]?.claims.includes(key)));
  const isRunning = shown.some((pod) => pod.ready && pod.deleting === null && !pod.ghost);
  return shown.length > 0 && [
    cell(column, used.length || classes.length || column === middle ? POD_ROW : `${POD_ROW}/${lastRow + 1}`, "pod-place", shown.map((pod) => podWithStorage(view, pod, storage[pod.key]))),
    used.map(({ row }) => wire(column, middle, `${POD_ROW + 1}/${row}`, isRunning ? "" : "idle")),
  ];
}

function podWithStorage(view, pod, storage) {
  const emptyDirs = pod.node ? storage?.empty_dirs ?? [] : [];
  return storagePod(view, pod.key, {},
    emptyDirs.length > 0 && h("div", { class: "card storage-container" },
      h("span", { class: "kind", "data-term": "container" }, t("Container")),
      h("b", null, storage.container),
      state(pod.restarts ? "warn" : "", ["↻ ", many("{n} restart", "{n} restarts", pod.restarts)])),
    emptyDirs.map((contents) => disk(view, "emptyDir", "emptydir", contents)));
}

function claimWithVolume(view, claim, { places, middle }) {
  const { volume, row } = claim;
  const column = volume?.node ? places.indexOf(volume.node) : -1;
  const isOff = column >= 0 && view.store.table("machine")[volume.node].power !== "on";
  return [
    cell(middle, row, "claim-place", claimCard(view, claim.key, claim, h("code", { "data-term": "storageclass" }, claim.class), claimStatus(claim))),
    column >= 0 && [wire(middle, column, row, isOff ? "idle" : "", true), cell(column, row, `disks ${isOff ? "off" : ""}`, persistentVolume(view, volume))],
  ];
}

const persistentVolume = (view, volume) => disk(view, t("PersistentVolume"), "persistent-volume", volume);

/** Draw the storage outside the cluster. The line comes from the last claim, so its kind of storage is on top. */
function remoteStorage(view, { claims, classes, middle, lastRow }) {
  const volumes = claims.map(({ volume }) => volume).filter((volume) => volume?.is_remote);
  const drawn = (isZonal) => volumes.filter(({ zone }) => Boolean(zone) === isZonal).map((volume) => persistentVolume(view, volume));
  const offered = classes.filter(([, row]) => !row.is_local).map(([key]) => disk(view, h("code", null, key), "storageclass", null));
  const places = [
    { key: "file-server", title: t("File server"), detail: t("Outside the cluster"), disks: [...drawn(false), ...offered] },
    { key: "cloud-disk", title: t("Cloud disk"), detail: t("One node at a time"), disks: drawn(true) },
  ].filter(({ disks }) => disks.length);
  if (volumes.at(-1)?.zone) places.reverse();
  return [
    volumes.length > 0 && wire(middle, middle, lastRow + 1, ""),
    places.map(({ key, title, detail, disks }, i) => named(view, [key], { key, class: "card file-server", style: `grid-row:${lastRow + 2 + i}` },
      h("div", null, h("b", null, title), h("small", null, detail)), h("div", { class: "disks" }, disks))),
  ];
}
