// The time bar during Why?: the story's phases, and the way through them.

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { BACK, FORWARD } from "../../remote.js";
import { Button, IconButton } from "../../ui/button.tsx";
import type { Caption } from "../../views/stage/model/scene.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { lasting, t } from "../../words.js";
import { Bar } from "./bar.tsx";
import styles from "./bar.module.css";
import { phaseLengths } from "./phase-lengths.ts";

export interface Phase {
  phase: string;
  since: number;
  until: number;
  level: Caption["level"];
}

interface Props {
  phases: Phase[];
  index: number;
  /** What comes after the last step. */
  offer?: CaptionAction;
  onShow(index: number): void;
  onStep(by: number): void;
  onClose(): void;
}

export function WhyBar({ phases, index, offer, onShow, onStep, onClose }: Props): VNode {
  const lengths = phaseLengths(phases);
  const longest = Math.max(1, ...lengths);
  const isLast = index === phases.length - 1;
  const main: CaptionAction = isLast
    ? (offer ?? { label: t("Back to now"), onClick: onClose })
    : { label: t("Next"), onClick: () => onStep(1) };

  function onKeyDown(event: KeyboardEvent): void {
    const { key, altKey, ctrlKey, metaKey } = event;
    const isTaken = (event.target as Element).closest(
      `input, textarea, select, dialog, #editor, #story, [role=tab]${key === " " || key === "Enter" ? ", button, a, summary" : ""}`,
    );
    if (isTaken || altKey || ctrlKey || metaKey) return;
    // A remote has no Escape, so it leaves through the end.
    if (key === "Escape" || (key === "PageDown" && isLast)) onClose();
    else if (FORWARD.has(key) || BACK.has(key)) onStep(FORWARD.has(key) ? 1 : -1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  useLayoutEffect(() => {
    addEventListener("keydown", onKeyDown, true);
    return () => removeEventListener("keydown", onKeyDown, true);
  });

  return (
    <Bar label={t("Replay")}>
      <IconButton icon="close" label={t("Close")} onClick={onClose} />
      <b class={styles.wide}>{t("Replay")}</b>
      <ol class={styles.phases}>
        {phases.map(({ phase, level }, i) => (
          <li key={i} style={{ flexGrow: 0.2 + (4 * lengths[i]) / longest }} data-level={level}>
            <button
              type="button"
              data-step={`${i + 1}/${phases.length}`}
              aria-current={i === index ? "step" : undefined}
              onClick={() => onShow(i)}
            >
              {phase}
              {lengths[i] > 0 && <span> {lasting(lengths[i])}</span>}
            </button>
          </li>
        ))}
      </ol>
      <IconButton
        look="outlined"
        icon="previous"
        label={t("Previous step")}
        aria-disabled={!index}
        onClick={() => onStep(-1)}
      />
      {/* Quick clicks on Next stop at the last step. */}
      {isLast && (
        <span class="unseen" data-announce>
          <span data-spoken={t("That was the last step. The button now says “{label}”.", { label: main.label })} />
        </span>
      )}
      <Button
        look="filled"
        data-main
        aria-busy={main.isBusy}
        onClick={({ detail }) => (isLast && detail > 1) || main.onClick()}
      >
        {main.label}
      </Button>
    </Bar>
  );
}
