// The `volumes` figure: where a workload's data is stored. Whatever isn't on a node, such as a claim, is between the workers.

import type { VNode } from "preact";
import { namesOf } from "../../cluster/inventory.ts";
import { nameSuffix } from "../../cluster/status.ts";
import type { Rows } from "../../core/rows.ts";
import { t } from "../../words.js";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Machine } from "./kit/machine.tsx";
import { Card, Columns, Note, Restarts, Row, Stack, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, type KeyedPod, isServing, podsOf, useView } from "./kit/view.ts";
import { Claim, Disk, storedOf } from "./storage.tsx";
import styles from "./volumes.module.css";

export const topics = ["volumes"];

export default function VolumesFigure({ words: [app, ...options] }: FigureProps): VNode {
  const { store, explains } = useView();
  const [table, pods, { workers }] = [store.table("volumes"), podsOf(store, app), namesOf(store)];
  const only = workers.find((name) => options.includes(name));
  if (only)
    return (
      <Machine name={only} class={styles.closeUp}>
        <PodsOn node={only} pods={pods} />
      </Machine>
    );
  const claims = storedOf(store, "PersistentVolumeClaim").filter(({ key }) => key.startsWith("default/"));
  const volumes = storedOf(store, "PersistentVolume").filter(({ key }) => claims.some(({ volume }) => volume === key));
  const offered = options.includes("classes") && !claims.length ? storedOf(store, "StorageClass") : [];
  const claimsOf = (pod: KeyedPod) => claims.filter(({ key }) => table[`Pod/${pod.key}`]?.claims?.includes(key));
  const neededNode =
    explains &&
    pods
      .filter((pod) => pod.unfit)
      .flatMap(claimsOf)
      .map(({ volume }) => table[`PersistentVolume/${volume}`]?.node)
      .find(Boolean);
  const disks = (isHere: (row: Rows["volumes"]) => unknown) =>
    volumes
      .filter(isHere)
      .map((volume) => (
        <Disk
          key={volume.key}
          end={`volume ${volume.key}`}
          name={t("PersistentVolume")}
          term="persistent-volume"
          contents={volume}
        />
      ));
  const offers = (isLocal: boolean) =>
    offered
      .filter((row) => row.is_local === isLocal)
      .map(({ key }) => <Disk key={key} name={key} term="storageclass" />);
  const machines = workers.map((name) => (
    <Machine key={name} name={name} class={styles.worker}>
      <PodsOn node={name} pods={pods} />
      {neededNode && neededNode !== name && <Note level="bad">{t("Can’t reach the volume")}</Note>}
      <Stack>
        {disks(({ node }) => node === name)}
        {offers(true)}
      </Stack>
    </Machine>
  ));
  const remotes = [
    {
      name: "file-server",
      title: t("File server"),
      content: [...disks((row) => row.is_remote && !row.zone), ...offers(false)],
    },
    { name: "cloud-disk", title: t("Cloud disk"), content: disks((row) => row.is_remote && row.zone) },
  ].filter(({ content }) => content.length);
  const wires: Wire[] = [
    ...pods.flatMap((pod) =>
      claimsOf(pod).map(({ key }): Wire => ({
        from: pod.key,
        to: `claim ${key}`,
        state: isServing(pod) && pod.runs ? "connected" : "idle",
      })),
    ),
    ...claims.map(({ key, volume }) => ({ from: `claim ${key}`, to: `volume ${volume}` })),
  ];
  const middle = Math.ceil(workers.length / 2);
  return (
    <Diagram class={styles.volumes} wires={wires.map((wire) => ({ ...wire, color: "var(--raft)" }))}>
      <Columns>
        {machines.slice(0, middle)}
        <div class={styles.between}>
          <PodsOn node="" pods={pods} />
          <Stack>
            {claims.map((claim) => (
              <Claim key={claim.key} claim={claim}>
                <Note term="storageclass">{claim.class}</Note>{" "}
                {claim.status === "Bound" && <Note level="ok">Bound</Note>}
              </Claim>
            ))}
          </Stack>
        </div>
        {machines.slice(middle)}
      </Columns>
      {remotes.length > 0 && (
        <Row>
          {remotes.map(({ name, title, content }) => (
            <Card key={name} names={[name]} class={styles.remote}>
              <Title icon={<Glyph name="cloud" />} name={title} />
              {content}
            </Card>
          ))}
        </Row>
      )}
    </Diagram>
  );
}

/** A pod that's on its way out gives up its place to its replacement. */
function PodsOn({ node, pods }: { node: string; pods: KeyedPod[] }): VNode {
  const { store } = useView();
  const here = pods.filter((pod) => pod.node === node);
  const staying = here.filter((pod) => pod.deleting === null);
  return (
    <Stack>
      {(staying.length ? staying : here.slice(-1)).map((pod) => {
        const { empty_dirs: folders = [], container } = store.table("volumes")[`Pod/${pod.key}`] ?? {};
        return (
          <Pod key={pod.key} pod={pod} form="open" detail={nameSuffix(pod.name, pod.app)}>
            {node && folders.length > 0 && (
              <div class={styles.inside}>
                <Card>
                  <Row>
                    <Note term="container">{t("Container")}</Note> <b>{container}</b> <Restarts count={pod.restarts} />
                  </Row>
                </Card>
                {folders.map((folder) => (
                  <Disk key={folder.name} name="emptyDir" term="emptydir" contents={folder} />
                ))}
              </div>
            )}
          </Pod>
        );
      })}
    </Stack>
  );
}
