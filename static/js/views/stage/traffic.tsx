// The customers, the Ingress and the Services, and the wires from them to the machines.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { CardView } from "./card.tsx";
import type { Point } from "./layout/geometry.ts";
import type { Layout } from "./layout/layout.ts";
import type { Wires } from "./layout/wires.ts";
import type { Traffic } from "./model/scene.ts";
import styles from "./traffic.module.css";
import type { View } from "./view.ts";

const PEOPLE = 10;

export function TrafficView({ view, traffic: { customers, followed }, layout }: { view: View; traffic: Traffic; layout: Layout }): VNode {
  const isColumn = !layout.isNarrow && layout.rows.length > 0;
  return (
    <div role="group" aria-label={t("Traffic")} class={styles.traffic} data-column={isColumn || undefined}>
      {layout.traffic.map((each) => {
        const { key } = each.card;
        return (
          <CardView key={key} view={view} placed={each}>
            {key === customers?.key && <People {...customers} isMeter={!isColumn} />}
            {(layout.isNarrow || layout.columns > 1) && layout.rows.length > 0 && key === followed && <i class={styles.followed} />}
          </CardView>
        );
      })}
    </div>
  );
}

/** Ten customers stand for all of them. Anyone who's hurt at all is at least one. */
function People({ failing, slow, level, isMeter }: NonNullable<Traffic["customers"]> & { isMeter: boolean }): VNode {
  const bad = failing && Math.max(1, Math.round(PEOPLE * failing));
  const warn = slow && Math.min(PEOPLE - bad, Math.max(1, Math.round(PEOPLE * slow)));
  return (
    <span class={isMeter ? styles.meter : styles.people} aria-hidden="true">
      {Array.from({ length: PEOPLE }, (_, i) => {
        const mood = !level ? "idle" : i >= PEOPLE - bad ? "bad" : i >= PEOPLE - bad - warn ? "warn" : "ok";
        return isMeter ? <i key={i} data-mood={mood} /> : <svg key={i} data-mood={mood} viewBox="0 0 10 14"><circle cx="5" cy="3.4" r="2.6" /><path d="M.8 14v-2.6a4.2 4.2 0 0 1 8.4 0V14z" /></svg>;
      })}
    </span>
  );
}

const pathOf = (points: Point[]): string => `M${points.map(([x, y]) => `${x.toFixed(2)} ${y.toFixed(2)}`).join("L")}`;
const crossAt = ([x, y]: Point, size: number): string => pathOf([[x - size, y - size], [x + size, y + size]]) + pathOf([[x - size, y + size], [x + size, y - size]]);

/** The wires are below the cards, and the signs where they break are above them. */
export function WiresView({ view: { store }, layout, wires, followed }: { view: View; layout: Layout; wires: Wires; followed?: string }): VNode {
  const focus = store.selection?.kind === "Service" ? store.selection.key : store.follow;
  const box = { viewBox: `0 0 ${layout.width.toFixed(2)} ${layout.height.toFixed(2)}`, "aria-hidden": true } as const;
  const beats = wires.heartbeats.filter(({ state }) => state !== "silent");
  const [lineX, lineTop] = beats[0]?.points.at(-1) ?? [0, 0];
  const hasLabel = beats.length > 1 && !layout.isNarrow && layout.columns === 1 && !layout.rows.some(({ wanted }) => wanted);
  return (
    <>
      <svg {...box} class={styles.wires}>
        <path class={styles.trunk} d={wires.trunks.map(pathOf).join("")} />
        <path class={styles.heartbeats} data-unheard={beats[0]?.state === "unheard" || undefined} d={beats.map(({ points }) => pathOf(points)).join("")} />
        {wires.ribbons.map(({ source, row, outcome, color, width, points }) => (
          <path
            key={`${source} ${row} ${outcome}`} class={styles.ribbon} d={pathOf(points)} style={{ "--app": color, strokeWidth: width }}
            data-service={source} data-to={row} data-wire={outcome} data-thin={width < 0.3 || undefined} data-faded={(layout.isNarrow ? followed !== source : focus && focus !== source) || undefined}
          />
        ))}
      </svg>
      {hasLabel && <div class={styles.beatsLabel} style={{ left: `${lineX + 0.15}em`, top: `${lineTop + 0.6}em` }}><small data-term="heartbeat">{t("heartbeats")}</small></div>}
      <svg {...box} class={styles.signs}>
        {wires.routes.filter(({ flow, rail }) => flow.source === focus && rail.length).map(({ flow, rail }) => <path key={flow.block} class={styles.rail} d={pathOf(rail)} style={{ "--app": flow.color }} />)}
        {wires.ribbons.filter(({ isBlocked, outcome }) => isBlocked && outcome !== "idle" && outcome !== "served").map(({ source, row, outcome, points }) => {
          const [x, y] = points.at(-1)!;
          const size = layout.isNarrow ? 0.22 : 0.3;
          return outcome === "failed"
            ? <path key={`${source} ${row} failed`} data-level="bad" d={crossAt([x - size - 0.15, y], size)} />
            : <path key={`${source} ${row}`} data-level="warn" d={`M${x - 0.75} ${y - size}h.3a${size} ${size} 0 0 1 0 ${2 * size}h-.45m.2-.2l-.2.2.2.2`} />;
        })}
        {wires.heartbeats.filter(({ state }) => state === "silent").map(({ row, points: [[x, y], [corner]] }) => <path key={row} data-level="bad" data-silent={row} d={crossAt([(x + corner) / 2 + 0.05, y], 0.2)} />)}
      </svg>
    </>
  );
}
