// A Deployment's close-up: what it wants and has in the control plane, beside its pods on their floors. It's also the `deployment` figure.

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import { namesOf } from "../../cluster/inventory.ts";
import { describePod, nameSuffix } from "../../cluster/status.ts";
import { healthOf } from "../../state/demand.js";
import { many, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf, rateAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, nameOf, useView } from "../figures/kit/view.ts";
import { imageTag, isStarting, shorten } from "../stage/model/pods.ts";
import { Controller, DeploymentBoard } from "./deployment-board.tsx";
import * as model from "./deployment-model.ts";
import styles from "./deployment.module.css";
import { Building, DeletedCube, Floor, Ground, NewBadge, PodCube, Signpost } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { Office } from "./kit/office.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { subjectOf } from "./subjects.ts";

export const isCloseUp = true;

const OPTIONS = ["customers", "lever", "loop", "replicasets", "rollout", "stored", "suffixes", "versions"];
/** More pods than this don't fit on a phone's floor. */
const FLOOR_PODS_MAX = 3;
/** More deleted pods would push the living ones off their floors. */
const DELETED_MAX = 2;
const LEVELS = { unwatched: "bad", lost: "bad", stuck: "bad", short: "warn" } as const;

/** Return the pods that were deleted last. Another count or image starts over. */
function useDeleted({ key, row, want, members }: model.Census): model.Member[] {
  const pods = useView().store.table("pod");
  const memory = useMemo(() => ({ last: members, deleted: [] as model.Member[] }), [key, want, String(row?.images)]);
  const deleted = memory.last.filter((pod) => pod.workload === key && !pods[pod.key]);
  if (deleted.length) memory.deleted = deleted;
  memory.last = members;
  return memory.deleted.filter((pod) => !pods[pod.key]);
}

