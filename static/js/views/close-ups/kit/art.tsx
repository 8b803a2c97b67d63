// The shop's things, at a close-up's size.

import type { ComponentChildren, VNode } from "preact";
import { classes } from "../../../cluster/box.tsx";
import { appColor } from "../../../cluster/color.ts";
import { describePod, type PodStatus } from "../../../cluster/status.ts";
import { t } from "../../../words.js";
import { Thing, type ThingProps } from "../../figures/kit/parts.tsx";
import { type KeyedPod, useView } from "../../figures/kit/view.ts";
import { Clerk } from "../../stage/clerk.tsx";
import { CubeEdges } from "../../stage/icons.tsx";
import type { Stall } from "../../stage/model/scene.ts";
import { Tree } from "../../stage/scenery.tsx";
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
export function Cube(props: CubeProps): VNode {
  const { status = "ok", color, load = "serving", count = 1, children, ...rest } = props;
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

/** A pod that has been deleted, and stays for comparison. */
export const DeletedCube = (props: CubeProps): VNode => <Cube {...props} status="ghost" data-deleted />;

/** Marks a pod that has just been created. */
export const NewBadge = (): VNode => <span class={styles.new}>{t("new")}</span>;

/** A pod that's wanted, but isn't there. */
export const MissingCube = (props: ThingProps): VNode => (
  <Thing {...props} class={classes(styles.cube, props.class)} data-missing>
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <CubeEdges />
    </svg>
    {props.children}
  </Thing>
);

interface CrateProps extends ThingProps {
  color?: string;
  state?: "running" | "idle" | "down";
}

/** A container is a ribbed shipping box. `--depth` sets how much of its top and side shows. */
export const Crate = ({ color, state = "running", ...rest }: CrateProps): VNode => (
  <Thing
    {...rest}
    class={classes(styles.crate, rest.class)}
    style={{ "--paint": color, ...rest.style }}
    data-crate={state}
  />
);

/** The white plate that a container's name is written on. */
export const Plate = (props: ThingProps): VNode => <Thing {...props} class={classes(styles.plate, props.class)} />;

/** The pointed end of a tag or a sign. It stretches with its text. */
const Tip = (): VNode => (
  <svg class={styles.tip} viewBox="0 0 10 20" preserveAspectRatio="none" aria-hidden="true">
    <path d="M0 0l10 10-10 10" />
  </svg>
);

/** A label. Those that match are gold, so they look alike. */
export const Tag = ({ isMatch, ...rest }: ThingProps & { isMatch?: boolean }): VNode => (
  <Thing {...rest} class={classes(styles.tag, rest.class)} data-match={isMatch || undefined}>
    <Tip />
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
  /** Its name is written on the walkway, which leaves the office's room to the pods. */
  hasPlaque?: boolean;
}

/** A machine. Its children stand on the floor, in a row. */
export const Floor = ({ office, isOff, hasPlaque, children, ...rest }: FloorProps): VNode => (
  <Thing {...rest} class={classes(styles.floor, rest.class)} data-off={isOff || undefined}>
    <div data-wall>{children}</div>
    {office && <div data-office={hasPlaque ? "plaque" : ""}>{office}</div>}
  </Thing>
);

interface SignpostProps extends ThingProps {
  kind?: string;
  name: string;
  /** It's a neighbor of the subject. */
  isFaint?: boolean;
}

/** A Service's signpost, in the color `--app`. Its children hang under the sign, and roads pass its foot. */
export const Signpost = ({ kind, name, isFaint, children, ...rest }: SignpostProps): VNode => (
  <Thing {...rest} class={classes(styles.signpost, rest.class)} data-faint={isFaint || undefined}>
    <span data-sign>
      {kind && <small>{kind}</small>} <b>{name}</b>
      <Tip />
    </span>
    {children}
  </Thing>
);

/** A white board with an outline. */
export const Board = (props: ThingProps): VNode => <Thing {...props} class={classes(styles.board, props.class)} />;

/** The pavement, from the top of a scene's grid area "ground", or `--ground` above its bottom, to the picture's edges. */
export const Ground = (): VNode => <i class={styles.ground} />;

export const Trees = (props: { class?: string }): VNode => (
  <span class={classes(styles.trees, props.class)}>
    <Tree />
    <Tree />
  </span>
);
