import type { VNode } from "preact";
import { Board } from "../../classroom/parts/board.tsx";
import { ProblemBanner } from "../../classroom/parts/text.tsx";
import { because } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import styles from "./console.module.css";
import type { DeskProps } from "./desk.ts";
import { OpenDialog } from "./dialogs.tsx";
import { Header } from "./header.tsx";
import { LiveLab } from "./live-lab.tsx";
import { Prompter } from "./prompter.tsx";
import { SheetWarnings } from "./sheet-warnings.tsx";
import { Students } from "./students.tsx";

const BUTTONS = ":is(#class-head, #prompter, #controls) :is(button, a, summary)";

export function ConsolePage({ desk }: DeskProps): VNode {
  const { room, viewer, shared } = desk;
  const problem =
    room.connection === "gone" ? because({ key: "class-gone" }) : viewer.problem || (desk.dialog ? "" : room.error);
  return (
    <div class={styles.console} data-connection={room.connection} onClick={releaseFocus}>
      {shared ? <Banner lab={shared.session.lab} message={problem} /> : <ProblemBanner text={problem} />}
      <Header desk={desk} />
      {desk.showsStudents && <Students desk={desk} />}
      {shared ? (
        <LiveLab desk={desk} shared={shared} />
      ) : (
        <div class={styles.lab}>
          <Board viewer={viewer} join={desk.data.join} />
        </div>
      )}
      <Prompter desk={desk} />
      <SheetWarnings />
      <OpenDialog desk={desk} />
    </div>
  );
}

/** After a click on one of the console's buttons, Space and the remote's keys belong to the lab again. */
function releaseFocus({ detail, target }: MouseEvent): void {
  // The button may have moved the focus to the terminal, to a dialog, or to its menu's summary.
  const focused = document.activeElement as HTMLElement;
  if (detail && (target as Element).closest("button, a") && focused.matches(BUTTONS)) focused.blur();
}
