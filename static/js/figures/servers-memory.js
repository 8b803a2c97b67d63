// A server whose containers and virtual machines are drawn as large as their memory.

import { h } from "preact";
import { StatusIcon } from "../cluster/pod.tsx";
import { packed, counted, gibibytes, tenantsOf } from "../state/servers.js";
import { named, thing } from "../views/figures/parts.tsx";
import { span, t } from "../words.js";
import { containerBox, containerState, serverCard } from "./servers-parts.js";

/** The units that boxes are packed in. The stylesheet stretches this area to fit. */
const AREA = { x: 0, y: 0, w: 1_100, h: 1_000 };

export function memoryCard(view, server) {
  const { memory, system, free } = view.store.table("server")[server];
  const { things, ended } = tenantsOf(view.store, server);
  const boxes = packed(AREA, memory - system, things);
  const freeShare = Math.min(AREA.h, ...Object.values(boxes).map((box) => box.y)) / AREA.h;
  const apps = [...new Set(things.map((each) => each.app))];
  return serverCard(view, server, t("{used} of {all} GiB memory", { used: gibibytes(memory - free), all: gibibytes(memory) }),
    h("div", { class: "ended" }, ended.map((row) => containerBox(view, row, {}, containerState(row)))),
    h("div", { class: "count" }, counted(things) || t("nothing running"), things.length > 0 && ended.length > 0 && [" ", t("running")], apps.length === 1 && [" · ", h("code", null, apps[0])]),
    h("div", { class: "memory" },
      freeShare > 0.15 && h("small", { class: "vacant", style: `height:${freeShare * 100}%` }, t("{n} GiB free", { n: gibibytes(free) })),
      things.map((each) => h("div", { key: each.key, class: "share arriving", style: position(boxes[each.key]) },
        each.isVirtual ? virtualMachine(view, each, apps.length > 1) : containerBox(view, each, { size: "tile", name: each.app, label: each.name, "aria-label": each.name })))),
    named(view, ["system"], { class: "tag neutral base" }, t("operating system")));
}

const position = ({ x, y, w, h: tall }) => `left:${x / AREA.w * 100}%;top:${y / AREA.h * 100}%;width:${w / AREA.w * 100}%;height:${tall / AREA.h * 100}%`;

function virtualMachine(view, { key, app, serves, program, memory }, showsName) {
  const { since, power } = view.store.table("machine")[key];
  const isOn = power === "on";
  return thing(view, "Machine", key, { class: "vm" },
    h("span", { class: "guest" }, showsName && h("b", null, key), isOn ? t("own OS") : [h(StatusIcon, { status: "start" }), t("booting"), h("span", { class: "num" }, span(Math.max(0, view.now - since)))]),
    isOn && h("span", { class: "program", style: `height:${program / memory * 100}%` }, serves ? app : h(StatusIcon, { status: "start" })));
}
