// The sentence above the picture: what happened, and what comes next.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import styles from "./caption.module.css";
import type { Caption } from "./model/scene.ts";
import type { View } from "./view.ts";

/** The lab's sentences mark names as code, which is too loud for a headline. */
export const plain = (text: string): string => text.replaceAll("`", "");

/** A name such as cp-1 stays on one line. */
const unbroken = (text: string): ComponentChildren =>
  plain(text)
    .split(/(\b[a-z]+-\d+\b)/)
    .map((part, i) => (i % 2 ? <span class={styles.name}>{part}</span> : part));

/** A long caption gets smaller text instead of another line, which would move the picture's buttons. */
function shrinkToFit(place: HTMLElement): void {
  delete place.dataset.long;
  if (place.offsetHeight > parseFloat(getComputedStyle(place).minHeight) + 1) place.dataset.long = "";
}

/** The outage that was last summed up, and whether other news has come since. */
const outage = { text: "", isOld: false };

/** The caption returns to an outage after other news. Spoken again, it would sound like a new one. */
function isOldNews(caption: Caption | null): boolean {
  if (caption?.about !== "outage") outage.isOld = true;
  else if (caption.happened !== outage.text) Object.assign(outage, { text: caption.happened, isOld: false });
  return caption?.about === "outage" && outage.isOld;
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
  const spoken = isOldNews(caption) ? "" : undefined;
  return (
    <div ref={place} class={styles.caption} data-level={caption?.level || undefined} data-caption>
      {caption && (
        <p data-announce>
          <span data-spoken={spoken}>
            <b>{unbroken(caption.happened)}</b> {unbroken(caption.next)}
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
