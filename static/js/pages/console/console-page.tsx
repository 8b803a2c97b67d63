import { type VNode, createPortal } from "preact";
import { isVoting } from "../../classroom/model/questions.ts";
import { Board } from "../../classroom/parts/board.tsx";
import { ProblemBanner } from "../../classroom/parts/text.tsx";
import { Button } from "../../ui/button.tsx";
import { because, t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { FreeLab } from "../../workspace/lab/free-lab.tsx";
import { Present } from "../../workspace/present/present.tsx";
import type { Scale } from "../../workspace/time/timeline.tsx";
import styles from "./console.module.css";
import type { DeskProps } from "./desk.ts";
import { OpenDialog } from "./dialogs.tsx";
import { Header } from "./header.tsx";
import { useHighlight } from "./highlight.ts";
import { Prompter } from "./prompter.tsx";
import type { SharedLab } from "./shared-lab.ts";
import { SheetWarnings } from "./sheet-warnings.tsx";
import { Students } from "./students.tsx";
import { TimelineMarks } from "./timeline-marks.tsx";

export function ConsolePage({ desk }: DeskProps): VNode {
  const { room, viewer, shared, view } = desk;
  const problem =
    room.connection === "gone" ? because({ key: "class-gone" }) : viewer.problem || (desk.dialog ? "" : room.error);
  return (
    <div class={styles.console} data-connection={room.connection} data-mode={room.state.mode} onClick={releaseFocus}>
      {shared ? <Banner lab={shared.session.lab} message={problem} /> : <ProblemBanner text={problem} />}
      <Header desk={desk} />
      {desk.showsStudents && <Students desk={desk} />}
      {shared && view !== "projector" ? (
        <LabView desk={desk} shared={shared} />
      ) : (
        <figure class={styles.preview} aria-label={t("On the projector now")}>
          <div aria-hidden="true" inert>
            <Board viewer={viewer} join={desk.data.join} />
          </div>
        </figure>
      )}
      <Prompter desk={desk} />
      <SheetWarnings />
      <OpenDialog desk={desk} />
    </div>
  );
}

/** After a click on one of the class's buttons, Space and the remote's keys belong to the lab again. */
function releaseFocus({ detail, target }: MouseEvent): void {
  if (detail) (target as Element).closest<HTMLElement>("#class-head button, #prompter button")?.blur();
}

function LabView({ desk, shared }: DeskProps & { shared: SharedLab }): VNode {
  const {
    room,
    room: { state },
    nextStep: { act },
  } = desk;
  const {
    session,
    session: {
      lab: { store },
    },
    presentation,
  } = shared;
  const onClickCapture = useHighlight(room, shared);
  const marks = (scale: Scale) => <TimelineMarks room={room} store={store} scale={scale} />;
  // While the class has a next step, the remote follows the blue button. It never ends the class.
  const remote = act !== "none" &&
    !store.isPast && {
      hasStepButtons: false,
      onForward: () => act !== "end" && desk.advance(),
      onBack: () => room.goTo(state.cue.n - 1),
    };
  return (
    <div id="shared-lab" class={styles.lab} onClickCapture={onClickCapture}>
      {desk.view === "workspace" ? (
        <FreeLab session={session} timelineLayer={marks} />
      ) : (
        <Present
          presentation={presentation}
          timelineLayer={marks}
          isQuestionOpen={isVoting(state.question)}
          onUndo={() => desk.undo()}
          {...remote}
        />
      )}
      {createPortal(
        <Button onClick={() => desk.open("manifest")}>{t("Open a manifest")}</Button>,
        session.tools.editor.extraButtons,
      )}
    </div>
  );
}
