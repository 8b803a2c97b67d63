// The page on which a learner finishes an incident's run. New alerts start in On call.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { sleep } from "../../core/clock.ts";
import { Lab, type Watch } from "../../core/lab-client.ts";
import { pageData } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { labAreas } from "../../workspace/lab/areas.tsx";
import { LabSession } from "../../workspace/lab/session.ts";
import { startPage } from "../../workspace/page.tsx";
import { written } from "../../workspace/text/prose.tsx";
import { Workspace } from "../../workspace/workspace.tsx";
import { Run } from "../lesson/run.ts";
import styles from "../on-call/on-call.module.css";

const STEP_MS = 400;
/** Long enough to read the banner. */
const REFUSED_STEP_MS = 3_000;
/** The server would run the repair on hearing of a later hint. */
const REPORTED_HINTS = 2;

const run = new Run(pageData("lesson"), pageData("run"));
const { id, ws } = run.state.lab;
Object.assign(document.body.dataset, { lab: id, ws });
const reload = () => location.reload();
let watch: Watch = null;
const lab = new Lab(ws, { watched: (latest) => (watch = latest), moved: reload, gone: reload });
const session = new LabSession(id, lab, run.step.view);

function Task(): VNode {
  const { state, phase } = run;
  const [hints, setHints] = useState(state.hints[run.place] ?? 0);
  const showHint = () => {
    setHints(hints + 1);
    if (hints < REPORTED_HINTS) run.act("hint", { n: hints + 1 });
  };
  return (
    <div id="incident" class={styles.panel}>
      {phase.text.map((text) => (
        <p>{written(text)}</p>
      ))}
      <p data-announce>{state.job ? t("Checking your change…") : written(state.setback ?? [])}</p>
      {state.setback && <Button onClick={() => run.act("next")}>{t("Check again")}</Button>}
      {phase.hints.slice(0, hints).map((text, index) => (
        <p data-announce>
          <b>{t("Hint {n} of {of}", { n: index + 1, of: phase.hints.length })}</b> {written(text)}
        </p>
      ))}
      {hints < phase.hints.length && <Button onClick={showHint}>{t("Hint")}</Button>}
    </div>
  );
}

function Screen(): VNode {
  const { step, phase } = run.state;
  const status = step === "call" ? t("Preparing your cluster…") : t("The alert is over.");
  const content = phase === "do" ? <Task /> : <p class={styles.panel}>{status}</p>;
  const areas = labAreas(session, { panels: [{ id: "task", label: t("Task"), content }], explains: run.explains });
  return <Workspace {...areas} guide={{ ...areas.guide, isPinned: true }} />;
}

/** Ask the server to move on, unless the run waits for the lab or for the learner's repair. */
function advance(): Promise<unknown> | false {
  const { job, phase, stop, answers } = run.state;
  if (job) return run.act("poll");
  if (phase === "recall" && !answers[run.place]) return run.act("answer", { choice: "?" });
  if (stop || !["do", "run"].includes(phase)) return run.act("next");
  return run.isBehind(watch) && run.passStop(() => run.act("next"));
}

/** The server draws the result, and knows which lab the run is in. */
async function play(): Promise<void> {
  while (!run.state.done && run.state.lab.id === id) {
    await sleep(run.refused ? REFUSED_STEP_MS : STEP_MS);
    await advance();
  }
  reload();
}

startPage(
  () => lab,
  () => {
    // A repair that came before the symptoms would leave the run waiting for them.
    lab.store.isLocked = run.state.phase !== "do";
    return (
      <>
        <Banner lab={lab} message={run.problem} />
        <Screen />
      </>
    );
  },
  () => run.asking > 0,
);
startTooltips();
play();
