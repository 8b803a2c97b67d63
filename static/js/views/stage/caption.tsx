// The sentence above the picture: what happened, and what comes next.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../../words.js";
import styles from "./caption.module.css";
import type { Caption } from "./model/scene.ts";

/** A long caption gets smaller text instead of another line, which would move the picture's buttons. */
function shrinkToFit(place: HTMLElement): void {
  delete place.dataset.long;
  if (place.offsetHeight > parseFloat(getComputedStyle(place).minHeight) + 1) place.dataset.long = "";
}

/** Without a caption, it only keeps its place. */
export function CaptionView({ caption, onExplain }: { caption: Caption | null; onExplain?(): void }): VNode {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => shrinkToFit(place.current!), [caption?.happened, caption?.next]);
  return (
    <div ref={place} class={styles.caption} data-level={caption?.level || undefined} data-caption>
      {caption && (
        <p>
          <span role="status">
            <b>{caption.happened}</b> {caption.next}
          </span>{" "}
          {onExplain && caption.level && (
            <button type="button" onClick={onExplain}>
              {t("Why?")}
            </button>
          )}
        </p>
      )}
    </div>
  );
}
