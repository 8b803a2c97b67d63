// A server whose containers share its kernel, and whose virtual machines each have their own.

import { h } from "preact";
import { tenantsOf } from "../diagram/servers.js";
import { t } from "../words.js";
import { named } from "./parts.js";
import { containerBox, containerState, containersOn, serverCard, statusBox } from "./servers-parts.js";

export function kernelCard(view, server) {
  const machines = tenantsOf(view.store, server).things.filter((each) => each.isVirtual).map(({ key, app, serves }) =>
    h("div", { key, class: "isolated" }, h("small", null, t("VM")),
      statusBox(view, "Machine", key, serves ? "ok" : "start", { class: "listed" }, h("b", null, app), h("small", null, serves ? t("running") : t("starting"))),
      h("div", { class: "base own-kernel" }, t("its own kernel"))));
  const containers = containersOn(view.store, server).map((row) =>
    h("div", { key: row.key, class: "isolated arriving" }, h("small", null, t("container")),
      containerBox(view, row, { class: "listed", look: row.alive ? "ok" : undefined }, h("b", null, row.name), containerState(row))));
  return serverCard(view, server, "Debian Linux",
    h("div", { class: "on-kernel" }, machines, containers),
    named(view, ["system"], { class: "base kernel" }, t("the server’s kernel"), " ", h("code", null, view.store.table("server")[server].kernel)));
}
