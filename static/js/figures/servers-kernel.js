// A server whose containers share its kernel, and whose virtual machines each have their own.

import { h } from "preact";
import { nameColor } from "../cluster/color.ts";
import { Pod } from "../cluster/pod.tsx";
import { named, objectProps } from "./parts.tsx";
import { t } from "../words.js";
import { containerBox, containerState, containersOn, serverCard } from "./servers-parts.js";

export function kernelCard(view, server) {
  const machines = Object.entries(view.store.table("vm")).filter(([, each]) => each.host === server).map(([key, { app, serves, state }]) => {
    const [status, word] = state === "off" ? ["ghost", t("down")] : serves ? ["ok", t("running")] : ["start", t("starting")];
    return h("div", { key, class: "isolated", "data-look": state === "off" ? "off" : null }, h("small", null, t("VM")),
      h(Pod, { size: "card", name: app, color: nameColor(app), status, ...objectProps(view, "Machine", key) }, h("small", null, word)),
      h("div", { class: "tag neutral base own-kernel" }, t("its own kernel")));
  });
  const containers = containersOn(view.store, server).map((row) =>
    h("div", { key: row.key, class: "isolated arriving" }, h("small", null, t("container")),
      containerBox(view, row, row.alive ? { status: "ok" } : {}, containerState(row))));
  return serverCard(view, server, "Debian Linux",
    h("div", { class: "on-kernel" }, machines, containers),
    named(view, ["system"], { class: "tag neutral base kernel" }, t("the server’s kernel"), " ", h("code", null, view.store.table("server")[server].kernel)));
}
