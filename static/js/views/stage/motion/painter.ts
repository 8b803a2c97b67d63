// Draws what travels over the stage: requests, as customers or as dots, and heartbeats.
//
// This module is also a worker's script, so it never touches the page. It draws no frames while nothing moves, and it
// uses no randomness, so a still of the same frame always has the same crowd.

import { BOUNDS, drawCustomer, type Mood, type Palette, PEOPLE, type Pose } from "./sprites.ts";

type Point = [number, number];

export interface Leg {
  points: Point[];
  color: string;
  mood: Mood;
}

export interface Stream {
  key: string;
  perSecond: number;
  legs: Leg[];
  /** What happens at the end of the last leg. */
  ending?: "served" | "failed";
  /** Requests come in through one entrance, so they take turns. */
  isRequest?: boolean;
  /** A share of the usual speed. */
  pace?: number;
}

export interface Picture {
  /** In em. */
  width: number;
  height: number;
  /** Device pixels for each em. */
  scale: number;
  streams: Stream[];
  isRunning: boolean;
  /** A customer's height in em, or 0 to draw dots. */
  customerEm: number;
  palette: Palette;
}

export type Message = { canvas: OffscreenCanvas } | { picture: Picture };

interface Traveler {
  stream: Stream;
  traveled: number;
  id: number;
}

interface Position {
  at: Point;
  leg: Leg;
  isLeftward: boolean;
  /** How much of the ending has passed, or -1 on the way. */
  ended: number;
}

/** In em per second. */
const SPEED = { customer: 4.6, dot: 10 };
const RADIUS = 0.24;
const STRIDE_EM = 0.7;
/** An ending lasts as long as this walk. */
const ENDING_EM = { served: 3, failed: 5.5 };
const FADE_EM = 0.8;
const STEP_SECONDS_MAX = 0.1;
const WARM_UP_SECONDS = 20;

function locate({ stream: { legs, ending }, traveled }: Traveler): Position | undefined {
  let [left, isLeftward] = [traveled, false];
  for (const leg of legs) {
    for (let i = 1; i < leg.points.length; i++) {
      const [[x0, y0], [x1, y1]] = [leg.points[i - 1], leg.points[i]];
      const length = Math.hypot(x1 - x0, y1 - y0);
      if (Math.abs(x1 - x0) > 0.01) isLeftward = x1 < x0;
      if (left < length)
        return { at: [x0 + ((x1 - x0) * left) / length, y0 + ((y1 - y0) * left) / length], leg, isLeftward, ended: -1 };
      left -= length;
    }
  }
  const leg = legs.at(-1)!;
  return ending && left < ENDING_EM[ending]
    ? { at: leg.points.at(-1)!, leg, isLeftward, ended: left / ENDING_EM[ending] }
    : undefined;
}

export class Painter {
  #context: OffscreenCanvasRenderingContext2D | CanvasRenderingContext2D;
  #picture?: Picture;
  /** By stream, how many travelers it's owed. */
  #credit = new Map<string, number>();
  /** The share of its interval until the next request. */
  #due = 0;
  #travelers: Traveler[] = [];
  #count = 0;
  #sprites = new Map<string, ImageBitmap>();
  #frame = 0;
  #paintedAt = 0;

  constructor(canvas: OffscreenCanvas | HTMLCanvasElement) {
    this.#context = canvas.getContext("2d") as CanvasRenderingContext2D;
  }

  show(picture: Picture): void {
    const { canvas } = this.#context;
    const before = this.#picture;
    const [width, height] = [picture.width, picture.height].map((length) => Math.round(length * picture.scale));
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    const lookOf = (each?: Picture) => JSON.stringify([each?.scale, each?.customerEm, each?.palette]);
    if (lookOf(before) !== lookOf(picture)) this.#sprites.clear();
    // A frozen crowd would be left on ways that no longer exist.
    const startsOver = !before || (!picture.isRunning && !before.isRunning);
    this.#picture = picture;
    if (startsOver) [this.#travelers, this.#credit, this.#due, this.#count] = [[], new Map(), 0, 0];
    this.#credit = new Map(picture.streams.map(({ key }) => [key, this.#credit.get(key) ?? 0]));
    // A traveler follows its stream when the picture rearranges, and disappears with it.
    const streams = new Map(picture.streams.map((stream) => [stream.key, stream]));
    this.#travelers = this.#travelers.flatMap((each) => {
      const stream = streams.get(each.stream.key);
      return stream ? [{ ...each, stream }] : [];
    });
    for (let seconds = 0; startsOver && seconds < WARM_UP_SECONDS; seconds += STEP_SECONDS_MAX)
      this.#step(STEP_SECONDS_MAX);
    if (!this.#frame) this.#tick((this.#paintedAt = performance.now()));
  }

