// Outlines the selected object, and puts a spotlight on the highlighted one.

import type { ReadonlySignal } from "@preact/signals";
import type { VNode } from "preact";
import type { Store } from "../../core/lab.ts";
import { many } from "../../words.js";
import { type Box, labelOf, placeLabel } from "../model/pointer.ts";
import type { Screen } from "../model/screen.ts";
import type { Targets } from "./pointer-targets.ts";
import styles from "./pointer.module.css";

const EVERYTHING = { x: 0, y: 0, width: "100%", height: "100%" };

interface Props {
  store: Store;
  screen: Screen;
  targets: ReadonlySignal<Targets | null>;
}

export function Pointer({ store, screen: { selection, highlight }, targets: { value: targets } }: Props): VNode | null {
  if (!targets) return null;
  const { selected, highlighted, hiddenApps } = targets;
  const named = highlight ?? selection;
  const about = named && labelOf(store, named);
  const anchor = (highlight ? highlighted : selected).toSorted((a, b) => a.y - b.y || a.x - b.x).at(0);
  const label = anchor && placeLabel(anchor, targets, targets.nodeNames);
  const rings = (boxes: Box[]) => boxes.map((box) => <rect {...box} rx={targets.em * 0.7} />);
  return (
    <div class={styles.pointer}>
      <svg key={highlight?.key} aria-hidden="true">
        {selection?.kind !== "Cluster" && <g class={styles.outline}>{rings(selected)}</g>}
        {highlighted.length > 0 && (
          <>
            <mask id="spotlight" maskUnits="userSpaceOnUse" {...EVERYTHING}>
              <rect {...EVERYTHING} fill="white" />
              {rings(highlighted)}
            </mask>
            <rect {...EVERYTHING} class={styles.veil} mask="url(#spotlight)" />
            <g class={styles.spot}>{rings(highlighted)}</g>
          </>
        )}
      </svg>
      {about && label && (
        <p
          data-announce
          class={[
            styles.label,
            label.isBelow && styles.below,
            !highlight && styles.selected,
            !label.hasArrow && styles.cornered,
          ]
            .filter(Boolean)
            .join(" ")}
          style={{
            left: `${label.x}px`,
            top: `${label.y}px`,
            maxWidth: `${label.room}px`,
            "--along": `${100 * label.along}%`,
          }}
        >
          <span>
            <small>{about.label}</small> {about.name}
          </span>
        </p>
      )}
      {about && !label && highlight && (
        <p data-announce class={styles.caption}>
          <span>
            <small>{about.label}</small> {about.name}
          </span>
        </p>
      )}
      {hiddenApps > 0 && (
        <p class={styles.more}>{many("{n} more app not shown", "{n} more apps not shown", hiddenApps)}</p>
      )}
    </div>
  );
}
