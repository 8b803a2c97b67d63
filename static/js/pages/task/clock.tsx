// The countdown and the Submit button of an exam.

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { t } from "../../words.js";
import type { AttemptProps } from "./attempt.ts";
import styles from "./clock.module.css";
import { TaskButton } from "./parts.tsx";

const TICK_MS = 250;
const WARNING_S = 300;

function formatTime(seconds: number): string {
  const pad = (value: number) => String(value).padStart(2, "0");
  const minutes = Math.floor(seconds / 60);
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${pad(minutes % 60)}`}:${pad(seconds % 60)}`;
}

export function Clock({ attempt }: AttemptProps): VNode {
  const { state, isAway } = attempt;
  const seconds = useSignal(attempt.secondsLeft);
  useEffect(() => {
    const timer = setInterval(() => (seconds.value = attempt.secondsLeft), TICK_MS);
    return () => clearInterval(timer);
  }, [attempt]);
  const isLate = seconds.value <= WARNING_S;
  const time = formatTime(seconds.value);
  // Only the server knows whether time is up, because it gives back the time that it was down.
  const countdown = seconds.value || isAway ? t("{time} left", { time }) : t("Time’s up");
  return (
    <div class={styles.clock}>
      <span class={styles.outage} data-announce>
        {isAway
          ? t("Reconnecting… Server outages don’t use up your time.")
          : state.is_paused && t("The server can’t run your lab right now.")}
      </span>
      <span class="unseen" data-announce>
        {isLate && t("Less than 5 minutes left")}
      </span>
      <b role="timer" data-late={isLate}>
        {state.is_paused ? t("Paused at {time}", { time }) : countdown}
      </b>
      <TaskButton aria-haspopup="dialog" onClick={() => (attempt.confirming = "submit")}>
        {t("Submit exam")}
      </TaskButton>
    </div>
  );
}
