// A few lines of text in the control plane.

import type { VNode } from "preact";
import { Box, type BoxProps, classes } from "../../cluster/box.tsx";
import styles from "./card.module.css";
import type { Card } from "./model/scene.ts";
import { Gauge, Lines, thingProps } from "./parts.tsx";
import type { View } from "./view.ts";

export function CardView({ view, card, ...rest }: { view: View; card: Card } & BoxProps): VNode {
  const { key, lines, gauge } = card;
  const props = { ...thingProps(view, card), ...rest };
  return (
    <Box
      {...props}
      label={props.onSelect && props.label}
      class={classes(styles.card, rest.class)}
      data-card={key}
      data-look={card.look}
      data-level={card.level || undefined}
    >
      <Lines view={view} lines={lines} />
      {gauge && <Gauge view={view} share={gauge} />}
    </Box>
  );
}
