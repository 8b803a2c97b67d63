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
  return <div class={styles.region} aria-live="polite">{feedback && <Card key={feedback.symptom} feedback={feedback} player={player} />}</div>;
}

function Card({ feedback: { symptom, look, cause, offersUndo }, player }: { feedback: Feedback; player: Player }): VNode {
  const [count, setCount] = useState(1);
  const card = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void reveal(card.current), [count]);
  const parts = [symptom, look, cause].filter(Boolean);

  function showMore(): void {
    setCount(count + 1);
    // Looking usually takes a command, and the step may only have opened the editor.
    player.dock.introduced.add("terminal");
    player.dock.show(player.dock.shown || (player.isPhone ? "" : "terminal"));
  }

  return (
    <div id="coach" ref={card} class={styles.card}>
      {parts.slice(0, count).map((part, i) => <p key={i}>{withCode(part)}</p>)}
      {count < parts.length && <button type="button" onClick={showMore}>{parts[count] === look ? t("Where should I look?") : t("What’s wrong?")}</button>}
      {offersUndo && <button type="button" onClick={() => player.act("undo")}>{t("Undo my last change")}</button>}
    </div>
  );
}
