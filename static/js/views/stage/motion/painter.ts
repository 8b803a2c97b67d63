// Draws the dots that travel over the stage: requests, heartbeats and votes.
//
// This module is also a worker's script, so it imports nothing and never touches the page. It draws no frames while nothing moves.

type Point = [number, number];

/** A stretch that a dot travels in one color. It jumps from the end of one leg to the start of the next. */
export interface Leg {
  points: Point[];
  color: string;
}

export interface Stream {
  key: string;
  perSecond: number;
  legs: Leg[];
  /** A cross shows where the dot stops. Otherwise it shrinks into its destination. */
  fails?: boolean;
  size?: number;
}

export interface Picture {
  /** In em. */
  width: number;
  height: number;
  /** Device pixels for each em. */
  scale: number;
  streams: Stream[];
  isRunning: boolean;
  colors: { bad: string; halo: string };
}

export type Message = { canvas: OffscreenCanvas } | { picture: Picture } | { messages: (Omit<Stream, "perSecond"> & { delay: number })[] };

interface Dot extends Omit<Stream, "perSecond"> {
  traveled: number;
  /** A message is delivered even while the lab is paused. */
  isMessage?: boolean;
}

const SPEED = 19;
const RADIUS = 0.21;
const CROSS_SECONDS = 0.8;
const SHRINK_LENGTH = 0.35;
const STEP_SECONDS_MAX = 0.1;
const WARM_UP_SECONDS = 3;

function locate({ legs, traveled }: Dot): { at: Point; color: string } | undefined {
  let left = traveled;
  for (const { points, color } of legs) {
    for (let i = 1; i < points.length; i++) {
      const [[x0, y0], [x1, y1]] = [points[i - 1], points[i]];
      const length = Math.hypot(x1 - x0, y1 - y0);
      if (left < length) return { at: [x0 + ((x1 - x0) * left) / length, y0 + ((y1 - y0) * left) / length], color };
      left -= length;
    }
  }
  return undefined;
}

export class Painter {
  #context: OffscreenCanvasRenderingContext2D | CanvasRenderingContext2D;
  #picture?: Picture;
  /** By stream, the share of its interval until the next dot. */
  #due = new Map<string, number>();
  #dots: Dot[] = [];
  #marks: { key: string; at: Point; age: number; drift: number }[] = [];
  #frame = 0;
  #paintedAt = 0;

  constructor(canvas: OffscreenCanvas | HTMLCanvasElement) {
    this.#context = canvas.getContext("2d") as CanvasRenderingContext2D;
  }

  receive(message: Message): void {
    if ("picture" in message) this.#show(message.picture);
    if ("messages" in message) this.#dots.push(...message.messages.map(({ delay, ...dot }) => ({ ...dot, traveled: -delay * SPEED, isMessage: true })));
    if (!this.#frame) this.#tick((this.#paintedAt = performance.now()));
  }

  #show(picture: Picture): void {
    const { canvas } = this.#context;
    const [width, height] = [picture.width, picture.height].map((length) => Math.round(length * picture.scale));
    const isResized = canvas.width !== width || canvas.height !== height;
    if (isResized) Object.assign(canvas, { width, height });
    // Frozen dots would be left on ways that no longer exist.
    const startsOver = isResized || (!picture.isRunning && !this.#picture?.isRunning);
    this.#picture = picture;
    this.#due = new Map(picture.streams.map(({ key }) => [key, this.#due.get(key) ?? Math.random()]));
    // A dot follows its stream when the picture rearranges. Dots and crosses disappear with their stream.
    const streams = new Map(picture.streams.map((stream) => [stream.key, stream]));
    this.#dots = this.#dots.flatMap((dot) => (dot.isMessage ? [dot] : streams.has(dot.key) ? [{ ...streams.get(dot.key)!, traveled: dot.traveled }] : []));
    this.#marks = this.#marks.filter(({ key }) => streams.has(key));
    if (!startsOver) return;
    const messages = this.#dots.filter(({ isMessage }) => isMessage);
    [this.#dots, this.#marks] = [[], []];
    for (let seconds = 0; seconds < WARM_UP_SECONDS; seconds += STEP_SECONDS_MAX) this.#step(STEP_SECONDS_MAX, true);
    this.#dots.push(...messages);
  }

  #tick(time: number): void {
    const picture = this.#picture;
    if (!picture) return;
    this.#step(Math.max(0, Math.min(STEP_SECONDS_MAX, (time - this.#paintedAt) / 1000)), picture.isRunning);
    this.#paintedAt = time;
    this.#paint(picture);
    const isMoving = (picture.isRunning && picture.streams.length + this.#dots.length + this.#marks.length > 0) || this.#dots.some(({ isMessage }) => isMessage);
    this.#frame = isMoving ? requestAnimationFrame((next) => this.#tick(next)) : 0;
  }

  #step(seconds: number, isRunning: boolean): void {
    for (const stream of isRunning ? this.#picture!.streams : []) {
      let due = this.#due.get(stream.key)! - seconds * stream.perSecond;
      for (; due < 0; due += 0.7 + 0.6 * Math.random()) this.#dots.push({ ...stream, traveled: 0 });
      this.#due.set(stream.key, due);
    }
    this.#dots = this.#dots.filter((dot) => {
      if (isRunning || dot.isMessage) dot.traveled += seconds * SPEED;
      if (dot.traveled < 0 || locate(dot)) return true;
      if (dot.fails) this.#marks.push({ key: dot.key, at: dot.legs.at(-1)!.points.at(-1)!, age: 0, drift: Math.random() * 2 - 1 });
      return false;
    });
    if (isRunning) this.#marks = this.#marks.filter((mark) => (mark.age += seconds) < CROSS_SECONDS);
  }

  #paint({ width, height, scale, colors }: Picture): void {
    const context = this.#context;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.clearRect(0, 0, width + 1, height + 1);
    Object.assign(context, { globalAlpha: 1, strokeStyle: colors.halo, lineWidth: 0.12, lineCap: "round" });
    for (const dot of this.#dots) {
      const place = dot.traveled >= 0 && locate(dot);
      if (!place) continue;
      context.fillStyle = place.color;
      context.beginPath();
      context.arc(...place.at, RADIUS * (dot.size ?? 1) * (dot.fails || locate({ ...dot, traveled: dot.traveled + SHRINK_LENGTH }) ? 1 : 0.65), 0, 2 * Math.PI);
      context.stroke();
      context.fill();
    }
    Object.assign(context, { strokeStyle: colors.bad, lineWidth: 0.16 });
    for (const { at: [x, y], age, drift } of this.#marks) {
      context.globalAlpha = 1 - age / CROSS_SECONDS;
      context.beginPath();
      cross(context, x - 0.4 - age * 1.2, y + drift * age);
      context.stroke();
    }
  }
}

function cross(context: CanvasPath, x: number, y: number): void {
  for (const side of [0.24, -0.24]) {
    context.moveTo(x - 0.24, y - side);
    context.lineTo(x + 0.24, y + side);
  }
}

export const scriptUrl = import.meta.url;

if ("DedicatedWorkerGlobalScope" in globalThis) {
  let painter: Painter;
  addEventListener("message", ({ data }: MessageEvent<Message>) => ("canvas" in data ? (painter = new Painter(data.canvas)) : painter.receive(data)));
}
