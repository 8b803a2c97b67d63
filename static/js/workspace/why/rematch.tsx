// The rematch: back before a failure, the visitor changes the lab and has the failure repeated on a copy.

import type { ComponentChildren, VNode } from "preact";
import type { Turn } from "../../core/input-queue.ts";
import { labUrl } from "../../core/lab.ts";
import type { NextStep } from "../../core/next-step.ts";
import { sendAndWait } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { storage } from "../../storage.js";
import { IconButton } from "../../ui/button.tsx";
import { say } from "../../ui/notice.ts";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { t } from "../../words.js";
import type { Loop } from "./loop.ts";
import type { Narrator } from "./narrator.ts";
import { ResultBar } from "./result-bar.tsx";
import { type Losses, type RecordedTrial, Trial } from "./trial.ts";
import { TryButton } from "./try-button.tsx";

interface Hint {
  cause: string;
  advice: string;
  light: string[];
}

/** See simulation/rematch/report.py. */
interface Verdict extends RecordedTrial {
  outcome: "won" | "better" | "same" | "worse" | "stuck";
  headline: string;
  detail: string;
  hint: Hint | null;
  light: string[];
  tries: [Losses, Losses];
}

/** See clusterlab/why/views.py. */
interface Match {
  ticket: string;
  goal: string;
  hint: Hint;
  /** The lab time that the rematch starts from. */
  at: number;
  /** Where a win leads. */
  step?: NextStep | null;
}

const move = <Result,>(body: object) => sendAndWait<Result>(labUrl("rematch"), body);

/** Go back to before the outage that was the latest at a lab time, or is now. */
export async function startRematch(loop: Loop, at: number | null): Promise<void> {
  const plan = await move<Match>({ do: "plan", at });
  const { lab, next_step: step } = await move<{ lab: string; next_step: NextStep | null }>({
    do: "start",
    ticket: plan.ticket,
  });
  loop.follow!(lab);
  storage.setItem(loop.storageKey, JSON.stringify({ ...plan, step }));
  resumeRematch(loop);
}

export function resumeRematch(loop: Loop): void {
  loop.rematch = new Rematch(loop, JSON.parse(storage.getItem(loop.storageKey)!));
}

class Rematch implements Narrator {
  @tracked accessor #try: { trial: Trial; verdict: Verdict } | null = null;
  /** A hint stays until the next change, so this is the latest action when it was asked for. */
  @tracked accessor #hintedAfter: string | null = null;

  constructor(
    private readonly loop: Loop,
    private readonly match: Match,
  ) {}

  get picture(): Narrator["picture"] {
    if (!this.#try) return this.#preparation();
    const { trial, verdict } = this.#try;
    if (!trial.isOver) return { captionActions: () => [] };
    const isWon = verdict.outcome === "won";
    const again = { label: isWon ? t("Try another way") : t("Hint"), onClick: () => this.#prepare(!isWon) };
    return {
      light: verdict.light,
      caption: { level: isWon ? "ok" : "bad", happened: verdict.headline, next: verdict.detail, claims: [] },
      captionActions: () => [again],
    };
  }

  bar(): ComponentChildren {
    if (!this.#try) return null;
    const { trial, verdict } = this.#try;
    const home = { label: t("Continue"), href: "/", start: "", fields: {} };
    const next = verdict.outcome === "won" ? (this.match.step ?? home) : null;
    return (
      <ResultBar trial={trial} tries={verdict.tries} next={next} onRetry={() => this.#prepare(false)}>
        <IconButton icon="close" label={t("Keep exploring")} onClick={() => this.#end()} />
      </ResultBar>
    );
  }

  button(): VNode {
    const { loop } = this;
    const breakAgain = () => loop.wait("try", (turn) => this.#breakAgain(turn));
    return <TryButton loop={loop} isReady={Boolean(this.#latestChange)} onClick={breakAgain} />;
  }

  /** The ID of the user's latest change in this rematch, or "". */
  get #latestChange(): string {
    const story = Object.entries(this.loop.session.lab.store.live.story ?? {});
    return story.findLast(([, { action, at }]) => action && at >= this.match.at)?.[0] ?? "";
  }

  get #showsHint(): boolean {
    return this.#hintedAfter === this.#latestChange;
  }

  /** The goal stays, but it never hides trouble in the lab. */
  #preparation(): Narrator["picture"] {
    const { loop, match } = this;
    const live = captionOf(loop.session.lab.store);
    const isTrouble = live.level === "warn" || live.level === "bad";
    const advice = this.#latestChange
      ? t("When you’re ready, break it again.")
      : t("You’re back before the failure. What would you change?");
    return {
      light: this.#showsHint ? match.hint.light : [],
      caption: {
        level: isTrouble ? live.level : "",
        happened: this.#showsHint ? match.hint.cause : match.goal,
        next: this.#showsHint ? match.hint.advice : isTrouble ? live.happened : advice,
        claims: [],
      },
      captionActions: () => [
        {
          label: t("Hint"),
          isBusy: loop.awaited === "hint",
          onClick: () => loop.wait("hint", (turn) => this.#toggleHint(turn)),
        },
        {
          label: t("Back to first try"),
          isBusy: loop.awaited === "return",
          onClick: () => loop.wait("return", () => this.#returnToFirstTry()),
        },
      ],
    };
  }

  /** A hint is about the lab as it is, so a changed lab is tried first, out of sight. */
  async #toggleHint(turn: Turn): Promise<void> {
    if (!this.#showsHint && this.#latestChange) await this.#judge(turn);
    if (turn.isLatest) this.#prepare(!this.#showsHint);
  }

  async #judge(turn: Turn): Promise<Verdict> {
    const verdict = await this.loop.ask<Verdict>(turn, labUrl("rematch"), { do: "try", ticket: this.match.ticket });
    this.match.hint = verdict.hint ?? {
      cause: t("That should work."),
      advice: t("When you’re ready, break it again."),
      light: [],
    };
    return verdict;
  }

  async #breakAgain(turn: Turn): Promise<void> {
    const verdict = await this.#judge(turn);
    if (!turn.isLatest) return say(t("You did something else during the test. When you’re ready, break it again."));
    this.#try = { trial: new Trial(this.loop.session, verdict), verdict };
    this.#try.trial.play(() => (this.#try = null));
  }

  #prepare(showsHint: boolean): void {
    this.loop.session.actions.look(null);
    this.#hintedAfter = showsHint ? this.#latestChange : null;
  }

  async #returnToFirstTry(): Promise<void> {
    const { lab } = await move<{ lab: string }>({ do: "return", ticket: this.match.ticket });
    this.#end();
    this.loop.follow!(lab);
  }

  #end(): void {
    storage.removeItem(this.loop.storageKey);
    this.loop.rematch = null;
    this.loop.session.actions.look(null);
  }
}
