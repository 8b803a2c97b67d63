// A slider for a value that the server holds.

import type { InputHTMLAttributes, VNode } from "preact";
import { useState } from "preact/hooks";
import { isWithin } from "../core/clock.ts";
import styles from "./slider.module.css";

/** How long the picture may take to show a value that the server has accepted. */
const CONFIRM_MS = 3_000;

/** Return the value to show, and a function that moves it. The thumb stays where the user put it until it's confirmed. */
export function useDraggedValue(value: number, send: (value: number) => unknown): [number, (value: number) => void] {
  const [dragged, setDragged] = useState<{ value: number; at?: number }>({ value, at: -Infinity });

  async function move(next: number): Promise<void> {
    const moved = { value: next };
    setDragged(moved);
    await send(next);
    setDragged((latest) => (latest === moved ? { ...moved, at: performance.now() } : latest));
  }

  return [dragged.at === undefined || isWithin(dragged.at, CONFIRM_MS) ? dragged.value : value, move];
}

type Props = Pick<InputHTMLAttributes, "min" | "max" | "step" | "disabled" | "aria-label" | "aria-valuetext"> & {
  value: number;
  onMove(value: number): void;
};

export function Slider({ value, onMove, ...props }: Props): VNode {
  return (
    <input
      type="range"
      class={styles.slider}
      {...props}
      value={value}
      onInput={({ currentTarget }) => onMove(currentTarget.valueAsNumber)}
    />
  );
}
