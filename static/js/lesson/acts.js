// What can be done to the things of the picture, as commands of the lab. Pure: a thing in, its acts out.

import { SPARE } from "../cluster/inventory.ts";
import { many, number, t } from "../words.js";

const RPS_STEP = 50;
const LESS = "−";

/**
 * @typedef {object} Act
 * @property {string} label where the thing itself is beside it
 * @property {string} long with the thing's name
 * @property {any} body the command
 * @property {string} [sign] its sign
 * @property {boolean} [isLess] the other way: it stands beside the one that is lit
 */

/** A step's control in the lesson's words, to the thing that it acts upon and the one act that is offered. */
const CONTROLS = {
  power: (store, name) => ({ kind: store.table("server")[name] ? "Machine" : "Node", key: name, acts: [power(store, name)] }),
  cut: (store, name) => ({ kind: "Node", key: name, acts: [cable(store, name)] }),
  scale: (store, words) => {
    const [name, way] = words.split(" ");
    return { kind: "Deployment", key: `default/${name}`, acts: scale(store, `default/Deployment/${name}`, way === "down") };
  },
  "delete-pod": (store, name) => ofPod(store, name, remove),
  "kill-container": (store, name) => ofPod(store, name, kill),
  fill: (store, words) => {
    const [name, image] = words.split(" ");
    return { kind: "Machine", key: name, acts: [fill(name, image)] };
  },
  load: (store, route) => ({ kind: "Users", key: route, acts: load(store, route) }),
  "add-worker": () => ({ kind: "Node", key: SPARE, acts: [add("add-worker")] }),
  "add-control-plane": () => ({ kind: "Node", key: SPARE, acts: [add("add-control-plane")] }),
};

/**
 * Return the thing and the acts of a step's control, null if it is none of the picture.
 * @param {any} store
 * @param {string} control as the lesson writes it: `power worker-3`
 */
export function controlOf(store, control) {
  const [verb, ...rest] = (control ?? "").split(" ");
  return CONTROLS[verb]?.(store, rest.join(" ")) ?? null;
}

/** Return the machines that are off beside the one that a step is about: each can be switched on again. */
export function strayed(store, control) {
  const [verb, name] = (control ?? "").split(" ");
  if (verb !== "power") return [];
  return Object.entries(store.table("machine"))
    .filter(([each, machine]) => machine.power === "off" && each !== name)
    .map(([key]) => ({ kind: "Node", key, acts: [power(store, key)] }));
}

/** Return what can be done to something that has no panel in the inspector. */
export function actsOf(store, kind, key) {
  if (kind === "Node") return [power(store, key)];
  if (kind === "Machine") return store.table("machine")[key] ? [power(store, key), cable(store, key)] : [];
  if (kind === "Container") return store.table("container")[key] ? [crash(store, key)] : [];
  return kind === "Cluster" ? [...switchedOff(store), add("add-control-plane"), add("add-worker")] : [];
}

/** The control plane's machines are not in every picture: those that are off can be switched on where it stands. */
function switchedOff(store) {
  const off = Object.entries(store.table("machine")).filter(([, machine]) => machine.role === "control-plane" && machine.power === "off");
  return off.map(([name]) => power(store, name)).map((act) => ({ ...act, label: act.long }));
}

function add(verb) {
  return { body: { do: verb }, label: verb === "add-worker" ? t("Add a worker") : t("Add a control plane node"), long: "" };
}

function power(store, node) {
  const isOff = store.table("machine")[node]?.power === "off";
  return {
    sign: "power", body: { do: isOff ? "power-on" : "power-off", node },
    label: isOff ? t("Power on") : t("Power off"),
    long: isOff ? t("Power on {name}", { name: node }) : t("Power off {name}", { name: node }),
  };
}

function cable(store, node) {
  const isCut = store.table("machine")[node]?.cut;
  return {
    sign: "cable", body: { do: isCut ? "heal" : "cut", a: node, b: "" },
    label: isCut ? t("Reconnect") : t("Cut the network"),
    long: isCut ? t("Reconnect {name}", { name: node }) : t("Disconnect {name}", { name: node }),
  };
}

/** A name of a pod, or of a workload: then it is one of its pods that runs. A second word names a container. */
function ofPod(store, words, act) {
  const [name, container = ""] = words.split(" ");
  // Where there are no pods it is a container of a server.
  const [alone] = Object.entries(store.table("container")).find(([, each]) => each.name === name && each.alive) ?? [];
  if (alone) return { kind: "Container", key: alone, acts: [crash(store, alone)] };
  const pods = Object.entries(store.table("pod")).filter(([, pod]) => pod.ns === "default" && pod.deleting === null);
  const [key] = pods.find(([, pod]) => pod.name === name) ?? pods.find(([, pod]) => pod.app === name) ?? [];
  return key ? { kind: "Pod", key, acts: [act(store, key, container)] } : null;
}

/** Start one container after the other until the next has no room. */
function fill(node, image) {
  return { body: { do: "fill", node, image }, label: t("Fill it"), long: t("Fill {name}", { name: node }) };
}

function crash(store, key) {
  const { name } = store.table("container")[key];
  return { body: { do: "kill-container", pod: key }, label: t("Crash it"), long: t("Crash {name}", { name }) };
}

function remove(store, pod) {
  const { name } = store.table("pod")[pod];
  return { body: { do: "delete-pod", pod }, label: t("Delete pod"), long: t("Delete {name}", { name }) };
}

function kill(store, pod, container = "") {
  const { name } = store.table("pod")[pod];
  const label = container ? t("Kill the {name} container", { name: container }) : t("Kill container");
  return { body: { do: "kill-container", pod, container }, label, long: container ? label : t("Kill the container in {name}", { name }) };
}

/** Remove or add one of a workload's pods. The direction that a step is about is highlighted. */
function scale(store, workload, isDown = false) {
  const row = store.table("workload")[workload];
  if (!["Deployment", "StatefulSet"].includes(row?.kind)) return [];
  const one = (replicas, label, long) => ({
    body: { do: "scale", kind: row.kind, key: `${row.ns}/${row.name}`, replicas }, label, long, isDisabled: replicas < 0, isLess: (label === LESS) !== isDown });
  return [
    one(row.wanted - 1, LESS, t("Remove one {name} pod", { name: row.name })),
    { label: many("{n} pod", "{n} pods", row.wanted), body: null, long: "" },
    one(row.wanted + 1, "+", t("Add one {name} pod", { name: row.name })),
  ];
}

function load(store, route) {
  const row = store.table("route")[route];
  if (!row) return [];
  const now = row.rps / 1000;
  const one = (rps, label, long) => ({ body: { do: "load", route, rps }, label, long, isDisabled: now === 0 && rps === 0, isLess: label === LESS });
  return [
    one(Math.max(0, now - RPS_STEP), LESS, t("Fewer customers")),
    { label: t("{n}/s", { n: number(now) }), body: null, long: "" },
    one(now + RPS_STEP, "+", t("More customers")),
  ];
}
