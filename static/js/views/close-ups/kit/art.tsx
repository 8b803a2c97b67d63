// The shop's things, at a close-up's size.

import type { ComponentChildren, VNode } from "preact";
import { classes } from "../../../cluster/box.tsx";
import { appColor } from "../../../cluster/color.ts";
import { describePod, type PodStatus } from "../../../cluster/status.ts";
import { Thing, type ThingProps } from "../../figures/kit/parts.tsx";
import { type KeyedPod, useView } from "../../figures/kit/view.ts";
import { Clerk } from "../../stage/clerk.tsx";
import type { Stall } from "../../stage/model/scene.ts";
import styles from "./art.module.css";

interface CubeProps extends ThingProps {
  status?: PodStatus;
  color?: string;
  /** How hard it's working, which its face shows. */
  load?: Stall["load"];
  /** It stands for this many that look alike. */
  count?: number;
}

/** A cube with a face, above its children. Set its size with `--cube`. */
export function Cube({ status = "ok", color, load = "serving", count = 1, children, ...rest }: CubeProps): VNode {
  const stall = { load, protections: [] } as unknown as Stall;
  return (
    <Thing {...rest} class={classes(styles.cube, rest.class)} style={{ "--app": color, ...rest.style }} data-faces>
      <Clerk block={{ key: "", name: "", status, size: 0, marks: [], stall }} />
      {count > 1 && <b class={styles.count}>×{count}</b>}
      {children}
    </Thing>
  );
}

/** A pod's cube, which can be selected. Roads find it by its key. */
export function PodCube({ pod, ...rest }: CubeProps & { pod: KeyedPod }): VNode {
  const { store } = useView();
  const label = describePod(pod, pod.state);
  return (
    <Cube
      object={["Pod", pod.key]}
      end={pod.key}
      status={pod.state}
      color={appColor(store, pod)}
      label={label}
      aria-label={label}
      {...rest}
    />
  );
}

/** A label. Those that match are gold, so they look alike. */
export const Tag = ({ isMatch, ...rest }: ThingProps & { isMatch?: boolean }): VNode => (
  <Thing {...rest} class={classes(styles.tag, rest.class)} data-match={isMatch || undefined}>
    <code>{rest.children}</code>
  </Thing>
);

/** Floors under one roof. */
export const Building = (props: ThingProps): VNode => (
  <Thing {...props} class={classes(styles.building, props.class)} />
);

interface FloorProps extends ThingProps {
  /** The machine's name, and whatever else goes in its office on the right. */
  office?: ComponentChildren;
  isOff?: boolean;
}

/** A machine. Its children stand on the floor, in a row. */
export const Floor = ({ office, isOff, children, ...rest }: FloorProps): VNode => (
  <Thing {...rest} class={classes(styles.floor, rest.class)} data-off={isOff || undefined}>
    <div data-wall>{children}</div>
    {office && <div data-office>{office}</div>}
  </Thing>
);

/** A Service's signpost, in the color `--app`. Its children hang under the sign, and roads pass its foot. */
export const Signpost = ({ kind, name, children, ...rest }: ThingProps & { kind?: string; name: string }): VNode => (
  <Thing {...rest} class={classes(styles.signpost, rest.class)}>
    <span data-sign>
      {kind && <small>{kind}</small>} <b>{name}</b>
    </span>
    {children}
  </Thing>
);

/** A white board with an outline. */
export const Board = (props: ThingProps): VNode => <Thing {...props} class={classes(styles.board, props.class)} />;
