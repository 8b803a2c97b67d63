// A lab without its controls, large enough to read from the back row.

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { drawStage } from "../../stage.js";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { t } from "../../words.js";
import type { LabSession } from "../../workspace/lab/session.ts";
import "../../../css/stage.css";

export function ProjectorView({ session: { lab, view } }: { session: LabSession }): VNode {
  const now = lab.store.now();
  useLayoutEffect(() => {
    if (lab.store.loaded) drawStage(lab.store, now);
  });
  return (
    <div class="stage-page">
      <h1 class="unseen">{t("Lab")}</h1>
      <p id="stage-past" hidden />
      <div id="picture" data-fills>{lab.store.loaded && <ClusterPicture lab={lab} now={now} actions={null} view={view} explains sought={null} />}</div>
      <div id="stage-side" />
      <p id="stage-sentence" aria-live="polite" />
      <button id="stage-blank" type="button" hidden aria-label={t("Show the diagram again")} />
    </div>
  );
}
