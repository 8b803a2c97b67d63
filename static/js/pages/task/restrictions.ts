// Hides the tools that a task's protection or its limit on checks rules out.

import { batch } from "@preact/signals";
import type { Restrictions } from "../../core/lab-client.ts";
import type { Store } from "../../core/store.ts";
import type { Attempt } from "./attempt.ts";
import type { Task } from "./types.ts";

export function restrict(store: Store, attempt: Attempt, task: Task, restrictions: Restrictions): void {
  const { is_protected: isProtected, is_terminal_only: hasCheckLimit } = restrictions;
  batch(() => {
    store.isTerminalOnly = hasCheckLimit || (isProtected && !task.is_assigned);
    store.isProtected = isProtected;
    store.isGraded = isProtected || hasCheckLimit || attempt.state.mode === "exam";
  });
}

/** Apply what the lab's socket reports. A change also affects the attempt's hints and checks. */
export function followRestrictions(store: Store, attempt: Attempt, task: Task, restrictions: Restrictions): void {
  const hasChanged =
    restrictions.is_protected !== store.isProtected || restrictions.is_terminal_only !== attempt.hasCheckLimit;
  restrict(store, attempt, task, restrictions);
  if (hasChanged) attempt.poll();
}
