// The inspector of a lab whose servers have no orchestrator: a machine with its switch, a container with
// the docker commands that end it and start it again. Whoever presses a button reads what to type.

import { h } from "preact";
import { lookOfContainer, stateWord } from "../state/servers.js";
import { clock, quantity, t } from "../words.js";
import { act, outcome } from "../panels/act.js";
import { kv } from "./parts.js";
import { power, powerWord } from "./power.js";

/** Draw what is chosen, or all machines. */
export function serversInspector(store, actions) {
  const { kind, key } = store.selection ?? {};
  const content = { Machine: machine, Container: container }[kind]?.(store, actions, key);
  return h("section", { class: "inspector", "aria-label": t("Inspector") },
    content && h("button", { class: "close", "aria-label": t("Close"), onclick: () => actions.select(null) }, "×"),
    content ?? overview(store, actions));
}

function overview(store, actions) {
  return [
    h("p", { class: "quiet" }, t("Select anything in the diagram to inspect it.")),
    h("h2", null, t("Machines")),
    h("div", { class: "machines" }, h("div", { class: "column" }, Object.entries(store.table("machine")).map(([name, row]) =>
      h("div", { class: "line", key: name },
        h("button", { class: "name mono", onclick: () => actions.select("Machine", name) }, name),
        h("span", { class: `state ${row.power === "off" || row.cut ? "bad" : ""}` }, powerWord(row)),
        power(store, actions, name, row, true),
        outcome(store, `power ${name}`))))),
  ];
}

function machine(store, actions, name) {
  const row = store.table("machine")[name];
  if (!row) return null;
  const virtual = store.table("vm")[name];
  const server = store.table("server")[name];
  const place = `machine ${name}`;
  return [
    h("header", null, h("b", { class: "mono" }, name), h("small", null, virtual ? t("Virtual machine on {host}", { host: virtual.host }) : t("Server"))),
    h("div", { class: "acts" },
      power(store, actions, name, row, false),
      server && act(store, actions, {
        place, danger: !row.cut, disabled: row.power !== "on" && !row.cut, label: row.cut ? t("Restore the network") : t("Cut the network"),
        command: `${row.cut ? "heal" : "cut"} ${name}`, body: { do: row.cut ? "heal" : "cut", a: name, b: "" },
      }),
      virtual && act(store, actions, { place, danger: true, label: t("Remove VM"), command: `remove-vm ${name}`, body: { do: "remove-vm", node: name } })),
    outcome(store, `power ${name}`), outcome(store, place),
    kv(
      [t("Machine"), powerWord(row)],
      [t("Memory"), quantity(row.memory)],
      server && [t("Free memory"), quantity(server.free)],
      virtual && [t("Guest OS"), quantity(virtual.system)],
      virtual && [t("App"), virtual.image],
    ),
  ];
}

function container(store, actions, key) {
  const row = store.table("container")[key];
  if (!row) return null;
  const place = `container ${key}`;
  const runs = row.state === "running" || row.state === "restarting";
  const docker = (verb, label, danger = false) => {
    const argv = ["docker", "-c", row.server, ...verb.split(" "), row.name];
    return act(store, actions, { place, label, danger, command: argv.join(" "), body: { do: "kubectl", argv, files: {} } });
  };
  return [
    h("header", null, h("b", { class: "mono" }, row.name), h("small", null, t("Container on {host}", { host: row.server }))),
    h("div", { class: "acts" }, runs ? docker("stop", t("Stop")) : docker("start", t("Start")), docker("rm -f", t("Remove"), true)),
    outcome(store, place),
    kv(
      [t("State"), h("span", { class: lookOfContainer(row) === "bad" ? "bad" : "" }, stateWord(row))],
      [t("Image"), row.image],
      [t("Memory"), row.limit ? `${quantity(row.memory)} / ${quantity(row.limit)}` : quantity(row.memory)],
      row.ports.length > 0 && [t("Ports"), row.ports.map(([outer, inner]) => `${outer} → ${inner}`).join(", ")],
      row.started > 0 && [t("Started"), clock(row.started)],
      row.oom && [t("Killed by"), t("the kernel (out of memory)")],
      row.own.length > 0 && [t("Files written"), row.own.join(", ")],
    ),
  ];
}
