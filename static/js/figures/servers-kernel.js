// A server whose containers stand on its one kernel.

import { h } from "preact";
import { t } from "../words.js";
import { named } from "./parts.js";
import { containerBox, containerState, containersOn, serverCard } from "./servers-parts.js";

export function kernelCard(view, server) {
  const containers = containersOn(view.store, server).map((row) =>
    h("div", { key: row.key, class: "isolated arriving" }, h("small", null, t("container")),
      containerBox(view, row, { class: "listed", look: row.alive ? "ok" : undefined }, h("b", null, row.name), containerState(row))));
  return serverCard(view, server, "Debian Linux",
    h("div", { class: "on-kernel" }, containers),
    named(view, ["system"], { class: "base kernel" }, t("the server’s kernel"), " ", h("code", null, view.store.table("server")[server].kernel)));
}
