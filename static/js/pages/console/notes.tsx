// A scripted class's clock and speaker notes.

import type { VNode } from "preact";
import { topicOf } from "../../classroom/model/screen.ts";
import { hasText, localize } from "../../classroom/model/text.ts";
import type { Room } from "../../classroom/room.ts";
import type { Localized, StaffState } from "../../classroom/types.ts";
import { number, t } from "../../words.js";
import { written } from "../../workspace/text/prose.tsx";
import type { DeskProps } from "./desk.ts";
import styles from "./prompter.module.css";

/** The bar shows where the current cue is in the plan, and the tick shows the time. */
export function ClassClock({ room }: { room: Room<StaffState> }): VNode {
  const { begun, minutes, cues, cue } = room.state;
  const elapsed = Math.max(0, room.now() - begun) / 60;
  const planned = cues[cue.n].minute;
  const share = (minute: number) => `${Math.min(100, (100 * minute) / minutes)}%`;
  return (
    <p class={styles.clock}>
      <b class="num">{number(Math.floor(elapsed))}</b> {minutes ? t("of {n} min", { n: minutes }) : t("min")}
      {minutes > 0 && planned !== null && (
        <span aria-hidden="true">
          <i style={{ width: share(planned) }} />
          <u style={{ left: share(elapsed) }} />
        </span>
      )}
    </p>
  );
}

export function Notes({
  desk: {
    room: { state },
    hasBoard,
  },
}: DeskProps): VNode {
  const { before, note, next, cue, rehearsal } = state;
  const card = (title: string, text?: Localized | null, tone?: string) =>
    hasText(text) && (
      <section aria-label={title} data-tone={tone}>
        <h2>{title}</h2>
        {localize(text)!.map((each) => (
          <p>{written(each, state.values, cue.step, {})}</p>
        ))}
      </section>
    );
  // A rehearsal's first note already includes the one before the cue.
  const running = !(rehearsal && cue.n === 0) && card(t("While the lab runs"), before, "note");
  const current = card(t("What to say now"), note, "note");
  const nextTitle = next.minute
    ? t("At minute {n}, before you continue", { n: next.minute })
    : t("What to say before you continue");
  const onScreen = { stop: state.stop, text: cue.show, task: state.task, question: null, lobby: null, lab: null }[
    topicOf(state)
  ];
  return (
    <>
      {running}
      {current}
      {card(nextTitle, next.note, running || current ? "later" : "note")}
      {!hasBoard && card(t("On screen"), onScreen)}
    </>
  );
}
