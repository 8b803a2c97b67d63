// The clock and the Submit button in the header.

import { h } from "preact";
import { t } from "../words.js";

const WARNING_S = 300;

function formatTime(seconds) {
  const pad = (value) => String(value).padStart(2, "0");
  const minutes = Math.floor(seconds / 60);
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${pad(minutes % 60)}`}:${pad(seconds % 60)}`;
}

const submitLabel = (mode) => (mode === "exam" ? t("Submit exam") : t("Submit drill"));

export function attemptBar({ state, secondsLeft, isAway }, confirm) {
  if (secondsLeft === null) return null;
  const isLate = secondsLeft <= WARNING_S;
  const time = formatTime(secondsLeft);
  const outage = state.is_paused && t("The server can’t run your lab right now.");
  // Only the server knows whether time is up, because it gives back the time that it was down.
  const countdown = secondsLeft || isAway ? t("{time} left", { time }) : t("Time’s up");
  return [
    h("span", { class: "away", role: "status" }, isAway ? t("Reconnecting… Server outages don’t use up your time.") : outage),
    h("span", { class: "unseen", role: "status" }, isLate && t("Less than 5 minutes left")),
    h("span", { class: `time-left num ${isLate ? "late" : ""}`, role: "timer" },
      state.is_paused ? t("Paused at {time}", { time }) : countdown),
    h("button", { type: "button", class: "pill", "aria-haspopup": "dialog", onclick: () => confirm("submit") }, submitLabel(state.mode)),
  ];
}
