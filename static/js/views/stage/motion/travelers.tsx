// The canvas with the customers or dots. While they move, a worker draws on it where the browser allows that, so they cost the page nothing.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { loadChunk } from "../../../core/chunks.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import { ink, onInk } from "../../../ink.js";
import styles from "../overlay.module.css";
import type { Picture, Stream } from "./painter.ts";

/** The room around a way that a customer and the marks above one need, in em. */
const MARGIN = { side: 1, above: 3.3, below: 0.5 };

/** A canvas doesn't know `var(--token)`, and its top isn't the stage's. */
const onCanvas = (each: Stream, top: number): Stream => ({
  ...each,
  legs: each.legs.map((leg) => ({
    ...leg,
    points: leg.points.map(([x, y]) => [x, y - top]),
    color: ink(leg.color.slice("var(--".length, -1)),
  })),
});

interface Connection {
  canvas: HTMLCanvasElement;
  show(picture: Picture): void;
  close(): void;
}

async function connect(canvas: HTMLCanvasElement, mayMove: boolean): Promise<Connection> {
  const { Painter, scriptUrl } = await loadChunk(import("./painter.ts"));
  // A worker's script has to come from the page's own site.
  if (mayMove && "transferControlToOffscreen" in canvas && scriptUrl.startsWith(`${location.origin}/`)) {
    const [worker, offscreen] = [new Worker(scriptUrl, { type: "module" }), canvas.transferControlToOffscreen()];
    worker.postMessage({ canvas: offscreen }, [offscreen]);
    return { canvas, show: (picture) => worker.postMessage({ picture }), close: () => worker.terminate() };
  }
  const painter = new Painter(canvas);
  let latest: Picture | undefined;
  return {
    canvas,
    show: (picture) => painter.show((latest = picture)),
    close: () => latest && painter.show({ ...latest, streams: [], isRunning: false }),
  };
}

interface Props {
  streams: Stream[];
  /** A customer's height in em, or 0 for dots. */
  customerEm: number;
  fontPx: number;
  isRunning: boolean;
}

export function Travelers({ streams, customerEm, fontPx, isRunning }: Props): VNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const sent = useRef("");
  const [connection, setConnection] = useState<Connection>();
  const [, redraw] = useState({});
  // A picture that never moves, such as a still, needs no worker.
  const hasMoved = useRef(false);
  const isMoving = isRunning && !prefersReducedMotion();
  hasMoved.current ||= isMoving;
  useEffect(() => onInk(() => redraw({})), []);

  useEffect(() => {
    const connecting = connect(canvas.current!, hasMoved.current);
    sent.current = "";
    // The picture shows every cause without the crowd.
    connecting.then(setConnection, () => {});
    return () => {
      connecting.then(
        ({ close }) => close(),
        () => {},
      );
    };
  }, [hasMoved.current]);

  // The browser copies the whole canvas in each frame, so it's no larger than the travelers' ways.
  const points = streams.flatMap(({ legs }) => legs.flatMap((leg) => leg.points));
  const width = Math.ceil(points.reduce((most, [x]) => Math.max(most, x), 0) + MARGIN.side);
  const bottom = Math.ceil(points.reduce((most, [, y]) => Math.max(most, y), 0) + MARGIN.below);
  const top = Math.max(0, Math.floor(points.reduce((least, [, y]) => Math.min(least, y), bottom) - MARGIN.above));
  const height = bottom - top;
  useLayoutEffect(() => {
    if (connection?.canvas !== canvas.current) return;
    const picture = {
      width,
      height,
      customerEm,
      scale: fontPx * devicePixelRatio,
      isRunning: isMoving,
      streams: streams.map((each) => onCanvas(each, top)),
      palette: {
        outline: ink("outline"),
        halo: ink("halo"),
        served: ink("happy"),
        failed: ink("basket"),
        retrying: ink("waiting"),
      },
    };
    const text = JSON.stringify(picture);
    if (text !== sent.current) connection.show(picture);
    sent.current = text;
  });

  // A canvas that the page has drawn on can't be handed to a worker.
  return (
    <canvas
      key={String(hasMoved.current)}
      ref={canvas}
      class={styles.travelers}
      style={{ top: `${top}em`, width: `${width}em`, height: `${height}em` }}
      data-travelers
    />
  );
}
