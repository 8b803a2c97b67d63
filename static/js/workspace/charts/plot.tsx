// A step chart over lab time. uPlot draws it, and loads with the first chart.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type UPlot from "uplot";
import { loadChunk } from "../../core/chunks.ts";
import { ink, onInk } from "../../ink.js";
import { short } from "../../words.js";
import { shortClock } from "../time/short-clock.ts";
import styles from "./charts.module.css";

const TICKS_APART_MS = [15, 30, 60, 120, 240].map((seconds) => seconds * 1000);

interface Props {
  label: string;
  /** The styles of the lines, and of the areas between them. Only the first value is used. */
  look: { lines: UPlot.Series[]; bands: UPlot.Band[] };
  /** The times, then each line's values. */
  data: UPlot.AlignedData;
  range: [from: number, to: number];
  top: number;
  /** The times of faults. */
  marks: number[];
}

export function Plot(props: Props): VNode {
  const element = useRef<HTMLDivElement>(null);
  const plot = useRef<UPlot | null>(null);
  const latest = useRef(props);
  const [library, setLibrary] = useState<{ default: typeof UPlot }>();
  latest.current = props;

  // If loading fails, the next update tries again.
  useEffect(() => {
    if (!library) loadChunk(import("../../packages/uplot.ts")).then(setLibrary, () => {});
  });

  useLayoutEffect(() => {
    if (!library) return;
    const [Chart, parent] = [library.default, element.current!];
    const size = () => ({ width: parent.clientWidth, height: parent.clientHeight });
    const chart = new Chart({ ...optionsFor(Chart, latest), ...size() }, props.data, parent);
    const resizes = new ResizeObserver(() => chart.setSize(size()));
    const stopFollowingTheme = onInk(() => chart.redraw());
    resizes.observe(parent);
    plot.current = chart;
    return () => {
      stopFollowingTheme();
      resizes.disconnect();
      chart.destroy();
    };
  }, [library]);

  useLayoutEffect(() => plot.current?.setData(props.data));
  return <div ref={element} class={styles.plot} role="img" aria-label={props.label} />;
}

function optionsFor(Chart: typeof UPlot, props: { current: Props }): Omit<UPlot.Options, "width" | "height"> {
  const { lines, bands } = props.current.look;
  const paths = Chart.paths.stepped!({ align: 1 });
  const labels: UPlot.Axis = {
    font: `13px ${getComputedStyle(document.body).fontFamily}`,
    stroke: () => ink("muted"),
    ticks: { show: false },
  };
  const times: UPlot.Axis = {
    ...labels,
    size: 18,
    gap: 4,
    space: 55,
    incrs: TICKS_APART_MS,
    grid: { show: false },
    values: (chart, splits) => splits.map((at) => (isNearEdge(chart, at) ? "" : shortClock(at))),
  };
  const values: UPlot.Axis = {
    ...labels,
    side: 1,
    size: 46,
    gap: 8,
    grid: { stroke: () => ink("card-line"), width: 1 },
    splits: () => [0, props.current.top],
    values: (_, splits) => splits.map((value) => short(value)),
  };
  return {
    padding: [8, 0, 0, 1],
    legend: { show: false },
    cursor: { show: false },
    scales: { x: { time: false, range: () => props.current.range }, y: { range: () => [0, props.current.top] } },
    axes: [times, values],
    series: [{}, ...lines.map((line) => ({ paths, points: { show: false }, ...line }))],
    bands,
    hooks: { drawAxes: [(chart) => drawMarks(chart, props.current.marks)] },
  };
}

/** A label at an edge would be cut off, or run into the other axis. */
function isNearEdge(chart: UPlot, at: number): boolean {
  const x = chart.valToPos(at, "x");
  return Math.min(x, chart.bbox.width / devicePixelRatio - x) < 24;
}

function drawMarks(chart: UPlot, marks: number[]): void {
  const { ctx, bbox } = chart;
  ctx.save();
  ctx.fillStyle = ink("line2");
  for (const at of marks)
    ctx.fillRect(Math.round(chart.valToPos(at, "x", true)), bbox.top, devicePixelRatio, bbox.height);
  ctx.restore();
}
