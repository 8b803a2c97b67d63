// The column beside the picture: a screen's text, and below it the row of buttons that never moves.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { mount } from "../../ui/mount.ts";
import { t } from "../../words.js";
import { MainButtonSlot, reveal } from "../../workspace/text/prose.tsx";
import { ChallengeHelp } from "./challenge/challenge.tsx";
import { mainFeedback } from "./coach/coach-card.tsx";
import { ControlPanel } from "./controls/control-panel.tsx";
import { FileCopies } from "./file-copies.tsx";
import styles from "./guide.module.css";
import { StepHelp } from "./help/hints.tsx";
import type { Player } from "./player.ts";
import { Screen } from "./screens/screen.tsx";

export function Guide({ player }: { player: Player }): VNode {
  const { run, moment } = player;
  const text = useRef<HTMLDivElement>(null);
  const [slot] = useState(() => document.createElement("div"));
  const announcement = useRef<HTMLParagraphElement>(null);
  const shown = useRef(moment);

  // When the button that has the focus disappears, the focus stays in the guide.
  useLayoutEffect(() => {
    const column = text.current!.parentElement!;
    let focused: Element | null = null;
    const observer = new MutationObserver(() => {
      if (!focused || focused.isConnected || document.activeElement !== document.body) return;
      const next = column.querySelector<HTMLElement>("[data-hint] button") ?? column.querySelector(".sentence");
      next?.focus({ preventScroll: true });
    });
    column.addEventListener("focusin", () => (focused = document.activeElement));
    observer.observe(column, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, []);

  // Feedback stays in view when a tool or a phone's keyboard takes some of the text's room.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => reveal(mainFeedback(player)));
    observer.observe(text.current!);
    return () => observer.disconnect();
  }, [player]);

  // A new screen's first sentence takes the focus, so that it's read aloud. A learner who is typing hears it and keeps the focus.
  useLayoutEffect(() => {
    const sentence = text.current!.querySelector<HTMLElement>(".sentence");
    if (shown.current !== moment) {
      const isTyping =
        document.activeElement?.closest("#terminal, #editor")?.clientHeight && !(player.isPhone && !player.isDoing);
      shown.current = moment;
      text.current!.scrollTop = 0;
      announcement.current!.textContent = (isTyping && sentence?.textContent) || "";
      if (!isTyping) sentence?.focus();
    }
  }, [moment]);

  // A screen reader can still find the announcement, so it goes when its sentence does.
  useLayoutEffect(() => {
    if (!text.current!.textContent!.includes(announcement.current!.textContent!))
      announcement.current!.textContent = "";
  });

  return (
    <section
      id="column"
      class={styles.guide}
      aria-label={t("Instructions")}
      aria-busy={player.isAsking}
      data-at={run.state.at}
      data-types={(player.isDoing && !player.dock.prompt.offered) || undefined}
    >
      <div ref={text} class={styles.text} lang={run.lesson.only || undefined} tabIndex={0} data-scrolls>
        <FileCopies key={run.state.lab?.id} player={player} />
        <MainButtonSlot.Provider value={run.state.done ? null : slot}>
          <Screen player={player} />
        </MainButtonSlot.Provider>
      </div>
      {/* A phone's guide grows upward, so its controls only stay in place below the feedback. */}
      {(player.isSolvingChallenge || (player.isPhone && player.isDoing)) && <ControlPanel player={player} />}
      <div class={styles.actions} ref={mount(slot)}>
        <div id="help">{player.challenge ? <ChallengeHelp player={player} /> : <StepHelp player={player} />}</div>
      </div>
      <p id="told" ref={announcement} class="unseen" aria-live="polite" />
    </section>
  );
}
