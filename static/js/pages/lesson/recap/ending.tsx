// The end of a lesson. It fills the page with the recap, and offers what comes next.

import type { ComponentChildren, VNode } from "preact";
import { type NextStep, takeStep } from "../../../core/next-step.ts";
import { lazy } from "../../../ui/lazy.tsx";
import { t } from "../../../words.js";
import { sentence, written } from "../../../workspace/text/prose.tsx";
import { firstUsesOnly } from "../../../workspace/text/underlines.ts";
import { mark } from "../../../workspace/text/verdict.tsx";
import { Credit } from "../help/credit.tsx";
import type { Player } from "../player.ts";
import type { Run } from "../run.ts";
import { verdicts } from "../screens/verdicts.tsx";
import { PostButton } from "./post-button.tsx";
import { card, offerCard, ruleText, scoreLine, sections } from "./recap.tsx";
import { Still } from "./still.tsx";

const Storefront = lazy(() => import("./storefront.tsx").then((module) => module.Storefront));
const ReviewCard = lazy(() => import("./review.tsx").then((module) => module.ReviewCard));

export function Ending({ player }: { player: Player }): ComponentChildren {
  const {
    run,
    run: {
      state,
      lesson,
      lesson: { optional, offer },
    },
  } = player;
  const recap = state.recap!;
  const isOpen = lesson.has_challenge && !["unaided", "solved"].includes(recap.challenge);
  // Someone who finished the lesson before it had a challenge has still completed it.
  const isIncomplete = isOpen && lesson.steps.some((step) => step.challenge);
  const unnumbered = lesson.taught ? t("Lesson complete") : t("You did it!");
  const completed = lesson.number ? t("Lesson {n} complete", { n: lesson.number }) : unnumbered;
  return firstUsesOnly(
    <div class="ending">
      <Credit />
      <div class="recap-summary ending-hero">
        <div class="recap-rule">
          <header data-announce>
            {mark(isIncomplete ? "untested" : "correct", true)}
            <div>
              {sentence(isIncomplete ? t("The challenge is still open") : completed)}
              {scoreLine(recap)}
            </div>
          </header>
          {recap.rule.length > 0 && ruleText(recap)}
        </div>
        {state.shop?.page && lesson.builds_page ? (
          <div class="ending-shop">
            <Storefront page={state.shop.page} />
          </div>
        ) : (
          recap.picture && <Still picture={recap.picture} />
        )}
      </div>
      {state.verdicts.length > 0 && <div data-announce>{verdicts(run)}</div>}
      {isOpen &&
        card(
          t("Challenge"),
          t("Solve a new situation on your own to see whether the idea has stuck."),
          <PostButton url={`/lesson/${lesson.name}/start`} class="ending-other" name="challenge" value="1">
            {t("Take the challenge")}
          </PostButton>,
        )}
      {Object.entries(state.reviews).map(([step, review]) => (
        <ReviewCard
          key={step}
          review={{ step, values: state.values, ...review }}
          onAnswer={(choice) => player.act("review", { step, choice })}
        />
      ))}
      {optional &&
        card(
          t("Go further (optional)"),
          written(optional),
          <button type="button" class="ending-other" onClick={() => player.act("optional")}>
            {t("Explore")}
          </button>,
        )}
      {offer && offerCard(offer)}
      <div class="ending-sections">
        {sections(recap).map(([heading, content]) => (
          <details>
            <summary>{heading}</summary>
            {content}
          </details>
        ))}
      </div>
      <footer>{nextSteps(run)}</footer>
    </div>,
  );
}

function nextSteps({ lesson: { next, early, is_from_week: isFromWeek }, state: { keep } }: Run): VNode {
  if (keep)
    return (
      <>
        <a class="ending-other" href={keep.lab}>
          {t("Open your lab")}
        </a>
        <a class="main" href={keep.download} download>
          {t("Download your files")}
        </a>
      </>
    );
  if (!next)
    return (
      <>
        <a class="ending-other" href="/learned">
          {t("Your progress")}
        </a>
        <a class="main" href="/">
          {t("Go to the course")}
        </a>
      </>
    );
  const isLesson = next.kind === "lesson";
  const isBackToWeek = isFromWeek && next.kind === "day";
  // The footer says what the next lesson's cover would, so its button starts the lesson directly.
  return (
    <>
      {early && (
        <a class="ending-other" href={early.href}>
          {early.title}
        </a>
      )}
      {isFromWeek && !isBackToWeek && (
        <a class="ending-other" href="/week">
          {t("Back to the week")}
        </a>
      )}
      <p>
        <small>{isBackToWeek ? t("Back to the week") : describeStep(next)}</small>
        {next.sentence}
      </p>
      <button type="button" class="main" onClick={() => takeStep(next)}>
        {isLesson ? t("Next: {title}", { title: next.title }) : next.label}
      </button>
    </>
  );
}

function describeStep({ title, minutes, is_return: isReturn }: NextStep): string {
  if (!minutes) return t("Next: {title}", { title });
  return isReturn ? t("Back to the first course · {m} min", { m: minutes }) : t("Up next · {m} min", { m: minutes });
}
