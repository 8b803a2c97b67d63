// A challenge's goals. Once it has been tested, each check has its result.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../../../words.js";
import { ReplayBar } from "../../../workspace/replay/replay-bar.tsx";
import { reveal, written } from "../../../workspace/text/prose.tsx";
import { mark } from "../../../workspace/text/verdict.tsx";
import type { Player } from "../player.ts";
import type { Check } from "../types.ts";
import styles from "./challenge.module.css";

/** Return which of a challenge's messages is on screen: the hint that's open, or else the newer of the other two. */
export function shownMessage({ hint, coach, challenge }: Player): "hint" | "coach" | "failure" {
  if (hint) return "hint";
  const hasFailure = challenge!.checks.some(({ passed }) => passed === false);
  return hasFailure && (coach.isOlderThanTest || !coach.message) ? "failure" : "coach";
}

export function Goals({ player }: { player: Player }): VNode {
  const { requirements, checks } = player.challenge!;
  const { isTesting } = player.playback;
  const score = { n: checks.filter(({ passed }) => passed).length, of: checks.length };
  const firstFailure = checks.find(({ passed }) => passed === false);
  const expanded = shownMessage(player) === "failure" && firstFailure;
  // A task that lists its own requirements would repeat them in its checks.
  const rows = requirements.length
    ? checks.filter((check) => check === firstFailure && !isTesting)
    : checks.filter((check) => !(isTesting && check.is_shared));
  return (
    <section id="goals" class={styles.goals} aria-label={t("Goals")}>
      {requirements.length > 0 && (
        <ul>
          {requirements.map((each) => (
            <li>{written(each)}</li>
          ))}
        </ul>
      )}
      {firstFailure && !isTesting && <span class="unseen" data-spoken={t("{n} of {of} checks passed.", score)} />}
      <ol id="checks" class={styles.checks} aria-label={t("Checks")} aria-busy={isTesting}>
        {rows.map((check) => (
          <CheckRow key={check.id} player={player} check={check} isExpanded={check === expanded} />
        ))}
      </ol>
    </section>
  );
}

function CheckRow({
  player: { playback, challenge, run },
  check: { id, expected, found, ...check },
  isExpanded,
}: {
  player: Player;
  check: Check;
  isExpanded: boolean;
}): VNode {
  const passed = playback.isTesting || run.state.job === "test" ? playback.passed.includes(id) || null : check.passed;
  const isShown = playback.check === id;
  const isPlaying = isShown && playback.isTesting && passed === null;
  const canWatch = !playback.isTesting && (passed === false || (challenge!.passed && challenge!.staged.includes(id)));
  // A mark has to agree with the picture.
  const isOutdated = run.state.is_test_outdated && !challenge!.passed && !playback.isTesting && !playback.replay;
  // Someone who is typing a fix still works from the explanation. Above controls, it would only hide the other goals.
  const isFailure = passed === false && isExpanded && (!isOutdated || challenge!.needs_typing);
  const failureMark = mark(check.is_unmeasured ? "unmeasured" : "wrong");
  const row = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => void ((isPlaying || isFailure) && reveal(row.current)), [isPlaying, isFailure]);
  return (
    <li data-check={id} data-passed={passed} aria-current={isPlaying || undefined} ref={row}>
      {passed === null || isOutdated ? <i class={styles.untested} /> : passed ? mark("correct") : failureMark}
      <span>
        <span id={`expected-${id}`}>{written(expected)}</span>{" "}
        {canWatch && (
          <button
            id={`watch-${id}`}
            type="button"
            aria-labelledby={`watch-${id} expected-${id}`}
            class={styles.watch}
            onClick={() => playback.watch(id)}
          >
            {isShown && !playback.replay ? t("Loading…") : t("Watch")}
          </button>
        )}
      </span>
      {isFailure && found && (
        <p data-outdated={isOutdated || undefined}>
          {isOutdated && <b>{t("Before your changes:")} </b>}
          {challenge!.is_unchanged &&
            !run.state.is_test_outdated &&
            `${challenge!.is_retest ? t("Nothing has changed since your last test.") : t("Nothing changed before this test.")} `}
          {written(found)}
        </p>
      )}
    </li>
  );
}

/** The bar below the picture, while that shows a check. */
export function CheckBar({ player: { playback, challenge } }: { player: Player }): VNode {
  const { check, replay } = playback;
  if (!check) return <p class={styles.still}>{t("A copy of your lab, at the end of the test")}</p>;
  const number = challenge!.checks.findIndex(({ id }) => id === check) + 1;
  const title = <b>{t("Test {n} of {of}, on a copy of your lab", { n: number, of: challenge!.checks.length })}</b>;
  return (
    <ReplayBar replay={replay!} title={title} onSeek={() => playback.stay()} onClose={() => playback.leaveCheck()} />
  );
}
