// What runs on servers without Kubernetes, and how it shares their memory.

import { many, t } from "../words.js";

const GIB = 2 ** 30;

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
