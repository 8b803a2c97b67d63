// The canvas with the customers or dots. While they move, a worker draws on it where the browser allows that, so they cost the page nothing.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { loadChunk } from "../../../core/chunks.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import { ink, onInk } from "../../../ink.js";
import styles from "../overlay.module.css";
import type { Picture, Stream } from "./painter.ts";

/** A canvas doesn't know `var(--token)`. */
const resolved = (each: Stream): Stream => ({
  ...each,
  legs: each.legs.map((leg) => ({ ...leg, color: ink(leg.color.slice("var(--".length, -1)) })),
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
  /** In em. */
  height: number;
  /** A customer's height in em, or 0 for dots. */
  customerEm: number;
  fontPx: number;
  isRunning: boolean;
}

export function Travelers({ streams, height, customerEm, fontPx, isRunning }: Props): VNode {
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

  // The browser copies the whole canvas in each frame, so it's no wider than the travelers' ways.
  const xs = streams.flatMap(({ legs }) => legs.flatMap(({ points }) => points.map(([x]) => x)));
  const width = Math.ceil(xs.reduce((most, x) => Math.max(most, x), 1) + 1);
  useLayoutEffect(() => {
    if (connection?.canvas !== canvas.current) return;
    const picture = {
      width,
      height,
      customerEm,
      scale: fontPx * devicePixelRatio,
      isRunning: isMoving,
      streams: streams.map(resolved),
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
      style={{ width: `${width}em`, height: `${height}em` }}
      data-travelers
    />
  );
}
