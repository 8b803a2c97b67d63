// The tiles on a canvas. Only tiles that changed are painted anew: a picture costs what happened.
//
// What is well recedes. A phase is a shape as well as a colour, down to the few pixels that a pod may have;
// a dead worker's tile is dark. A tile doesn't know its pods' apps, so they all have the first app's color.

import { ink } from "../ink.js";

/** From this width on a tile has room for its name. */
const NAMED = 74;
const HEAD = 17;
/** These workers are dark, as on the stage. */
const DEAD = ["lost", "silent"];
/** Pods have places for so many at least, in steps: a few more change no size. */
const STEPS = [6, 12, 24, 40, 60, 110, 250];

/** Return for how many pods each tile has room. */
export const roomFor = (most) => STEPS.find((each) => each >= most) ?? most;

export class Painter {
  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    this.context = canvas.getContext("2d");
    this.painted = new Map();
    this.frame = "";
  }

  /** Forget what is painted: the theme is another one. */
  forget() {
    this.frame = "";
  }

  /**
   * Paint what differs from what is there; return how many tiles that were.
   * @param {any} layout
   * @param {{name: string, standing: string, letters: string, at: {x: number, y: number, w: number, h: number}}[]} tiles
   */
  paint({ width, height, ratio }, room, tiles) {
    const frame = [width, height, ratio, room, tiles.length, tiles[0]?.at.w].join();
    if (frame !== this.frame) {
      this.frame = frame;
      this.painted.clear();
      this.canvas.width = Math.round(width * ratio);
      this.canvas.height = Math.round(height * ratio);
      this.context.setTransform(ratio, 0, 0, ratio, 0, 0);
    }
    let count = 0;
    for (const tile of tiles) {
      const content = `${tile.standing} ${tile.letters}`;
      if (this.painted.get(tile.name) === content) continue;
      this.painted.set(tile.name, content);
      paintTile(this.context, tile, room);
      count += 1;
    }
    return count;
  }
}

/** Paint a worker at its place. */
export function paintTile(context, { name, standing, letters, at }, room) {
  const { x, y, w, h } = at;
  const isNamed = w >= NAMED;
  context.clearRect(x - 0.5, y - 0.5, w + 1, h + 1);
  const isDead = DEAD.includes(standing);
  context.fillStyle = ink(isDead ? "off" : "surface");
  box(context, x, y, w, h, Math.min(8, w / 8));
  context.fill();
  if (w >= 16 || standing !== "well") {
    context.lineWidth = standing === "well" || standing === "cordoned" ? 1 : w < 16 ? 1.2 : 1.6;
    context.strokeStyle = { lost: ink("bad"), silent: ink("bad"), failing: ink("bad"), starting: ink("warn"), cordoned: ink("text2") }[standing] ?? ink("line");
    context.setLineDash(standing === "silent" || standing === "starting" ? [3, 2] : []);
    box(context, x + 0.5, y + 0.5, w - 1, h - 1, Math.min(8, w / 8));
    context.stroke();
    context.setLineDash([]);
  }
  if (isNamed) head(context, name, standing, at);
  pods(context, letters, room, inner(at, isNamed));
  if (!isNamed && isDead) cross(context, at);
}

function box(context, x, y, w, h, radius) {
  context.beginPath();
  if (radius < 1.5) context.rect(x, y, w, h);
  else context.roundRect(x, y, w, h, radius);
}

function inner({ x, y, w, h }, isNamed) {
  const side = w < 16 ? 1 : w < 40 ? 2 : 5;
  const top = isNamed ? HEAD + 3 : side;
  return { x: x + side, y: y + top, w: w - 2 * side, h: h - top - side };
}

const SIGN = { lost: "bad-on-off", silent: "bad-on-off", failing: "bad", starting: "warn", cordoned: "text2", well: "ok" };

function head(context, name, standing, { x, y, w }) {
  sign(context, x + 10, y + 11, standing);
  context.fillStyle = ink(DEAD.includes(standing) ? "on-off" : "text2");
  context.font = `600 ${w > 110 ? 12 : 11}px ${getComputedStyle(context.canvas).fontFamily}`;
  context.textBaseline = "middle";
  context.fillText(name, x + 18, y + 11.5, w - 22);
}

