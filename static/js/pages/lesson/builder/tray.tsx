// The pieces to choose from. A used piece stays in its place, because a solution may need it twice.

import type { VNode } from "preact";
import { t } from "../../../words.js";
import styles from "./builder.module.css";

export function Tray({ pieces, used, onPick }: { pieces: string[]; used: string[]; onPick(piece: string): void }): VNode {
  return (
    <div class={styles.tray} role="group" aria-label={t("Pieces")}>
      {pieces.map((piece) => (
        <button key={piece} type="button" lang="en" class={styles.piece} data-used={used.includes(piece) || undefined} onClick={() => onPick(piece)}>{piece}</button>
      ))}
    </div>
  );
}
