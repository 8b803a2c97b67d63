// Fills a workspace from a lesson or an incident.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { hasServers } from "../../core/lab.ts";
import { INCIDENT_COMMANDS, chips } from "../../lesson/chips.js";
import { column } from "../../lesson/column.js";
import { helpBar } from "../../lesson/help.js";
import { Stage } from "../../lesson/stage.js";
import { speedWord } from "../../panels/time-parts.js";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { timeActions } from "../../workspace/actions.ts";
import { Inspector } from "../../workspace/inspector/inspector.tsx";
import { ReplayBar } from "../../workspace/replay/replay-bar.tsx";
import { Clients, TimeBar } from "../../workspace/time/time-bar.tsx";
import { type Panel, type ToolArea, Workspace } from "../../workspace/workspace.tsx";
import { builderPanels } from "./builder/builder.tsx";
import { ChallengeButtons } from "./challenge/challenge.tsx";
import { ControlPanel } from "./controls/control-panel.tsx";
import { FileCopies } from "./file-copies.tsx";
import { LessonBar } from "./lesson-bar.tsx";
import styles from "./lesson.module.css";
import type { Player } from "./player.ts";
import { runButton } from "./tool-buttons.tsx";

export function LessonWorkspace({ player }: { player: Player }): VNode {
  const { run, lab, lab: { store }, watching } = player;
  useLayoutEffect(() => {
    player.stage = new Stage(player);
    player.changed();
  }, [player]);
  const time = { store, actions: timeActions(lab), mayPause: player.mayPause };
  return (
    <Workspace
      guide={{ panels: [{ id: "lesson", label: t("Instructions"), content: <Instructions player={player} /> }], shown: "lesson", isPinned: true, fits: run.told.done ? "page" : run.isQuestion ? "question" : "text" }}
      tools={toolArea(player)}
      picture={{
        bar: <LessonBar player={player} />,
        content: (
          <>
            <div class={styles.stage}>
              <section id="place" class="place" data-fills aria-label={t("Cluster")} /><div id="more" class="more-cue" /><Clients {...time} />
              {player.isPreparing && <p class={styles.preparing} role="status">{run.told.job && t("Setting up the lab…")}</p>}
            </div>
            {watching.replay ? <ReplayBar replay={watching.replay} onClose={() => watching.close()} /> : <ControlPanel player={player} />}
          </>
        ),
        footer: !player.isPhone && !watching.replay && <TimeBar {...time} status={() => paceStatus(player)} history={() => player.timeline.read()} />,
      }}
    />
  );
}

function Instructions({ player }: { player: Player }): VNode {
  const { run, moment } = player;
  const text = useRef<HTMLElement>(null);
  const announcement = useRef<HTMLParagraphElement>(null);
  const shown = useRef(moment);
  const focused = document.activeElement;

  useLayoutEffect(() => player.dock.followFeedback());

  // A new screen's first sentence takes the focus, so that it's read aloud. A learner who is typing hears it and keeps the focus.
  useLayoutEffect(() => {
    const sentence = text.current!.querySelector<HTMLElement>(".sentence");
    if (shown.current !== moment) {
      const isTyping = document.activeElement?.closest("#terminal, #editor")?.clientHeight && !(player.isPhone && !player.isDoing);
      shown.current = moment;
      text.current!.scrollTop = 0;
      announcement.current!.textContent = (isTyping && sentence?.textContent) || "";
      if (!isTyping) sentence?.focus();
    } else if (!focused?.isConnected && document.activeElement === document.body) {
      (text.current!.querySelector<HTMLElement>(".clue button") ?? sentence)?.focus({ preventScroll: true });
    }
  });

  return (
    <>
      <section
        id="column" ref={text} class={`${styles.text} ${run.told.answered ? "answered" : ""}`} lang={run.lesson.only || undefined} tabIndex={0}
        aria-label={t("Instructions")} aria-busy={Boolean(run.asking || run.told.job)} data-at={run.told.at} data-scrolls
        data-types={(player.isDoing && !player.dock.offered) || undefined}
      >
        <FileCopies key={run.told.lab?.id} player={player} />
        {column(player)}
      </section>
      <div id="help" class="help" role="group" aria-label={t("Help")}>{player.challenge ? <ChallengeButtons player={player} challenge={player.challenge} /> : helpBar(player)}</div>
      <p id="told" ref={announcement} class="unseen" aria-live="polite" />
    </>
  );
}

/** The inspector is one of the tools here, so that the instructions stay in view. */
function toolArea(player: Player): ToolArea {
  const { dock, lab, selection } = player;
  const details = selection.details();
  const shown = details && (selection.isInFront || !dock.shown) ? "inspector" : dock.shown;
  const area = dock.area([{ id: "inspector", label: t("Inspector"), content: details && <Inspector lab={lab}>{details}</Inspector> }]);
  return {
    ...area,
    shown,
    panels: area.panels.map((panel): Panel => ({
      ...panel,
      content: <>{panel.id === "terminal" && player.hasSwitch && chips(player, INCIDENT_COMMANDS)}{panel.content}</>,
      isUnlisted: !(shown || player.challenge) || !(panel.id === "inspector" ? details : dock.introduced.has(panel.id)),
    })).concat(builderPanels(player)),
    buttons: shown === "terminal" && !player.isPhone && (
      <>
        {!hasServers(lab.store) && <Button look="plain" data-connect aria-haspopup="dialog">{t("Connect kubectl")}</Button>}
        {player.isDoing && runButton(player)}
      </>
    ),
    onShow(id, isPointer) {
      if (id === "inspector") selection.isInFront = true;
      else area.onShow(id, isPointer);
      player.changed();
    },
  };
}

function paceStatus({ run, lab: { store: { pace } } }: Player): string {
  if (!pace) return "";
  if (run.isQuestion && !run.told.recall?.after) return t("Paused until you answer");
  if (pace.paused) return run.told.stop ? t("Paused here") : t("Paused");
  return t("Lab speed {speed}", { speed: speedWord(pace.running_at || 1) });
}