/** A disc is well; a diamond is not; what is empty has no power or is not there yet. */
function sign(context, x, y, standing) {
  context.fillStyle = context.strokeStyle = ink(SIGN[standing]);
  context.lineWidth = 1.5;
  context.beginPath();
  if (standing === "lost" || standing === "failing") {
    context.moveTo(x, y - 4.5);
    context.lineTo(x + 4.5, y);
    context.lineTo(x, y + 4.5);
    context.lineTo(x - 4.5, y);
    context.closePath();
    context.fill();
  } else {
    context.arc(x, y, 3.2, 0, 7);
    if (standing === "well") context.fill();
    else context.stroke();
  }
}

/** A worker that is not heard is struck through, however small it is. */
function cross(context, { x, y, w, h }) {
  context.strokeStyle = ink("bad-on-off");
  context.lineWidth = w < 16 ? 1 : 1.6;
  context.beginPath();
  context.moveTo(x + 1.5, y + h - 1.5);
  context.lineTo(x + w - 1.5, y + 1.5);
  context.stroke();
}

function pods(context, letters, room, { x, y, w, h }) {
  if (w <= 0 || h <= 0) return;
  let columns = Math.max(1, Math.ceil(Math.sqrt((room * w) / h)));
  while (columns > 1 && Math.ceil(room / (columns - 1)) * (w / (columns - 1)) <= h) columns -= 1;
  const step = Math.min(w / columns, h / Math.ceil(room / columns), 22);
  const size = step - (step > 7 ? 2 : step > 3 ? 1 : 0);
  for (let i = 0; i < letters.length && i < room; i += 1) {
    if (letters[i] !== ".") pod(context, letters[i], x + (i % columns) * step, y + Math.floor(i / columns) * step, size);
  }
}

/** Paint a pod: what is well is a full square, all else another shape. */
export function pod(context, letter, x, y, size) {
  const paint = SHAPES[letter] ?? SHAPES.s;
  paint(context, x, y, size);
}

const outline = (token, dash = []) => (context, x, y, size) => {
  if (size < 4) {
    context.fillStyle = ink(token);
    context.fillRect(x, y + size / 2, size, Math.max(0.7, size / 3));
    return;
  }
  context.strokeStyle = ink(token);
  context.lineWidth = 1.2;
  context.setLineDash(dash);
  context.strokeRect(x + 0.6, y + 0.6, size - 1.2, size - 1.2);
  context.setLineDash([]);
};

const SHAPES = {
  r: (context, x, y, size) => {
    context.fillStyle = ink("app-0", 0.8);
    context.fillRect(x, y, size, size);
  },
  s: (context, x, y, size) => {
    context.fillStyle = ink("app-0");
    context.fillRect(x, y + size / 2, size, size / 2);
    if (size >= 5) outline("app-0")(context, x, y, size);
  },
  f: (context, x, y, size) => {
    context.fillStyle = ink("bad");
    if (size < 5) {
      context.fillRect(x - 0.5, y - 0.5, size + 1, size + 1);
      return;
    }
    const [middle, reach] = [size / 2, size / 2 + 0.8];
    context.beginPath();
    context.moveTo(x + middle, y + middle - reach);
    context.lineTo(x + middle + reach, y + middle);
    context.lineTo(x + middle, y + middle + reach);
    context.lineTo(x + middle - reach, y + middle);
    context.fill();
  },
  t: outline("gone", [1.5, 2]),
  g: outline("gone"),
  o: (context, x, y, size) => {
    context.fillStyle = ink("warn");
    context.beginPath();
    context.moveTo(x, y + size);
    context.lineTo(x + size, y + size);
    context.lineTo(x, y);
    context.fill();
  },
  c: (context, x, y, size) => {
    context.fillStyle = ink("gone");
    context.fillRect(x + size / 3, y + size / 3, size / 3, size / 3);
  },
};
