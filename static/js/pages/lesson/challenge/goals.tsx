// A challenge's goals. Once it has been tested, each check has its result.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../../../words.js";
import { ReplayBar } from "../../../workspace/replay/replay-bar.tsx";
import { pressed, reveal, written } from "../../../workspace/text/prose.tsx";
import type { Text } from "../../../workspace/text/sentences.ts";
import { mark } from "../../../workspace/text/verdict.tsx";
import type { Player } from "../player.ts";
import styles from "./challenge.module.css";

export interface Check {
  id: string;
  expected: Text;
  passed: boolean | null;
  found: Text | null;
}

/** Beside an open editor, the text has no room for the goals. If a challenge comes with files, they're above the picture from the start. */
export function areGoalsAbovePicture({ challenge, isPhone, dock }: Player): boolean {
  return challenge !== null && !isPhone && (challenge.files.length > 0 || dock.shown === "editor");
}

export function Goals({ player }: { player: Player }): VNode {
  const { requirements, checks, tests } = player.challenge!;
  const { isTesting } = player.playback;
  const isTested = isTesting || checks.some(({ passed }) => passed !== null);
  const firstFailure = checks.find(({ passed }) => passed === false);
  return (
    <section id="goals" class={styles.goals} aria-label={t("Goals")} tabIndex={areGoalsAbovePicture(player) ? 0 : undefined}>
      {requirements.length > 0 && <ul>{requirements.map((each) => <li>{written(each)}</li>)}</ul>}
      {(isTested || !requirements.length) && (
        <div>
          {!requirements.length && <p class={styles.caption}>{isTested ? t("Goals") : t("Goals to reach: {n} (not tested yet)", { n: checks.length })}</p>}
          <ol key={tests} id="checks" class={styles.checks} aria-label={t("Checks")} aria-busy={isTesting}>
            {checks.map((check) => <CheckRow key={check.id} player={player} check={check} isFirstFailure={check === firstFailure} />)}
          </ol>
        </div>
      )}
    </section>
  );
}

function CheckRow({ player: { playback, challenge }, check: { id, expected, found, ...check }, isFirstFailure }: { player: Player; check: Check; isFirstFailure: boolean }): VNode {
  const passed = playback.pending.includes(id) ? null : check.passed;
  const isShown = playback.check === id;
  const isPlaying = isShown && playback.isTesting && passed === null;
  const canWatch = !playback.isTesting && (passed === false || (challenge!.passed && challenge!.staged.includes(id)));
  const isFailure = passed === false && isFirstFailure;
  const row = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => void ((isPlaying || isFailure) && reveal(row.current)), [isPlaying, isFailure]);
  return (
    <li data-check={id} data-passed={passed} aria-current={isPlaying || undefined} ref={row}>
      {passed === null ? <i class={styles.untested} /> : mark(passed ? "correct" : "wrong")}
      <span>
        {written(expected)}{" "}
        {canWatch && <button type="button" class={styles.watch} onClick={() => playback.watch(id)}>{isShown && !playback.replay ? t("Loading…") : t("Watch")}</button>}
      </span>
      {passed === false && found && <p role={isFailure ? "alert" : undefined}><b>{t("Last test:")}</b> {written(found)}</p>}
    </li>
  );
}

/** The bar below the picture, while that shows a check. */
export function CheckBar({ player: { playback, challenge } }: { player: Player }): VNode {
  const { check, replay } = playback;
  const number = challenge!.checks.findIndex(({ id }) => id === check) + 1;
  const title = <><b>{t("Test {n} of {of}, on a copy of your lab", { n: number, of: challenge!.checks.length })}</b> {pressed(challenge!.checks[number - 1].expected)}</>;
  return <ReplayBar replay={replay!} title={title} onSeek={() => playback.stay()} onClose={() => playback.close()} />;
}
