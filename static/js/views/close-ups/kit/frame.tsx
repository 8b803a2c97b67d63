// What every close-up has: one sentence, a locator that leads back to the shop, a drawing and a lever.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { useSize } from "../../../ui/use-size.ts";
import { t } from "../../../words.js";
import { type Level, useView } from "../../figures/kit/view.ts";
import { FontFitter } from "../../font-fitter.ts";
import styles from "./frame.module.css";

/** A crowded drawing shrinks to this share of its size, and no further than this many pixels, before it scrolls. */
const SMALLEST = { share: 0.6, px: 11 };

/** In less height, as above a phone's lever, the drawing needs the sentence's room. */
const SHORT_PX = 220;

/** The parts of the shop, as the locator's x, y, width and height. */
const PARTS = {
  ingress: [1, 10, 14, 15],
  service: [14, 2, 33, 26],
  floor: [24, 2, 23, 11],
  building: [24, 2, 23, 26],
  office: [46, 2, 13, 26],
};

interface Props {
  /** The one thing that's true now, and why. A screen reader says it whenever it changes. */
  claim: string;
  level?: Level;
  /** Says in words whatever else the drawing shows. */
  spoken?: string;
  /** Where the thing is in the shop. */
  part: keyof typeof PARTS;
  lever?: ComponentChildren;
  children: ComponentChildren;
}

export function Frame({ claim, level, spoken, part, lever, children }: Props): VNode {
  const { close, hasCaption = true } = useView();
  const room = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLElement>(null);
  useSize(room);
  const { height } = useSize(frame);
  const isSpokenOnly = !close && height > 0 && height < SHORT_PX;
  const fitter = useMemo(() => new FontFitter(), []);
  useLayoutEffect(() => {
    const box = room.current!;
    const max = parseFloat(getComputedStyle(box).fontSize);
    const font = { min: Math.max(SMALLEST.px, Math.round(SMALLEST.share * max)), max };
    const drawing = box.firstElementChild as HTMLElement;
    // The canvas with the customers may stick out, so only the layout counts.
    const fits = () => drawing.offsetHeight <= box.clientHeight + 1 && drawing.offsetWidth <= box.clientWidth + 1;
    // `useSize` redraws on a resize, but its first result is a frame late and would start the fit again.
    fitter.fit(drawing, [box.offsetWidth, box.offsetHeight, claim.length], font, fits);
  });
  return (
    <section ref={frame} class={styles.frame} aria-label={t("Close-up")} data-close-up>
      <div>
        <header data-empty={isSpokenOnly || undefined} data-bare={!hasCaption || undefined}>
          <p class={isSpokenOnly ? "unseen" : undefined} data-announce data-claim data-level={level || undefined}>
            {hasCaption && claim}
          </p>
          {close && (
            <button type="button" aria-label={t("Back to the shop")} onClick={close} data-back>
              <Locator part={part} />
            </button>
          )}
        </header>
        {spoken && <p class="unseen">{spoken}</p>}
        <div ref={room} class={styles.room}>
          <div data-drawing>{children}</div>
        </div>
        <footer>{lever}</footer>
      </div>
    </section>
  );
}

function Locator({ part }: Pick<Props, "part">): VNode {
  const [x, y, width, height] = PARTS[part];
  return (
    <svg viewBox="-13 0 73 30" aria-hidden="true">
      <path d="m-5 9-6 6 6 6" data-arrow />
      <path d="M3 16l1.5-3.5h7L13 16zM4.5 16v7M11.5 16v7" fill="var(--awning)" />
      <path d="M16 6h5l2 2-2 2h-5z" fill="var(--app-0)" />
      <path d="M16 13h5l2 2-2 2h-5z" fill="var(--app-1)" />
      <path d="M16 20h5l2 2-2 2h-5z" fill="var(--app-2)" />
      <path d="M26 4h19v22H26zM26 11.3h19M26 18.6h19" fill="var(--wall)" />
      <path d="M48 4h9v22h-9z" fill="var(--plane)" />
      <rect x={x} y={y} width={width} height={height} rx="2" data-here />
    </svg>
  );
}
