// Servers and containers, as both the `servers` and the `layers` figure draw them.

import { h } from "preact";
import { nameColor } from "../cluster/color.ts";
import { Pod } from "../cluster/pod.tsx";
import { nodeStatus } from "../cluster/status.ts";
import { lookOfContainer, stateWord } from "../state/servers.js";
import { nodeCard } from "./objects.tsx";
import { objectProps } from "./parts.tsx";
import { t } from "../words.js";

/** Return the containers of a server with their keys, oldest first. */
export function containersOn(store, server) {
  return Object.entries(store.table("container")).filter(([, row]) => row.server === server)
    .map(([key, row]) => ({ ...row, key })).sort((a, b) => a.created - b.created || a.name.localeCompare(b.name));
}

/** Draw a server's card. `note` follows its name, unless there's a problem to report. */
export function serverCard(view, name, note, ...content) {
  const { real } = nodeStatus(view.store, name);
  return nodeCard(view, name, { kind: "Machine", class: "server", recorded: null, aside: !real && note && h("small", null, note) }, content);
}

/** Draw a container. It looks like a pod, which later takes its place. */
export function containerBox(view, row, { names, ...props }, ...content) {
  const title = [row.name, row.image, stateWord(row)].join(", ");
  return h(Pod, { key: row.key, size: "card", name: row.name, status: lookOfContainer(row), color: nameColor(row.app), title, ...objectProps(view, "Container", row.key, names), ...props }, ...content);
}

/** Draw a container's state in Docker's words. */
export function containerState(row) {
  if (row.oom && !row.alive) return h("small", null, t("out of memory"));
  return h("small", null, row.alive && row.state === "running" ? t("running") : stateWord(row));
}
