// The coach's feedback: the symptom first, and then, on request, where to look and the cause.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { withCode } from "../../../apps/problems.js";
import { reveal } from "../../../lesson/parts.js";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import styles from "./coach-card.module.css";
import type { Feedback } from "./situation.ts";

export function CoachCard({ player }: { player: Player }): VNode {
  const { feedback } = player.coach;
  return <div aria-live="polite">{feedback && <Card key={feedback.symptom} feedback={feedback} onUndo={() => player.act("undo")} />}</div>;
}

function Card({ feedback: { symptom, look, cause, offersUndo }, onUndo }: { feedback: Feedback; onUndo(): void }): VNode {
  const [count, setCount] = useState(1);
  const card = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void reveal(card.current), [count]);
  const parts = [symptom, look, cause].filter(Boolean);
  return (
    <div id="coach" ref={card} class={`near ${styles.card}`}>
      {parts.slice(0, count).map((part, i) => <p key={i}>{withCode(part)}</p>)}
      {count < parts.length && <button type="button" onClick={() => setCount(count + 1)}>{parts[count] === look ? t("Where should I look?") : t("What’s wrong?")}</button>}
      {offersUndo && <button type="button" onClick={onUndo}>{t("Undo my last change")}</button>}
    </div>
  );
}
