// Pods, each a cube on a tile. Where there's no room, those that look alike share the first one's tile.

import type { VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { isElection } from "../../core/beats.ts";
import { Clerk, Protections } from "./clerk.tsx";
import { type Block, textAt } from "./model/scene.ts";
import { say, thingProps } from "./parts.tsx";
import styles from "./pods.module.css";
import type { View } from "./view.ts";

export const share = (size: number, capacity: number): string => `${((100 * size) / capacity).toFixed(2)}%`;

export const isFlying = ({ store: { beat } }: View, { key }: Block): boolean =>
  Boolean(beat && !isElection(beat) && beat.pods.includes(key));

interface Props {
  view: View;
  blocks: Block[];
  /** Makes each pod as wide as its share of this. */
  capacity?: number;
  before?: VNode | false;
  after?: VNode | false;
}

export function Pods({ view, blocks, capacity, before, after }: Props): VNode {
  const props = blocks.map((block) => thingProps(view, block));
  const looks = blocks.map((block, i) =>
    props[i].isSelected || isFlying(view, block)
      ? block.key
      : [
          block.name,
          block.status,
          block.light,
          block.version,
          block.badge && textAt(block.badge, 0),
          block.marks,
          JSON.stringify({ ...block.stall, rates: undefined }),
          props[i].isLit,
        ].join(),
  );
  const counts = new Map<string, number>();
  for (const look of looks) counts.set(look, (counts.get(look) ?? 0) + 1);
  return (
    <div class={classes(styles.pods, capacity && styles.sized)}>
      {before}
      {blocks.map((block, i) => {
        const { key, name, status, badge, version, detail, color, guest, marks, stall } = block;
        const [count, optional] = [counts.get(looks[i])!, { "data-optional": capacity ? "" : undefined }];
        const text = [name, version, detail, typeof badge === "string" && badge].filter(Boolean).join(" ");
        return (
          <span
            key={key}
            class={styles.place}
            style={{ "--app": color, width: capacity && share(block.size, capacity) }}
            data-repeat={looks.indexOf(looks[i]) < i || undefined}
            data-flying={isFlying(view, block) || undefined}
            data-stack={count > 1 || undefined}
          >
            <Box
              {...props[i]}
              class={styles.pod}
              title={block.label}
              aria-label={view.actionName?.(key, text)}
              style={{ "--guest": guest && share(guest, 1) }}
              data-phase={status}
              data-marks={marks.join(" ") || undefined}
              data-origin={block.origin}
              data-load={stall?.load}
              data-end={`pod ${key}`}
              data-shared-end={`pod ${blocks[looks.indexOf(looks[i])].key}`}
            >
              <Clerk block={block} />
              {stall && <Protections protections={stall.protections} />}
              <b {...optional}>
                {name}
                {version && <span> {version}</span>}
                {count > 1 && <i class={styles.count} style={{ "--count": count }} />}
              </b>
              {detail && <small {...optional}>{detail}</small>}
              {badge && !isFlying(view, block) && (
                <u {...optional} data-badge>
                  {say(view, badge)}
                </u>
              )}
            </Box>
            {stall?.isMissed && <i class={styles.wrongDoor} data-end={`wall ${key}`} data-term="target-port" />}
          </span>
        );
      })}
      {after}
    </div>
  );
}
