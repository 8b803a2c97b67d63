// The pods of one ReplicaSet or Job: tiles for a few, cubes for dozens, and one tile per status for more.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { appColor } from "../../cluster/color.ts";
import { termOfKind } from "../../cluster/labels.tsx";
import { describePod, nameSuffix, STATUS_OF_LETTER, statusWord } from "../../cluster/status.ts";
import type { AppRow, GroupPod, PodGroup } from "../../core/app-rows.ts";
import { clock, number, t } from "../../words.js";
import { shorten } from "../stage/model/pods.ts";
import { type Block, present, type Span, sum } from "../stage/model/scene.ts";
import { Lines, Tags, thingProps } from "../stage/parts.tsx";
import { Pods } from "../stage/pods.tsx";
import { type App, objectKey } from "./arrange.ts";
import { claimTags, statusTags } from "./tags.ts";
import { type AppsView, thingOf } from "./view.ts";
import styles from "./workload.module.css";

const TILES_MAX = 12;
/** Among many pods, this many of the failing ones still get a tile. */
const FAILING_TILES_MAX = 4;

interface Props {
  view: AppsView;
  app: App;
  group: PodGroup;
}

export function Group({ view, app, group }: Props): VNode {
  const { kind, name, image } = group;
  const owner = kind ? thingProps(view, thingOf(view, kind, objectKey(app.row.ns, name))) : undefined;
  const hasHeading =
    view.hasDetails || app.row.groups.length > 1 || kind === "Job" || owner?.isLit || owner?.isSelected;
  const heading = present<Span>(
    kind && { text: kind, term: termOfKind(kind) },
    kind && { text: kind === "Job" ? clock(group.created) : t("revision {n}", { n: group.revision }) },
    view.hasDetails && { text: image.replace(/@.*/, "").replace(/.*\//, ""), look: "code" },
  );
  return (
    <div class={styles.group}>
      {hasHeading && (
        <Box {...owner} class={styles.owner}>
          <Lines view={view} lines={[heading]} />
        </Box>
      )}
      <GroupPods view={view} app={app} group={group} />
      {kind === "Job" && group.status !== "complete" && <Tags view={view} tags={statusTags(group)} />}
    </div>
  );
}

function GroupPods({ view, app, group: { pods, counts } }: Props): VNode {
  const total = sum(Object.values(counts));
  const draw = (some: GroupPod[]) => <Pods view={view} blocks={some.map((pod) => blockOf(view, app.row, pod))} />;
  if (!total) return <Lines view={view} lines={[[{ text: t("No pods") }]]} />;
  if (total <= TILES_MAX) {
    if (!pods.some(({ claims }) => claims.length)) return draw(pods);
    return (
      <div class={styles.groups}>
        {pods.map((pod) => (
          <div key={pod.name} class={styles.withDisks}>
            {draw([pod])}
            <Tags view={view} tags={claimTags(view, app, pod)} />
          </div>
        ))}
      </div>
    );
  }
  const failing = pods.filter(({ letter }) => "fu".includes(letter)).slice(0, FAILING_TILES_MAX);
  return (
    <>
      {pods.length < total ? (
        <Pods view={view} blocks={countBlocks(view, app.row, counts)} />
      ) : (
        <div class={styles.cubes} data-fit="chips cubes">
          {draw(pods.filter((pod) => !failing.includes(pod)))}
        </div>
      )}
      {failing.length > 0 && draw(failing)}
    </>
  );
}

function plainBlock({ store }: AppsView, { ns, name, system }: AppRow, status: Block["status"]): Block {
  return {
    key: status,
    name: shorten(name),
    status,
    size: 0,
    marks: [],
    color: appColor(store, { ns, app: name, system }),
    badge: status === "ok" ? undefined : statusWord(status),
  };
}

function blockOf(view: AppsView, row: AppRow, pod: GroupPod): Block {
  const key = objectKey(row.ns, pod.name);
  // A large lab only has rows for the pods that fail or wait.
  const known = view.store.table("pod")[key];
  const status = STATUS_OF_LETTER[pod.letter];
  const block = known ? view.toBlock(known) : { ...plainBlock(view, row, status), label: describePod(pod, status) };
  const isNumbered = row.kind === "StatefulSet";
  // No dark worker says why a pod is lost, so the pod names its node.
  const namesNode = view.hasDetails || pod.node in view.store.table("lost");
  return {
    ...block,
    ...thingOf(view, "Pod", key),
    key,
    name:
      (view.hasDetails && !isNumbered && nameSuffix(pod.name, row.name)) || shorten(isNumbered ? pod.name : row.name),
    detail: namesNode ? pod.node : block.detail,
  };
}

function countBlocks(view: AppsView, row: AppRow, counts: PodGroup["counts"]): Block[] {
  return [...new Set(Object.values(STATUS_OF_LETTER))].flatMap((status) => {
    const count = sum(Object.entries(counts).map(([letter, n]) => (STATUS_OF_LETTER[letter] === status ? n : 0)));
    return count ? [{ ...plainBlock(view, row, status), version: `×${number(count)}`, term: `phase-${status}` }] : [];
  });
}
