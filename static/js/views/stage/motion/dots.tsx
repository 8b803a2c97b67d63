// The canvas over the stage. A worker draws on it where the browser allows that, so the dots cost the page nothing.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { loadChunk } from "../../../core/chunks.ts";
import { prefersReducedMotion } from "../../../core/reduced-motion.ts";
import { ink, onInk } from "../../../ink.js";
import type { Layout } from "../layout/layout.ts";
import type { Wires } from "../layout/wires.ts";
import styles from "../stage.module.css";
import type { PictureStore } from "../view.ts";
import type { Leg, Message } from "./painter.ts";
import { heartbeatStreams, requestStreams, voteMessages } from "./streams.ts";

/** A canvas doesn't know `var(--token)`. */
const resolved = <Each extends { legs: Leg[] }>(each: Each): Each => ({ ...each, legs: each.legs.map((leg) => ({ ...leg, color: ink(leg.color.slice("var(--".length, -1)) })) });

interface Connection {
  send(message: Message): void;
  close(): void;
}

async function connect(canvas: HTMLCanvasElement): Promise<Connection> {
  const { Painter, scriptUrl } = await loadChunk(import("./painter.ts"));
  // A worker's script has to come from the page's own site.
  if ("transferControlToOffscreen" in canvas && scriptUrl.startsWith(`${location.origin}/`)) {
    const [worker, offscreen] = [new Worker(scriptUrl, { type: "module" }), canvas.transferControlToOffscreen()];
    worker.postMessage({ canvas: offscreen }, [offscreen]);
    return { send: (message) => worker.postMessage(message), close: () => worker.terminate() };
  }
  const painter = new Painter(canvas);
  const picture = { width: 0, height: 0, scale: 1, streams: [], isRunning: false, colors: { bad: "", halo: "" } };
  return { send: (message) => painter.receive(message), close: () => painter.receive({ picture }) };
}

interface Props {
  store: PictureStore;
  layout: Layout;
  wires: Wires;
  isRunning: boolean;
}

export function Dots({ store, layout, wires, isRunning }: Props): VNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const sent = useRef("");
  const [connection, setConnection] = useState<Connection>();
  const [, setTheme] = useState({});
  // A picture that never moves, such as a still, needs no worker.
  const hasMoved = useRef(false);
  hasMoved.current ||= isRunning && !prefersReducedMotion();

  useEffect(() => {
    if (!hasMoved.current) return undefined;
    const connecting = connect(canvas.current!);
    // The picture is complete without the dots.
    connecting.then(setConnection, () => {});
    const stopListening = onInk(() => setTheme({}));
    return () => {
      stopListening();
      connecting.then(({ close }) => close(), () => {});
    };
  }, [hasMoved.current]);

  const beatsPerSecond = (store.pace?.running_at || 1) / (store.table("settings").lab.heartbeat_s || 1);
  useLayoutEffect(() => {
    if (!connection) return;
    const picture = {
      width: layout.width, height: layout.height, scale: layout.fontPx * devicePixelRatio, isRunning, colors: { bad: ink("bad"), halo: ink("surface") },
      streams: [...requestStreams(wires.routes), ...heartbeatStreams(wires.heartbeats, beatsPerSecond, layout.isNarrow)].map(resolved),
    };
    const text = JSON.stringify(picture);
    if (text !== sent.current) connection.send({ picture });
    sent.current = text;
  });

  useLayoutEffect(() => store.onMessages((arrived) => {
    const messages = voteMessages(arrived, layout.band?.cards ?? []).map(resolved);
    if (messages.length && !document.hidden) connection?.send({ messages });
  }));

  return <canvas ref={canvas} class={styles.dots} aria-hidden="true" />;
}
