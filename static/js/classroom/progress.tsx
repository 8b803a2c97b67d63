import type { VNode } from "preact";
import { number, t } from "../words.js";

/** The server's counts during self-paced work. `goal` is empty if the work has no end. */
export interface Progress {
  goal: "" | "task" | "challenge" | "chaos";
  done: number;
  working: number;
  of: number;
}

const HEADLINES = {
  task: (counts: Record<string, string>) => t("{n} of {of} finished", counts),
  challenge: (counts: Record<string, string>) => t("{n} of {of} passed the challenge", counts),
  chaos: (counts: Record<string, string>) => t("{n} of {of} passed the chaos test", counts),
  "": (counts: Record<string, string>) => t("{n} of {of} working", counts),
};

/** How far the class has come, on the console and on the projector. */
export function ClassProgress({ progress }: { progress?: Progress }): VNode | null {
  if (!progress?.of) return null;
  const { goal, done, working, of } = progress;
  const count = goal ? done : working;
  return (
    <div class="class-progress">
      <p>
        <b class="num">{HEADLINES[goal]({ n: number(count), of: number(of) })}</b>{" "}
        {goal && working > 0 && <small class="num">{t("{n} still working", { n: number(working) })}</small>}
      </p>
      {goal && <span aria-hidden="true"><i style={{ width: `${(100 * done) / of}%` }} /></span>}
    </div>
  );
}
