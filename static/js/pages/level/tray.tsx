// The pieces that a learner has. Each one can be tapped, or dragged onto an app.

import type { VNode } from "preact";
import { phone } from "../../core/screen.ts";
import { Cube, Icon, Stroke } from "../../views/stage/icons.tsx";
import { t } from "../../words.js";
import { wordsFor } from "./piece-words.ts";
import styles from "./pieces.module.css";
import type { Pieces } from "./pieces.ts";
import type { PieceName } from "./types.ts";

export const DRAGGED_PIECE = "application/x-clusterlab-piece";
const ANTENNA = ["M5 14h14v8H5zM12 14V9a3.3 3.3 0 1 1 .01 0", 2.4] as const;

/** A piece has the shape that the stage gives it on a pod. */
export function PieceIcon({ name }: { name: PieceName }): VNode {
  return (
    <span class={styles.icon} aria-hidden="true">
      {name === "replicas" ? (
        <Cube />
      ) : name === "probe" ? (
        <Stroke name={name} stroke={ANTENNA} />
      ) : (
        <Icon name={name === "priority" ? "low-priority" : name} />
      )}
    </span>
  );
}

export function Tray({ pieces, today, onOpen }: { pieces: Pieces; today?: PieceName; onOpen(): void }): VNode {
  return (
    <div id="tray" class={styles.tray} role="group" aria-label={t("Pieces")}>
      {pieces.all.map(({ name }) => (
        <button
          key={name}
          type="button"
          draggable
          aria-expanded={pieces.open?.name === name}
          data-blamed={name === pieces.suspect || undefined}
          data-new={name === today || undefined}
          onDragStart={(event) => event.dataTransfer!.setData(DRAGGED_PIECE, name)}
          onClick={() => {
            // A phone's card has no Close button.
            if (pieces.open?.name !== name) pieces.show(name);
            else if (phone.matches) pieces.show(null);
            onOpen();
          }}
        >
          <PieceIcon name={name} />
          <span>{wordsFor(name).name}</span>
        </button>
      ))}
    </div>
  );
}
