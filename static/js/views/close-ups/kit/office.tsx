// The control plane's building.

import type { VNode } from "preact";
import { classes } from "../../../cluster/box.tsx";
import { Thing, type ThingProps } from "../../figures/kit/parts.tsx";
import styles from "./office.module.css";

export const Office = (props: ThingProps): VNode => <Thing {...props} class={classes(styles.office, props.class)} />;
