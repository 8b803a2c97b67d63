// A slider over the lab's past, with its events and the periods in which requests were slow or failed, or etcd had no quorum.

import type { VNode } from "preact";
import type { Mark, Store } from "../../core/lab.ts";
import { thinned } from "./events.js";
import { because, clock, t } from "../../words.js";
import type { TimeActions } from "../actions.ts";
import styles from "./time.module.css";

const SHORTEST_MS = 60_000;
const KEY_STEP_MS = 5_000;
/** Marks that are closer than this share of the width are merged. */
const MARK_GAP_PERCENT = 1.5;

export interface History {
  marks: Mark[];
}

/** The earliest time on the timeline, and the position of a time in percent. */
export interface Scale {
  from: number;
  x(at: number): number;
}

/** Draws controls over the timeline. They can't be inside it, because a slider hides its children from screen readers. */
export type TimelineLayer = (scale: Scale) => VNode;

interface Props {
  store: Store;
  actions: TimeActions;
  /** The marks to show, instead of the lab's. */
  history?(): History;
  layer?: TimelineLayer;
}

export function Timeline({ store, actions, history, layer }: Props): VNode {
  const {
    past,
    settings: { opened: from },
  } = store;
  const now = store.liveNow();
  const length = Math.max(SHORTEST_MS, now - from);
  const shown = past.place ?? now;
  const { marks }: History = history?.() ?? store.history;
  const periods = Object.values(store.live.period ?? {}).sort((a, b) => a.at - b.at);
  const x = (at: number) => Math.round(1000 * Math.max(0, Math.min(1, (at - from) / length))) / 10;
  const period = (kind: string, start: number, end: number) =>
    end >= from && <i data-period={kind} style={{ left: `${x(start)}%`, width: `${x(end) - x(start)}%` }} />;

  function onPointer(event: PointerEvent): void {
    const slider = event.currentTarget as HTMLElement;
    if (event.type === "pointerdown") slider.setPointerCapture(event.pointerId);
    if (!slider.hasPointerCapture(event.pointerId)) return;
    const box = slider.getBoundingClientRect();
    actions.look(from + length * Math.max(0, (event.clientX - box.left) / box.width));
  }

  function onKeyDown(event: KeyboardEvent): void {
    const at = past.at ?? store.liveNow();
    const target = { ArrowLeft: at - KEY_STEP_MS, ArrowRight: at + KEY_STEP_MS, Home: from, End: null, Escape: null }[
      event.key
    ];
    if (target !== undefined) actions.look(target);
    else if (event.key === "PageUp" || event.key === "PageDown") actions.lookBeside(event.key === "PageUp" ? -1 : 1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  const track = (
    <div
      id="timeline"
      class={styles.timeline}
      role="slider"
      tabIndex={0}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onKeyDown={onKeyDown}
      aria-label={t("Timeline. It’s red while requests fail, and amber without a quorum. Ticks mark events.")}
      aria-valuemin={Math.round(from)}
      aria-valuemax={Math.round(now)}
      aria-valuenow={Math.round(shown)}
      aria-valuetext={store.isPast ? clock(shown) : t("now")}
    >
      {period("elapsed", from, now)}
      {period("recorded", periods[0]?.at ?? from, now)}
      {periods.map(({ at, kind }, i) => kind !== "healthy" && period(kind, at, periods[i + 1]?.at ?? now))}
      {(
        thinned(
          marks.filter((mark) => mark.at >= from),
          x,
          MARK_GAP_PERCENT,
        ) as Mark[]
      ).map((mark) => (
        <b
          key={mark.id}
          style={{ left: `${x(mark.at)}%` }}
          data-term={`mark-${mark.level}`}
          data-more={`${clock(mark.at)} ${mark.reason ? because(mark.reason) : ""}`}
        />
      ))}
      <u data-playhead style={{ left: `${x(shown)}%` }} />
    </div>
  );
  return (
    <>
      {track}
      {layer?.({ from, x })}
    </>
  );
}
