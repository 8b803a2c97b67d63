// The `close-up` figure: the workers, with each pod drawn large enough to show the containers inside.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { Cube } from "../stage/icons.tsx";
import styles from "./close-up.module.css";
import { Machine } from "./kit/machine.tsx";
import { Card, Note } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type KeyedPod, podsOf, useView } from "./kit/view.ts";

export default function CloseUpFigure(): VNode {
  const { store } = useView();
  const machines = store.table("machine");
  const workers = Object.keys(machines)
    .filter((name) => machines[name].role === "worker")
    .sort();
  const pods = podsOf(store);
  const draw = (some: KeyedPod[]) => some.map((pod) => <Wrapper key={pod.key} pod={pod} />);
  return (
    <div class={styles.workers}>
      {workers.map((name) => (
        <Machine key={name} name={name}>
          {draw(pods.filter(({ node }) => node === name))}
        </Machine>
      ))}
      {draw(pods.filter(({ node }) => !workers.includes(node)))}
    </div>
  );
}

function Wrapper({ pod }: { pod: KeyedPod }): VNode {
  // The table lists containers only for a pod that has several.
  const containers = pod.containers.length > 1 ? pod.containers : [{ name: pod.image, started: pod.runs }];
  return (
    <Pod pod={pod} form="open" class={styles.pod} name={`${t("Pod")} ${pod.name}`} detail={pod.ip && `IP ${pod.ip}`}>
      {containers.map(({ name, started }) => (
        <Card key={name} class={styles.container} isVacant={!started}>
          <Cube />
          <Note term="container">{t("Container")}</Note> <code>{name}</code>
        </Card>
      ))}
    </Pod>
  );
}
