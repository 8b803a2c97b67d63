// Servers without Kubernetes. The area of each container or virtual machine is its share of the server's memory.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { NodeCard } from "../../cluster/node-card.tsx";
import { Pod, StatusIcon } from "../../cluster/pod.tsx";
import { nodeStatus } from "../../cluster/status.ts";
import { Wire } from "../../cluster/wire.tsx";
import { healthOf, ratesOf } from "../../state/demand.js";
import { counted, gibibytes, lookOfContainer, packed, stateWord, tenantsOf } from "../../state/servers.js";
import { many, number, span, t } from "../../words.js";
import { fontSize } from "./layout.ts";
import { machineProps } from "./machine.tsx";
import frame from "./nodes-view.module.css";
import { objectProps, type Scene, type ViewOptions } from "./scene.ts";
import styles from "./servers-view.module.css";
import { totalOf, Users } from "./traffic.tsx";

/** A container, or a virtual machine with one app. */
interface Tenant {
  key: string;
  name: string;
  app: string;
  image: string;
  state: string;
  alive: boolean;
  serves: boolean;
  exit_code: number;
  memory: number;
  slot: number;
  isVirtual?: boolean;
}

/** The units that tenants are packed in, which are percentages of the memory's box. */
const AREA = { x: 0, y: 0, w: 100, h: 100 };
/** While there are only a few, even small containers get enough of it to show their names. */
const NAMED = { count: 8, width: 25 };

export function ServersView(view: ViewOptions): VNode {
  const { store, size, shows } = view;
  const rates = ratesOf(store) as Scene["rates"];
  const serving = Object.values(rates).flatMap((rate) => Object.keys(rate?.pods ?? {})).map((key) => key.split("/")[0]);
  const hasUsers = shows.includes("users");
  const { isDown } = healthOf(totalOf(rates));
  return (
    <div id={view.id} class={frame.scene} style={{ fontSize: `${fontSize(size, view.isProjected)}px`, minHeight: `${size.height}px`, gap: 0 }}>
      {hasUsers && <div class={styles.users}><Users view={{ ...view, select: undefined }} rates={rates} /></div>}
      <div class={styles.servers}>
        {Object.keys(store.table("server")).sort().map((name) => (
          <div key={name} class={styles.column}>
            <div class={styles.feed}>
              {hasUsers && (isDown || serving.includes(name)) && <Wire direction="down" state={isDown ? "broken" : "flowing"} color="var(--l-2)" />}
            </div>
            <Server view={view} name={name} />
          </div>
        ))}
      </div>
    </div>
  );
}

function Server({ view, name }: { view: ViewOptions; name: string }): VNode {
  const { store } = view;
  const { memory, system, free, disk } = store.table("server")[name];
  const { things, ended } = tenantsOf(store, name) as Record<"things" | "ended", Tenant[]>;
  const smallest = view.names?.includes("all") && things.length <= NAMED.count ? NAMED.width : undefined;
  const boxes = packed(AREA, memory - system, things, smallest) as Record<string, typeof AREA>;
  const { look, real } = nodeStatus(store, name);
  const used = t("{used} of {all} GiB memory", { used: gibibytes(memory - free), all: gibibytes(memory) });
  const images = Object.values(store.table("image")).filter((image) => image.server === name).length;
  return (
    <NodeCard {...machineProps(view, name, "Machine")} look={look} real={real} label={[name, real?.text ?? used, counted(things)].filter(Boolean).join(", ")}>
      <small>{used}</small>
      {view.shows.includes("disk") && <small>{many("{n} image", "{n} images", images)}, {number(disk / 1e6)} MB</small>}
      <div class={styles.ended}>{ended.map((row) => <Container key={row.key} view={view} row={row} />)}</div>
      <div class={styles.memory}>
        {look !== "off" && free > memory / 4 && <small>{t("{n} GiB free", { n: gibibytes(free) })}</small>}
        {things.map((row) => {
          const { x, y, w, h } = boxes[row.key];
          return (
            <div key={row.key} class={styles.share} style={{ left: `${x}%`, top: `${y}%`, width: `${w}%`, height: `${h}%` }}>
              {row.isVirtual ? <VirtualMachine view={view} row={row} /> : <Container view={view} row={row} />}
            </div>
          );
        })}
      </div>
      <small class={styles.system}>{t("operating system")}</small>
    </NodeCard>
  );
}

function Container({ view, row }: { view: ViewOptions; row: Tenant }): VNode {
  const label = [row.name, row.image, stateWord(row)].join(", ");
  const name = view.names?.includes("all") ? row.name : row.app;
  return (
    <Pod
      {...objectProps(view, "Container", row.key, [row.key, `pod/${row.name}`, `pod/${row.app}`])}
      size="compact" status={lookOfContainer(row)} name={row.memory ? name : `${row.name} · ${stateWord(row)}`} label={label} title={label}
    />
  );
}

function VirtualMachine({ view, row }: { view: ViewOptions; row: Tenant }): VNode {
  const { since, power } = view.store.table("machine")[row.key];
  const state = power === "on" ? t("own OS") : t("starting for {span}", { span: span(Math.max(0, view.now - since)) });
  return (
    <Box {...objectProps(view, "Machine", row.key, [row.key, `pod/${row.app}`])} class={styles.virtual} label={[row.key, row.app, state].join(", ")}>
      <small>{state}</small>
      <b><StatusIcon status={row.serves ? "ok" : "start"} /> {row.app}</b>
    </Box>
  );
}
