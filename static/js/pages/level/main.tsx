// The page of a day of the week, or of a survival task. It has the free lab's stage.

import { effect, signal, untracked } from "@preact/signals";
import type { VNode } from "preact";
import { pageData } from "../../core/lab.ts";
import { splitKey } from "../../state/commands.js";
import { say } from "../../ui/notice.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { labAreas, sidePanelOf, Waiting } from "../../workspace/lab/areas.tsx";
import type { LabSession } from "../../workspace/lab/session.ts";
import { startPage } from "../../workspace/page.tsx";
import { Workspace } from "../../workspace/workspace.tsx";
import "../lab/header.css";
import { Attempt } from "../task/attempt.ts";
import type { ButtonCommand } from "../task/button-line.ts";
import { Confirmation } from "../task/confirmation.tsx";
import { followLab } from "../task/lab.ts";
import type { AttemptState, Task } from "../task/types.ts";
import { hasHints, Level } from "./level.tsx";
import styles from "./level.module.css";
import { Hints, Rules } from "./panels.tsx";
import { appOf } from "./pieces.ts";
import { DRAGGED_PIECE } from "./tray.tsx";
import type { LevelData, PieceName } from "./types.ts";

const { url, state, task, level } = pageData<{ url: string; state: AttemptState; task: Task; level: LevelData }>(
  "task-page",
);
const attempt = new Attempt(url, state, { failed: say, isStage: true });
const labSession = followLab(attempt, task, copyToFile);

const stage = signal<Level>();

/** A scale button is the Replicas dial, so that Apply doesn't undo it. */
function copyToFile({ do: verb, key, replicas }: ButtonCommand): void {
  const [pieces, app] = [stage.value?.pieces, splitKey(key ?? "")[1]];
  if (verb === "scale" && pieces?.apps.includes(app)) pieces.turn(replicas!, "replicas", [app]);
}

function startLevel(session: LabSession): void {
  session.startSidePanel();
  session.tools.shown = "";
  session.lab.subscription.always = ["cost"];
  // A slow starter's rollout takes minutes, which the learner shouldn't have to sit through.
  session.lab.order({ pace: { mode: "auto" } }).catch(() => {});
  stage.value = new Level(`${url}/play`, session, attempt, task, level);
}

/** A piece can be dropped on any of an app's pods, or on its Service. */
function dropProps({ pieces }: Level) {
  const appAt = ({ target }: DragEvent) =>
    appOf((target as Element).closest<HTMLElement>("[data-key]")?.dataset.key, pieces.apps);
  return {
    onDragOver: (event: DragEvent) =>
      event.dataTransfer!.types.includes(DRAGGED_PIECE) && appAt(event) && event.preventDefault(),
    onDrop(event: DragEvent) {
      event.preventDefault();
      pieces.drop(event.dataTransfer!.getData(DRAGGED_PIECE) as PieceName, appAt(event)!);
    },
  };
}

function Stage({ narrator }: { narrator: Level }): VNode {
  const { session } = narrator.loop;
  const hints = {
    id: "hints",
    label: t("Hints"),
    content: <Hints attempt={attempt} language={task.language} lesson={level.lesson} />,
  };
  const areas = labAreas(session, { panels: [{ ...hints, isUnlisted: !hasHints(attempt, session) }] });
  const rules = <Rules attempt={attempt} task={task} level={level} onClose={() => (narrator.showsRules = false)} />;
  const content = narrator.showsRules ? (
    rules
  ) : (
    <div class={styles.floor} {...dropProps(narrator)}>
      <div>{areas.picture.content}</div>
      {narrator.strip()}
      {narrator.card()}
    </div>
  );
  return (
    <>
      <Banner lab={session.lab} />
      {areas.picture.bar}
      <Workspace tools={sidePanelOf(session, areas)} picture={{ ...areas.picture, content, bar: null }} />
      <Confirmation attempt={attempt} />
    </>
  );
}

effect(() => {
  const session = labSession.value;
  if (session) untracked(() => startLevel(session));
});
startPage(
  () => labSession.value?.lab,
  () =>
    stage.value ? (
      <Stage narrator={stage.value} />
    ) : (
      <Workspace
        picture={{ bar: null, content: <Waiting>{attempt.state.lab_error || t("Preparing your cluster…")}</Waiting> }}
      />
    ),
  () => attempt.pending.length > 0 || Boolean(labSession.value?.loop?.awaited),
);
startTooltips();
