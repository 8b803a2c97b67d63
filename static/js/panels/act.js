// A button that does something to the lab: it shows its command, says "asked…" until the lab says
// that it happened, and shows a refusal where it was pressed. Nothing of that moves what stands
// around it: somebody may be about to press there.

import { h } from "preact";
import { KUBECTL_VERBS } from "../core/commands.ts";
import { because, t } from "../words.js";

/** So long after a press another one may be the second half of a double click. */
export const DOUBLE_CLICK_MS = 700;

/**
 * Draw an action.
 * @param {any} store
 * @param {any} actions
 * @param {{place: string, label: string, command: string, body: object, danger?: boolean,
 *   disabled?: boolean, aria?: string, bare?: boolean, term?: string, icon?: any, also?: () => void}} act
 */
export function act(store, actions, act) {
  if (store.isTerminalOnly && KUBECTL_VERBS.includes(act.body.do)) return null;
  const { asked, waiting, onclick } = press(store, actions, act);
  return h("button", {
    class: `act ${act.danger ? "danger" : ""} ${act.icon ? "icon" : ""} ${waiting ? "waiting" : ""}`,
    disabled: !store.mayCommand,
    // It may become so while it has the focus, and keeps it.
    "aria-disabled": act.disabled ? "true" : undefined,
    title: whyNot(store) || (act.term ? undefined : act.command),
    "aria-label": act.bare ? act.aria : undefined,
    "data-term": act.term,
    "data-command": act.command,
    "data-do": act.body.do,
    onclick,
  }, act.icon ?? (waiting && !act.bare ? askedWord(store, asked) : act.label),
  !act.bare && h("code", { "aria-hidden": true }, wholeWords(act.command)));
}

/** Let a command wrap between its words, not after the dashes of a flag. */
export const wholeWords = (command) => command.split(" ").map((word, i) => [i > 0 && " ", h("span", { class: "command-word" }, word)]);

/** Return an action's latest command, whether it's still being sent, and the action's click handler. */
export function press(store, actions, act) {
  const asked = store.askedAt(act.place);
  const isSame = asked && JSON.stringify(asked.command) === JSON.stringify(act.body);
  const waiting = isSame && asked.state === "asked";
  // The second click of a double click repeats the command. If the lab has responded by then, it hits the
  // button's opposite instead, such as Power on after Power off.
  const onclick = (event) => {
    const isSecondClick = isSame || (asked && event.detail > 1 && asked.command.do !== act.body.do);
    if (waiting || act.disabled || (isSecondClick && performance.now() - asked.at < DOUBLE_CLICK_MS)) return;
    act.also?.();
    actions.command(act.body, act.place);
  };
  return { asked, waiting, onclick };
}

/** Say why buttons cannot be pressed; nothing if they can. */
export function whyNot(store) {
  if (!store.mayEver) return t("This link is view-only");
  return store.isPast ? t("You’re viewing the past. Go back to now to make changes.") : undefined;
}

/** Without a connection it waits, and is sent under its name when there is one again. */
function askedWord(store, asked) {
  if (store.connection !== "open") return t("waiting to reconnect");
  return asked.isHeld ? t("waiting to save") : t("Sending…");
}

/** Show what became of what was asked at a place, over what follows it; a click puts it away. */
export function outcome(store, place) {
  const asked = store.askedAt(place);
  const sentence = asked && outcomeText(asked);
  if (!sentence) return null;
  return h("div", { class: "outcome", key: `outcome ${place}`, onclick: () => store.commands.dismiss(place) },
    h("p", { class: "refusal", role: "alert", ref: keepInSight }, sentence));
}

/** Say what holds a command up, or why it failed, in the terminal's words. */
export function outcomeText({ state, reason, waiting, isUnanswered, stderr: told }) {
  if (state === "refused") return because(reason);
  const silent = t("No response: the control plane has no quorum");
  if (state === "waiting") return waiting?.key === "waiting-for-quorum" && silent;
  if (state === "failed") return isUnanswered ? [silent, told].filter(Boolean).join(" · ") : told;
  return "";
}

/** Below the last button there may be no room: then it lies over the button, and nothing is scrolled. */
function keepInSight(node) {
  if (!node) return;
  const end = node.closest("[data-scrolls], #picture")?.getBoundingClientRect().bottom ?? innerHeight;
  node.classList.toggle("above", node.getBoundingClientRect().bottom > end);
}
