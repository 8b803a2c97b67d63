// The text, question or task on the projector.

import type { VNode } from "preact";
import { lasting, number, t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import { UNKNOWN } from "../../workspace/text/sentences.ts";
import { answersOf, isRevealed } from "../model/questions.ts";
import type { Topic } from "../model/screen.ts";
import type { ClassState, Question } from "../types.ts";
import styles from "./board.module.css";
import { ClassProgress } from "./progress.tsx";
import { CueLine, CueText, QuestionNote } from "./text.tsx";

export function BoardText({
  state,
  topic,
  hasProgress,
}: {
  state: ClassState;
  topic: Topic;
  hasProgress: boolean;
}): VNode | null {
  if (state.ended)
    return (
      <>
        <h2 class="sentence">{t("The class has ended")}</h2>
        <p class="more">{t("Your lab and progress are saved.")}</p>
      </>
    );
  if (topic === "question") return <Poll state={state} question={state.question!} />;
  if (topic === "task") return <Task state={state} hasProgress={hasProgress} />;
  if (topic === "stop") return <CueText state={state} text={state.stop} />;
  return topic === "text" ? <CueLine state={state} /> : null;
}

export function Task({ state, hasProgress }: { state: ClassState; hasProgress: boolean }): VNode {
  const { frozen, task, progress } = state;
  const hasEveryoneFinished = progress?.goal && progress.of > 0 && progress.done >= progress.of;
  return (
    <>
      {frozen || task ? (
        <p class={styles.call}>{frozen ? t("All labs are paused") : t("On your own")}</p>
      ) : (
        <h2 class="sentence">{t("Continue at your own pace.")}</h2>
      )}
      <CueText state={state} text={task} />
      {hasProgress && <ClassProgress progress={progress} />}
      {!frozen && !hasEveryoneFinished && <p class="more">{t("Stuck? Raise your hand on your screen.")}</p>}
    </>
  );
}

function Poll({ state, question }: { state: ClassState; question: Question }): VNode {
  const { stage, took } = question;
  // The console knows the votes earlier, and its preview mustn't show them.
  const hasVotes = isRevealed(question);
  // The real choices get the band's width. Students find "I don't know" on their own screens.
  const answers = answersOf(question).filter(({ letter }) => hasVotes || letter !== UNKNOWN);
  return (
    <>
      <div class={styles.question}>
        {stage === "talking" && <p class={styles.call}>{t("Talk to your neighbor.")}</p>}
        {stage === "decided" && took !== null ? (
          <h2 class="sentence">{t("It took {span}.", { span: lasting(took * 1000) })}</h2>
        ) : (
          <CueText state={state} text={question.text} headline="last" />
        )}
      </div>
      <ol class={styles.choices} data-poll={stage}>
        {answers.map(({ letter, text, count, share, result }) => (
          <li class={letter === UNKNOWN ? styles.unknown : undefined} data-result={result}>
            {hasVotes && <u style={{ width: `${100 * share}%` }} />}
            <i>{letter.toUpperCase()}</i>
            <span>{pressed(text)}</span>
            {hasVotes && <b class="num">{number(count)}</b>}
          </li>
        ))}
      </ol>
      <QuestionNote state={state} />
    </>
  );
}
