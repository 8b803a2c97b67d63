// The ports, labels, taints and pods that a file needs, for a phone, where the editor covers the picture.

import type { VNode } from "preact";
import type { PodRow } from "../../../core/rows.ts";
import { nameOf, podsOf } from "../../../views/figures/kit/view.ts";
import { Cube, Icon } from "../../../views/stage/icons.tsx";
import { many, t } from "../../../words.js";
import type { Player } from "../player.ts";
import { namesInTask } from "../tools/task-files.ts";
import styles from "./facts.module.css";
import { allServices, labelTexts, podGroups } from "./reach.ts";

const NEEDS_SERVICES = /backend|kind: Ingress|ingress\.yaml/;
const NEEDS_PODS = /targetPort|podSelector|httpGet|kind: (Service|PodDisruptionBudget)\b|service\.yaml/;

/** `subject` is the text that the learner is working on. */
export function Facts({ player, subject }: { player: Player; subject: string }): VNode | null {
  const { store } = player.lab;
  // Only a step that draws taints has this table.
  const tainted = Object.entries(store.table("placement")).filter(([, { taints }]) => taints?.length);
  if (tainted.length) {
    return (
      <ul class={styles.facts} aria-label={t("Taints")} tabIndex={0} data-scrolls>
        {tainted.map(([node, { taints }]) => (
          <li key={node}>
            <b>{node}</b> {taints.join(" · ")}
          </li>
        ))}
      </ul>
    );
  }
  // The same goes for a Helm release, whose values decide the number and version of its pods.
  const app = Object.values(store.table("release")).find((release) => release.app)?.app;
  if (app) return <ReleasePods pods={podsOf(store, app).filter(({ deleting }) => deleting === null)} />;
  const isRouting = NEEDS_SERVICES.test(subject);
  const facts = isRouting
    ? allServices(store).map(({ name, ns, ports }) => ({ name, ns, ports: ports.map(({ port }) => port), labels: {} }))
    : podGroups(store).map((group) => ({ ...group, name: group.app }));
  if (!facts.length || !(isRouting || NEEDS_PODS.test(subject))) return null;
  const names = namesInTask(player);
  const named = facts.filter(({ name }) => names.includes(name));
  return (
    <ul class={styles.facts} aria-label={t("Ports and labels")} tabIndex={0} data-scrolls>
      {(named.length && !isRouting ? named : facts).map(({ name, ns, ports, labels }, index) => (
        <li key={index}>
          {isRouting ? <Icon name="signpost" /> : <Cube />}
          <b>{ns === "default" ? name : `${ns}/${name}`}</b>{" "}
          {[...ports.map((port) => `:${port}`), ...labelTexts(labels)].join(" · ")}
        </li>
      ))}
    </ul>
  );
}

function ReleasePods({ pods }: { pods: PodRow[] }): VNode {
  return (
    <ul class={styles.facts} aria-label={t("Pods")} tabIndex={0} data-scrolls>
      {[...new Set(pods.map(({ image }) => image))].map((image) => {
        const group = pods.filter((pod) => pod.image === image);
        return (
          <li key={image}>
            {group.map((_, index) => (
              <Cube key={index} />
            ))}
            <b>{many("{n} pod", "{n} pods", group.length)}</b> {nameOf(image)}
            {group.some(({ ready }) => !ready) && ` · ${t("Not ready")}`}
          </li>
        );
      })}
    </ul>
  );
}
