// Items that the learner moves between places: by dragging, or by choosing an item and then a place.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { t } from "../../../words.js";
import styles from "./controls.module.css";
import type { Control, Controls } from "./controls.ts";

/** A press that moves less than this is a tap. */
const DRAG_MIN_PX = 6;

export function DragControl({ controls, control }: { controls: Controls; control: Control }): VNode {
  const [held, setHeld] = useState("");
  const press = useRef({ x: 0, y: 0, isDrag: false });
  const items = controls.items(control);

  function moveTo(item: string, place?: string): void {
    if (item && place !== undefined && place !== controls.value(control, item)) controls.choose(control, item, place);
    setHeld("");
  }

  const chip = (item: string) => (
    <button
      key={item} type="button" class={styles.chip} aria-pressed={item === held} aria-busy={controls.requested(control, item) !== undefined}
      onPointerDown={({ currentTarget, pointerId, x, y }) => {
        press.current = { x, y, isDrag: false };
        currentTarget.setPointerCapture(pointerId);
      }}
      onPointerMove={({ currentTarget, pointerId, x, y }) => {
        if (!currentTarget.hasPointerCapture(pointerId)) return;
        press.current.isDrag ||= Math.hypot(x - press.current.x, y - press.current.y) > DRAG_MIN_PX;
        currentTarget.style.translate = `${x - press.current.x}px ${y - press.current.y}px`;
      }}
      onPointerUp={({ x, y }) => press.current.isDrag && moveTo(item, document.elementsFromPoint(x, y).find((each) => each.matches("[data-place]"))?.getAttribute("data-place") ?? undefined)}
      onLostPointerCapture={({ currentTarget }) => (currentTarget.style.translate = "")}
      onClick={({ detail }) => (!detail || !press.current.isDrag) && setHeld(item === held ? "" : item)}
    >
      {item}
    </button>
  );

  return (
    <div class={styles.places}>
      {items.filter((item) => !control.options.some(({ value }) => value === controls.value(control, item))).map(chip)}
      {control.options.map(({ value, label }) => (
        <div key={value} class={styles.place} role="group" aria-label={label} data-place={value}>
          <small>{label}</small>
          {items.filter((item) => controls.value(control, item) === value).map(chip)}
          {held && controls.value(control, held) !== value && <button type="button" class={styles.target} onClick={() => moveTo(held, value)}>{t("Move here")}</button>}
        </div>
      ))}
    </div>
  );
}
