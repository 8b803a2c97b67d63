// The pods in a Service's close-up, each with its tags.

import type { VNode } from "preact";
import { appColor, nameColor } from "../../cluster/color.ts";
import { nameSuffix, statusWord } from "../../cluster/status.ts";
import type { ServiceRow } from "../../core/rows.ts";
import { RATE_MIN, t } from "../../words.js";
import type { SentRequest } from "../figures/browser-tab.ts";
import type { Rate } from "../figures/kit/traffic.tsx";
import { type KeyedPod, nameOf, useView } from "../figures/kit/view.ts";
import { Cube, DeletedCube, NewBadge, PodCube, Tag } from "./kit/art.tsx";
import { Stop } from "./kit/roads.tsx";
import { cubesOf, type Group, isNamedAfter, type Labels, missesPort } from "./service-model.ts";
import { UNLISTED } from "./service-roads.ts";
import styles from "./service-pods.module.css";

export type Part = "labels" | "ports" | "addresses" | "nodes" | "replies" | "outside" | "deployment";

export const Tags = ({ labels, selector }: { labels: Labels; selector: Labels }): VNode => (
  <>
    {Object.entries(labels).map(([key, value]) => (
      <Tag key={key} isMatch={selector[key] === value}>
        {key}={value}
      </Tag>
    ))}
  </>
);

interface PodsProps {
  group: Group;
  service: string;
  shows: Set<Part>;
  rate: Rate;
  isInLesson: boolean;
  /** It has taken a deleted pod's place. */
  isNew: boolean;
  /** The next group has the same tags, so a narrow floor leaves these out. */
  isRepeated: boolean;
}

export function Pods({ group, service, shows, rate, isInLesson, isNew, isRepeated }: PodsProps): VNode {
  const { pods, verdict } = group;
  const { store, explains } = useView();
  const row: ServiceRow | undefined = store.table("service")[service];
  const [[pod], selector] = [pods, row?.selector ?? {}];
  const compared = Object.entries(pod.labels).filter(
    ([key]) => shows.has("labels") || key in selector || key === "app",
  );
  const receivers = (shows.has("replies") && (store.sentRequest as SentRequest | null)?.receivers) || [];
  const isHere = (receiver: string) => pods.some(({ key }) => key === receiver);
  const [isSingle, isSelected, isReached] = [pods.length === 1, verdict !== "other", verdict === "endpoint"];
  const problem =
    pod.state === "ok"
      ? isReached && explains && missesPort(row, pod) && t("wrong port")
      : statusWord(verdict === "unready" && pod.state === "start" ? "unready" : pod.state);
  const load = !isReached
    ? "idle"
    : rate.failed?.overloaded
      ? "overloaded"
      : rate.slow >= RATE_MIN
        ? "busy"
        : "serving";
  const color = nameColor(isNamedAfter(pod, service) ? nameOf(service) : pod.app);
  return (
    <div
      class={styles.pods}
      data-verdict={verdict}
      data-neighbor={!isNamedAfter(pod, service) || undefined}
      data-repeated={(isRepeated && !isNew && !problem && !shows.size) || undefined}
    >
      {cubesOf(group).map((cube) => (
        <span key={cube.pod.key}>
          <PodCube {...cube} load={load} {...(isInLesson && { color })} />
          <Stop end={`below ${cube.pod.key}`} />
        </span>
      ))}
      <div>
        {!shows.has("outside") && <Tags labels={Object.fromEntries(compared)} selector={selector} />}
        <span data-suffix>
          {isSingle && ((store.hasDetails && isSelected) || shows.has("replies")) && (
            <code>{nameSuffix(pod.name, pod.app)}</code>
          )}
          {isNew && <NewBadge />}
        </span>
        <code data-new={isNew || undefined}>
          {isSingle && (isNew || (shows.has("addresses") && (isSelected || isInLesson))) && pod.ip}
          {shows.has("ports") && (isSelected || isInLesson) && pod.ports.length > 0 && `:${pod.ports.join(",")}`}
        </code>
        {problem && <b data-level={pod.state === "bad" || isReached ? "bad" : "warn"}>{problem}</b>}
        {receivers.some(isHere) && (
          <span class={styles.replies} role="group" aria-label={t("Request number")} data-replies>
            {receivers.map((receiver, i) => isHere(receiver) && <b key={i}>{i + 1}</b>)}
          </span>
        )}
      </div>
    </div>
  );
}

/** A deleted pod stays for comparison, with the address that it had. */
export const FormerPod = ({ pod }: { pod: KeyedPod }): VNode => (
  <div class={styles.pods} data-former>
    <span>
      <DeletedCube color={appColor(useView().store, pod)} />
      <Stop end={`below ${pod.key}`} />
    </span>
    <div>
      <span>{t("deleted")}</span>
      <s>
        <code>{pod.ip}</code>
      </s>
    </div>
  </div>
);

export const UnlistedPods = ({ count, color, selector }: { count: number; color: string; selector: Labels }): VNode => (
  <div class={styles.pods}>
    <span>
      <Cube end={UNLISTED} color={color} count={count} />
      <Stop end={`below ${UNLISTED}`} />
    </span>
    <div>
      <Tags labels={selector} selector={selector} />
    </div>
  </div>
);
