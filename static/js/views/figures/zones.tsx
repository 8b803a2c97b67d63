// The `zones` figure: each zonal disk has one cable, which only reaches the workers in its own zone.

import type { VNode } from "preact";
import type { Rows } from "../../core/rows.ts";
import { t } from "../../words.js";
import { attachmentStatus, visibleTaints } from "../stage/model/tags.ts";
import { Attempt } from "./kit/attempt.tsx";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Chip, Note, Row, Stack, Thing } from "./kit/parts.tsx";
import { colorOf, Customers, healthAt, Service } from "./kit/traffic.tsx";
import { type FigureProps, nameOf, useView } from "./kit/view.ts";
import { parseNames, Unplaced, Worker } from "./kit/worker.tsx";
import { Disk } from "./storage.tsx";
import { type ZonalDisk, zonalDisks } from "./zones-model.ts";
import styles from "./zones.module.css";

export const topics = ["volumes"];

/** This taint is long, so its effect only appears when it's the wrong one. */
const USUAL_EFFECT = /(?<=\/out-of-service.*):NoExecute$/;

export default function ZonesFigure({ words }: FigureProps): VNode {
  const { store, explains } = useView();
  const { app, workers } = parseNames(store, words);
  const machines = store.table("machine");
  const zones = [...new Set(workers.flatMap((name) => machines[name]?.zone ?? []))].sort();
  const disks = zonalDisks(store);
  return (
    <Stack class={styles.figure}>
      <Row class={styles.top}>
        {app && <Requests service={`default/${app}`} />}
        <Unplaced />
      </Row>
      <div class={styles.zones}>
        {zones.map((zone, i) => (
          <Zone
            key={zone}
            name={zone}
            workers={workers.filter((name) => machines[name]?.zone === zone)}
            disks={disks.filter((disk) => disk.zone === zone)}
            lacksDisk={disks.some((disk) => disk.hasUnplacedPod && disk.zone !== zone)}
            neighbor={i ? "left" : "right"}
            hidesCause={words.includes("symptoms") && !explains}
          />
        ))}
      </div>
    </Stack>
  );
}

function Requests({ service }: { service: string }): VNode {
  const { store } = useView();
  const { level } = healthAt(store, service);
  const color = level === "bad" ? "var(--bad)" : colorOf(store, service);
  return (
    <Diagram
      class={styles.requests}
      wires={[{ from: "users", to: `service ${service}`, state: level ? "flowing" : "idle", color }]}
    >
      <Customers service={service} />
      <Service service={service} />
    </Diagram>
  );
}

interface ZoneProps {
  name: string;
  workers: string[];
  disks: ZonalDisk[];
  /** Whether a Pending pod needs a disk that's in another zone. */
  lacksDisk: boolean;
  /** The side on which the next zone is. */
  neighbor: "left" | "right";
  /** Draws the cable, but doesn't say that anything waits for it. */
  hidesCause: boolean;
}

function Zone({ name, workers, disks, lacksDisk, neighbor, hidesCause }: ZoneProps): VNode {
  const { store } = useView();
  const isOff = (node: string) => store.table("machine")[node]?.power === "off";
  const plugged = disks.filter(({ attachment }) => attachment);
  const title = t("Zone {zone}", { zone: name });
  return (
    <div
      class={styles.zone}
      role="group"
      aria-label={title}
      data-zone={name}
      data-off={workers.every(isOff) || undefined}
    >
      <b data-term="zone">{title}</b>
      <Diagram
        class={styles.inside}
        wires={plugged.flatMap((disk) => wiresOf(hidesCause ? { ...disk, waiting: [] } : disk))}
      >
        <div class={styles.workers}>
          {workers.map((node) => (
            <Worker key={node} name={node}>
              {visibleTaints(store, node).map((taint) => (
                <Chip key={taint} names={["taint"]} level="warn" class={styles.taint} data-term="taint">
                  {t("Taint: {key}", { key: taint.replace(USUAL_EFFECT, "") })
                    .split(/(?<=[/ ])/)
                    .map((part: string, i: number) => (
                      <span key={i}>{part}</span>
                    ))}
                </Chip>
              ))}
              <Thing
                end={`socket ${node}`}
                class={styles.socket}
                data-plugged={plugged.some(({ attachment }) => attachment!.node === node) || undefined}
              />
            </Worker>
          ))}
        </div>
        {disks.map((disk) => (
          <DiskPlace key={disk.claim} disk={disk} hidesCause={hidesCause} neighbor={neighbor} />
        ))}
        {lacksDisk && !disks.length && (
          <div class={styles.absent}>
            <Disk name={t("No disk here")} term="zonal-disk" names={[]} />
          </div>
        )}
      </Diagram>
    </div>
  );
}

function wiresOf({ claim, attachment, waiting }: ZonalDisk): Wire[] {
  const { node, attached } = attachment!;
  return [
    ...waiting.map((other): Wire => ({
      from: `socket ${other}`,
      to: claim,
      state: "broken",
      at: 0.3,
      label: t("waiting"),
      description: `${other}: ${t("waiting for the disk on {node}", { node })}`,
    })),
    {
      from: `socket ${node}`,
      to: claim,
      state: attached ? "connected" : "idle",
      color: "var(--raft)",
      share: 0.6,
      description: t("The disk for {name} has its cable in {node}", { name: nameOf(claim), node }),
    },
  ];
}

function DiskPlace({
  disk: { claim, zone, contents, attachment, hasUnplacedPod },
  hidesCause,
  neighbor,
}: { disk: ZonalDisk } & Pick<ZoneProps, "neighbor" | "hidesCause">): VNode {
  const name = nameOf(claim);
  const limit = t("can’t leave zone {zone}", { zone });
  return (
    <div class={styles.place} data-neighbor={neighbor} data-anchor={`disk ${zone} ${attachment?.node ?? ""}`}>
      <div class={styles.status}>
        {attachment ? !hidesCause && <Status attachment={attachment} /> : <Note>{t("not attached")}</Note>}
      </div>
      <Thing object={["PersistentVolumeClaim", claim]} names={[`disk/${name}`]} class={styles.disk}>
        {!attachment && (
          <span class={styles.loose}>
            <i />
          </span>
        )}
        <Disk name={t("Disk for {name}", { name })} term="zonal-disk" contents={contents} end={claim} />
      </Thing>
      {hasUnplacedPod && !attachment && (
        <div class={styles.limit}>
          <Attempt outcome="bounces" toward={neighbor} color="var(--raft)" description={`${name}: ${limit}`} />
          <Note level="bad">{limit}</Note>
        </div>
      )}
    </div>
  );
}

function Status({ attachment }: { attachment: Rows["disk"] }): VNode {
  const view = useView();
  return <Note level="warn">{attachmentStatus(view.store, attachment, attachment.detaches_at && view.now)}</Note>;
}
