// Present in a free lab, which adds Undo and Invite.

import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { labUrl } from "../../../core/lab.ts";
import { send } from "../../../core/requests.ts";
import { say } from "../../../ui/notice.ts";
import { Button } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import type { LabSession } from "../../../workspace/lab/session.ts";
import { Present } from "../../../workspace/present/present.tsx";
import { Presentation } from "../../../workspace/present/presentation.ts";
import { report } from "../../../workspace/tools.tsx";
// The page has loaded these already. Borrowing only their picture would split that into another file for every lab to fetch.
import "../../../workspace/lab/areas.tsx";
import "../../../workspace/lab/session.ts";

interface Props {
  session: LabSession;
  hasControls: boolean;
  mayInvite: boolean;
  onMove(labId: string): void;
  onExit(): void;
}

export function PresentedLab({ session, hasControls, mayInvite, onMove, onExit }: Props): VNode {
  const presentation = useMemo(() => new Presentation(session, hasControls), [session, hasControls]);
  const [isInviting, setInviting] = useState(false);

  function undo(): void {
    session.lab.inputs
      .add(
        async () => {
          const { lab, undone } = await send<{ lab: string; undone: string }>(labUrl("undo"), {});
          onMove(lab);
          if (undone) say(t("Undone: {command}", { command: undone }));
        },
        { rewinds: true },
      )
      .catch(report);
  }

  async function invite(): Promise<void> {
    setInviting(true);
    addEventListener("pageshow", () => setInviting(false), { once: true });
    try {
      location.assign((await send<{ url: string }>(labUrl("invite"), {})).url);
    } catch (error) {
      report(error);
      setInviting(false);
    }
  }

  return (
    <>
      <h1 class="unseen">{t("Lab")}</h1>
      <Present
        presentation={presentation}
        {...(hasControls && { onExit, onUndo: session.lab.store.role === "owner" ? undo : undefined })}
      >
        {mayInvite && presentation.mayChange && (
          <Button look="plain" disabled={isInviting} title={t("Start a class from this lab")} onClick={invite}>
            {t("Invite")}
          </Button>
        )}
      </Present>
    </>
  );
}
