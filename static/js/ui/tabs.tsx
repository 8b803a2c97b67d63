import type { VNode } from "preact";
import { useState } from "preact/hooks";
import styles from "./tabs.module.css";

export interface Tab {
  id: string;
  label: string;
}

interface Props {
  label: string;
  tabs: Tab[];
  /** Empty if every panel is closed. */
  selected: string;
  onSelect(id: string, isPointer: boolean): void;
}

/** A row of tabs. It's one stop for the Tab key, and the arrow keys move within it. */
export function Tabs({ label, tabs, selected, onSelect }: Props): VNode {
  const [focused, setFocused] = useState("");
  const current = Math.max(
    0,
    tabs.findIndex(({ id }) => id === selected),
  );

  function onKeyDown(event: KeyboardEvent): void {
    const wanted = { ArrowLeft: current - 1, ArrowRight: current + 1, Home: 0, End: -1 }[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    const index = (wanted + tabs.length) % tabs.length;
    (event.currentTarget as HTMLElement).querySelectorAll("button")[index].focus();
    onSelect(tabs[index].id, false);
  }

  return (
    <div class={styles.tabs} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map((tab, index) => (
        <button
          key={tab.id}
          type="button"
          role="tab"
          data-tab={tab.id}
          aria-current={tab.id === selected || undefined}
          // Orca speaks any tab that becomes selected, wherever the focus is.
          aria-selected={tab.id === selected && tab.id === focused}
          onFocus={() => setFocused(tab.id)}
          onBlur={() => setFocused("")}
          tabIndex={index === current ? 0 : -1}
          onClick={(event) => onSelect(tab.id, event.detail > 0)}
        >
          {tab.label}
        </button>
      ))}
    </div>
  );
}
