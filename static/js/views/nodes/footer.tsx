// The scheduling queue and the legend.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { isStuck, queuedPods } from "../../cluster/inventory.ts";
import { StatusIcon } from "../../cluster/pod.tsx";
import { podStatus, type PodStatus, STATUS_TOKEN, statusWord } from "../../cluster/status.ts";
import { whatIsFull, whyNotScheduled } from "../../state/scheduling.js";
import { between, span, t } from "../../words.js";
import styles from "./footer.module.css";
import { ScenePod } from "./pods.tsx";
import { objectProps, type Scene } from "./scene.ts";
import { Unchanged } from "./unchanged.ts";
import { Bar } from "./worker.tsx";

const QUEUED_MAX = 3;

interface Props {
  scene: Scene;
  /** The scheduler's latest decision. */
  binding: string;
}

export function Footer({ scene, binding }: Props): VNode | null {
  const { store, now, shows, layout, light } = scene;
  const isBusy = queuedPods(store).some((pod) => isStuck(pod, now));
  const isNeeded = !layout.isDense || isBusy || whyNotScheduled(store) || light?.includes("queue");
  if (!shows.includes("queue") || !isNeeded) return null;
  return (
    <div class={styles.footer}>
      <Queue scene={scene} binding={binding} />
      {shows.includes("legend") && !layout.isDense && !isBusy && <Unchanged scene={scene}><Legend scene={scene} /></Unchanged>}
    </div>
  );
}

function Queue({ scene, binding }: Props): VNode {
  const { store, now } = scene;
  const pods = queuedPods(store);
  const blocked = whyNotScheduled(store);
  const scheduler = pods.find((pod) => pod.scheduler)?.scheduler;
  const reason = blocked?.word ?? whatIsFull(store)?.word ?? (scheduler && t("needs {scheduler}", { scheduler }));
  const oldest = Math.min(...pods.map((pod) => pod.created));
  return (
    <>
      <Box {...objectProps(scene, "Queue", "pods", ["queue"])} class={styles.queue} data-term="queue">
        <b>{t("Scheduling queue")}</b>
        <small>{pods.length ? t("{n} waiting · {span}", { n: pods.length, span: span(between(oldest, now)) }) : binding || t("empty")}</small>
        {reason && <small data-level={blocked ? "bad" : "warn"}>{reason}</small>}
      </Box>
      {pods.slice(0, QUEUED_MAX).map((pod) => <ScenePod key={`${pod.ns}/${pod.name}`} scene={scene} pod={pod} size={scene.layout.isDense ? "dot" : "compact"} />)}
    </>
  );
}

/** Explain the statuses that are in the picture, and the two bars. */
function Legend({ scene: { store } }: { scene: Scene }): VNode {
  const shown = new Set(Object.values(store.table("pod")).filter((pod) => !pod.system || store.showSystem).map((pod) => podStatus(pod, store)));
  return (
    <div class={styles.legend}>
      {(Object.keys(STATUS_TOKEN) as PodStatus[]).filter((status) => shown.has(status)).map((status) => (
        <small key={status} data-term={`phase-${status}`}><StatusIcon status={status} />{statusWord(status)}</small>
      ))}
      <small data-term="requested"><Bar term="requested" share={0.8} />{t("requested")}</small>
      <small data-term="used"><Bar term="used" share={0.8} />{t("used")}</small>
    </div>
  );
}
