// Servers without Kubernetes as rows. Each container or virtual machine is as wide as the memory that it uses.

import { nameColor } from "../../../cluster/color.ts";
import { nodeStatus } from "../../../cluster/status.ts";
import type { ContainerRow } from "../../../core/rows.ts";
import { counted, lookOfContainer, stateWord } from "../../../state/servers.js";
import { many, number, span, t } from "../../../words.js";
import { has, type View } from "../view.ts";
import { amount, freeOf } from "./amounts.ts";
import { type Block, present, type Row, type Tag } from "./scene.ts";
import { ratesByService } from "./traffic.ts";

/** With more copies of an app than this, their own names are only noise. */
const NAMED_MAX = 3;

export function buildServers(view: View): Row[] {
  const all = Object.keys(view.store.table("server")).sort();
  const chosen = all.filter((name) => view.setup.machines?.includes(name));
  return (chosen.length ? chosen : all).map((name) => serverRow(view, name));
}

function serverRow(view: View, name: string): Row {
  const { store } = view;
  const { memory, system, free, disk } = store.table("server")[name];
  const { look, real } = nodeStatus(store, name);
  const containers = Object.entries(store.table("container")).filter(([, row]) => row.server === name).sort(([, a], [, b]) => a.created - b.created);
  const machines = virtualMachines(view, name);
  const serving = Object.values(ratesByService(store)).flatMap((rates) => Object.keys(rates.pods));
  const blocks = [...machines, ...containers.map(([key, row]) => containerBlock(key, row, containers.filter(([, each]) => each.app === row.app).length, serving.includes(key)))];
  const count = counted([...machines.map(() => ({ isVirtual: true })), ...containers.filter(([, row]) => row.takes)]);
  const images = Object.values(store.table("image")).filter((image) => image.server === name).length;
  const room = freeOf("memory", free, memory);
  const hasOtherVersion = ({ app, image }: ContainerRow) => Object.values(store.table("container")).some((each) => each.app === app && each.image !== image);
  return {
    key: name, names: [name], target: { kind: "Machine", key: name }, zone: "", capacity: memory, blocks,
    label: present(name, real?.text ?? room[0], count).join(", "),
    look: store.table("machine")[name].power === "booting" ? "booting" : look,
    system: { size: system, text: t("OS") },
    fault: real ?? undefined,
    free: real ? undefined : { texts: room },
    tags: present<Tag>(
      { key: "count", look: "plain", text: count || t("no containers") },
      ...containers.filter(([, row]) => has(view, "customers") && row.restart_policy)
        .map(([key, row]): Tag => ({ key: `${key} policy`, look: "plain", text: present(`${row.name}: --restart ${row.restart_policy}`, hasOtherVersion(row) && row.image).join(" ") })),
      ...Object.entries(store.table("vm")).filter(([, row]) => row.host === name && row.state === "off").map(([key, row]): Tag => ({ key, text: `✕ ${key} (${row.app}): ${t("down")}` })),
      ...containers.filter(([, row]) => row.restarts > 0).map(([key, row]): Tag => ({ key, text: `${row.name}: ${many("{n} restart", "{n} restarts", row.restarts)}` })),
      has(view, "usage") && { key: "images", look: "plain", text: `${many("{n} image", "{n} images", images)}, ${number(disk / 1e6)} MB` },
    ),
  };
}

function containerBlock(key: string, row: ContainerRow, copies: number, isServing: boolean): Block {
  const status = lookOfContainer(row);
  const state = row.oom && !row.alive ? t("out of memory") : status === "ghost" ? t("down") : status === "start" ? t("starting") : stateWord(row);
  return {
    key, status,
    target: { kind: "Container", key },
    names: present(key, `pod/${row.name}`, `pod/${row.app}`, isServing && "serving"),
    name: copies > NAMED_MAX && row.takes ? row.app : row.name,
    label: [row.name, row.image, stateWord(row)].join(", "),
    color: nameColor(row.app),
    size: row.takes,
    details: [status === "ok" ? amount("memory", row.takes, Math.round) : state],
    marks: [],
  };
}

function virtualMachines({ store }: View, server: string): Block[] {
  return Object.entries(store.table("vm")).filter(([, row]) => row.host === server && row.state !== "off").sort(([, a], [, b]) => a.slot - b.slot)
    .map(([key, { app, memory, program, serves }]) => {
      const { since, power } = store.table("machine")[key];
      const booting = (now: number) => t("booting {span}", { span: span(Math.max(0, now - since)) });
      return {
        key,
        target: { kind: "Machine", key },
        names: [key, `pod/${app}`],
        name: `${t("OS")} + ${app}`,
        label: [key, app, power === "on" ? t("own OS") : t("booting")].join(", "),
        color: nameColor(app),
        status: serves ? "ok" : "start",
        size: memory,
        guest: 1 - program / memory,
        details: power === "on" ? [key] : [booting, t("booting"), t("VM")],
        marks: [],
      };
    });
}
