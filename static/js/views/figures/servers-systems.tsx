// Each virtual machine carries its own operating system, and containers stand on the server's.

import type { VNode } from "preact";
import { classes } from "../../cluster/box.tsx";
import { nameColor } from "../../cluster/color.ts";
import type { Rows, Tables } from "../../core/rows.ts";
import { counted } from "../../state/servers.js";
import { between, span, t } from "../../words.js";
import { amount, units } from "../stage/model/amounts.ts";
import { sum } from "../stage/model/scene.ts";
import { Container, type KeyedContainer } from "./container.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Note, Row, Thing } from "./kit/parts.tsx";
import { Tile, type TileProps } from "./kit/pod.tsx";
import { percent, useView } from "./kit/view.ts";
import { shelve, SHELVES } from "./servers-model.ts";
import styles from "./servers.module.css";

type Vm = Rows["vm"] & { key: string };

interface Props {
  server: string;
  containers: KeyedContainer[];
}

const vmsOn = (store: Tables, server: string): Vm[] =>
  Object.entries(store.table("vm"))
    .map(([key, row]) => ({ ...row, key }))
    .filter(({ host }) => host === server)
    .sort((a, b) => a.slot - b.slot);

const VmApp = ({ vm: { key, app, state, serves }, ...rest }: Partial<TileProps> & { vm: Vm }): VNode => (
  <Tile
    object={["Machine", key]}
    names={[`pod/${app}`]}
    name={app}
    color={nameColor(app)}
    status={state === "off" ? "ghost" : serves ? "ok" : "start"}
    label={[key, app, state === "off" ? t("down") : serves ? t("own OS") : t("booting")].join(", ")}
    {...rest}
  />
);

/** Above the server's own operating system, area is memory. */
export function Systems({ server, containers }: Props): VNode {
  const view = useView();
  const { store } = view;
  const { memory, system, free } = store.table("server")[server];
  const all = vmsOn(store, server);
  const [vms, running] = [all.filter(({ state }) => state !== "off"), containers.filter(({ takes }) => takes)];
  const booting = vms.map(({ key }) => store.table("machine")[key]).findLast(({ power }) => power === "booting");
  const room = Math.max(1, memory - system - sum(vms.map((vm) => vm.memory)));
  const stopped = all.length + containers.length - vms.length - running.length;
  return (
    <>
      <div class={styles.tally}>
        <b>{counted([...vms.map(() => ({ isVirtual: true })), ...running])}</b>{" "}
        <Note level={booting && "warn"}>
          {booting
            ? t("booting {span}", { span: span(between(booting.since, view.now)) })
            : t("{free} of {all} free", { free: units("memory", free), all: amount("memory", memory, Math.round) })}
        </Note>
      </div>
      <div class={styles.floors}>
        <div class={styles.memory} data-anchor={stopped ? undefined : `running ${vms.length + running.length}`}>
          {vms.map((vm) => (
            <Tower key={vm.key} vm={vm} share={vm.memory / (memory - system)} />
          ))}
          <div class={styles.shelves}>
            {shelve(running, room).map((shelf, i) => (
              <div key={i}>
                {shelf.map((row) => (
                  <div key={row.key} class={styles.cell} style={{ width: percent((row.takes * SHELVES) / room) }}>
                    <Container
                      row={row}
                      name={row.app}
                      aria-label={`${row.app}, ${row.name}`}
                      form="line"
                      badge={false}
                    />
                  </div>
                ))}
                {i === SHELVES - 1 && !shelf.length && free > memory / 3 && <Note>{t("free memory")}</Note>}
              </div>
            ))}
          </div>
        </div>
        <Thing names={["system"]} class={styles.system}>
          <Glyph name="gear" /> <b>{running.length > 1 && !vms.length ? t("one shared OS") : t("the server’s OS")}</b>
        </Thing>
      </div>
      <Row class={styles.stopped} data-anchor={stopped ? `stopped ${stopped}` : undefined}>
        {all.map(
          (vm) =>
            vm.state === "off" && (
              <VmApp key={vm.key} vm={vm} names={[vm.key]} form="line" detail={vm.key} status="bad" badge={t("down")} />
            ),
        )}
        {containers.map((row) => !row.takes && <Container key={row.key} row={row} form="line" />)}
      </Row>
    </>
  );
}

/** The operating system fills up as it boots. */
function Tower({ vm, share }: { vm: Vm; share: number }): VNode {
  const view = useView();
  const { since, ready_at: readyAt } = view.store.table("machine")[vm.key];
  const elapsed = readyAt ? between(since, view.now) : 0;
  return (
    <Thing names={[vm.key]} class={styles.tower} style={{ width: percent(share) }}>
      <div class={styles.cell} style={{ flexGrow: vm.program }}>
        <VmApp vm={vm} form="line" aria-label={`${vm.app}, ${vm.key}`} />
      </div>
      <div
        class={styles.system}
        style={{ flexGrow: vm.system, "--booted": readyAt ? percent(elapsed / (readyAt - since)) : undefined }}
        data-booting={Boolean(readyAt) || undefined}
      >
        <Glyph name="gear" label={readyAt ? t("booting") : undefined} />
        <b>{t("OS")}</b>
        <small>{vm.key}</small>
      </div>
    </Thing>
  );
}

export function Kernels({ server, containers }: Props): VNode {
  const { store } = useView();
  return (
    <div class={styles.floors}>
      <div class={styles.apps}>
        {vmsOn(store, server).map((vm) => (
          <div key={vm.key} class={classes(styles.app, styles.walled, styles.vm)}>
            <Note>{t("VM")}</Note>
            <VmApp vm={vm} names={[vm.key]} />
            <Kernel name={t("its own kernel")} isDown={vm.state === "off"} />
          </div>
        ))}
        {containers.map((row) => (
          <div key={row.key} class={classes(styles.app, styles.walled, styles.floorless)}>
            <Note>{t("container")}</Note>
            <Container row={row} color={nameColor(row.name)} />
          </div>
        ))}
      </div>
      {/* The version is there to compare with what a container reports. */}
      <Kernel
        names={["system"]}
        name={containers.length > 1 ? t("one shared kernel") : t("the server’s kernel")}
        isDown={store.table("machine")[server].power === "off"}
        version={containers.length > 0 && store.table("server")[server].kernel}
      />
    </div>
  );
}

const Kernel = ({
  name,
  names,
  isDown,
  version,
}: {
  name: string;
  names?: string[];
  isDown: boolean;
  version?: string | false;
}): VNode => (
  <Thing
    names={names}
    class={classes(styles.system, styles.kernel)}
    level={isDown && "bad"}
    data-anchor={version ? "kernel" : undefined}
  >
    {isDown ? <Glyph name="broken" label={t("down")} /> : <Glyph name="gear" />} <b>{name}</b>{" "}
    {version && !isDown && <code>{version}</code>}
  </Thing>
);
