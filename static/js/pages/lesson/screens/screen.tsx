// The text beside the picture: one phase of a step at a time.

import type { ComponentChildren, VNode } from "preact";
import { Owner } from "../../../ui/owner.tsx";
import { many, t } from "../../../words.js";
import { paragraphs, sentence, written } from "../../../workspace/text/prose.tsx";
import { firstUsesOnly } from "../../../workspace/text/underlines.ts";
import { ChallengeText } from "../challenge/challenge.tsx";
import { ControlPanel } from "../controls/control-panel.tsx";
import { ControlResult } from "../controls/control-result.tsx";
import { TaskCredit } from "../help/credit.tsx";
import type { Player } from "../player.ts";
import { Ending } from "../recap/ending.tsx";
import type { PhaseName } from "../types.ts";
import { debrief } from "./debrief.tsx";
import { continueButton, Feedback, offer, reopenButton } from "./parts.tsx";
import { question } from "./question.tsx";
import styles from "./screens.module.css";
import { task } from "./task.tsx";
import { verdicts } from "./verdicts.tsx";
import { wait } from "./wait.tsx";

const PHASES: Record<PhaseName, (player: Player) => ComponentChildren> = {
  say: narration,
  recall: question,
  predict: question,
  do: task,
  run: wait,
  see: question,
  after: narration,
  challenge: (player) => <ChallengeText player={player} />,
  debrief,
  rule,
  simplified,
};

export function Screen({ player }: { player: Player }): VNode {
  const { state, step, phase } = player.run;
  // The learner's changes disappear in a rewind. A summary only needs its picture back.
  const wasRewound = step.resets === state.phase && !["debrief", "rule"].includes(state.phase);
  // Feedback on this task matters more than the verdict on an earlier answer.
  const needsRoom = player.isDoing && Boolean(player.coach.message || player.hint);
  // An outcome comes before its verdict. So does an instruction in the few lines above a phone's tool.
  const isVerdictLast =
    ["run", "after"].includes(state.phase) || (player.isPhone && player.isDoing && Boolean(player.dock.shown));
  // The owner's line is about the step as it usually goes, and a phone's feedback takes its place.
  const hasOwner = !state.waits && !state.differed && !player.progress.isReading && !(player.isPhone && needsRoom);
  // A new element is read from its start. A challenge's brief stays the same when its lab arrives.
  const key = player.challenge && !state.done ? state.at : player.moment;
  return (
    <>
      <TaskCredit player={player} />
      <div key={key} class={`phase ${state.phase}`} data-announce={!state.done || undefined}>
        {state.done ? (
          <Ending player={player} />
        ) : (
          <>
            {!isVerdictLast && !needsRoom && verdicts(player.run)}
            {wasRewound && <p class="kicker">↺ {t("Lab rewound")}</p>}
            {hasOwner && phase.owner && <Owner line={phase.owner} />}
            {firstUsesOnly(state.waits ? caughtUp() : PHASES[state.phase](player))}
            {isVerdictLast && !needsRoom && <div class={styles.verdicts}>{verdicts(player.run)}</div>}
            {player.isExperimenting ? (
              <>
                <ControlPanel player={player} />
                <Feedback player={player} />
              </>
            ) : (
              state.phase === "see" && <ControlResult player={player} />
            )}
          </>
        )}
      </div>
    </>
  );
}

function caughtUp(): VNode {
  return (
    <>
      {sentence(t("You’ve caught up with the class."))}
      <p class="more">
        {t("The class will continue together from here. While you wait, there’s a broken cluster to fix.")}
      </p>
      <a class="main" href="/on-call">
        {t("Investigate")}
      </a>
    </>
  );
}

function narration(player: Player): VNode {
  const { state, phase } = player.run;
  return (
    <>
      {state.phase === "after" && state.differed ? usualOutcome(player) : paragraphs(phase.text, state)}
      {reopenButton(player)}
      {continueButton(player)}
    </>
  );
}

/** The explanation describes a run that the learner didn't have, so it's folded away. */
function usualOutcome(player: Player): VNode {
  const { state, phase } = player.run;
  return (
    <>
      {sentence(t("Try this step again to see what usually happens."))}
      <details class="more">
        <summary>{t("Read about the usual result")}</summary>
        {phase.text.map((text) => (
          <p>{written(text, state.values, state.step)}</p>
        ))}
      </details>
      {offer(t("Try again"), () => player.act("back", { step: state.step }))}
    </>
  );
}

/** The lesson's rule, with its terms. In a lesson with two parts, it ends the first one, and the terms wait for the ending. */
function rule(player: Player): VNode {
  const {
    phase: {
      text,
      terms,
      next: [next],
    },
    state,
  } = player.run;
  const stepsLeft = state.of - state.number;
  return (
    <>
      <h2 class="kicker">{next ? t("Key point of part 1") : t("Key point")}</h2>
      <blockquote class={`sentence ${styles.rule}`} tabIndex={-1}>
        {text.map((each) => (
          <p>{written(each)}</p>
        ))}
      </blockquote>
      {next && (
        <section class={styles.aside}>
          <h3>{t("Next, in part 2")}</h3>
          <p>
            {written(next)} {t("Your progress is saved if you’d like a break.")}
          </p>
        </section>
      )}
      {!next && terms.length > 0 && (
        <section class={styles.aside}>
          <h3>{t("Related terms")}</h3>
          <ul>
            {terms.map((each) => (
              <li>{written(each)}</li>
            ))}
          </ul>
        </section>
      )}
      {continueButton(
        player,
        next
          ? t("Start part 2")
          : stepsLeft
            ? many("Continue ({n} more step)", "Continue ({n} more steps)", stepsLeft)
            : undefined,
      )}
    </>
  );
}

function simplified(player: Player): VNode {
  return (
    <>
      {sentence(t("What this lab simplifies"))}
      <ul class={styles.list}>
        {player.run.phase.text.map((each) => (
          <li>{written(each)}</li>
        ))}
      </ul>
      {continueButton(player)}
    </>
  );
}
