// The control plane: its nodes, what it stores, and the scheduler with the pods that wait for a node.

import type { VNode } from "preact";
import { classes } from "../../cluster/box.tsx";
import { t } from "../../words.js";
import styles from "./band.module.css";
import { CardView, keepSelection } from "./card.tsx";
import type { Band } from "./layout/band.ts";
import type { Rect } from "./layout/geometry.ts";
import type { Plane, Tally } from "./model/scene.ts";
import { at, BlockView, TagView } from "./parts.tsx";
import type { View } from "./view.ts";

export function BandView({ view, band, plane }: { view: View; band: Band; plane?: Plane }): VNode {
  const { queue } = band;
  return (
    <div class={classes(styles.band, plane && styles.plane)} style={at(band)} data-blocked={plane?.isBlocked || undefined} role="group" aria-label={t("Control plane")}>
      {band.buildings.map((each) => <div key={each.key} class={styles.building} style={at(each, band)} data-blocked={each.isBlocked || undefined} data-building={each.key} />)}
      {band.cards.map((each) => <CardView key={each.card.key} view={view} placed={each} parent={band} />)}
      {band.tallies.map((each, i) => <Seats key={i} tally={each.tally} style={at(each, band)} />)}
      {band.tags.map((each) => <TagView key={each.tag.key} view={view} placed={each} parent={band} />)}
      {band.dragControl && <div class={styles.sites} style={at(band.dragControl, band)}>{view.dragControl?.()}</div>}
      {queue && (
        <div key="queue" class={styles.queue} style={at(queue, band)} data-level={queue.label.card.level || undefined} data-queue>
          <CardView view={view} placed={{ ...queue.label, card: { ...queue.label.card, look: "bare" } }} parent={queue} />
          {queue.blocks.map((each) => <BlockView key={each.block.key} view={view} placed={each} parent={queue} />)}
        </div>
      )}
    </div>
  );
}

/** A meter of the votes, with a line at the quorum. It stays narrow, so that no seat seems to belong to the node above it. */
function Seats({ tally: { title, count, taken, all, quorum }, style }: { tally: Tally; style: Record<keyof Rect | string, string> }): VNode {
  return (
    <div class={styles.tally} style={style} data-term="quorum" data-tally onClick={keepSelection}>
      <small>{title}</small> <b>{count}</b>
      <div class={styles.seats} aria-hidden="true">
        {Array.from({ length: all }, (_, seat) => <i key={seat} data-taken={seat < taken || undefined} data-quorum={seat + 1 === quorum || undefined} />)}
      </div>
    </div>
  );
}
