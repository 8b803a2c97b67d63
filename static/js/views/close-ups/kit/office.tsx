// The control plane's building.

import type { VNode } from "preact";
import { classes } from "../../../cluster/box.tsx";
import { Thing, type ThingProps } from "../../figures/kit/parts.tsx";
import styles from "./office.module.css";

export const Office = ({ isBlocked, ...rest }: ThingProps & { isBlocked?: boolean }): VNode => (
  <Thing {...rest} class={classes(styles.office, rest.class)} data-blocked={isBlocked || undefined} />
);
