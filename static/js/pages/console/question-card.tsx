// The current question on the console: its votes so far, and then its outcome.

import type { VNode } from "preact";
import { answersOf, isChart, isImprovised, isRevealed } from "../../classroom/model/questions.ts";
import { localize } from "../../classroom/model/text.ts";
import { VoteCount } from "../../classroom/parts/text.tsx";
import type { Question } from "../../classroom/types.ts";
import { Button } from "../../ui/button.tsx";
import { lasting, number, t } from "../../words.js";
import { pressed, written } from "../../workspace/text/prose.tsx";
import { UNKNOWN } from "../../workspace/text/sentences.ts";
import type { DeskProps } from "./desk.ts";
import styles from "./prompter.module.css";

export function QuestionCard({ desk, question }: DeskProps & { question: Question }): VNode {
  const {
    room,
    room: { state },
    nextStep: { act },
  } = desk;
  const isOpen = question.stage === "asking";
  const needsOutcome = isRevealed(question) && isImprovised(question) && !isChart(question);
  // The board already has the question, and the votes once they're public.
  const { hasBoard } = desk;
  const hasAnswers = !hasBoard || needsOutcome || !(isOpen || isRevealed(question));
  const correct = isRevealed(question) ? question.came : !isOpen && state.right;
  const answers = answersOf(question)
    .filter(({ letter }) => !isOpen || letter !== UNKNOWN)
    .map(({ letter, text, count, share }) => {
      const content = (
        <>
          <b>{letter.toUpperCase()}</b> <span>{pressed(text)}</span>{" "}
          {count !== null && <b class="num">{number(count)}</b>}
        </>
      );
      const look = {
        class: styles.answer,
        style: { "--share": `${100 * share}%` },
        "data-correct": letter === correct || undefined,
      };
      return needsOutcome && letter !== UNKNOWN ? (
        <button
          type="button"
          {...look}
          aria-pressed={letter === correct}
          onClick={() => room.act("decide", { choice: letter })}
        >
          {content}
        </button>
      ) : (
        <p {...look}>{content}</p>
      );
    });
  return (
    <section id="question">
      {!hasBoard && (
        <p class={styles.question}>
          {written(localize(question.text)?.at(-1) ?? [], state.values, state.cue.step, {})}
        </p>
      )}
      {!isOpen && !isRevealed(question) && (
        <h2>{question.round > 1 ? t("Second vote (only you see this)") : t("First vote (only you see this)")}</h2>
      )}
      {needsOutcome && !state.experiment && <h2>{t("Choose the answer to mark as correct.")}</h2>}
      {question.took !== null && !hasBoard && <b>{t("It took {span}.", { span: lasting(question.took * 1000) })}</b>}
      {hasAnswers && answers}
      {state.next.do === "talk" && <p>{t("Between 35% and 70% got it right, so this is a good time to discuss.")}</p>}
      <div class={styles.row}>
        {isOpen && (
          <p>
            {state.rehearsal ? (
              t("No one votes in a rehearsal. Close the question to move on.")
            ) : (
              <VoteCount question={question} />
            )}
          </p>
        )}
        {isOpen && <Button onClick={() => room.act("withdraw")}>{t("Cancel question")}</Button>}
        {question.stage === "closed" && <Button onClick={() => room.act("reopen")}>{t("Reopen voting")}</Button>}
        {state.next.do === "talk" && (
          <Button onClick={() => room.act("show")}>{t("Skip discussion and show answers")}</Button>
        )}
        {!isOpen && act !== "dismiss" && (
          <Button onClick={() => room.act("dismiss")}>
            {needsOutcome && !question.came ? t("Dismiss without scoring") : t("Dismiss question")}
          </Button>
        )}
        {needsOutcome && desk.isPaused && act !== "run" && (
          <Button onClick={() => room.act("run", { on: true })}>{t("Run the lab")}</Button>
        )}
      </div>
    </section>
  );
}
