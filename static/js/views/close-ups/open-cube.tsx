// A pod's cube with its front open: a volume above its containers, and its address on the counter below them.

import type { VNode } from "preact";
import { appColor, nameColor } from "../../cluster/color.ts";
import { wrappable } from "../../cluster/labels.tsx";
import { describePod } from "../../cluster/status.ts";
import { between, many, span, t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { nameOf, useView } from "../figures/kit/view.ts";
import { Crate, NewBadge, Plate } from "./kit/art.tsx";
import { Stop } from "./kit/roads.tsx";
import styles from "./open-cube.module.css";
import { type Call, type Container, isDown, isShared, type OpenPod, type Volume } from "./pod-model.ts";

const WINNING_TICKET = 3;
const FACES = {
  awake: "M15 6.4q3 3 6 0",
  asleep: "M6.5 5q2.5 2.5 5 0M24.5 5q2.5 2.5 5 0M16.5 7.5h3",
  dead: "M7 3l4 4m0-4-4 4M25 3l4 4m0-4-4 4M15.5 8q2.5-2 5 0",
};

/** What a step, or Details, reveals. */
export type Parts = Record<
  "isLarge" | "details" | "images" | "ports" | "volumes" | "paths" | "uptime" | "requests" | "tickets",
  boolean
>;

interface Props {
  open: OpenPod;
  parts: Parts;
  call?: Call;
}

interface OpenCubeProps extends Props {
  isCrowded: boolean;
  /** A pod's containers can't change, so it has replaced the pod that was opened. */
  isNew: boolean;
}

export function OpenCube({ open, parts, call, isCrowded, isNew }: OpenCubeProps): VNode {
  const { store, actions } = useView();
  const { key, app, pod, containers, count } = open;
  const [shelf, ...others] = parts.volumes
    ? open.volumes.toSorted((a, b) => Number(isShared(b)) - Number(isShared(a)))
    : [];
  // A pod whose container has its own button can't be a button too.
  const isButton = pod && !containers.some(({ name }) => actions?.movable?.(name, app));
  const mood =
    pod?.state === "ok" ? "awake" : ["bad", "ghost"].includes(pod?.state ?? "") && !pod?.runs ? "dead" : "asleep";
  const trouble = pod
    ? pod.state !== "ok" && pod.status !== "Running" && (pod.state === "start" ? t("starting") : pod.status)
    : t("Pod template");
  return (
    <div
      class={styles.stall}
      style={{ "--app": pod ? appColor(store, pod) : nameColor(app), "--containers": containers.length }}
      data-state={pod?.state ?? "pend"}
      data-details={parts.details || undefined}
      data-crowded={(isCrowded && !shelf) || undefined}
    >
      {call?.from[0] === key && <CallNote call={call} />}
      <Thing
        class={styles.cube}
        {...(pod ? { object: ["Pod", key], "data-place": app } : { names: [`pod/${app}`] })}
        {...(isButton ? { label: describePod(pod, pod.state) } : { onSelect: undefined, role: "group" })}
      >
        <span class={styles.lid}>
          <span data-term="pod">{t("Pod")}</span> <b>{parts.details && pod ? pod.name : app}</b>{" "}
          {count > 1 && <b>×{count}</b>}
          {isNew && <NewBadge />}
        </span>
        <span class={styles.front} data-end={`${key} front`}>
          <span class={styles.brow}>
            <svg viewBox="0 0 36 10" aria-hidden="true" data-mood={mood}>
              {mood === "awake" && <path data-whites d="M9 4.2v1.4M27 4.2v1.4" />}
              {mood === "awake" && <path data-pupils d="M9.3 5.2v.5M26.7 5.2v.5" />}
              <path d={FACES[mood]} />
            </svg>
            {trouble && <em>{trouble}</em>}
          </span>
          <span class={styles.inside}>
            {shelf && <Shelf pod={key} volume={shelf} more={others.length} parts={parts} />}
            {containers.map((container) => (
              <span key={container.name} class={styles.column}>
                {shelf && (
                  <span
                    class={styles.mount}
                    data-end={container.name in shelf.mounts ? `${key} mount ${container.name}` : undefined}
                  >
                    {parts.paths && container.name in shelf.mounts && (
                      <code data-mount>{shelf.mounts[container.name]}</code>
                    )}
                  </span>
                )}
                <ContainerBox open={open} parts={parts} call={call} container={container} volumes={others} />
              </span>
            ))}
            <Stop end={`${key} fork`} class={styles.fork} />
          </span>
        </span>
        <Thing names={["address"]} class={styles.plate} data-none={!pod?.ip || undefined}>
          <Stop end={`${key} ip`} class={styles.socket} />
          {count > 1 ? (
            t("One IP each")
          ) : (
            <>
              <span>IP</span> <code>{pod?.ip || t("none")}</code>
            </>
          )}
        </Thing>
      </Thing>
      {parts.tickets && containers.some(({ name }) => name === "tickets") && (
        <Tickets count={store.table("counters")[key]?.tickets ?? 0} />
      )}
      <Stop end={`${key} lane`} class={styles.lane} />
    </div>
  );
}

function ContainerBox({
  open,
  parts,
  call,
  container,
  volumes,
}: Props & { container: Container; volumes: Volume[] }): VNode {
  const { actions } = useView();
  const { key, app, pod } = open;
  const { name, image, ports, cpu, started, restarts } = container;
  const movable = pod?.deleting ? undefined : actions?.movable?.(name, app);
  // A program keeps its color in whichever pod it runs.
  const program = nameOf(image).split(/[:@]/)[0] || name;
  const down = isDown(open, container);
  return (
    <Crate
      names={[`container/${name}`]}
      end={`${key} container ${name}`}
      class={styles.crate}
      color={program === app ? "var(--app)" : nameColor(program)}
      state={down ? "down" : started === null ? "idle" : "running"}
      data-answered={(call?.to?.[0] === key && call.to[1] === name) || undefined}
      {...movable?.props}
    >
      <Plate class={styles.label}>
        <span>
          <span data-term="container" data-kind-name>
            {t("Container")}
          </span>{" "}
          <b>{wrappable(name)}</b>
        </span>
        {parts.images && image && (
          <span data-term="image">
            {parts.isLarge && !parts.details && t("Image")} <code>{parts.details ? image : nameOf(image)}</code>
          </span>
        )}
        {down && <em data-level="bad">{t("Not running")}</em>}
        {parts.uptime && started !== null && <Uptime since={started} />}
        {restarts > 0 && (parts.isLarge || down) && (
          <em data-level="warn">{many("{n} restart", "{n} restarts", restarts)}</em>
        )}
        {parts.requests && cpu > 0 && <span>{t("Requests {n} CPU", { n: cpu / 1000 })}</span>}
        {parts.paths &&
          volumes.map(
            ({ name: volume, mounts }) =>
              name in mounts && (
                <code key={volume}>
                  {volume}: {mounts[name]}
                </code>
              ),
          )}
      </Plate>
      {movable?.buttons}
      {parts.ports && ports.length > 0 && (
        <code class={styles.port} title={t("Port {port}", { port: ports.join(", ") })}>
          {ports.map((port) => `:${port}`).join(" ")}
        </code>
      )}
    </Crate>
  );
}

const Uptime = ({ since }: { since: number }): VNode => (
  <span>{t("Up for {span}", { span: span(between(since, useView().now)) })}</span>
);

/** It's a folder, because an emptyDir doesn't outlast its pod as a disk would. */
function Shelf({ pod, volume, more, parts }: { pod: string; volume: Volume; more: number; parts: Parts }): VNode {
  const { store } = useView();
  const folder = store.table("volumes")[`Pod/${pod}`]?.empty_dirs?.find(({ name }) => name === volume.name);
  return (
    <Thing names={["volumes"]} class={styles.shelf}>
      <Stop end={`${pod} volume`} class={styles.socket} />
      <span data-term="volume">{t("Volume")}</span> <b>{volume.name}</b> {parts.details && <code>{volume.type}</code>}
      {parts.paths && Boolean(folder?.files) && (
        <code data-file>
          <Glyph name="file" />
          {folder!.first_file}
          {folder!.files! > 1 && ` +${folder!.files! - 1}`}
        </code>
      )}
      {more > 0 && <span>+{more}</span>}
    </Thing>
  );
}

export const CallNote = ({ call: { address, failure } }: { call: Call }): VNode => (
  <p class={styles.call} data-call data-level={failure ? "bad" : "ok"}>
    <code>{address}</code> <b>{failure || t("Got a response")}</b>
  </p>
);

/** There's a place for each ticket up to the winning one, and for the latest if it came after that. */
function Tickets({ count }: { count: number }): VNode {
  const numbers = [1, 2, WINNING_TICKET, ...(count > WINNING_TICKET ? [count] : [])];
  return (
    <p class={styles.tickets} data-tickets>
      {numbers.map((n) => (
        <span key={n} data-winning={n === WINNING_TICKET || undefined}>
          {n <= count && <b>{n > WINNING_TICKET + 1 ? `…${n}` : n}</b>}
        </span>
      ))}
      {count >= WINNING_TICKET && <Glyph name="bicycle" label={t("Bicycle")} />}
    </p>
  );
}
