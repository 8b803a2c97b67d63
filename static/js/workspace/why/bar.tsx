// The row that takes the time bar's place, and the focus, during a replay.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import styles from "./bar.module.css";

export function Bar({ label, children }: { label: string; children: ComponentChildren }): VNode {
  const row = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = row.current!;
    element.querySelector<HTMLElement>("[data-main]")?.focus();
    return () => {
      // In Present, a button with the focus would take the remote's keys.
      if (element.contains(document.activeElement) && !element.closest("[data-present]"))
        queueMicrotask(() => document.querySelector<HTMLElement>("[data-caption] button, #play")?.focus());
    };
  }, []);
  return (
    <section ref={row} id="loop" class={styles.bar} aria-label={label}>
      {children}
    </section>
  );
}
