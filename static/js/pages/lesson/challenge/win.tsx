// A passed challenge: its before and after, and how its cost compares with the best known one.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { lasting, number, t } from "../../../words.js";
import { sentence, written } from "../../../workspace/text/prose.tsx";
import type { Text } from "../../../workspace/text/sentences.ts";
import { withoutTerms } from "../../../workspace/text/underlines.ts";
import { mark } from "../../../workspace/text/verdict.tsx";
import type { Challenge } from "../types.ts";
import { canImprove, type Result, type Tradeoff, type Unit } from "./result.ts";
import styles from "./win.module.css";

const FORMATS: Record<Unit, (value: number) => string> = {
  count: number,
  seconds: (value) => lasting(value * 1000),
  millicores: (value) => t("{n} CPU", { n: value / 1000 }),
  mebibytes: (value) => `${value}Mi`,
};

const plain = (text: Text) => withoutTerms(written(text));

export function Win({
  challenge: { title, result, tradeoff, outcome },
  children,
}: {
  challenge: Challenge;
  children: ComponentChildren;
}): VNode {
  const top = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void top.current!.closest("[data-scrolls]")?.scrollTo(0, 0), []);
  const caveat = {
    solution: t("You used the solution. Pass a new variant to make it count."),
    helped: t("Your instructor helped. Pass a new variant to make it count."),
    "signed-out": t("You started before you signed in. Pass a new variant to make it count."),
  }[outcome];
  return (
    <div id="win" ref={top} class={styles.win}>
      <div>
        <p class={styles.passed}>
          {mark("correct", true)}
          {outcome === "unaided" ? t("Challenge passed without hints") : t("Challenge passed")}
        </p>
        {sentence((result && headlineOf(result)) ?? title)}
      </div>
      {result && <Comparison result={result} />}
      {caveat ? <p class={styles.card}>{caveat}</p> : tradeoff && <Costs tradeoff={tradeoff} />}
      {children}
    </div>
  );
}

/** A headline can't claim a gain that the learner's run didn't have. */
function headlineOf({ headline, unit, before, after, change }: Result): ComponentChildren {
  const values: Record<string, number> = { before, after, change };
  if (change <= 0 && headline.some(([kind]) => kind === "value")) return null;
  return plain(
    headline.map((piece) => (piece[0] === "value" ? ["text", FORMATS[unit](values[piece[1]])] : piece)) as Text,
  );
}

function Comparison({ result: { label, unit, better, before, after, change } }: { result: Result }): VNode {
  const most = Math.max(before, after, 1);
  const bar = (name: string, value: number) => (
    <div
      class={styles.bar}
      data-zero={!value || undefined}
      style={{ "--share": value / most, "--from": before / most }}
    >
      <dt>{name}</dt>
      <dd>{FORMATS[unit](value)}</dd>
    </div>
  );
  const spoken = t("{label}: {before} before your change, and {after} with it.", {
    label: label.map(([, piece]) => piece).join(""),
    before: FORMATS[unit](before),
    after: FORMATS[unit](after),
  });
  return (
    <figure data-spoken={spoken} class={styles.comparison} data-better={better} data-improved={change > 0 || undefined}>
      <figcaption>{plain(label)}</figcaption>
      <dl>
        {bar(t("Before your change"), before)}
        {bar(t("With your change"), after)}
      </dl>
    </figure>
  );
}

/** During another try, the latest pass no longer describes the lab, so it's left out. */
export function Costs({ tradeoff, isImproving }: { tradeoff: Tradeoff; isImproving?: boolean }): VNode {
  const { label, unit, latest, own_best: ownBest, best } = tradeoff;
  const cost = (name: string, value: number) => (
    <div>
      <dt>{name}</dt>
      <dd>{FORMATS[unit](value)}</dd>
    </div>
  );
  return (
    <figure id="costs" class={styles.card}>
      <figcaption>{plain(label)}</figcaption>
      <dl>
        {!isImproving && cost(t("This try"), latest)}
        {(isImproving || ownBest < latest) && cost(t("Your best"), ownBest)}
        {cost(t("Lowest known"), best)}
      </dl>
      {!isImproving && <p>{verdictOn(tradeoff)}</p>}
    </figure>
  );
}

function verdictOn(tradeoff: Tradeoff): ComponentChildren {
  const { latest, best, invitation } = tradeoff;
  if (canImprove(tradeoff)) return plain(invitation);
  if (latest > best) return t("That’s about as good as it gets.");
  return latest < best ? t("You beat the lowest known result!") : t("You matched the lowest known result!");
}
