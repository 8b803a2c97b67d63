// A card in the control plane or among the traffic.

import type { ComponentChildren, VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { scaler } from "../../inspect/scaler.js";
import styles from "./card.module.css";
import { MORE_APPS } from "./layout/band.ts";
import type { PlacedCard } from "./layout/cards.ts";
import type { Rect } from "./layout/geometry.ts";
import { at, Gauge, highlightProps, isSelected, PowerLight, powerButton, selectProps, Words } from "./parts.tsx";
import { has, type View } from "./view.ts";

/** A click that reaches the background clears the selection. */
export const keepSelection = (event: Event): void => event.stopPropagation();

export function CardView({ view, placed, parent, children }: { view: View; placed: PlacedCard; parent?: Rect; children?: ComponentChildren }): VNode {
  const { card, card: { key, lines, machine, workload, gauge, log, table } } = placed;
  const { store, controls, select } = view;
  const body = selectProps(view, card);
  const isChosen = Boolean(select) && isSelected(view, card);
  const opens = key === "plane" && has(view, "leaders") && select;
  if (key === MORE_APPS && controls) body.onSelect = () => controls.view?.("apps");
  if (key === "cable" && view.toggleCable) body.onSelect = view.toggleCable;
  if (opens && isChosen) body.onSelect = () => select(null);
  return (
    <Box
      {...highlightProps(view, card.names)} isSelected={isChosen && !opens} class={styles.card} style={{ ...at(placed, parent), "--app": card.color }}
      data-card={key} data-node={machine} data-workload={workload?.name} data-look={card.look} data-level={card.level || undefined} data-colored={card.color && ""}
    >
      {machine && (powerButton(view, machine) ?? <PowerLight />)}
      <Box {...body} label={body.onSelect && body.label} class={styles.body} aria-expanded={opens ? isChosen : undefined}>
        {lines.map((line, i) => <span key={i} class={styles.line}>{line.map((span, j) => <Words key={j} view={view} span={span} />)}</span>)}
        {gauge && <Gauge view={view} share={gauge} />}
        {log && <span class={styles.log} data-term="log">{log.map((isCommitted, i) => <i key={i} data-committed={isCommitted || undefined} />)}</span>}
        {table && <table><tbody>{table.map(([heading, ...cells]) => <tr key={heading}><th scope="row">{heading}</th>{cells.map((cell, i) => <td key={i}>{cell}</td>)}</tr>)}</tbody></table>}
        {children}
      </Box>
      {workload && !store.isTerminalOnly && <div class={styles.stepper} onClick={keepSelection}>{scaler(store, controls, workload, { where: "picture", hasCount: false })}</div>}
    </Box>
  );
}
