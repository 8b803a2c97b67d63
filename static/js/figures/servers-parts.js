// Servers and containers, as both the `servers` and the `layers` figure draw them.

import { h } from "preact";
import { COLOUR } from "../diagram/phases.js";
import { glyph } from "../diagram/pods.js";
import { lookOfContainer, stateWord } from "../diagram/servers.js";
import { t } from "../words.js";
import { named, state, thing } from "./parts.js";

/** Draw the symbol of a status, such as "ok" or "bad". */
export const statusIcon = (look) => h("svg", { class: "status-icon", viewBox: "-7 -7 14 14", "aria-hidden": true }, glyph(0, 0, look));

/** Return the containers of a server with their keys, oldest first. */
export function containersOn(store, server) {
  return Object.entries(store.table("container")).filter(([, row]) => row.server === server)
    .map(([key, row]) => ({ ...row, key })).sort((a, b) => a.created - b.created || a.name.localeCompare(b.name));
}

/** Draw a server's card. `note` follows its name, unless there's a problem to report. */
export function serverCard(view, name, note, ...content) {
  const { power, cut } = view.store.table("machine")[name];
  const problem = { off: state("bad", t("powered off")), booting: state("warn", t("starting")) }[power] ?? (cut && state("bad", t("network cut")));
  return named(view, [name], { key: name, class: `card server ${power === "off" ? "off" : ""}` },
    thing(view, view.store.table("server")[name] ? "Machine" : "Node", name, { class: "title", names: [] }, h("b", null, name), problem || (note && h("small", null, note))),
    content);
}

/** A ghost's icon has a check mark, which would suggest that a container on a dead server is fine. */
const lookOf = (row) => lookOfContainer(row).replace("ghost", "gone");

/** Draw a container's box, with its status icon and then `content`. `props.look` overrides the status. */
export function containerBox(view, row, { look = lookOf(row), ...props }, ...content) {
  const label = [row.name, row.image, stateWord(row)].join(", ");
  return statusBox(view, "Container", row.key, look, { title: label, ...props }, content);
}

/** Draw an object as a box in the colors of a status. */
export function statusBox(view, kind, key, look, props, ...content) {
  return thing(view, kind, key, {
    ...props, class: `box ${look} ${props.class ?? ""}`, style: `--ink:var(--${COLOUR[look]});--fill:var(--${COLOUR[look]}-soft);${props.style ?? ""}`,
  }, statusIcon(look), content);
}

/** Draw a container's state in Docker's words. */
export function containerState(row) {
  if (row.oom && !row.alive) return h("small", null, t("out of memory"));
  return h("small", null, row.alive && row.state === "running" ? t("running") : stateWord(row));
}
