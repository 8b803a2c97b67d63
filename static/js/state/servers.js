// What runs on servers without Kubernetes.

import { many, t } from "../words.js";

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

export function counted(things) {
  const machines = things.filter((each) => each.isVirtual).length;
  const containers = things.length - machines;
  return [
    machines && many("{n} virtual machine", "{n} virtual machines", machines),
    containers && many("{n} container", "{n} containers", containers),
  ].filter(Boolean).join(", ");
}
