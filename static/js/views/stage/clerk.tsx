// A pod's drawing: a cube that shows whether it's open for requests, how hard it's working, and what protects it.

import type { VNode } from "preact";
import styles from "./clerk.module.css";
import { CUBE, CubeEdges, Icon } from "./icons.tsx";
import type { Block, Stall } from "./model/scene.ts";
import { describeProtection, PROTECTION_TERMS } from "./model/stalls.ts";

type Mood = keyof typeof FACES;

/** The eyes are open unless a face draws its own. */
const FACES = {
  serving: { mouth: "M7.6 18q2.1 1.9 4.2 0" },
  idle: { mouth: "M8.2 18.3q1.5 .9 3 0" },
  busy: { mouth: "M7.4 18.8q1.1-1.2 2.3 0t2.3 0" },
  overloaded: { mouth: "M7.6 19.6q2.1-3.4 4.2 0z", brows: "M4.4 10.6l3-1.2M15 10.6l-3-1.2" },
  missed: { mouth: "M9 18.8h1.6", brows: "M11.6 9.6l3.2-.6" },
  asleep: { mouth: "M8.6 18.6h2.2", eyes: "M4.8 13.6q1.6 1.6 3.2 0M11.4 13.6q1.6 1.6 3.2 0" },
  dead: { mouth: "", eyes: "M5 12l3 3M8 12l-3 3M11.4 12l3 3M14.4 12l-3 3" },
} satisfies Record<string, { mouth: string; eyes?: string; brows?: string }>;

const DROP = "M0-2.4q2 2.7 0 3.6q-2-.9 0-3.6z";
const DROPS = [
  [23, 3],
  [0.2, 6],
  [25, 8.5],
  [-1.6, 11],
];
const SPARKLE = "M25.5 1l1 3 3 1-3 1-1 3-1-3-3-1 3-1z";
/** Only a pod has a face. A container is a shipping box. */
const RIBS = "M5 10v10M8 10v10M11 10v10M14 10v10";
const HOURGLASS = "M9 8h6l-6 9h6z";

function moodOf({ status, marks, stall }: Block): Mood {
  if (status === "ghost" || status === "bad") return "dead";
  if (status !== "ok" && !marks.includes("alive")) return "asleep";
  if (stall?.isMissed || marks.includes("unused")) return "missed";
  return status === "start" ? "asleep" : (stall?.load ?? "serving");
}

function Face({ mood }: { mood: Mood }): VNode {
  const { mouth, eyes, brows }: { mouth: string; eyes?: string; brows?: string } = FACES[mood];
  const glance = mood === "missed" ? 0.9 : 0;
  return (
    <g class={styles.face} data-face>
      {!eyes && <path class={styles.whites} d="M6.5 13v1.2M12.9 13v1.2" />}
      {!eyes && <path class={styles.pupils} d={`M${6.5 + glance} 13.7v.3M${12.9 + glance} 13.7v.3`} />}
      <path d={[mouth, eyes, brows].join("")} />
    </g>
  );
}

function Shutter({ position, isStopping }: { position: NonNullable<Stall["shutter"]>; isStopping: boolean }): VNode {
  const bottom = position === "down" ? 23 : 11;
  const slats = [5, 8, 11, 14, 17, 20].filter((y) => y < bottom).map((y) => `M.5 ${y}h23`);
  return (
    <g class={styles.shutter} data-shutter={position}>
      <path d={`M.5 1.5h23V${bottom}H.5z`} />
      <path d={slats.join("")} opacity=".4" stroke-width=".7" />
      <rect x="-.8" y="-.3" width="25.6" height="3.2" rx="1.2" fill="currentColor" />
      {position === "down" && !isStopping && <path class={styles.hourglass} d={HOURGLASS} />}
    </g>
  );
}

export function Clerk({ block }: { block: Block }): VNode {
  const { stall, status, marks } = block;
  const mood = moodOf(block);
  const probe = stall?.protections.find(({ kind }) => kind === "probe");
  const drops = { overloaded: 4, busy: 2 }[stall?.load as string] ?? 0;
  return (
    <svg class={styles.clerk} viewBox="0 0 24 24" aria-hidden="true" data-mood={mood}>
      <g class={styles.body}>
        {CUBE.map((face) => (
          <path key={face.d} {...face} />
        ))}
        <CubeEdges />
        {block.target?.kind === "Container" ? <path class={styles.ribs} d={RIBS} /> : <Face mood={mood} />}
        {status === "ghost" && <path class={styles.cross} d="m6 6.5 12 12m0-12-12 12" />}
      </g>
      {stall?.shutter && <Shutter position={stall.shutter} isStopping={status === "gone"} />}
      {probe && (
        <g
          class={styles.probe}
          data-protection="probe"
          data-acting={probe.isActing || undefined}
          data-term={PROTECTION_TERMS.probe}
        >
          <path d="M12 4.5V0" />
          <circle cx="12" cy="-.6" r={probe.isActing ? 2.8 : 1.7} />
        </g>
      )}
      {DROPS.slice(0, drops).map(([x, y]) => (
        <path key={x} class={styles.drop} d={DROP} transform={`translate(${x} ${y})`} />
      ))}
      {marks.includes("updated") && <path class={styles.sparkle} d={SPARKLE} />}
    </svg>
  );
}

/** Each protection has one shape, which is faint until it acts. */
export function Protections({ protections }: Pick<Stall, "protections">): VNode | null {
  const shown = protections.filter(({ kind }) => kind !== "probe");
  return shown.length ? (
    <span class={styles.protections} data-protections>
      {shown.map((each) => (
        <i
          key={each.kind}
          data-protection={each.kind}
          data-acting={each.isActing || undefined}
          data-term={PROTECTION_TERMS[each.kind]}
          data-more={each.isActing ? describeProtection(each) : undefined}
        >
          <Icon name={each.kind as Exclude<typeof each.kind, "probe">} />
        </i>
      ))}
    </span>
  ) : null;
}
