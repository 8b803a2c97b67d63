// What the projector shows, with the levers, and the bar and the tools below it.

import type { VNode } from "preact";
import { isVoting } from "../../classroom/model/questions.ts";
import { Board } from "../../classroom/parts/board.tsx";
import { Picture } from "../../classroom/parts/picture.tsx";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { OverlayView } from "../../workspace/lab/areas.tsx";
import { BottomBar } from "../../workspace/lab/bottom-bar.tsx";
import { dropFocus, useKeys } from "../../workspace/present/keys.ts";
import { PodMenu } from "../../workspace/present/pod-menu.tsx";
import styles from "./console.module.css";
import type { DeskProps } from "./desk.ts";
import { type SharedLab, asObject } from "./shared-lab.ts";
import { TimelineMarks } from "./timeline-marks.tsx";
import { ToolPanel } from "./tool-panel.tsx";

type Props = DeskProps & { shared: SharedLab };

export function LiveLab({ desk, shared }: Props): VNode {
  const { room, viewer } = desk;
  const { session, presentation } = shared;
  const { store } = session.lab;
  // While the class has a next step, the remote follows the blue button. Otherwise, it steps through the lab's events.
  const followsClass = () => desk.nextStep.act !== "none" && !store.isPast;
  useKeys({
    presentation,
    onForward: () => (followsClass() ? desk.advance() : presentation.forward()),
    onBack: () => (followsClass() ? room.goTo(room.state.cue.n - 1) : presentation.back()),
    onUndo: () => desk.undo(),
  });
  return (
    <div id="shared-lab" class={styles.lab}>
      {session.overlay ? (
        <div id="picture" data-fills>
          {viewer.store && <OverlayView session={session} overlay={session.overlay} />}
        </div>
      ) : (
        <div
          id="picture"
          data-fills
          onMouseDown={dropFocus}
          onClickCapture={(event) => event.altKey && toggleHighlight({ desk, shared }, event)}
          onClick={({ target }) => store.selection && !(target as Element).closest("button") && store.select(null)}
        >
          {desk.hasBoard ? (
            <Board viewer={viewer} join={desk.data.join} />
          ) : (
            <Picture viewer={viewer} isProjected={false} />
          )}
        </div>
      )}
      <PodMenu presentation={presentation} />
      {presentation.tool && <ToolPanel desk={desk} presentation={presentation} />}
      {store.loaded && room.state.started && !session.overlay && (
        <BottomBar
          session={session}
          hasWhatIf
          layer={(scale) => <TimelineMarks room={room} store={store} scale={scale} />}
        >
          <BarButtons desk={desk} shared={shared} />
        </BottomBar>
      )}
    </div>
  );
}

function BarButtons({ desk, shared }: Props): VNode {
  const { state, mirror } = desk.room;
  const { presentation, session, whySubject } = shared;
  return (
    <>
      <Button
        id="why"
        disabled={!whySubject || isVoting(state.question)}
        aria-pressed={Boolean(mirror.why)}
        onClick={() => shared.explain(mirror.why ? "" : whySubject)}
      >
        {t("Why?")}
      </Button>
      {session.lab.store.isPast ? (
        <Button onClick={() => session.actions.look(null)}>{t("Back to now")}</Button>
      ) : (
        // The second click of a double click on Back to now lands here.
        <Button aria-keyshortcuts="Z" onClick={({ detail }) => detail > 1 || desk.undo()}>
          {t("Undo")}
        </Button>
      )}
      <Button
        data-opens="terminal"
        aria-keyshortcuts="/"
        aria-expanded={Boolean(presentation.tool)}
        onClick={() => presentation.toggleTerminal()}
      >
        {t("Terminal")}
      </Button>
    </>
  );
}

/** Put the spotlight on the object that was clicked, or take it away. */
function toggleHighlight({ desk, shared }: Props, event: MouseEvent): void {
  const { highlight } = desk.room.mirror;
  const target = event.target as Element;
  // A node's title stands for its whole card.
  const object = target.closest("[data-kind]") ?? target.closest("[data-node]")?.querySelector("[data-kind]");
  const { kind, key } = (object as HTMLElement | null)?.dataset ?? {};
  if (!kind || !key) return;
  event.stopPropagation();
  event.preventDefault();
  shared.report({ highlight: highlight?.kind === kind && highlight.key === key ? null : asObject({ kind, key }) });
}
