// Things joined by wires. CSS places the things, and the wires are drawn between wherever they land.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { classes } from "../../../cluster/box.tsx";
import { Icon } from "../../stage/icons.tsx";
import styles from "./diagram.module.css";
import { type Curve, type Edges, route } from "./route.ts";

export interface Wire {
  /** The `end` of a thing. A wire with a missing end isn't drawn. */
  from: string;
  to: string;
  /** Dots travel along a flowing wire, an idle one is dashed, and a broken one has a cross. */
  state?: "flowing" | "connected" | "idle" | "broken";
  color?: string;
  label?: ComponentChildren;
  /** Says in words what the wire shows. */
  description?: string;
  /** How far along the wire its label or cross is. */
  at?: number;
  /** Its share of the traffic, which makes it thicker. */
  share?: number;
  /** Meets the larger thing opposite the smaller one, instead of in its middle. */
  isStraight?: boolean;
  hasArrow?: boolean;
}

interface Props {
  wires: (Wire | false | undefined)[];
  /** Runs from left to right where there's room. Otherwise, a diagram runs downward. */
  turns?: boolean;
  class?: string;
  children: ComponentChildren;
}

export function Diagram({ wires, turns, class: extra, children }: Props): VNode {
  return (
    <div class={classes(styles.diagram, turns && styles.turns, extra)}>
      {children}
      <Wires wires={wires.filter((wire) => !!wire)} />
    </div>
  );
}

/** Offsets ignore transforms, so neither a pod in flight nor a scaled projector moves a wire. */
export function edgesOf(root: HTMLElement, end: string): Edges | null {
  const element = root.querySelector<HTMLElement>(`[data-end="${CSS.escape(end)}"]`);
  if (!element?.offsetParent) return null;
  let [x, y] = [0, 0];
  for (let each = element; each !== root; each = each.offsetParent as HTMLElement)
    [x, y] = [x + each.offsetLeft, y + each.offsetTop];
  return { x: [x, x + element.offsetWidth], y: [y, y + element.offsetHeight] };
}

function Wires({ wires }: { wires: Wire[] }): VNode {
  const layer = useRef<HTMLDivElement>(null);
  const [curves, setCurves] = useState<(Curve | null)[]>([]);
  useLayoutEffect(() => {
    const root = layer.current!.parentElement!;
    // An observer first reports after the page's own layout, so measuring never forces another.
    const observer = new ResizeObserver(() => {
      const axis = getComputedStyle(root).flexDirection === "row" ? "x" : "y";
      const measured = wires.map(({ from, to, isStraight }) => {
        const [a, b] = [edgesOf(root, from), edgesOf(root, to)];
        return a && b && route(a, b, axis, isStraight);
      });
      setCurves((old) => (JSON.stringify(old) === JSON.stringify(measured) ? old : measured));
    });
    for (const element of [root, ...root.querySelectorAll("[data-end]")]) observer.observe(element);
    return () => observer.disconnect();
  }, [wires]);
  return (
    <div ref={layer} class={styles.wires}>
      {wires.map((wire, i) => curves[i] && <WireView key={i} wire={wire} curve={curves[i]} order={i} />)}
    </div>
  );
}

function WireView({ wire, curve: { x, y, dx, dy, axis }, order }: { wire: Wire; curve: Curve; order: number }): VNode {
  const { state = "connected", label, description, at = 0.5 } = wire;
  const handles = axis === "x" ? `${dx / 2} 0 ${dx / 2} ${dy}` : `0 ${dy / 2} ${dx} ${dy / 2}`;
  const back = -6 * Math.sign(axis === "x" ? dx : dy);
  const arrow = axis === "x" ? `m${back} -5l${-back} 5l${back} 5` : `m-5 ${back}l5 ${-back}l5 ${back}`;
  // The cubic Bézier curve at `at`, along its axis and across it.
  const [along, across] = [1.5 * at * (1 - at) + at ** 3, 3 * at ** 2 - 2 * at ** 3];
  const place = {
    left: `${x + dx * (axis === "x" ? along : across)}px`,
    top: `${y + dy * (axis === "x" ? across : along)}px`,
  };
  const track = {
    left: `${x}px`,
    top: `${y}px`,
    width: `${Math.abs(dx)}px`,
    height: `${Math.abs(dy)}px`,
    scale: `${dx < 0 ? -1 : 1} ${dy < 0 ? -1 : 1}`,
  };
  return (
    <div
      class={styles.wire}
      style={{ "--wire": wire.color, "--share": wire.share, "--order": order }}
      data-wire={state}
      data-from={wire.from}
      data-to={wire.to}
    >
      <svg aria-hidden="true">
        <path d={`M${x} ${y}c${handles} ${dx} ${dy}${wire.hasArrow && state !== "broken" ? arrow : ""}`} />
      </svg>
      {state === "flowing" && (
        <span class={styles.dots}>
          <span style={track} data-axis={axis}>
            <i>
              <i />
            </i>
          </span>
        </span>
      )}
      {(label || state === "broken") && (
        <small style={place} title={description}>
          {state === "broken" && <Icon name="cross" />}
          {label}
        </small>
      )}
      {description && <span class="unseen">{description}</span>}
    </div>
  );
}
