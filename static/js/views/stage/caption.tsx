// The sentence above the picture: what happened, and what comes next.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import styles from "./caption.module.css";
import type { Caption } from "./model/scene.ts";
import type { View } from "./view.ts";

/** The lab's sentences mark names as code, which is too loud for a headline. */
export const plain = (text: string): string => text.replaceAll("`", "");

/** A long caption gets smaller text instead of another line, which would move the picture's buttons. */
function shrinkToFit(place: HTMLElement): void {
  delete place.dataset.long;
  if (place.offsetHeight > parseFloat(getComputedStyle(place).minHeight) + 1) place.dataset.long = "";
}

/** Without a caption, it only keeps its place. */
export function CaptionView({
  caption,
  actionsFor,
}: {
  caption: Caption | null;
  actionsFor: View["captionActions"];
}): VNode {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => shrinkToFit(place.current!), [caption?.happened, caption?.next]);
  return (
    <div ref={place} class={styles.caption} data-level={caption?.level || undefined} data-caption>
      {caption && (
        <p data-announce>
          <span>
            <b>{plain(caption.happened)}</b> {plain(caption.next)}
          </span>{" "}
          {actionsFor?.(caption).map(({ label, isMain, isBusy, onClick }) => (
            <button key={label} type="button" data-main={isMain} aria-busy={isBusy} data-announce onClick={onClick}>
              {label}
            </button>
          ))}
        </p>
      )}
    </div>
  );
}
