// What a learner looks at while writing: the step's example, and on a phone, the facts from the picture.

import type { VNode } from "preact";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import { Facts } from "./facts.tsx";
import styles from "./reference.module.css";
import { exampleIn } from "./starter.ts";

export function Reference({ player }: { player: Player }): VNode {
  const { editor, files } = player.dock;
  return (
    <>
      {player.isPhone && <Facts player={player} subject={`${editor.name}\n${files.text}`} />}
      <Example player={player} file={editor.name} />
    </>
  );
}

/** `file` is the name of the file that the learner is writing. */
export function Example({ player, file }: { player: Player; file: string }): VNode | null {
  const example = exampleIn(player.run.phase.files?.[file]);
  if (!example) return null;
  return (
    <details class={styles.example} open={!player.isPhone} data-example>
      <summary>{t("Example")}</summary>
      <pre tabIndex={0}>{example}</pre>
    </details>
  );
}
