// Fills the player's layout from a lesson.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { speedWord } from "../../core/speed.ts";
import { lazy } from "../../ui/lazy.tsx";
import { t } from "../../words.js";
import { timeActions } from "../../workspace/actions.ts";
import { Inspector } from "../../workspace/inspector/inspector.tsx";
import { Clients } from "../../workspace/time/clients.tsx";
import { TimeBar } from "../../workspace/time/time-bar.tsx";
import type { Panel, ToolArea } from "../../workspace/workspace.tsx";
import { builderPanels } from "./builder/builder.tsx";
import { CheckBar } from "./challenge/goals.tsx";
import { Guide } from "./guide.tsx";
import { Layout, modeOf } from "./layout.tsx";
import { LessonBar } from "./lesson-bar.tsx";
import styles from "./lesson.module.css";
import { MomentSwitch } from "./picture/moment-switch.tsx";
import { LessonPicture } from "./picture/picture.ts";
import type { Player } from "./player.ts";
import { ReviewPicture } from "./recap/still.tsx";

const Notes = lazy(() => import("./notes/notes.tsx").then((module) => module.Notes));
const Preview = lazy(() => import("./write/preview.tsx").then((module) => module.Preview));
const Reference = lazy(() => import("./write/reference.tsx").then((module) => module.Reference));

/** Changes whenever the learner starts on another file. */
const fileKey = ({ run: { state }, dock }: Player) => `${state.lab.id} ${state.at} ${dock.editor.name}`;

export function LessonWorkspace({ player }: { player: Player }): VNode {
  const {
    run: { state },
    lab,
    lab: { store },
    playback: { replay },
  } = player;
  const [place, cue] = [useRef<HTMLElement>(null), useRef<HTMLDivElement>(null)];
  useLayoutEffect(() => {
    player.picture = new LessonPicture(player, place.current!, cue.current!);
  }, [player]);
  const time = { store, actions: timeActions(lab), mayPause: player.mayPause };
  const notes = player.hasNotesOpen && !state.done && <Notes player={player} />;
  const tools = toolArea(player);
  const mode = modeOf(player, tools.shown);
  const hasPreview =
    mode === "write" && (player.isDoing || player.isSolvingChallenge) && !player.isPhone && !notes && !replay;
  const picture = (
    <>
      {hasPreview && <Preview key={fileKey(player)} player={player} />}
      <div class={styles.stage} data-review={state.phase === "recall" || undefined}>
        <section
          id="place"
          ref={place}
          class="place"
          data-fills
          aria-label={t("Cluster")}
          inert={player.isPreparing || !store.loaded}
        />
        <div ref={cue} class={styles.more} />
        {state.recall && <ReviewPicture review={state.recall} />}
        <Clients {...time} />
        {!player.isPhone && notes}
        {(player.isPreparing ? state.job : !store.loaded) && <p class={styles.preparing}>{t("Setting up the lab…")}</p>}
      </div>
      <MomentSwitch player={player} />
      <div class={styles.footer}>
        {replay ? (
          <CheckBar player={player} />
        ) : (
          player.showsClock && (
            <TimeBar
              {...time}
              hidesClock={Boolean(player.run.step.run?.from)}
              status={() => paceStatus(player)}
              history={() => player.history.read()}
            />
          )
        )}
      </div>
    </>
  );
  return (
    <>
      <LessonBar player={player} />
      <Layout
        mode={mode}
        hasLongOutput={player.dock.hasLongOutput}
        guide={<Guide player={player} />}
        tools={tools}
        picture={picture}
      />
      {player.isPhone && notes}
    </>
  );
}

/** The inspector is one of the tools here, so that the instructions stay in view. */
function toolArea(player: Player): ToolArea {
  const { dock, lab, selection } = player;
  const details = selection.details();
  // A test and its result get the whole picture.
  const isCovered = Boolean(player.challenge) && !player.isSolvingChallenge;
  const tool = isCovered ? "" : dock.shown;
  const shown = details && (selection.isInFront || !tool) ? "inspector" : tool;
  // A phone's menu has the terminal, for a challenge that its controls can solve.
  const hasTabs = shown || (player.isSolvingChallenge && (!player.isPhone || player.challenge!.needs_typing));
  const area = dock.area([
    { id: "inspector", label: t("Inspector"), content: details && <Inspector lab={lab}>{details}</Inspector> },
  ]);
  return {
    ...area,
    shown,
    panels: (isCovered ? [] : builderPanels(player)).concat(
      area.panels.map((panel): Panel => ({
        ...panel,
        content: (
          <>
            {panel.id === "editor" && shown === "editor" && (player.isDoing || player.challenge) && (
              <Reference key={fileKey(player)} player={player} />
            )}
            {panel.content}
          </>
        ),
        isUnlisted: !hasTabs || !(panel.id === "inspector" ? details : dock.introduced.has(panel.id)),
      })),
    ),
    onShow(id, isPointer) {
      if (id === "inspector") selection.isInFront = true;
      else area.onShow(id, isPointer);
    },
  };
}

function paceStatus({
  lab: {
    store: { pace },
  },
}: Player): string {
  if (pace?.paused) return t("Paused");
  return pace && pace.running_at > 1 ? speedWord(pace.running_at) : "";
}
