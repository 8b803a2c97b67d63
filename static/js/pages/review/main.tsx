// The spaced review: today's questions one at a time, and then when each will come back.

import "../../../css/prose.css";
import "../../../css/verdict.css";
import { render, type VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { pageData } from "../../core/lab.ts";
import { type RequestError, send } from "../../core/requests.ts";
import { t } from "../../words.js";
import { mainButton, written } from "../../workspace/text/prose.tsx";
import { withoutTerms } from "../../workspace/text/underlines.ts";
import { mark } from "../../workspace/text/verdict.tsx";
import { offerCard } from "../lesson/recap/recap.tsx";
import { ReviewCard } from "../lesson/recap/review.tsx";
import { questionOf } from "../lesson/screens/verdicts.tsx";
import type { Offer, Review } from "../lesson/types.ts";
import styles from "./page.module.css";

/** See clusterlab/lessons/views/review.py. */
type Question = Review & { lesson: string; step: string; returns_in_days: number | null };

/** An exam has started, or the question is no longer due. */
const CONFLICT = 409;

const main = document.getElementById("main")!;
const page = pageData<{ questions: Question[]; offer: Offer | null }>("review");

function returnsIn(days: number | null): string {
  if (days === null) return t("You know this one");
  return days === 1 ? t("Back tomorrow") : t("Back in {n} days", { n: days });
}

const summary = (questions: Question[]) => (
  <ol class={styles.summary}>
    {questions.map(({ verdict, text, values, step, returns_in_days }) => (
      <li>
        {mark(verdict!.result)}
        <p>{withoutTerms(written(questionOf(text.at(-1)!), values, step))}</p>
        <small>{returnsIn(returns_in_days)}</small>
      </li>
    ))}
  </ol>
);

function ReviewPage(): VNode {
  const [questions, setQuestions] = useState(page.questions);
  const [position, setPosition] = useState(questions.filter((each) => each.verdict).length);
  const [failures, setFailures] = useState(0);
  const heading = useRef<HTMLHeadingElement>(null);
  const error = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    heading.current!.focus();
    scrollTo(0, 0);
  }, [position]);
  useLayoutEffect(() => error.current?.focus(), [failures]);
  const question = questions.at(position);

  async function answer(choice: string): Promise<void> {
    const { lesson, step } = question!;
    try {
      const answered = await send<Question>(main.dataset.answer!, { lesson, step, choice });
      setQuestions((all) => all.map((each, i) => (i === position ? answered : each)));
      setFailures(0);
    } catch (problem) {
      if ((problem as RequestError).status === CONFLICT) location.reload();
      setFailures((count) => count + 1);
    }
  }

  return (
    <div class={`ending ${styles.page}`} data-finished={!question || undefined}>
      <header>
        <h1 key={position} ref={heading} tabIndex={-1}>
          {question ? t("Today’s review") : t("That’s all for today")}{" "}
          {question && <small>{t("Question {n} of {total}", { n: position + 1, total: questions.length })}</small>}
        </h1>
      </header>
      {question ? <ReviewCard key={position} review={question} onAnswer={answer} /> : summary(questions)}
      {!question && page.offer && offerCard(page.offer)}
      <footer>
        {failures > 0 && (
          <p ref={error} tabIndex={-1}>
            {t("Your answer wasn’t saved. Check your connection, and choose it again.")}
          </p>
        )}
        {question ? (
          question.verdict && mainButton(t("Continue"), () => setPosition(position + 1))
        ) : (
          <a class="main" href="/">
            {t("Go to the course")}
          </a>
        )}
      </footer>
    </div>
  );
}

render(<ReviewPage />, main);
