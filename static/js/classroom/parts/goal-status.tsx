// Says how a student's copy is doing against the hand-out's goal, on their own screen and on the console.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import { localize } from "../model/text.ts";
import type { GoalStatus } from "../types.ts";

export function describeGoal({ is_checking: isChecking, shortfall }: GoalStatus): VNode | null {
  if (isChecking) return <b>{t("Checking the goal…")}</b>;
  return (
    shortfall && (
      <>
        <b>{t("Goal not met yet.")}</b> {pressed(localize(shortfall) ?? [])}
      </>
    )
  );
}
