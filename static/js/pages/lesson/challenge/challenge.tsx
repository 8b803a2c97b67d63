// A challenge's text, its verdict and its help.

import type { VNode } from "preact";
import { Button } from "../../../ui/button.tsx";
import { lazy } from "../../../ui/lazy.tsx";
import { t } from "../../../words.js";
import { reveal, sentence, written } from "../../../workspace/text/prose.tsx";
import { ControlResult } from "../controls/control-result.tsx";
import { hintBox, nextHintButton, undoButton } from "../help/hints.tsx";
import type { Player } from "../player.ts";
import { Feedback } from "../screens/parts.tsx";
import type { Challenge } from "../types.ts";
import styles from "./challenge.module.css";
import { Goals, shownMessage } from "./goals.tsx";
import { canImprove } from "./result.ts";

const Win = lazy(() => import("./win.tsx").then((module) => module.Win));
const Costs = lazy(() => import("./win.tsx").then((module) => module.Costs));

export function ChallengeText({ player }: { player: Player }): VNode {
  const challenge = player.challenge!;
  const { title, text, passed } = challenge;
  const { isTesting } = player.playback;
  if (passed && !isTesting) {
    return (
      <Win challenge={challenge}>
        <details class={styles.solution}>
          <summary>{challenge.solution ? t("Tests and one solution") : t("Checks")}</summary>
          <Goals player={player} />
          <Solution player={player} />
        </details>
      </Win>
    );
  }
  const status = challenge.is_improving
    ? t("Your pass is saved")
    : player.hasCurrentTest || player.playback.replay
      ? t("Your last test, on a copy of your lab")
      : t("Challenge");
  const tradeoff = challenge.is_improving && challenge.tradeoff;
  return (
    <div class={styles.challenge}>
      <p class={styles.kicker}>{isTesting ? t("Testing a copy of your lab…") : status}</p>
      {sentence(tradeoff ? written(tradeoff.invitation) : title)}
      {tradeoff && <Costs tradeoff={tradeoff} isImproving />}
      {text.map((each) => (
        <p class={styles.brief} data-spoken={challenge.tests ? "" : undefined}>
          {written(each)}
        </p>
      ))}
      <Goals player={player} />
      {!isTesting && <Outcome player={player} />}
    </div>
  );
}

/** Everything that would give away a test's result before it has played. */
function Outcome({ player }: { player: Player }): VNode {
  const challenge = player.challenge!;
  const { tests, solution } = challenge;
  const shown = shownMessage(player);
  return (
    <>
      {shown !== "coach" && tests > 0 && player.coach.hasPendingEdits && !player.dock.editor.isFile && (
        <p>
          <b>{t("Your edits to {name} aren’t in the cluster yet.", { name: player.dock.editor.name })}</b>
        </p>
      )}
      {shown === "coach" ? <Feedback key={tests} player={player} /> : <ControlResult player={player} />}
      {shown === "hint" && !solution && latestHint(player, challenge)}
      {solution && (
        <details class={styles.solution} open ref={reveal}>
          <summary>{t("One solution")}</summary>
          <Solution player={player} />
        </details>
      )}
    </>
  );
}

function Solution({ player }: { player: Player }): VNode | null {
  const { solution } = player.challenge!;
  return (
    solution && (
      <>
        {solution.text.map((each) => (
          <p>{written(each)}</p>
        ))}
        <pre tabIndex={0}>{solution.commands.filter((line) => !/^(wait|settle)\b/.test(line)).join("\n")}</pre>
        {!needsNewVariant(player.challenge!) && newVariantButton(player)}
      </>
    )
  );
}

const needsNewVariant = ({ passed, outcome }: Challenge) =>
  passed && ["solution", "helped", "signed-out"].includes(outcome);

const newVariantButton = (player: Player) => (
  <Button onClick={() => player.act("variant")}>{t("Try a new variant")}</Button>
);

/** Return the number of the first hint from `n` on that the learner still needs. */
function neededHint(player: Player, n: number): number {
  return n < player.challenge!.hint_count && player.watch?.readings?.[`hint-${n}`] === true
    ? neededHint(player, n + 1)
    : n;
}

function latestHint(player: Player, { hints: texts, hint_count: count, withheld }: Challenge): VNode | null {
  const n = texts.length;
  if (!n) return null;
  const last = withheld ? (
    <p>{withheld}</p>
  ) : (
    nextHintButton(t("Show the solution (this try won’t count)"), () => player.act("solution"))
  );
  return hintBox(
    n,
    <>
      <p>
        <b>{t("Hint {n} of {of}", { n, of: count })}</b>
        {written(texts[n - 1])} {neededHint(player, n) > n && <i>{t("You’ve already done this part.")}</i>}
      </p>
      {n < count ? nextHintButton(t("Next hint"), () => player.act("hint", { n: neededHint(player, n + 1) })) : last}
    </>,
  );
}

export function ChallengeHelp({ player }: { player: Player }): VNode {
  const {
    playback,
    dock,
    run: {
      state: { job },
    },
  } = player;
  const { passed, tradeoff, is_open: isOpen, is_improving: isImproving } = player.challenge!;

  function test(): void {
    player.hint = 0;
    if (dock.build.showUnsent()) return;
    if (player.isPhone) dock.show("");
    // Otherwise, a pass would announce its Continue button before its verdict has loaded.
    Win.preload();
    playback.test();
  }

  function toggleHints(): void {
    player.hint = player.hint ? 0 : 1;
    if (player.hint) player.act("hint", { n: neededHint(player, 1) });
  }

  function improve(): void {
    playback.close();
    player.act("improve");
  }

  function change(): void {
    playback.close();
    if (dock.build.parts.length) dock.show("builder");
  }

  // A phone's failed test has the tools' room for its explanation, and this button brings them back.
  const showsFailure = player.isPhone && Boolean(playback.replay);
  const leave = () => player.act("next");
  // The key keeps the focus on this button while its neighbors come and go.
  const main = (label: string, onClick: () => unknown, isBusy = false) => (
    <Button
      key="main"
      look="filled"
      data-test
      data-announce={(passed && !isBusy && !playback.isTesting) || undefined}
      aria-disabled={isBusy}
      onClick={({ detail }) => isBusy || detail > 1 || onClick()}
    >
      {label}
    </Button>
  );
  if (playback.isTesting && playback.replay) return main(t("Skip to the result"), () => playback.skip());
  if (playback.isTesting || job === "test") return main(t("Testing…"), test, true);
  if (passed) {
    return (
      <>
        {needsNewVariant(player.challenge!)
          ? newVariantButton(player)
          : tradeoff && canImprove(tradeoff) && <Button onClick={improve}>{t("Try for better")}</Button>}
        {main(t("Continue"), leave)}
      </>
    );
  }
  return (
    <>
      {isImproving ? (
        <Button onClick={({ detail }) => detail > 1 || leave()}>{t("Finish")}</Button>
      ) : (
        <Button aria-expanded={player.hint > 0} disabled={!isOpen} onClick={toggleHints}>
          {t("Hint")}
        </Button>
      )}
      {undoButton(player)}
      {dock.shown === "builder" && dock.build.needsButton
        ? main(dock.build.label, () => dock.build.send(), !dock.build.isReady)
        : showsFailure
          ? main(t("Change my solution"), change)
          : main(isOpen || job ? t("Test my solution") : t("Try again"), test, job === "open")}
    </>
  );
}
