// A Service. It's dashed because it's only a name and a list of endpoints: no traffic passes through it.

import type { VNode } from "preact";
import { Box, type BoxProps, classes } from "./box.tsx";
import styles from "./service-card.module.css";

interface Props extends BoxProps {
  name: string;
  color?: string;
  /** It has no endpoints, or its requests fail. */
  isBroken?: boolean;
}

export function ServiceCard({ name, color, isBroken, children, ...rest }: Props): VNode {
  return (
    <Box {...rest} class={classes(styles.card, isBroken && styles.broken, rest.class)} style={{ "--app": color, ...rest.style }}>
      <b class={styles.name}><span data-term="service">svc/</span>{name}</b>
      {children}
    </Box>
  );
}
