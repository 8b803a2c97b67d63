// What stands on a machine's operating system: virtual machines, containers and pods.

import type { ComponentChildren, VNode } from "preact";
import { classes } from "../../cluster/box.tsx";
import { between, number, span, t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing, type ThingProps } from "../figures/kit/parts.tsx";
import { percent, useView } from "../figures/kit/view.ts";
import { Crate, Cube } from "./kit/art.tsx";
import { isRunning, type Tenant } from "./machine-model.ts";
import styles from "./machine-tenants.module.css";

const GIB = 2 ** 30;

const mebibytes = (bytes: number): string => `${number(Math.round(bytes / 2 ** 20))} MiB`;

/** An app is a window. */
export const AppWindow = ({ color, ...rest }: ThingProps & { color: string }): VNode => (
  <Thing {...rest} class={classes(styles.window, rest.class)} style={{ "--app": color }} />
);

/** It carries the same app as a virtual machine would, and no operating system. */
export function Container(props: {
  tenant: Tenant;
  name?: string;
  class: string;
  children?: ComponentChildren;
}): VNode {
  const { tenant, name, class: size, children } = props;
  const { object, color, status, label } = tenant;
  const state = status === "bad" ? "down" : isRunning(tenant) ? "running" : "idle";
  return (
    <Thing
      object={object}
      title={label}
      data-phase={status}
      {...(name || children ? { label } : { "aria-label": label })}
    >
      <Crate color={color} state={state} class={size}>
        {name && (
          <AppWindow color={color} data-idle={state !== "running" || undefined}>
            <b>{name}</b>
          </AppWindow>
        )}
        {children}
      </Crate>
    </Thing>
  );
}

/** What a tenant is, and the memory that it costs. One unit for all of them makes it easy to compare. */
const Price = ({ kind, bytes }: { kind: string; bytes: number }): VNode => (
  <span class={styles.price}>
    <small>{kind}</small> {bytes > 0 && <b>{mebibytes(bytes)}</b>}
  </span>
);

const Door = ({ of: { object } }: { of: Tenant }): VNode => (
  <>
    <i class={styles.aisle} data-end={`aisle ${object[1]}`} />
    <i class={styles.door} data-end={`door ${object[1]}`} />
  </>
);

export function Vm({ vm, system, hasPrice }: { vm: Tenant; system: string; hasPrice: boolean }): VNode {
  const view = useView();
  const { object, name, app, color, status, problem, label, memory, guest = 0 } = vm;
  const { since, ready_at: readyAt } = view.store.table("machine")[name];
  const isDetailed = view.store.hasDetails && hasPrice;
  const elapsed = readyAt ? between(since, view.now) : 0;
  return (
    <div class={styles.stall} style={{ "--app-gib": memory / GIB, "--guest-gib": guest / GIB }}>
      {hasPrice && <Price kind={isDetailed ? name : "VM"} bytes={memory + guest} />}
      <Thing object={object} names={[name, `pod/${app}`]} label={label} class={styles.vm} data-phase={status}>
        <AppWindow color={color} data-idle={status !== "ok" || undefined}>
          <b>{app}</b>
        </AppWindow>
        <span class={styles.guest} style={{ "--booted": readyAt ? percent(elapsed / (readyAt - since)) : undefined }}>
          <Glyph name="gear" /> <b>{system}</b> {readyAt ? span(elapsed) : problem}
          {isDetailed && !readyAt && guest > 0 && <span>{mebibytes(guest)}</span>}
        </span>
      </Thing>
      {isDetailed && <span class={styles.hypervisor}>{t("hypervisor")}</span>}
    </div>
  );
}

/** Containers or pods of one app. */
export function Stall({ group, hasPrice }: { group: Tenant[]; hasPrice: boolean }): VNode {
  const { store } = useView();
  const [{ name, app, problem, color, object, memory, status }] = group;
  const [isPod, isAlone] = [object[0] === "Pod", group.length === 1];
  const isNamedInside = !isPod && isAlone && hasPrice;
  const pod = isPod && isAlone && store.hasDetails && store.table("pod")[object[1]];
  return (
    <div
      class={styles.stall}
      style={{ "--app-gib": memory / GIB }}
      data-lamp={(isPod && hasPrice && status === "ok") || undefined}
    >
      {isNamedInside ? (
        <Price kind={t("container")} bytes={memory} />
      ) : (
        <b style={{ color }}>{isAlone ? name : `${app} ×${group.length}`}</b>
      )}
      {pod && <code>{pod.ip}</code>}
      {problem && <small data-level="warn">{problem}</small>}
      <div class={styles.row}>
        {group.map((each) =>
          isPod ? (
            <Cube
              key={each.object[1]}
              object={each.object}
              status={each.status}
              color={color}
              aria-label={each.label}
              title={each.label}
              data-phase={each.status}
            />
          ) : (
            <Container
              key={each.object[1]}
              tenant={each}
              class={styles.container}
              name={isNamedInside ? name : undefined}
            />
          ),
        )}
      </div>
      {group.map((each) => (
        <Door key={each.object[1]} of={each} />
      ))}
    </div>
  );
}