export default function DeploymentCloseUp({ words }: FigureProps): VNode {
  const { store, explains, close } = useView();
  const { hasDetails } = store;
  const subject = subjectOf(words);
  const has = (option: string) => words.includes(option);
  const [name, ...neighbors] = words.filter((word) => !OPTIONS.includes(word));
  const key = subject ? subject.key.replace("/", "/Deployment/") : `default/Deployment/${name}`;
  const census = model.censusOf(store, key, neighbors);
  const { row, members } = census;
  const opened = useMemo(() => row, [key, Boolean(row)]);
  const gap = subject && explains ? model.gapOf(store, census) : undefined;
  const deleted = useDeleted(census).slice(0, Math.min(gap?.made.length ?? 0, DELETED_MAX));
  const claim = model.claimOf(census, explains, gap);
  // Versions only matter once there's more than one.
  const hasPlates = !subject || hasDetails || census.old > 0 || String(row?.images) !== String(opened?.images);
  const storeys = model
    .storeysOf(namesOf(store).workers, members)
    .map(({ nodes, pods }) => ({ nodes, stacks: model.stacksOf(pods, FLOOR_PODS_MAX) }));
  const waiting = members.filter(({ node }) => !node);

  const named = key.replace("/Deployment/", "/");
  const service = store.table("service")[named] ? named : members.find(({ workload }) => workload === key)?.services[0];
  const rate = service ? rateAt(store, service) : undefined;
  const health = healthOf(rate);
  const stacks = storeys.flatMap((storey) => storey.stacks);
  const way = ([{ key: pod }]: model.Member[]) => [`${pod} lane`, pod];
  const roads: Road[] = stacks
    .filter((stack) =>
      stack.some((pod) => gap?.made.includes(pod.key) || (pod.isCounted && isStarting(store, pod, explains))),
    )
    .map(([pod]) => ({ stops: ["template", "alley", `${pod.key} back`], color: "var(--raft)", look: "order" }));
  if (service && rate?.rps) {
    const color = colorOf(store, service);
    const served = (stack: model.Member[]) => stack.reduce((sum, pod) => sum + (rate.pods?.[pod.key] ?? 0), 0);
    const isLost = ([{ ready, state }]: model.Member[]) => ready && state !== "ok" && health.level === "bad";
    const lost = stacks.filter(isLost);
    roads.push(
      { stops: [STREET, "gate"], color, fails: true, rate: lost.length ? 0 : rate.errors },
      ...stacks
        .filter((stack) => served(stack) || isLost(stack))
        .map((stack) => ({
          stops: [STREET, "gate", ...way(stack)],
          color,
          fails: isLost(stack),
          rate: isLost(stack) ? rate.errors / lost.length : served(stack),
        })),
    );
  }

  const stall = (stack: model.Member[]) => (
    <Stall
      key={stack[0].key}
      stack={stack}
      census={census}
      showsSuffix={has("suffixes")}
      hasPlate={hasPlates}
      isMade={stack.some((pod) => gap?.made.includes(pod.key))}
    />
  );
  return (
    <Frame
      claim={model.sentenceOf(claim)}
      level={LEVELS[claim.key as keyof typeof LEVELS]}
      part="office"
      lever={
        row && (
          <>
            <Lever label={t("Replicas")} choices={model.countChoices(row, opened!.wanted)} />
            <Lever label={t("Image")} choices={model.imageChoices(row)} />
          </>
        )
      }
    >
      <Roads class={styles.scene} roads={roads}>
        <Ground />
        <div class={styles.street}>
          {service && (
            <Signpost
              object={["Service", service]}
              class={styles.sign}
              name={nameOf(service)}
              kind={t("Service")}
              style={{ "--app": colorOf(store, service) }}
            />
          )}
          <Stop end="gate" class={styles.gate} />
        </div>
        {health.level && (subject || has("customers")) && (
          <Thing object={["Users", ""]} class={styles.outcome} level={health.level as "ok"}>
            {!subject && <span>{t("Customers")}</span>} <b>{health.brief ?? health.text}</b>
          </Thing>
        )}
        <Building class={styles.building}>
          {storeys.map(({ nodes, stacks: here }) => (
            <Floor
              key={nodes[0]}
              class={styles.floor}
              names={nodes}
              hasPlaque
              isOff={nodes.every((node) => store.table("machine")[node]?.power === "off")}
              office={nodes.length === 1 ? nodes[0] : many("{n} worker", "{n} workers", nodes.length)}
            >
              {here.map(stall)}
              {deleted
                .filter(({ node }) => nodes.includes(node))
                .map((pod) => (
                  <div key={pod.key} class={styles.stall} data-former>
                    <DeletedCube color={appColor(store, pod)} />
                    <span>{t("deleted")}</span>
                  </div>
                ))}
            </Floor>
          ))}
        </Building>
        <Office names={["control-plane"]} class={styles.tower}>
          <DeploymentBoard
            census={census}
            gap={gap}
            open={close && ((target) => store.openCloseUp(target))}
            color={appColor(store, { ns: key.split("/")[0], app: census.name, system: row?.system })}
            shows={{ replicaSets: has("replicasets") || hasDetails, rollout: has("rollout"), details: hasDetails }}
          />
          {waiting.some(({ unfit }) => unfit) && (
            <Thing names={["queue"]} class={styles.queue}>
              <span>{t("Not placed")}</span>
              {model.stacksOf(waiting, 1).map(stall)}
            </Thing>
          )}
          <div class={styles.staff}>
            {row && (subject || has("loop")) && <Controller census={census} />}
            <b data-term="control-plane">{t("Control plane")}</b>
          </div>
        </Office>
      </Roads>
    </Frame>
  );
}

interface StallProps {
  stack: model.Member[];
  census: model.Census;
  showsSuffix: boolean;
  hasPlate: boolean;
  /** It has just come from the template. */
  isMade: boolean;
}

/** A pod's plate has its version, in the template's color while the two are the same. */
function Stall({ stack, census, showsSuffix, hasPlate, isMade }: StallProps): VNode {
  const { store, actions } = useView();
  const [pod] = stack;
  const isOwn = pod.workload === census.key;
  const isNew = isMade || (showsSuffix && pod.isCounted && pod.created > store.table("settings").lab.opened);
  const version = shorten(imageTag(pod.image));
  const suffix = stack.length === 1 && nameSuffix(pod.name);
  const text = !isOwn ? shorten(pod.app) : (showsSuffix && suffix) || version;
  return (
    <div class={styles.stall} data-state={pod.state} data-guest={!isOwn || undefined}>
      <PodCube
        pod={pod}
        count={stack.length}
        aria-label={actions?.actionName?.(pod.key, `${pod.app} ${text}`) ?? `${text}, ${describePod(pod, pod.state)}`}
      />
      {((hasPlate && pod.image) || !isOwn) && (
        <code data-current={(isOwn && !showsSuffix && !pod.isOld && pod.image === census.row?.images[0]) || undefined}>
          {text}
          {isOwn && store.hasDetails && !showsSuffix && suffix && <span> {suffix}</span>}
        </code>
      )}
      {isNew && <NewBadge />}
      <Stop end={`${pod.key} back`} class={styles.back} />
      <Stop end={`${pod.key} lane`} class={styles.lane} />
    </div>
  );
}
