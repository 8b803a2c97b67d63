// The places that a class can go to: every scene, the cues that it has played, and later ones that start a new lab.

import type { VNode } from "preact";
import { cueTitle } from "../../classroom/model/next-step.ts";
import { localize } from "../../classroom/model/text.ts";
import { t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import type { DeskProps } from "./desk.ts";
import styles from "./dialog.module.css";
import { Dialog, Option } from "./dialog.tsx";

export function GoToDialog({ desk }: DeskProps): VNode {
  const { room } = desk;
  const { scenes, jumps, cues, visited, cue: current } = room.state;
  const currentScene = scenes.findLast(({ cue }) => cue <= current.n);
  // A scene's own row stands for its first cue.
  const played = visited.filter((cue) => cue <= current.n && cue > (currentScene?.cue ?? -1));
  const cueRow = (cue: number, isChallenge = false) => (
    <li aria-current={cue === current.n || undefined}>
      <Option value={cue}>
        <span>{isChallenge ? t("Go to the challenge") : pressed(cueTitle(cues[cue]))}</span>
      </Option>
    </li>
  );
  const go = (cue: number) => room.act(played.includes(cue) ? "go" : "jump", { n: room.state.n, cue });
  return (
    <Dialog desk={desk} title={scenes.length ? t("Scenes") : t("Go to…")} onSubmit={(_, cue) => go(Number(cue))}>
      <p>{t("The lab resets to the point that you choose, and the class continues from there right away.")}</p>
      <ol class={styles.places}>
        {scenes.map((scene) => (
          <li aria-current={scene === currentScene || undefined}>
            <Option value={scene.cue} autofocus={scene === currentScene}>
              <span>{localize(scene.title)}</span>
              {scene.minutes > 0 && <small>{t("{n} min", { n: scene.minutes })}</small>}
            </Option>
            {scene === currentScene && played.length > 0 && <ol>{played.map((cue) => cueRow(cue))}</ol>}
          </li>
        ))}
        {!scenes.length && [
          ...played.map((cue) => cueRow(cue)),
          ...jumps.map(({ cue, is_challenge }) => cueRow(cue, is_challenge)),
        ]}
      </ol>
    </Dialog>
  );
}
