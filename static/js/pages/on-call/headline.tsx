// The goal, until the customers show that something has changed. It never runs ahead of them, or of the judge.

import type { VNode } from "preact";
import { sentence } from "../../cluster/sentence.tsx";
import { hasKeyboard } from "../../core/screen.ts";
import { t } from "../../words.js";
import type { Desk } from "./desk.ts";
import type { Monitor } from "./monitor.ts";
import { COMMANDS } from "./night/parts.ts";
import styles from "./on-call.module.css";

/** Return whether the symptom is gone right now. The graph can't tell by itself, because the wrong app may be responding. */
export function hasRecovered(desk: Desk, monitor: Monitor): boolean {
  if (desk.verdict !== "restored" || monitor.isHurtingNow) return false;
  const { recovers_at: recoversAt } = desk.investigation.state;
  return monitor.wasHurtingAtAlert || desk.lab.store.now() >= recoversAt;
}

/** The first two taps teach the picture. */
function invite({ lines, card }: Desk): string {
  if (!lines.length) return hasKeyboard() ? t("Click the dark, or type a command.") : t("Tap the dark.");
  const hasOnlyListed = lines.every(({ text }) => Object.values(COMMANDS).includes(text));
  return hasOnlyListed && !card ? t("Select something that’s lit to look closer.") : "";
}

export function Headline({ desk, monitor }: { desk: Desk; monitor: Monitor }): VNode {
  const news = monitor.wasHurtingAtAlert ? t("Customers are being served again.") : t("The alert is over.");
  const recovery = hasRecovered(desk, monitor) && news;
  // An assigned alert's status says nothing.
  const isQuiet = monitor.wasHurtingAtAlert && !monitor.isHurtingNow && !desk.alert.assignment_url;
  const warning = isQuiet && desk.status === "firing" ? t("The errors have stopped, but this isn’t fixed yet.") : "";
  const invitation = warning || invite(desk);
  return (
    <div id="alert" class={styles.headline} data-level={recovery ? "ok" : "bad"}>
      <p data-announce>
        <b>{recovery || sentence(desk.investigation.state.goal)}</b>{" "}
        <span>{recovery ? t("Is the cause gone too?") : invitation}</span>
      </p>
    </div>
  );
}
