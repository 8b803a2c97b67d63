// The latest command, with one sentence of result. Its raw output is one tap away.

import type { VNode } from "preact";
import { t } from "../../words.js";
import type { Desk } from "./desk.ts";
import { findingOf } from "./night/findings.ts";
import styles from "./result.module.css";

export function Result({ desk, changedAt }: { desk: Desk; changedAt: number }): VNode {
  const { sent, lines, session } = desk;
  const line = sent.length ? undefined : lines.at(-1);
  const found = line && findingOf(line);
  // A trouble that the learner may have fixed since is no longer news.
  const finding: typeof found = found?.level && line!.at < changedAt ? { text: "" } : found;
  const text = sent[0] ?? line?.text;
  return (
    <button
      id="result"
      type="button"
      class={styles.result}
      data-opens="terminal"
      aria-expanded={session.panel === "terminal"}
      onClick={() => desk.toggleTerminal()}
    >
      <code>
        <span aria-hidden="true">$</span> {text ?? t("Or type a command")}
      </code>
      <b data-announce data-level={finding?.level} data-look={finding?.look}>
        {finding?.text ?? (text && "…")}
      </b>
      <span>{text ? t("Output") : t("Terminal")}</span>
    </button>
  );
}
