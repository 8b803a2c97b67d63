import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import styles from "./divider.module.css";

const [MIN, MAX] = [15, 85];
const KEY_STEP = 4;

interface Props {
  label: string;
  orientation: "vertical" | "horizontal";
  /** Gets the new position in percent of the parent element, or null for the default position. */
  onMove(percent: number | null): void;
  isHidden?: boolean;
}

/** A line between two panes. Drag it or use the arrow keys. A double click or Enter resets it. */
export function Divider({ label, orientation, onMove, isHidden }: Props): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const [position, setPosition] = useState(50);

  function percentAt({ x, y }: { x: number; y: number }): number {
    const box = ref.current!.parentElement!.getBoundingClientRect();
    return 100 * (orientation === "vertical" ? (x - box.x) / box.width : (y - box.y) / box.height);
  }
  const measure = () => percentAt(ref.current!.getBoundingClientRect());
  const moveTo = (percent: number) => onMove(Math.max(MIN, Math.min(MAX, percent)));
  const announce = () => setPosition(Math.round(measure()));

  // The panes have minimum sizes, so only the layout knows where the line ended up.
  useLayoutEffect(() => {
    if (ref.current === document.activeElement) announce();
  });

  function onKeyDown(event: KeyboardEvent): void {
    const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (direction) moveTo(measure() + direction * KEY_STEP);
    else if (event.key === "Enter") onMove(null);
    else return;
    event.preventDefault();
  }

  return (
    <div
      ref={ref}
      class={styles.divider}
      hidden={isHidden}
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={orientation}
      aria-valuenow={position}
      onFocus={announce}
      onKeyDown={onKeyDown}
      onDblClick={() => onMove(null)}
      onPointerDown={(event) => ref.current!.setPointerCapture(event.pointerId)}
      onPointerMove={(event) => ref.current!.hasPointerCapture(event.pointerId) && moveTo(percentAt(event))}
    />
  );
}
