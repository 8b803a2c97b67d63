// What runs on servers without Kubernetes, and how it shares their memory.

import { many, t } from "../words.js";

const GIB = 2 ** 30;
/** The least width of a box, so that even a tiny container is visible. */
const SMALLEST = 11;

/** Return a container's status, in the same terms as a pod's. */
export function lookOfContainer({ state, alive, serves, exit_code: code }) {
  if (state === "running" && !alive) return "ghost";
  if (state === "exited") return code ? "bad" : "done";
  if (state === "restarting") return "bad";
  if (state === "created" || state === "paused") return "pend";
  return serves ? "ok" : "start";
}

/** Return a container's state in Docker's words. */
export function stateWord({ state, alive, exit_code: code }) {
  if (state === "running" && !alive) return t("server is off");
  return state === "exited" ? `${state} (${code})` : state;
}

/** Return what uses memory on a server, and the containers that have exited. */
export function tenantsOf(state, name) {
  const virtual = Object.entries(state.table("vm")).filter(([, each]) => each.host === name && each.state !== "off")
    .map(([key, each]) => ({ ...each, key, isVirtual: true }));
  const containers = Object.entries(state.table("container")).filter(([, each]) => each.server === name)
    .map(([key, each]) => ({ ...each, key, memory: each.takes }));
  return { things: [...virtual, ...containers.filter((each) => each.memory)], ended: containers.filter((each) => !each.memory) };
}

export const gibibytes = (bytes) => (Math.round((bytes / GIB) * 10) / 10).toLocaleString();

export function counted(things) {
  const machines = things.filter((each) => each.isVirtual).length;
  const containers = things.length - machines;
  return [
    machines && many("{n} virtual machine", "{n} virtual machines", machines),
    containers && many("{n} container", "{n} containers", containers),
  ].filter(Boolean).join(", ");
}

/** Return a box for each thing, from the bottom up. Its area is its share of `all`, and it's as square as the rows allow. */
export function packed(box, all, things, smallest = SMALLEST) {
  const [machines, containers] = [things.filter((each) => each.isVirtual), things.filter((each) => !each.isVirtual)];
  if (machines.length && containers.length) {
    // The two kinds number their slots separately, and a container above a virtual machine would seem to run in it.
    const taken = machines.reduce((sum, each) => sum + each.memory, 0);
    const w = box.w * taken / all;
    return { ...packed({ ...box, w }, taken, machines, smallest), ...packed({ ...box, x: box.x + w, w: box.w - w }, all - taken, containers, smallest) };
  }
  const scale = (box.w * box.h) / all;
  const sizes = [...new Set(things.map((each) => each.memory))].sort((a, b) => b - a);
  const found = {};
  let filled = 0;
  for (const size of sizes) {
    const same = things.filter((each) => each.memory === size);
    const area = Math.max(smallest * smallest, size * scale);
    const columns = Math.max(1, Math.round(box.w / Math.sqrt(area)));
    const [w, h] = [box.w / columns, area / (box.w / columns)];
    let rows = 0;
    for (const { key, slot } of same) {
      // A place that somebody left stays free for the next one.
      const place = slot - things.filter((each) => each.memory !== size && each.slot < slot).length;
      const [column, row] = [place % columns, Math.floor(place / columns)];
      found[key] = { x: box.x + column * w, y: filled + (row + 1) * h, w, h };
      rows = Math.max(rows, row + 1);
    }
    filled += rows * h;
  }
  // Half-filled rows of several sizes may need a little more than there is.
  const squeeze = Math.min(1, box.h / filled);
  for (const each of Object.values(found)) {
    each.y = box.y + box.h - each.y * squeeze;
    each.h *= squeeze;
  }
  return found;
}
