// A node or a server, as every view draws it.

import type { ComponentChildren, VNode } from "preact";
import { t } from "../words.js";
import { Box, type BoxProps, classes } from "./box.tsx";
import styles from "./node-card.module.css";
import type { MachineRow } from "../core/rows.ts";
import type { Badge, NodeStatus } from "./status.ts";

interface Props extends BoxProps, Partial<NodeStatus> {
  name: string;
  /** A PowerButton. Without one, a dot shows whether the machine is on. */
  power?: ComponentChildren;
  /** Shown at the right end of the title. */
  aside?: ComponentChildren;
  /** Attributes of the title, which is the element that selects the node. */
  titleProps?: Record<string, unknown>;
}

/** Draw a node: `<NodeCard name={name} {...nodeStatus(store, name)}>{pods}</NodeCard>`. */
export function NodeCard({ name, look = "ok", real, recorded, power, aside, titleProps, label, onSelect, children, ...rest }: Props): VNode {
  // Buttons can't be nested, so the title is the button and the rest of the card only takes clicks.
  const onClick = (event: MouseEvent) => {
    event.stopPropagation();
    onSelect?.(false);
  };
  return (
    <Box {...rest} class={classes(styles.card, rest.class)} data-node={name} data-look={look} onClick={onSelect && onClick}>
      <div class={styles.head}>
        {power || <i class={styles.light} />}
        <Box class={styles.title} label={label} onSelect={onSelect} data-kind="Node" data-key={name} {...titleProps}>
          <b>{name}</b>
          {real && <StatusBadge {...real} />}
          {recorded && <StatusBadge {...recorded} />}
          {aside}
        </Box>
      </div>
      {children}
    </Box>
  );
}

export function StatusBadge({ level, text, term }: Badge): VNode {
  return <span class={styles.badge} data-level={level} data-term={term}>{text}</span>;
}

interface PowerProps {
  name: string;
  power: MachineRow["power"];
  /** The lab hasn't confirmed the last press yet. */
  isWaiting?: boolean;
  isDisabled?: boolean;
  /** Why the button is disabled, or why the lab refused. */
  note?: string;
  onPress: (event: MouseEvent) => void;
}

export function PowerButton({ name, power, isWaiting, isDisabled, note, onPress }: PowerProps): VNode {
  const verb = power === "off" ? "power-on" : "power-off";
  const onClick = (event: MouseEvent) => {
    event.stopPropagation();
    if (!isDisabled) onPress(event);
  };
  return (
    <button
      type="button"
      class={classes(styles.power, "pick")}
      aria-label={power === "off" ? t("Power on {name}", { name }) : t("Power off {name}", { name })}
      aria-disabled={isDisabled || undefined}
      data-state={isWaiting ? "waiting" : power}
      data-power={name}
      data-do={verb}
      data-term={verb}
      data-command={`${verb} ${name}`}
      data-more={note}
      onClick={onClick}
    >
      <svg viewBox="-11 -11 22 22" aria-hidden="true"><path d="M0-5.6v5.2M-3-3.8a5 5 0 1 0 6 0" /></svg>
    </button>
  );
}
