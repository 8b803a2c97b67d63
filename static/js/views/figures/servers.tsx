// The options of the `servers` figure that look inside a server. The stage draws the rest.

import type { VNode } from "preact";
import { containersOn } from "./container.tsx";
import { Machine } from "./kit/machine.tsx";
import { type FigureProps, useView } from "./kit/view.ts";
import { Libraries } from "./servers-libraries.tsx";
import { Kernels, Systems } from "./servers-systems.tsx";
import styles from "./servers.module.css";

export default function ServersFigure({ words }: FigureProps): VNode {
  const { store } = useView();
  const all = Object.keys(store.table("server")).sort();
  const chosen = all.filter((name) => words.includes(name));
  const Inside = words.includes("kernel") ? Kernels : words.includes("systems") ? Systems : Libraries;
  return (
    <div class={styles.servers}>
      {(chosen.length ? chosen : all).map((name) => (
        <Machine key={name} name={name}>
          <Inside server={name} containers={containersOn(store, name)} />
        </Machine>
      ))}
    </div>
  );
}
