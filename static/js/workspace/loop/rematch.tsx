// The rematch: back before a failure, the visitor changes the lab and has the failure repeated on a copy.

import { batch, effect } from "@preact/signals";
import type { ComponentChildren, VNode } from "preact";
import { labUrl } from "../../core/lab.ts";
import { sendAndWait } from "../../core/requests.ts";
import { tracked } from "../../core/signals.ts";
import { storage } from "../../storage.js";
import { Button } from "../../ui/button.tsx";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { t } from "../../words.js";
import type { Loop } from "./loop.ts";
import type { Narrator } from "./narrator.ts";
import { ResultBar } from "./result-bar.tsx";
import { type Hint, SecondTry, type Verdict } from "./second-try.ts";

/** See clusterlab/outages/views.py. */
interface Match {
  ticket: string;
  goal: string;
  hint: Hint;
  /** The lab time that the rematch starts from. */
  at: number;
  /** The survival challenge that a win leads to. */
  next: string;
}

const move = <Result,>(body: object) => sendAndWait<Result>(labUrl("rematch"), body);

/** Go back to before the outage that was the latest at a lab time, or is now. */
export async function startRematch(loop: Loop, at: number | null): Promise<void> {
  const plan = await move<Omit<Match, "next">>({ do: "plan", at });
  const { lab, next } = await move<{ lab: string; next: string }>({ do: "start", ticket: plan.ticket });
  loop.follow!(lab);
  storage.setItem(loop.storageKey, JSON.stringify({ ...plan, next }));
  resumeRematch(loop);
}

export function resumeRematch(loop: Loop): void {
  loop.rematch = new Rematch(loop, JSON.parse(storage.getItem(loop.storageKey)!));
}

class Rematch implements Narrator {
  @tracked accessor #try: SecondTry | null = null;
  /** A hint stays until the next change, so this is the latest action when it was asked for. */
  @tracked accessor #hintedAfter: string | null = null;

  constructor(
    private readonly loop: Loop,
    private readonly match: Match,
  ) {}

  get picture(): Narrator["picture"] {
    if (!this.#try) return this.#preparation();
    const { isOver, verdict } = this.#try;
    if (!isOver) return { captionActions: () => [] };
    const isWon = verdict.outcome === "won";
    const again = { label: isWon ? t("Try another way") : t("Hint"), onClick: () => this.#prepare(!isWon) };
    return {
      light: verdict.light,
      caption: { level: isWon ? "ok" : "bad", happened: verdict.headline, next: verdict.detail, claims: [] },
      captionActions: () => [again],
    };
  }

  bar(): ComponentChildren {
    return (
      this.#try && (
        <ResultBar
          attempt={this.#try}
          next={this.match.next}
          onRetry={() => this.#prepare(false)}
          onClose={() => this.#end()}
        />
      )
    );
  }

  button(): VNode {
    const { loop } = this;
    return (
      <Button
        look={this.#latestChange ? "filled" : "outlined"}
        data-rematch
        aria-busy={loop.awaited === "try"}
        onClick={() => loop.wait("try", () => this.#breakAgain())}
      >
        {loop.awaited === "try" ? t("Testing…") : t("Break it again")}
      </Button>
    );
  }

  /** The ID of the visitor's latest change, or "". */
  get #latestChange(): string {
    const story = Object.entries(this.loop.session.lab.store.table("story"));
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
          onClick: () => loop.wait("hint", () => this.#toggleHint()),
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
  async #toggleHint(): Promise<void> {
    if (!this.#showsHint && this.#latestChange) await this.#judge();
    this.#prepare(!this.#showsHint);
  }

  async #judge(): Promise<Verdict> {
    const verdict = await move<Verdict>({ do: "try", ticket: this.match.ticket });
    this.match.hint = verdict.hint ?? {
      cause: t("That should work."),
      advice: t("When you’re ready, break it again."),
      light: [],
    };
    return verdict;
  }

  async #breakAgain(): Promise<void> {
    const { session } = this.loop;
    const { store } = session.lab;
    const verdict = await this.#judge();
    batch(() => {
      session.actions.view("nodes");
      session.tools.show("");
      store.select(null);
      this.#try = new SecondTry(store.past, verdict);
    });
    // A typed command returns to the lab, too.
    const stop = effect(() => {
      if (store.isPast) return;
      stop();
      this.#try?.stop();
      this.#try = null;
    });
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
