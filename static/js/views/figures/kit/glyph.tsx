// Icons for the things that only figures draw.

import type { VNode } from "preact";

const PATHS = {
  bicycle:
    "M.7 10.7a2.7 2.7 0 1 0 5.3 0a2.7 2.7 0 1 0-5.3 0M10 10.7a2.7 2.7 0 1 0 5.3 0a2.7 2.7 0 1 0-5.3 0M3.3 10.7 6 6h5l-3 4.7zM12.7 10.7l-2.4-7H12M8 10.7l-2.7-6",
  broken: "M7 2H2v12h4l1-4-2-3zM10 2h4v12H9l1-4-2-3z",
  bug: "M5 6h6v4.5a3 3 0 0 1-6 0zM6 6V4.5a2 2 0 0 1 4 0V6M2 9h3M11 9h3M2.5 4.5 5 6.5M13.5 4.5 11 6.5M2.5 14l2.7-2.3M13.5 14l-2.7-2.3",
  check: "M3 8.5l3.5 3.5L13 4.5",
  cloud: "M4.5 13a3.2 3.2 0 0 1-.4-6.4 4 4 0 0 1 7.8 0 3.2 3.2 0 0 1-.4 6.4z",
  cluster: "M8 1.5l5.6 3.2v6.6L8 14.5l-5.6-3.2V4.7z",
  crown: "m1.5 4.5 3.5 3 3-5 3 5 3.5-3L13 13H3z",
  envelope: "M1.5 3.5h13v9h-13zM1.5 4 8 9l6.5-5",
  file: "M3.5 1.8h5.5l3.5 3.5v9h-9zM9 1.8v3.5h3.5",
  folder: "M1.5 3.5h4.5l1.5 2h7v7.5h-13z",
  key: "M9 8a3 3 0 1 0 6 0a3 3 0 1 0-6 0H1v3M4.5 8v2.5",
  gear: "M6.8 1.5h2.4l.4 1.9 1.6.9 1.8-.6 1.2 2.1-1.4 1.3v1.8l1.4 1.3-1.2 2.1-1.8-.6-1.6.9-.4 1.9H6.8l-.4-1.9-1.6-.9-1.8.6-1.2-2.1 1.4-1.3V7.1L1.8 5.8 3 3.7l1.8.6 1.6-.9zM6 8a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
  laptop: "M3 3.5h10v7H3zM1 13h14",
  layers: "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",
  locked: "M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5",
  person: "M8 7.5a2.8 2.8 0 1 0 0-5.6 2.8 2.8 0 0 0 0 5.6M2.5 14.2c0-6 11-6 11 0",
  play: "M5 3l8 5-8 5z",
  reload: "M13 8a5 5 0 1 1-1.6-3.7M13 2v3h-3",
  robot: "M3.5 6h9v7.5h-9zM8 6V2.5M6 9v1M10 9v1M1 9v2M15 9v2",
  scissors: "M1.5 4.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M1.5 11.5a2 2 0 1 0 4 0a2 2 0 1 0-4 0M5.2 5.6L15 12M5.2 10.4L15 4",
  server: "M2 3h12v10H2zM2 8h12M4.5 5.5h1M4.5 10.5h1",
  shield: "M8 1.5l5.5 2c0 5-1 8.5-5.5 11-4.5-2.5-5.5-6-5.5-11z",
  tag: "M2 2h5.5l7 7L9 14.5l-7-7zM5.2 5.2h.1",
  unlocked: "M3.5 7.5h9v6h-9zM5.5 7.5V4a2.5 2.5 0 0 1 4.9-.7",
};

export function Glyph({ name, label }: { name: keyof typeof PATHS; label?: string }): VNode {
  return (
    <svg
      width="1.2em"
      height="1.2em"
      viewBox="0 0 16 16"
      role={label ? "img" : undefined}
      aria-label={label}
      aria-hidden={!label}
    >
      <path
        d={PATHS[name]}
        fill="none"
        stroke="currentColor"
        stroke-width="1.4"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}
