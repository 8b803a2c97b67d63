// The panel for the pods that have no node yet.

import type { VNode } from "preact";
import { waitingPods } from "../../cluster/fleet.ts";
import { whatIsFull, whyNotScheduled } from "../../cluster/scheduling.js";
import { listed, many, t } from "../../words.js";
import { useInspector } from "./context.ts";
import { Panel } from "./panel.tsx";
import { Note, Status } from "./parts.tsx";
import { PodTiles } from "./pod-tiles.tsx";

export function QueuePanel(): VNode {
  const { store } = useInspector();
  const blocker = whyNotScheduled(store);
  const pods = Object.entries(store.table("pod")).filter(
    ([, pod]) => !pod.node && pod.deleting === null && pod.phase === "Pending",
  );
  const schedulers = [...new Set(pods.map(([, pod]) => pod.scheduler).filter(Boolean))];
  const count = waitingPods(store);
  const cause =
    blocker?.sentence ??
    (pods.some(([, pod]) => !pod.scheduler) &&
      (whatIsFull(store)?.sentence ??
        t("The scheduler is running, but these pods don’t fit on any node. Select a pod to see why.")));
  const level = blocker ? "bad" : count ? "warn" : "ok";
  return (
    <Panel
      title={t("Scheduling queue")}
      status={
        <Status level={level} term="queue">
          {many("{n} pod waiting", "{n} pods waiting", count)}
        </Status>
      }
      cause={
        <>
          {cause && !store.isProtected && <Note level={level}>{cause}</Note>}
          {schedulers.length > 0 && (
            <Note>
              {t(
                "The default scheduler ignores the pods that ask for {names}. They wait until that scheduler binds them to a node.",
                { names: listed(schedulers) },
              )}
            </Note>
          )}
        </>
      }
    >
      <PodTiles keys={pods.map(([key]) => key)} count={count} />
    </Panel>
  );
}
