// The lesson's only bar, drawn into the site's header: its title, its progress, and the entries of its menu.

import type { VNode } from "preact";
import { hasServers } from "../../core/lab.ts";
import { Portal } from "../../ui/portal.ts";
import { language, t } from "../../words.js";
import { hasHelp, isSkipping, skip } from "./help/hints.tsx";
import styles from "./lesson-bar.module.css";
import type { Player } from "./player.ts";

const goTo = (index: number) => t("Go to step {n}", { n: index + 1 });

export function LessonBar({ player }: { player: Player }): VNode {
  const {
    lesson,
    state: { done },
  } = player.run;
  const note = lesson.only !== language && { ko: t("Korean only"), en: t("English only") }[lesson.only];
  return (
    <>
      <Portal into={document.getElementById("head")!}>
        <div class={styles.title}>
          <h1 lang={lesson.only || undefined}>{lesson.title}</h1>
          {note && <small id="which">{note}</small>}
        </div>
        <Steps player={player} />
        <div class={styles.end}>
          {!done && (
            <button type="button" data-notes aria-pressed={player.hasNotesOpen} onClick={() => player.toggleNotes()}>
              {t("Cheat sheet")}
            </button>
          )}
        </div>
      </Portal>
      <Portal into={document.getElementById("view-menu")!}>
        <Menu player={player} />
      </Portal>
    </>
  );
}

function Steps({ player }: { player: Player }): VNode {
  const {
    lesson,
    state: { number, of, done, visited, steps_reached: stepsReached },
  } = player.run;
  return (
    <ol class={styles.steps} aria-label={t("Steps")}>
      {lesson.steps
        .filter((step) => step.number)
        .slice(0, of)
        .map((step, index) => {
          const isCurrent = !done && index === number - 1;
          const isVisited = visited.includes(step.id);
          return (
            <li
              key={step.id}
              aria-current={isCurrent ? "step" : undefined}
              data-done={isVisited || index < stepsReached}
              data-ends-part={Boolean(step.rule?.next?.length)}
            >
              {isVisited && !isCurrent ? (
                <button
                  type="button"
                  aria-label={goTo(index)}
                  title={goTo(index)}
                  onClick={() => player.act("back", { step: step.id })}
                />
              ) : (
                <i role="img" aria-label={t("Step {n} of {of}", { n: index + 1, of })} />
              )}
            </li>
          );
        })}
    </ol>
  );
}

function Menu({ player }: { player: Player }): VNode {
  const {
    dock,
    challenge,
    lab,
    run: {
      lesson,
      state: { back, forward, done, step, waits },
    },
  } = player;
  const isWorking = challenge ? !player.playback.isTesting : hasHelp(player);
  const entry = (label: string, onClick?: () => unknown, more = {}) => (
    <button type="button" onClick={onClick} {...more}>
      {label}
    </button>
  );
  const reset = () => (isWorking ? player.act("reset") : player.act("back", { step }));
  return (
    <div class={styles.menu}>
      {entry(t("Back"), () => player.act("back", { ...back }), { disabled: !back, "data-go": "back" })}
      {forward &&
        entry(
          goTo(lesson.steps.find(({ id }) => id === forward.step)!.number - 1),
          () => player.act("back", { ...forward }),
          { "data-go": "forward" },
        )}
      {!done && (
        <>
          {entry(t("Reset step"), reset, { disabled: waits || player.isPreparing || player.playback.isTesting })}
          {entry(t("Skip"), () => (challenge ? player.act("skip") : skip(player)), {
            disabled: !isWorking || challenge?.passed || isSkipping(player),
            "data-go": "skip",
          })}
          <hr />
          {entry(t("Terminal"), () => dock.toggleTerminal(), { "aria-pressed": dock.shown === "terminal" })}
          {entry(t("Clock"), () => player.toggleClock(), { "aria-pressed": player.showsClock })}
          {!player.isPhone &&
            !hasServers(lab.store) &&
            entry(t("Connect kubectl"), undefined, { "data-connect": true, "aria-haspopup": "dialog" })}
        </>
      )}
      {entry(t("Free play"), () => player.openFreePlay())}
      <hr />
    </div>
  );
}
