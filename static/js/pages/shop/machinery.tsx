// What runs the learner's shop, in the stage's shapes. A part that a later lesson adds is only an outline.

import type { ComponentChildren, VNode } from "preact";
import { Crown, Cube, Icon } from "../../views/stage/icons.tsx";
import styles from "./machinery.module.css";
import { describe, type PartName } from "./parts.ts";

const MIDDLE = 130;
/** Each worker's center line, and the parts that add the worker and its first pod. */
const WORKERS: [y: number, machine: PartName, pod: PartName][] = [
  [46, "copy", "copy"],
  [MIDDLE, "container", "container"],
  [214, "worker", "spare"],
];

const icon = (x: number, y: number, size: number, color: string, shape: VNode) => (
  <svg x={x - size / 2} y={y - size / 2} width={size} height={size} style={{ color: `var(--${color})` }}>
    {shape}
  </svg>
);
const box = (x: number, y: number, width: number, height: number, radius: number, look = styles.card) => (
  <rect
    class={`${styles.shape} ${look}`}
    x={x - width / 2}
    y={y - height / 2}
    width={width}
    height={height}
    rx={radius}
  />
);
const disc = (x: number, y: number, size: number) => box(x, y, size, size, size / 2);
const power = (x: number, y: number) => icon(x, y, 18, "ok", <Icon name="power" />);

interface Props {
  built: PartName[];
  lit: PartName;
  onPoint(part: PartName): void;
}

export function Machinery({ built, lit, onPoint }: Props): VNode {
  const has = (name: PartName) => built.includes(name);
  const part = (name: PartName, outline: ComponentChildren, details?: ComponentChildren) => (
    <g
      class={styles.part}
      data-part={name}
      data-built={has(name)}
      data-lit={name === lit}
      onPointerEnter={() => onPoint(name)}
    >
      {outline}
      {has(name) && details}
    </g>
  );
  // The first pod always has its outline, so that a learner who starts with the sidecar can see it.
  const pod = (name: PartName, x: number, y: number) =>
    (has(name) || name === "container") && (
      <>
        {part(name, box(x, y, 42, 46, 10, styles.tile), icon(x, y, 26, "app-0", <Cube />))}
        {has("sidecar") && part("sidecar", disc(x + 13, y + 17, 19), icon(x + 13, y + 17, 13, "app-2", <Cube />))}
      </>
    );
  const route = (y: number) => `M0 ${MIDDLE}H140C166 ${MIDDLE} 154 ${y} 180 ${y}`;
  return (
    <svg class={styles.machinery} viewBox="0 0 540 260" role="img" aria-label={built.map(describe).join(" ")}>
      <path class={`${styles.wire} ${styles.fromAbove}`} d={`M42 0V${MIDDLE}`} />
      <g class={styles.routes}>
        {WORKERS.map(
          ([y, , first]) =>
            (has(first) || has("deployment") || y === MIDDLE) && <path class={styles.wire} d={route(y)} />,
        )}
      </g>
      {part("ingress", disc(42, MIDDLE, 50), icon(42, MIDDLE, 28, "text", <Icon name="door" />))}
      {part("service", box(112, MIDDLE, 58, 36, 18), icon(112, MIDDLE, 22, "app-0", <Icon name="signpost" />))}
      {WORKERS.map(([y, machine, first]) => (
        <>
          {has("plane") && has(machine) && (
            <path class={styles.heartbeat} d={`M388 ${y}C404 ${y} 398 ${Math.min(y, 170)} 414 ${Math.min(y, 170)}`} />
          )}
          {part(
            machine,
            box(284, y, 208, 72, 14),
            <>
              <circle class={styles.line} cx="205" cy={y} r="15" />
              {power(205, y)}
              <path class={styles.line} d={`M230 ${y - 35}v70`} />
            </>,
          )}
          {pod(first, 260, y)}
          {pod("deployment", 308, y)}
          {pod("autoscaler", 356, y)}
        </>
      ))}
      {part(
        "plane",
        box(474, 101, 120, 182, 14, styles.plane),
        <>
          {has("quorum") && <path class={styles.raft} d="M474 38 446 80h56z" />}
          {disc(474, 38, 34)}
          {icon(474, 37, 18, "raft", <Crown />)}
        </>,
      )}
      {(has("plane") || has("quorum")) && [446, 502].map((x) => part("quorum", disc(x, 80, 32), power(x, 80)))}
      {(has("plane") || has("deployment")) &&
        part(
          "deployment",
          box(474, 125, 100, 32, 9),
          [0, 1, 2, 3, 4, 5].map((i) => (
            <rect x={434 + i * 14} y="120" width="10" height="10" rx="2.5" fill="var(--app-0)" />
          )),
        )}
      {(has("plane") || has("autoscaler")) &&
        part(
          "autoscaler",
          box(474, 165, 100, 32, 9),
          [4, 6, 10, 16, 20, 13].map((height, i) => (
            <rect x={434 + i * 14} y={175 - height} width="10" height={height} rx="2" fill="var(--app-1)" />
          )),
        )}
      {part(
        "image",
        box(474, 227, 120, 46, 12),
        ["app-0", "app-1", "app-system"].map((color, i) => (
          <rect x={452 - i * 8} y={213 + i * 10} width={44 + i * 16} height="8" rx="3" fill={`var(--${color})`} />
        )),
      )}
    </svg>
  );
}
