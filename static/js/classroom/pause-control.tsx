import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { t } from "../words.js";
import { icon } from "./console-icons.js";
import { type PauseAction, type PauseChoice, pauseChoices } from "./pause.ts";
import type { Room } from "./room.js";

/** Pause and Resume, with the other scope in a menu. `isPaused` is about the shared lab. */
export function PauseControl({ room, state, isPaused }: { room: Room; state: Room["state"]; isPaused: boolean }): VNode {
  const menu = useRef<HTMLDetailsElement>(null);
  const [wasPausedHere, setPausedHere] = useState(false);
  useEffect(() => {
    if (!isPaused) setPausedHere(false);
  }, [isPaused]);
  const { started, frozen, next, n, mode } = state;
  // The pause that a later cue or question finds is no longer the instructor's.
  useEffect(() => setPausedHere(false), [state.cue.n, state.question?.id, mode]);
  const isPausedHere = isPaused && wasPausedHere;
  const [main, other] = pauseChoices(state, isPaused, isPausedHere);
  const send: Record<PauseAction, () => unknown> = {
    "pause-all": () => room.act("freeze", { on: true }),
    "resume-all": () => room.act("freeze", { on: false }),
    "pause-shared": () => {
      setPausedHere(true);
      room.act("run", { on: false });
    },
    // At one of a lesson's stops, this also takes the stop's text off the screens.
    "resume-shared": () => (next.do === "go-on" ? room.act("next", { n }) : room.act("run", { on: true })),
  };
  const choose = ({ actions }: PauseChoice) => {
    if (menu.current) menu.current.open = false;
    if (started) for (const action of actions) send[action]();
  };
  const resumes = main!.actions[0]!.startsWith("resume");
  const needsAttention = started && resumes && (frozen || isPausedHere || (state.demo && !state.question));
  return (
    <div class="pause">
      <button type="button" id="pause" class={`small ${needsAttention ? "attention" : ""}`} aria-disabled={started ? undefined : "true"} onClick={() => choose(main!)}>
        {icon(resumes ? "play" : "pause")}{main!.label}
      </button>
      {other && (
        <details data-menu ref={menu}>
          <summary aria-label={t("More ways to pause")}>{icon("down")}</summary>
          <button type="button" class="small" aria-disabled={started ? undefined : "true"} onClick={() => choose(other)}>
            {other.label}
            <small>{other.actions[0] === "pause-all" ? t("No one can make changes until you resume.") : t("Students’ own labs aren’t affected.")}</small>
          </button>
        </details>
      )}
    </div>
  );
}
