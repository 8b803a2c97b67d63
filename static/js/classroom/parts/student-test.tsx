// Plays a student's last test of a lesson's challenge, one check after another (clusterlab/classroom/live/last_tests.py).

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { sleep } from "../../core/clock.ts";
import { failedParts } from "../../cluster/failures.ts";
import { labUrl } from "../../core/lab.ts";
import { waitFor } from "../../core/requests.ts";
import { t } from "../../words.js";
import type { Recording } from "../../core/frame-cursor.ts";
import { Replay } from "../../workspace/replay/replay.ts";
import { pressed } from "../../workspace/text/prose.tsx";
import type { Text } from "../../workspace/text/sentences.ts";
import type { TestOverlay } from "../types.ts";
import type { Viewer } from "../viewer.ts";
import { Diagram } from "./diagram.tsx";
import styles from "./student-test.module.css";

const CHECK_MS = 8_000;
/** Time to see how a check ended. */
const PAUSE_MS = 2_000;

interface Test {
  name: string;
  figures: string[];
  checks: { id: string; text: Text; passed: boolean; is_played: boolean }[];
}

export function StudentTest({ viewer, overlay }: { viewer: Viewer; overlay: TestOverlay }): VNode {
  const [test, setTest] = useState<Test | null>(null);
  const [playing, setPlaying] = useState<{ id: string; replay: Replay } | null>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => () => playing?.replay.close(), [playing]);
  useEffect(() => {
    const controller = new AbortController();
    const load = <Body,>(query = "") =>
      waitFor<Body>(labUrl("test", viewer.room.address) + query, undefined, controller.signal);

    async function play(): Promise<void> {
      await sleep(viewer.delayMs());
      const loaded = await load<Test>();
      setTest(loaded);
      for (const { id } of loaded.checks.filter((each) => each.is_played)) {
        const replay = new Replay(await load<Recording>(`&check=${encodeURIComponent(id)}`));
        // A check doesn't count what failed while the student was working.
        replay.store.failedBefore = failedParts(replay.store, replay.store.readAt);
        setPlaying({ id, replay });
        await sleep(replay.playWithin(CHECK_MS) + PAUSE_MS);
      }
    }

    setPlaying(null);
    setFailed(false);
    play().catch(() => controller.signal.aborted || setFailed(true));
    return () => controller.abort();
  }, [JSON.stringify(overlay)]);

  const { screen, isProjected } = viewer;
  const picture = { ...screen.picture, figures: test?.figures, light: [], explains: true, isWholeLab: false };
  return (
    <div id="student-test" class={styles.test}>
      <div class={styles.diagram}>
        {hasFailed ? (
          <p data-announce>{t("This test’s recording isn’t available. Ask the student to test again.")}</p>
        ) : (
          <Diagram lab={playing?.replay ?? null} screen={{ ...screen, picture }} isProjected={isProjected} />
        )}
      </div>
      <div class={styles.checks}>
        {test && <h2>{t("{name}’s last test", { name: test.name })}</h2>}
        {test?.checks.map(({ id, text, passed }) => (
          <p key={id} aria-current={id === playing?.id}>
            <b role="img" aria-label={passed ? t("Passed") : t("Failed")} data-passed={passed}>
              {passed ? "✓" : "✕"}
            </b>
            <span>{pressed(text)}</span>
          </p>
        ))}
      </div>
    </div>
  );
}
