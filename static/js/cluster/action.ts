// What happens between pressing a button and the lab's response.

import type { SentCommand } from "../core/commands.ts";
import type { MachineRow } from "../core/rows.ts";
import type { Store } from "../core/store.ts";
import { because, t } from "../words.js";

/** A press within this time may be the second half of a double click. */
export const DOUBLE_CLICK_MS = 700;

export interface Commander {
  command(body: SentCommand["command"], place: string, label?: string): unknown;
}

export interface Action {
  /** Where on the page its outcome is shown. */
  place: string;
  body: { do: string; [field: string]: unknown };
  disabled?: boolean;
  /** Runs just before the command is sent. */
  also?(): void;
}

/** Return an action's latest command, whether it's still being sent, and the action's click handler. */
export function press(
  store: Store,
  commander: Commander,
  action: Action,
): { asked: SentCommand | null; waiting: boolean; onclick(event: Pick<MouseEvent, "detail">): void } {
  const asked = store.askedAt(action.place);
  const isSame = JSON.stringify(asked?.command) === JSON.stringify(action.body);
  const waiting = isSame && asked?.state === "asked";

  function onclick(event: Pick<MouseEvent, "detail">): void {
    // If the lab responds between the two clicks, the second one hits the button's opposite, such as Power on after Power off.
    const isSecondClick =
      asked &&
      (isSame || (event.detail > 1 && asked.command.do !== action.body.do)) &&
      performance.now() - asked.at < DOUBLE_CLICK_MS;
    // A press that is still on its way already asks for the same state, unless it adds something.
    const isRepeat = waiting && !action.body.do.startsWith("add-");
    if (isRepeat || action.disabled || isSecondClick) return;
    action.also?.();
    commander.command(action.body, action.place);
  }

  return { asked, waiting, onclick };
}

/** Explain why buttons are disabled, if they are. */
export function whyNot(store: Store): string | undefined {
  if (!store.mayEver) return t("This link is view-only");
  return store.isPast ? t("You’re viewing the past. Go back to now to make changes.") : undefined;
}

/** Explain why a command is delayed or has failed. Otherwise, return an empty string. */
export function outcomeText({ state, reason, waiting, isUnanswered, stderr }: SentCommand): string {
  const noQuorum = t("No response: the control plane has no quorum");
  if (state === "refused") return because(reason!);
  if (state === "failed") return [isUnanswered && noQuorum, stderr].filter(Boolean).join(" · ");
  return state === "waiting" && waiting?.key === "waiting-for-quorum" ? noQuorum : "";
}

/** Describe the action that powers a machine off, or on if it's off. */
export function powerAction(
  name: string,
  machine: Pick<MachineRow, "power">,
): Action & Record<"term" | "label" | "aria" | "command", string> & { danger: boolean } {
  const isOff = machine.power === "off";
  const verb = isOff ? "power-on" : "power-off";
  return {
    place: `power ${name}`,
    danger: !isOff,
    disabled: machine.power === "booting",
    term: verb,
    label: isOff ? t("Power on") : t("Power off"),
    aria: isOff ? t("Power on {name}", { name }) : t("Power off {name}", { name }),
    command: `${verb} ${name}`,
    body: { do: verb, node: name },
  };
}
