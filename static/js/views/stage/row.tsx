// A worker or a server: as long as its capacity, and filled by what runs on it.

import type { VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { t } from "../../words.js";
import type { Rect } from "./layout/geometry.ts";
import type { PlacedRow } from "./layout/rows.ts";
import { LINE, shorten, textWidth } from "./layout/text.ts";
import { at, BlockView, highlightProps, isSelected, PowerLight, powerButton, selectProps, TagView, Words } from "./parts.tsx";
import styles from "./row.module.css";
import type { View } from "./view.ts";

/** The power button and the gaps around the name. */
const POWER_WIDTH = 2.2;

/** Return whether a label fits in a box. In a tall box, it can break between its words. */
const fitsIn = (text: string, { w, h }: Rect): boolean => (h >= 2 * LINE ? text.split(" ") : [text]).every((line) => textWidth(line) < w - 0.9);

export function RowView({ view, placed, isSlim }: { view: View; placed: PlacedRow; isSlim: boolean }): VNode {
  const { row, label, note, free, bar, system, wanted } = placed;
  const title = selectProps(view, row);
  const onSelect = row.look === "spare" ? undefined : title.onSelect;
  // Buttons can't be nested, so the name is the button and the rest of the row only takes clicks.
  const onClick = (event: MouseEvent) => {
    event.stopPropagation();
    onSelect?.(false);
  };
  return (
    <Box
      {...highlightProps(view, row.names)} isSelected={Boolean(onSelect) && isSelected(view, row)} class={styles.row} style={at(placed)} role="group" aria-label={row.key}
      data-node={row.key} data-look={row.look} data-slim={isSlim || undefined} data-member={row.isMember || undefined} onClick={onSelect && onClick}
    >
      <div class={styles.label} style={at(label, placed)}>
        {(!row.isMember && powerButton(view, row.key)) || <PowerLight />}
        <Box {...title} onSelect={onSelect} label={onSelect && title.label} class={styles.title}>
          <b>{shorten(row.key, label.w - POWER_WIDTH, 1)}</b> {note && <Words view={view} span={note} />}
        </Box>
      </div>
      <div class={styles.bar} style={at(bar, placed)} data-bar />
      {free.map((each) => <div key={each.y === bar.y} class={styles.free} style={at(each, placed)}><Words view={view} span={each.span} /></div>)}
      {system.w > 0.1 && (
        <Box {...highlightProps(view, ["system"])} class={styles.system} style={at(system, placed)} title={row.system.text}>
          {textWidth(row.system.text) <= Math.max(system.w, system.w > 1 ? system.h : 0) - 0.1 && <small data-upright={textWidth(row.system.text) > system.w - 0.1 || undefined}>{row.system.text}</small>}
        </Box>
      )}
      {placed.tags.map((each) => <TagView key={each.tag.key} view={view} placed={each} parent={placed} />)}
      {placed.blocks.map((each) => <BlockView key={each.block.key} view={view} placed={each} parent={placed} />)}
      {wanted && <div class={styles.wanted} style={{ ...at(wanted, placed), "--excess": `${wanted.excess.toFixed(2)}em` }} data-wanted>{fitsIn(t("won’t fit"), wanted) && <small>{t("won’t fit")}</small>}</div>}
    </Box>
  );
}
