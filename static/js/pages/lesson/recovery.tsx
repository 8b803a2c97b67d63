// Error boundary of the lesson page. It catches whatever a draw, an event handler or a promise throws.
//
// It has its own root and doesn't use the player, because either of those may be what's broken.

import { render, type VNode } from "preact";
import { useState } from "preact/hooks";
import { sleep } from "../../core/clock.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import styles from "./recovery.module.css";
import type { Run } from "./run.ts";

const POLL_MS = 500;
/** After this many polls, the lesson continues without the lab that a worker was setting up. */
const POLLS_MAX = 40;

export function startRecovery(run: Run): void {
  const root = document.body.appendChild(document.createElement("div"));
  const show = () => render(<Recovery run={run} onClose={() => render(null, root)} />, root);
  // Without an error, it's a warning from the browser or an extension.
  addEventListener("error", ({ error }) => error && show());
  // A refusal is the lab's answer to a request, and not a bug.
  addEventListener("unhandledrejection", ({ reason }) => reason?.reason?.key || show());
}

/** Have the server move on to the next step, and return whether it agreed. */
async function escapeStep(run: Run): Promise<boolean> {
  const { step } = run.state;
  await run.act("escape");
  for (let polls = 0; run.state.step === step && run.state.job && polls < POLLS_MAX && !run.refused; polls += 1) {
    await sleep(POLL_MS);
    await run.act("poll");
  }
  if (run.state.step === step && !run.refused) await run.act("escape");
  return !run.refused;
}

function Recovery({ run, onClose }: { run: Run; onClose: () => void }): VNode {
  const [isSkipping, setIsSkipping] = useState(false);
  const { done, waits } = run.state;

  async function skip(): Promise<void> {
    setIsSkipping(true);
    if (await escapeStep(run)) location.reload();
    else setIsSkipping(false);
  }

  return (
    <div id="recovery" class={styles.recovery} data-announce>
      <p>
        <b>{t("Something went wrong on this page.")}</b>{" "}
        {done || waits
          ? t("Your progress is saved.")
          : t("Your progress is saved. Reload the page, or skip this step if it happens again.")}
      </p>
      {run.refused && <p>{run.refused}</p>}
      <Button look="filled" onClick={() => location.reload()}>
        {t("Reload")}
      </Button>
      {done || waits ? (
        <Button onClick={() => location.assign("/")}>{t("Go to the course")}</Button>
      ) : (
        <Button disabled={isSkipping} onClick={skip}>
          {isSkipping ? t("Skipping…") : t("Skip this step")}
        </Button>
      )}
      <Button look="plain" onClick={onClose}>
        {t("Close")}
      </Button>
    </div>
  );
}
