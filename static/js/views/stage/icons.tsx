// The stage's shapes. Each kind of thing has one.

import type { VNode } from "preact";

export const STROKES = {
  cross: ["m6 6 12 12M18 6 6 18", 3.2],
  door: ["M5 3h14l3 6.5a3.3 3 0 0 1-6.7 0a3.3 3 0 0 1-6.6 0a3.3 3 0 0 1-6.7 0zM5.5 13v8.5M18.5 13v8.5", 1.9],
  signpost: ["M3 3.5h14l5 5-5 5H3zM10 13.5V22", 2.2],
  "pre-stop": ["M6 3h12c0 7-12 11-12 18h12c0-7-12-11-12-18z", 2.4],
  spread: ["M12 4v16M8 12H2m3.5-4L2 12l3.5 4M16 12h6m-3.5-4L22 12l-3.5 4", 2.4],
  budget: ["M12 2.5 20.5 6c0 8-2.5 12.5-8.5 15.5C6 18.5 3.5 14 3.5 6z", 2.6],
  autoscaler: ["M4 19a10 10 0 1 1 16 0M12 14l4.5-6", 2.6],
  "high-priority": ["m5 12 7-7 7 7M5 20l7-7 7 7", 2.8],
  "low-priority": ["m5 4 7 7 7-7M5 12l7 7 7-7", 2.8],
  power: ["M12 4v8M7.2 7a7.3 7.3 0 1 0 9.6 0", 2.4],
  scissors: ["M8.5 15.5 19 3M15.5 15.5 5 3M9 18a3 3 0 1 1-6 0a3 3 0 0 1 6 0M21 18a3 3 0 1 1-6 0a3 3 0 0 1 6 0", 2.2],
  disk: ["M3 6a9 3.5 0 0 0 18 0a9 3.5 0 0 0-18 0v12a9 3.5 0 0 0 18 0V6", 2.2],
} as const;

const MOODS = {
  happy: { color: "var(--happy)", face: "M9 9v1M15 9v1M9 13q3 2.6 6 0" },
  waiting: { color: "var(--waiting)", face: "M8 10h2M14 10h2M10 14h4" },
  angry: { color: "var(--basket)", face: "m7.6 8.6 2.6 1.4M16.4 8.6 13.8 10M9.4 14.6q2.6-2.4 5.2 0" },
  idle: { color: "var(--card-line)", face: "" },
};

export const Icon = ({ name }: { name: keyof typeof STROKES }): VNode => <Stroke name={name} stroke={STROKES[name]} />;

export function Stroke({ name, stroke: [path, width] }: { name: string; stroke: readonly [string, number] }): VNode {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true" data-icon={name}>
      <path
        d={path}
        fill="none"
        stroke="currentColor"
        stroke-width={width}
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}

/** A cube's outline, and the light and shade on its faces. */
export const CUBE = [
  { d: "M2 7.5 7 2.5h15v15l-5 5H2z", fill: "currentColor", opacity: 1 },
  { d: "M2 7.5 7 2.5h15l-5 5z", fill: "#fff", opacity: 0.45 },
  { d: "M17 7.5l5-5v15l-5 5z", fill: "#000", opacity: 0.22 },
];

/** The lines around a cube and between its faces. */
export const CubeEdges = (): VNode => (
  <path
    d="M2 7.5 7 2.5h15v15l-5 5H2zh15v15m0-15 5-5"
    fill="none"
    stroke="var(--outline)"
    stroke-width="1.15"
    stroke-linejoin="round"
  />
);

export const Cube = (): VNode => (
  <svg viewBox="0 0 24 24" aria-hidden="true">
    {CUBE.map((face) => (
      <path key={face.d} {...face} />
    ))}
    <CubeEdges />
  </svg>
);

export const Crown = (): VNode => (
  <svg viewBox="0 0 24 24" aria-hidden="true" data-icon="crown">
    <path d="m2 7 5.5 4.5L12 4l4.5 7.5L22 7l-2.2 12H4.2z" fill="currentColor" />
  </svg>
);

export function Customer({ mood }: { mood: keyof typeof MOODS }): VNode {
  const { color, face } = MOODS[mood];
  return (
    <svg
      viewBox="0 0 24 32"
      data-mood={mood}
      fill={color}
      stroke="var(--outline)"
      stroke-width="1.6"
      stroke-linecap="round"
      stroke-linejoin="round"
    >
      <path d="M9.5 27v4M14.5 27v4M6.5 27v-4a5.5 5.5 0 0 1 11 0v4z" />
      <circle cx="12" cy="10" r="8" fill={mood === "happy" ? "#f6cfa8" : color} />
      <path d="M4.2 8.5a8 8 0 0 1 15.6 0q-4-1.5-6-3.5q-3 3-9.6 3.5z" fill="var(--outline)" stroke="none" />
      <path d={face} fill="none" />
    </svg>
  );
}
