// Covers the live picture with what the open file would make, from the first edit that changes the drawing until the file is applied.

import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import { namesInTask } from "../tools/task-files.ts";
import { Drawing } from "./drawing.tsx";
import { readOutline } from "./outline.ts";
import styles from "./preview.module.css";

export function Preview({
  player,
  player: {
    dock,
    dock: { files },
    coach,
    lab,
  },
}: {
  player: Player;
}): VNode | null {
  const outline = useMemo(() => readOutline(files.text), [files.text]);
  const drawn = JSON.stringify(outline);
  const previous = useRef<string | null>(null);
  previous.current ??= JSON.stringify(readOutline(files.written));
  const applied = coach.attempts.findLast(({ file, hasFailed }) => file && !hasFailed);
  // The live picture has nothing to show of a workload that is still to be written.
  const [isEditing, setEditing] = useState(
    Boolean(outline?.workloads.some(({ name, containers }) => !name || !containers[0]?.image)),
  );
  /** The learner's own choice lasts until they apply, so that they can copy from the live picture. */
  const [choice, choose] = useState<boolean | null>(null);

  useLayoutEffect(() => {
    if (drawn !== previous.current) setEditing(true);
    previous.current = drawn;
  }, [drawn]);

  useLayoutEffect(() => {
    if (!applied) return;
    setEditing(false);
    choose(null);
  }, [applied]);

  if (!outline) return null;
  const isShown = choice ?? (isEditing && dock.shown === "editor");
  return (
    <>
      <div class={styles.choice}>
        <button type="button" aria-pressed={isShown} onClick={() => choose(true)}>
          {t("What this file would make")}
        </button>
        <button type="button" aria-pressed={!isShown} onClick={() => choose(false)}>
          {t("Cluster")}
        </button>
      </div>
      {isShown && (
        <section id="preview" class={styles.preview} aria-label={t("What this file would make")} tabIndex={0}>
          <Drawing outline={outline} store={lab.store} names={namesInTask(player)} />
        </section>
      )}
    </>
  );
}
