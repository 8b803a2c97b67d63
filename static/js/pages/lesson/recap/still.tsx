// Still pictures: one frame of a lesson's lab, drawn as its step draws it. clusterlab/lessons/pages/stills.py serves them.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { keepDrawn } from "../../../core/draw.ts";
import { exchange } from "../../../core/requests.ts";
import { Store } from "../../../core/store.ts";
import { ViewPicker } from "../../../views/view-picker.tsx";
import { t } from "../../../words.js";
import type { Review, StillPicture } from "../types.ts";
import "./still.css";

const PENDING = 202;
const RETRY_MS = 2_000;
/** The stage's height, relative to its width. */
const STAGE_RATIO = 0.6;

/** A still is as tall as its content, unless it `fills` its parent. */
export function Still({ picture, fills = false }: { picture: StillPicture; fills?: boolean }): VNode {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => showStill(frame.current!, picture, fills), []);
  return <div ref={frame} class="still-picture" data-loading={t("Loading…")} />;
}

/** Load a picture into an element, and return a function that stops drawing it. */
function showStill(element: HTMLElement, picture: StillPicture, fills: boolean): () => void {
  const store = new Store("viewer");
  const views = new ViewPicker(element);
  let fallback: HTMLElement | undefined;

  function draw(): void {
    const { size } = views.viewport;
    if (store.loaded && element.clientWidth)
      views.draw({ store }, picture, {
        isQuestionOpen: picture.isQuestionOpen,
        isStill: true,
        size: fills ? size : { width: size.width, height: size.width * STAGE_RATIO },
      });
  }

  async function load(): Promise<void> {
    const response = await exchange(picture.url).catch(() => null);
    const { at, tables, drawing } = (await response?.json().catch(() => null)) ?? {};
    if (!element.isConnected) return;
    if (tables) {
      store.show(at, tables);
      fallback?.remove();
      return;
    }
    // Beside a question, the lesson's drawing could be mistaken for the situation.
    if (drawing && !((fills || picture.isQuestionOpen) && response!.status === PENDING))
      fallback ??= element.appendChild(drawingElement(drawing));
    if (!response || response.status === PENDING) setTimeout(() => element.isConnected && load(), RETRY_MS);
    else element.ariaBusy = "false";
  }

  element.ariaBusy = "true";
  keepDrawn(draw);
  load();
  return () => views.viewport.close();
}

/** The class names in drawings.css would clash with the page's, so a drawing gets a shadow root. */
function drawingElement(markup: string): HTMLElement {
  const element = Object.assign(document.createElement("div"), { className: "still-drawing" });
  element.attachShadow({ mode: "open" }).innerHTML = markup;
  return element;
}

/** A review question is about another cluster, so its picture covers the live one. */
export function ReviewPicture({ review: { picture, from, verdict } }: { review: Review }): VNode | null {
  if (!picture || !from) return null;
  const numbered = from.skipped
    ? t("From lesson {n}", { n: from.number })
    : t("Review of lesson {n}", { n: from.number });
  const origin = from.number ? numbered : t("From an earlier lesson");
  return (
    <section class="review-stage" aria-label={from.title}>
      <p class="review-origin">
        <span>{origin}</span>
        <b>{from.title}</b>
      </p>
      <Still key={`${picture.url} ${!verdict}`} picture={{ ...picture, isQuestionOpen: !verdict }} fills />
    </section>
  );
}
