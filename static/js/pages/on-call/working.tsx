// The screen of an open alert: the shop at night, the terminal and its tabs, and the status.

import { useComputed } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { phone } from "../../core/screen.ts";
import { Live } from "../../core/signals.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { Waiting } from "../../workspace/lab/areas.tsx";
import { type ToolArea, Workspace } from "../../workspace/workspace.tsx";
import { Changes } from "./changes.tsx";
import { sinceAlert } from "./clock.ts";
import type { Desk } from "./desk.ts";
import { RouteGraph } from "./graph.tsx";
import { Headline, hasRecovered } from "./headline.tsx";
import type { Monitor } from "./monitor.ts";
import nightStyles from "./night/night.module.css";
import { NightPicture } from "./night/night.tsx";
import { ObjectCard } from "./object-card.tsx";
import styles from "./on-call.module.css";
import { Builder, Hints } from "./panels.tsx";
import { Question, Submit } from "./question.tsx";
import { Result } from "./result.tsx";
import type { Alert } from "./types.ts";

interface Props {
  desk: Desk;
  alert: Alert;
}

export function Working({
  desk,
  alert,
  monitor,
  isProjected,
}: Props & { monitor: Monitor; isProjected: boolean }): VNode {
  const { lab } = desk;
  useEffect(() => monitor.follow(lab.store), []);
  const changedAt = useComputed(() => findLatestTurn(desk, monitor)).value;
  const content = (
    <div class={nightStyles.night} data-theme="dark">
      <Headline desk={desk} monitor={monitor} />
      <LiveGraph desk={desk} monitor={monitor} />
      <NightPicture desk={desk} changedAt={changedAt} routes={monitor.routes} isProjected={isProjected} />
      <Result desk={desk} changedAt={changedAt} />
    </div>
  );
  return (
    <Workspace
      tools={toolsOf({ desk, alert })}
      picture={{
        bar: null,
        content: lab.store.loaded ? content : <Waiting>{t("Preparing your cluster…")}</Waiting>,
        footer: lab.store.loaded && <Footer desk={desk} monitor={monitor} />,
      }}
    />
  );
}

/** Return when the learner last changed the cluster, or when customers recovered after that. */
function findLatestTurn({ changedAt, investigation }: Desk, { recoveredAt }: Monitor): number {
  return changedAt && Math.max(changedAt, recoveredAt && recoveredAt + investigation.state.rewound);
}

/** It's a component of its own, so that the clock redraws nothing else. */
function LiveGraph({ desk, monitor }: { desk: Desk; monitor: Monitor }): VNode {
  const showChanges = () => desk.session.tools.show("changes");
  const now = desk.lab.store.liveNow();
  return <RouteGraph monitor={monitor} state={desk.investigation.state} now={now} onClick={showChanges} />;
}

function toolsOf({ desk, alert }: Props): ToolArea {
  const { tools } = desk.session;
  const { shown } = tools;
  const { hints } = desk.investigation.state;
  const card = desk.card && <ObjectCard key={desk.card} desk={desk} card={desk.card} />;
  const area = tools.area([
    { id: "card", label: t("Inspector"), content: shown === "card" && card, isUnlisted: true },
    { id: "builder", label: t("Choose words"), content: shown === "builder" && <Builder desk={desk} alert={alert} /> },
    { id: "changes", label: t("Recent changes"), content: <Changes desk={desk} /> },
    { id: "hints", label: t("Hints"), content: <Hints desk={desk} />, isUnlisted: true },
    {
      id: "question",
      label: t("Explain it"),
      content: shown === "question" && <Question desk={desk} />,
      isUnlisted: true,
    },
  ]);
  const [terminal, editor, ...others] = area.panels;
  const content = (
    <>
      {!phone.matches && shown === "terminal" && card}
      {desk.status === "firing" && hints.clues.length > 0 && (
        <ul id="clues" class={styles.clues} aria-label={t("Clue")}>
          {hints.clues.map((clue) => (
            <li key={clue}>
              <samp>
                <mark>{clue}</mark>
              </samp>
            </li>
          ))}
        </ul>
      )}
      {terminal.content}
    </>
  );
  return {
    ...area,
    closesItself: shown === "card",
    buttons: phone.matches && shown && shown !== "question" && (
      <IconButton
        icon="expand"
        label={t("Expand")}
        aria-pressed={area.isExpanded}
        onClick={() => area.onExpand(!area.isExpanded)}
      />
    ),
    panels: [{ ...terminal, content }, { ...editor, isUnlisted: shown !== "editor" && phone.matches }, ...others],
    onShow(id, isPointer) {
      if (id === "builder" && !desk.picked.length) desk.subject = "";
      area.onShow(id, isPointer);
    },
  };
}

function Footer({ desk, monitor }: { desk: Desk; monitor: Monitor }): VNode {
  const { investigation, session, lab } = desk;
  const { state } = investigation;
  const isOver = hasRecovered(desk, monitor);
  const isAnswering = session.panel === "question";
  const opens = (id: string) => ({
    "data-opens": id,
    "aria-expanded": session.panel === id,
    onClick() {
      const isOpening = session.panel !== id;
      // The answer is pointed at in the whole shop.
      if (id === "question") desk.select(null);
      session.tools.show(isOpening ? id : "");
    },
  });
  return (
    <section id="controls" class={styles.footer} aria-label={t("On call")}>
      <span class={styles.clock} title={t("Time since the alert")}>
        <Live draw={() => sinceAlert(lab.store.now() + state.rewound, state.opened_at)} />
      </span>
      <Button class={styles.skip} aria-label={t("Skip 1 minute")} onClick={() => desk.skip()}>
        {t("+1 min")}
      </Button>
      {state.can_undo && <Button onClick={() => desk.undo()}>{t("Undo")}</Button>}
      {state.hints.allowed !== 0 && <Button {...opens("hints")}>{t("Hint")}</Button>}
      {isAnswering && phone.matches ? (
        <Submit desk={desk} />
      ) : (
        <Button
          look={isOver && !isAnswering ? "filled" : "outlined"}
          data-announce={isOver || undefined}
          {...opens("question")}
        >
          {t("Explain it")}
        </Button>
      )}
    </section>
  );
}
