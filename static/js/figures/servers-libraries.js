// A server whose apps show which library versions they require, and which ones they find.

import { h } from "preact";
import { state } from "./parts.tsx";
import { t } from "../words.js";
import { containerBox, containersOn, serverCard } from "./servers-parts.js";

/** Version numbers are colored in turn, so that equal versions look the same. */
const COLORS = ["l-2", "l-0", "raft"];

const library = (name, version, note) =>
  h("span", { class: "tag centered library", style: `--tone:var(--${COLORS[Number.parseInt(version, 10) % COLORS.length] ?? "l-5"})` },
    h("b", null, `${name} ${version}`), note && h("small", null, note));

export function librariesCard(view, server) {
  const apps = containersOn(view.store, server).filter((row) => row.libraries?.length);
  const shared = new Map(apps.flatMap((row) => row.libraries).filter((each) => each.is_shared).map((each) => [each.name, each.found]));
  return serverCard(view, server, shared.size ? t("without containers") : t("with containers"),
    h("div", { class: "app-list" }, apps.length ? apps.map((row) => app(view, row)) : h("small", { class: "vacant" }, t("no containers"))),
    [...shared].map(([name, version]) => library(name, version, t("shared by all apps"))),
    h("div", { class: "tag neutral base" }, t("operating system")));
}

function app(view, row) {
  const own = row.libraries.filter((each) => !each.is_shared);
  const look = row.alive ? "ok" : row.exit_code ? "bad" : "pend";
  const status = { ok: state("ok", t("running")), bad: state("bad", t("can’t start")), pend: state("", t("stopped")) }[look];
  return h("div", { key: row.key, class: own.length ? "isolated arriving" : "" },
    own.length > 0 && h("small", null, t("container")),
    containerBox(view, row, { status: look }, status,
      row.libraries.map((each) => h("span", { class: "needs" }, t("needs {library}", { library: `${each.name}\u00a0${each.required}` })))),
    own.map((each) => library(each.name, each.found)));
}