  #tick(time: number): void {
    const picture = this.#picture!;
    if (picture.isRunning) this.#step(Math.max(0, Math.min(STEP_SECONDS_MAX, (time - this.#paintedAt) / 1000)));
    this.#paintedAt = time;
    this.#paint(picture);
    this.#frame = picture.isRunning && picture.streams.length ? requestAnimationFrame((next) => this.#tick(next)) : 0;
  }

  /** Requests enter at even intervals, and each belongs to the stream that's owed the most. */
  #step(seconds: number): void {
    const { streams, customerEm } = this.#picture!;
    const speedOf = ({ isRequest, pace = 1 }: Stream) => pace * (isRequest && customerEm ? SPEED.customer : SPEED.dot);
    const add = (stream: Stream, age: number) => {
      this.#credit.set(stream.key, this.#credit.get(stream.key)! - 1);
      this.#travelers.push({ stream, traveled: age * speedOf(stream), id: this.#count++ });
    };
    for (const each of this.#travelers) each.traveled += seconds * speedOf(each.stream);
    for (const stream of streams) {
      this.#credit.set(stream.key, this.#credit.get(stream.key)! + seconds * stream.perSecond);
      if (!stream.isRequest && this.#credit.get(stream.key)! > 0) add(stream, 0);
    }
    const requests = streams.filter(({ isRequest }) => isRequest);
    const perSecond = requests.reduce((total, each) => total + each.perSecond, 0);
    for (this.#due -= seconds * perSecond; this.#due < 0; this.#due += 1) {
      const next = requests.reduce((a, b) => (this.#credit.get(b.key)! > this.#credit.get(a.key)! ? b : a));
      add(next, -this.#due / perSecond);
    }
    this.#travelers = this.#travelers.filter(locate);
  }

  #paint(picture: Picture): void {
    const context = this.#context;
    context.resetTransform();
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    const placed = this.#travelers.flatMap((traveler) => {
      const position = locate(traveler);
      return position ? [{ traveler, position }] : [];
    });
    // Whoever is lower in the picture is in front.
    for (const { traveler, position } of placed.sort((a, b) => a.position.at[1] - b.position.at[1])) {
      if (picture.customerEm && traveler.stream.isRequest) this.#paintCustomer(picture, traveler, position);
      else this.#paintDot(picture, traveler, position);
    }
    context.globalAlpha = 1;
  }

  #paintDot({ scale, palette }: Picture, { stream }: Traveler, { at, leg, ended }: Position): void {
    if (ended >= 0 && stream.ending === "served") return;
    const context = this.#context;
    const mood = ended >= 0 ? "failed" : leg.mood;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.globalAlpha = 1 - Math.max(0, ended);
    context.fillStyle = mood === "calm" ? leg.color : palette[mood];
    context.beginPath();
    context.arc(...at, RADIUS * (1 + Math.max(0, ended)), 0, 2 * Math.PI);
    context.fill();
  }

  #paintCustomer(picture: Picture, { stream, traveled, id }: Traveler, position: Position): void {
    const { scale, customerEm } = picture;
    const { at, leg, ended } = position;
    const mood = ended >= 0 ? stream.ending! : leg.mood;
    // A customer who was turned away steps back, and one who was served steps aside.
    const leaving = Math.max(0, ended - 0.45) * (mood === "failed" ? -3.2 : 0);
    const isLeftward = position.isLeftward !== leaving < 0;
    const stride = ended >= 0 && !leaving ? 0 : Math.floor(traveled / STRIDE_EM) % 2;
    const sprite = this.#sprite(picture, { shirt: leg.color, mood, person: id % PEOPLE, stride });
    const [x, y] = [at[0] + (position.isLeftward ? -leaving : leaving), at[1] + 0.1 - 0.05 * stride];
    const context = this.#context;
    context.globalAlpha = Math.min(1, traveled / FADE_EM, 4 * (1 - ended));
    context.setTransform(isLeftward ? -1 : 1, 0, 0, 1, Math.round(x * scale), Math.round(y * scale));
    context.drawImage(
      sprite,
      -Math.round(BOUNDS.left * customerEm * scale),
      -Math.round(BOUNDS.top * customerEm * scale),
    );
  }

  #sprite({ scale, customerEm, palette }: Picture, pose: Pose): ImageBitmap {
    const key = Object.values(pose).join();
    let sprite = this.#sprites.get(key);
    if (!sprite) {
      const px = customerEm * scale;
      const { left, right, top, bottom } = BOUNDS;
      const canvas = new OffscreenCanvas(Math.ceil((left + right) * px), Math.ceil((top + bottom) * px));
      const context = canvas.getContext("2d")!;
      context.setTransform(px, 0, 0, px, left * px, top * px);
      drawCustomer(context, pose, palette);
      this.#sprites.set(key, (sprite = canvas.transferToImageBitmap()));
    }
    return sprite;
  }
}

export const scriptUrl = import.meta.url;

if ("DedicatedWorkerGlobalScope" in globalThis) {
  let painter: Painter;
  addEventListener("message", ({ data }: MessageEvent<Message>) =>
    "canvas" in data ? (painter = new Painter(data.canvas)) : painter.show(data.picture),
  );
}
