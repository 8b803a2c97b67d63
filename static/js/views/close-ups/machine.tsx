// A machine's close-up: virtual machines each carry an operating system, and containers stand on the machine's own.

import type { ComponentChildren, VNode } from "preact";
import { t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { type FigureProps, percent, useView } from "../figures/kit/view.ts";
import { amount } from "../stage/model/amounts.ts";
import { sum } from "../stage/model/scene.ts";
import { ratesByService } from "../stage/model/traffic.ts";
import { Power } from "../stage/parts.tsx";
import { Ground } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { Roads, STREET } from "./kit/roads.tsx";
import { Libraries } from "./libraries.tsx";
import { claimOf, freeName, groupAlike, type Machine, machineOf, type Tenant } from "./machine-model.ts";
import { Stall, Vm } from "./machine-tenants.tsx";
import styles from "./machine.module.css";
import { subjectOf } from "./subjects.ts";

export const isCloseUp = true;

/** With more than this many on a machine, those that look alike share one name. */
const NAMED_MAX = 5;
const SAMPLE_IMAGE = "shop.local/catalog";

export default function MachineCloseUp({ words }: FigureProps): VNode {
  const { store } = useView();
  const opened = subjectOf(words)?.key;
  const servers = Object.keys(store.table("server"));
  const workers = Object.keys(store.table("machine")).filter((name) => store.table("machine")[name].role === "worker");
  const all = (servers.length ? servers : workers).sort();
  const chosen = opened ? [store.table("vm")[opened]?.host ?? opened] : all.filter((name) => words.includes(name));
  const machines = (chosen.length ? chosen : all).map((name) => machineOf(store, name));
  const tenants = machines.flatMap(({ vms, sharers }) => [...vms, ...sharers]);
  const isAboutLibraries = words.includes("libraries");
  const claim = claimOf(machines);
  const rates = Object.values(ratesByService(store));
  // Beside a VM, the picture is about size, and everything stands right on the kernel.
  const hasStreet = Boolean(opened) && !machines[0].vms.length;
  const roads = tenants.flatMap(({ object: [, key], color, status }) => {
    const rate = sum(rates.map(({ pods }) => pods[key] ?? 0));
    return hasStreet && rate && status === "ok" ? { stops: [STREET, `aisle ${key}`, `door ${key}`], color, rate } : [];
  });
  const { name, kind, isOff } = machines[0];
  return (
    <Frame
      claim={isAboutLibraries ? librariesClaim(tenants) : claim.text}
      level={claim.key === "off" ? "bad" : ""}
      part="floor"
      lever={
        kind === "Machine" && !isOff ? (
          <Lever
            label={t("Run an app in")}
            isMomentary
            choices={[
              {
                label: t("A container"),
                line: `docker -c ${name} run -d --name ${freeName(store, name, "catalog")} ${SAMPLE_IMAGE}`,
              },
              { label: t("A VM"), line: `add-vm ${name} ${SAMPLE_IMAGE}` },
            ]}
          />
        ) : (
          <Lever
            label={t("Power")}
            choices={[
              { label: t("On"), line: `power-on ${name}`, isOn: store.table("machine")[name]?.power !== "off" },
              { label: t("Off"), line: `power-off ${name}`, isOn: store.table("machine")[name]?.power === "off" },
            ]}
          />
        )
      }
    >
      <Roads roads={roads} class={styles.street}>
        <Ground />
        {machines.map((machine) => (
          <House key={machine.name} machine={machine} hasStreet={hasStreet}>
            {isAboutLibraries ? (
              <Libraries containers={machine.sharers} />
            ) : (
              <Systems machine={machine} words={words} isAlone={machines.length === 1} />
            )}
          </House>
        ))}
      </Roads>
    </Frame>
  );
}

function librariesClaim(tenants: Tenant[]): string {
  const libraries = tenants.flatMap(({ libraries = [] }) => libraries);
  return libraries.some(({ is_shared: isShared }) => !isShared)
    ? t("Each container brings its own libraries.")
    : t("Apps on one server share its libraries.");
}

function House(props: { machine: Machine; hasStreet: boolean; children: ComponentChildren }): VNode {
  const { store, explains, actions } = useView();
  const { name, kind, isOff } = props.machine;
  return (
    <Thing
      names={[name]}
      role="group"
      aria-label={name}
      class={styles.house}
      data-node={name}
      data-off={isOff || undefined}
      data-street={props.hasStreet || undefined}
    >
      <header>
        <Power view={{ store, explains, setup: { layers: [] }, powerButton: actions?.powerButton }} name={name} />
        <Thing object={[kind, name]} names={[]}>
          <b>{name}</b>
        </Thing>
      </header>
      {props.children}
    </Thing>
  );
}

function Systems({ machine, words, isAlone }: FigureProps & { machine: Machine; isAlone: boolean }): VNode {
  const { store } = useView();
  const { vms, sharers, kernel } = machine;
  const namesKernel = words.includes("kernel");
  const isComparing = Boolean(subjectOf(words)) && vms.length > 0;
  const count = vms.length + sharers.length;
  const isCrowded = count > (isAlone ? NAMED_MAX : NAMED_MAX - 2);
  const groups = isCrowded ? groupAlike(sharers) : sharers.map((each) => [each]);
  return (
    <>
      <div
        class={styles.wall}
        style={{ "--count": Math.max(1, 1.2 * vms.length + sharers.length) }}
        data-to-scale={(isComparing && !isCrowded) || undefined}
      >
        {groups.map((group) => (
          <Stall key={group[0].object[1]} group={group} hasPrice={!isCrowded} />
        ))}
        {vms.map((vm) => (
          <Vm key={vm.name} vm={vm} system={namesKernel ? t("kernel") : t("OS")} hasPrice={!isCrowded} />
        ))}
      </div>
      <Thing names={["system"]} class={styles.system}>
        <Glyph name="gear" />{" "}
        <b>{namesKernel ? t("kernel") : isComparing ? t("The server’s kernel") : t("Operating system")}</b>{" "}
        {(namesKernel || store.hasDetails) && sharers.length > 0 && <code>{kernel}</code>}
      </Thing>
      {!namesKernel && <Memory machine={machine} />}
    </>
  );
}

/** Every operating system is gray, so the bar shows what they cost. */
function Memory({ machine: { vms, sharers, memory, kind } }: { machine: Machine }): VNode {
  const parts = [
    { size: memory.system, color: "" },
    ...[...sharers, ...vms].flatMap(({ guest = 0, memory: size, color }) => [
      { size: guest, color: "" },
      { size, color },
    ]),
  ].filter(({ size }) => size > 0);
  const free = amount("memory", Math.max(0, memory.all - sum(parts.map(({ size }) => size))));
  return (
    <div class={styles.memory}>
      <span>{t("Memory")}</span>
      <div aria-hidden="true">
        {parts.map(({ size, color }, i) => (
          <i key={i} style={{ width: percent(size / memory.all), background: color || undefined }}>
            {!color && <Glyph name="gear" />}
          </i>
        ))}
      </div>
      <b>{kind === "Node" ? t("{free} unreserved", { free }) : t("{free} free", { free })}</b>
    </div>
  );
}
