// Draws a customer in profile, facing right, with the feet at the origin. A customer is one unit tall.

export type Mood = "calm" | "retrying" | "served" | "failed";
export type Palette = Record<"outline" | "halo" | "served" | "failed" | "retrying", string>;
type Context = OffscreenCanvasRenderingContext2D | CanvasRenderingContext2D;

export interface Pose {
  shirt: string;
  mood: Mood;
  /** Picks the skin, the hair and its cut. */
  person: number;
  /** 0 is standing, and 1 is in mid-stride. */
  stride: number;
}

const SKINS = ["#f6cfa8", "#c98b5e", "#ffe0c4", "#8d5a3b", "#e8b587"];
const HAIRS = ["#2b2540", "#6b3f26", "#e0a63a", "#2b2540", "#a9a4b8"];
export const PEOPLE = SKINS.length;
/** The room that a sprite needs around its feet. */
export const BOUNDS = { left: 0.55, right: 0.55, top: 1.42, bottom: 0.12 };

/** The paths are on a grid on which a customer is 32 tall. */
const GRID = 32;
const LEGS = ["M-2-8v7h2M2-8v7h2.4", "M-1-8l-4 6.6 1.8 .8M1-8l4 7h2.4"];
const BODY = "M-5-8v-6a5 5 0 0 1 10 0v6z";
const HEAD = "M-7-24a7 7 0 1 0 14 0a7 7 0 1 0-14 0";
const CUTS = [
  "M-6.6-21.5A7 7 0 0 1 6.3-27Q1-25.5-1.5-27Q-2-22-6.6-21.5z",
  "M-2.5-17.5L-8-17Q-9-31 0-31Q5-31 6.5-26.5Q1-25.5-1-27.5Q-1.5-21-2.5-17.5z",
];
const BAG = "M4-11h8l.8 8h-9.6z";
const BASKET = "M4-10h9l-1.4 6h-6.2z";
const HANDLE = "M6-10.5a2.4 3 0 0 1 4.8 0";
const RAISED_ARMS = "M-4-15l-6-6M4-15l6-6";
const OUTRAGE = "M0-35v-5M-6-33.5l-3.5-4M6-33.5l3.5-4";
const RETRY = "M4-38.5a4 4 0 1 1-1.5-3.2M3.5-44.5v3.5h-3.5";

export function drawCustomer(context: Context, { shirt, mood, person, stride }: Pose, palette: Palette): void {
  const draw = (path: string, fill?: string, stroke = palette.outline, width = 1.7) => {
    const shape = new Path2D(path);
    if (fill) {
      context.fillStyle = fill;
      context.fill(shape);
    }
    Object.assign(context, { strokeStyle: stroke, lineWidth: width });
    context.stroke(shape);
  };
  const hasFailed = mood === "failed";
  context.scale(1 / GRID, 1 / GRID);
  Object.assign(context, { lineCap: "round", lineJoin: "round" });
  // A pale edge keeps a customer apart from the next one, and from the night.
  draw([LEGS[stride], BODY, HEAD].join(""), undefined, palette.halo, 4.4);
  draw(LEGS[stride], undefined, palette.outline, 2.4);
  if (hasFailed) draw(RAISED_ARMS, undefined, palette.outline, 2.2);
  draw(BODY, shirt);
  draw(HEAD, hasFailed ? palette.failed : SKINS[person]);
  draw(CUTS[person % CUTS.length], HAIRS[person], palette.outline, 1.2);
  draw(hasFailed ? "M1.5-25l3 1.2M2-19.6q1.5-1.4 3 0" : "M3.4-24.2v.8", undefined, palette.outline, 1.6);
  if (hasFailed) return draw(OUTRAGE, undefined, palette.failed, 2.2);
  draw(HANDLE, undefined, palette.outline, 1.2);
  draw(mood === "served" ? BAG : BASKET, mood === "served" ? palette.served : "#fff6df", palette.outline, 1.3);
  if (mood === "retrying") draw(RETRY, undefined, palette.retrying, 2.2);
}
