// The lab in which an instructor makes a task.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { flush } from "../../core/draw.ts";
import { Lab } from "../../core/lab-client.ts";
import { pageData } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { labAreas } from "../../workspace/lab/areas.tsx";
import { LabSession } from "../../workspace/lab/session.ts";
import { startPage } from "../../workspace/page.tsx";
import { Workspace } from "../../workspace/workspace.tsx";
import { Guide } from "./guide.tsx";
import type { RecordedTask } from "./outline-form.tsx";

const { dataset } = document.body;
const task = pageData<RecordedTask>("authored-task");
startPage(
  () => lab,
  () => <Recorder />,
);
const lab: Lab = new Lab(dataset.ws!, { role: dataset.role, moved: () => location.reload() });
const session: LabSession = new LabSession(dataset.lab!, lab);
if (task.outline) session.tools.shown = "";

function Recorder(): VNode {
  const [isSolved, setIsSolved] = useState(Boolean(task.outline));

  function onSolved(isDone: boolean): void {
    // The form needs the terminal's room.
    session.tools.shown = isDone || phone.matches ? "" : "terminal";
    setIsSolved(isDone);
  }

  const content = (
    <Guide
      task={task}
      isSolved={isSolved}
      onSolved={onSolved}
      saveEdits={async () => (await lab.inputs.add(() => session.tools.files.save()))!}
    />
  );
  return (
    <>
      <h1 class="unseen">{t("Make a task from a lab")}</h1>
      <Banner lab={lab} />
      <Workspace
        {...labAreas(session, { panels: [{ id: "recorder", label: t("Task"), content }], hasChaosTest: true })}
      />
    </>
  );
}

flush();
startTooltips();
