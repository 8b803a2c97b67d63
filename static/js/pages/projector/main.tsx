// A class's projector. It follows the console, and a presentation remote steps through the cues.

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { Board } from "../../classroom/parts/board.tsx";
import { ProblemBanner } from "../../classroom/parts/text.tsx";
import { Room } from "../../classroom/room.ts";
import type { ClassData } from "../../classroom/types.ts";
import { Viewer } from "../../classroom/viewer.ts";
import { isWithin } from "../../core/clock.ts";
import { keyName } from "../../core/keys.ts";
import { pageData } from "../../core/lab.ts";
import { enterFullScreenOnF5 } from "../../core/screen.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { BACK, BLANK, FORWARD } from "../../remote.js";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { startPage } from "../../workspace/page.tsx";
import styles from "./projector.module.css";

const BUTTON_SHOWN_MS = 3_000;

const data = pageData<ClassData>("class");
const room = new Room(data);
const viewer = new Viewer(room, true);
const isBlank = signal(false);
const pointerMovedAt = signal(-Infinity);
const toggleTheme = () => document.getElementById("theme")!.click();

function Projector(): VNode {
  const problem =
    room.connection === "gone"
      ? t(
          "This projector link no longer works. If the class is still running, open the projector again from the console.",
        )
      : viewer.problem || room.error;
  return (
    <div class={styles.projector} onPointerMove={() => (pointerMovedAt.value = performance.now())}>
      <h1 class="unseen">{data.title}</h1>
      <ProblemBanner text={room.state.ended ? "" : problem} />
      <Board viewer={viewer} join={data.join} />
      <ThemeButton />
      {isBlank.value && (
        <button
          type="button"
          class={styles.blank}
          aria-label={t("Show the diagram again")}
          onClick={() => (isBlank.value = false)}
        />
      )}
    </div>
  );
}

function ThemeButton(): VNode | null {
  return isWithin(pointerMovedAt.value, BUTTON_SHOWN_MS) ? (
    <Button class={styles.theme} onClick={toggleTheme}>
      {t("Switch theme")}
    </Button>
  ) : null;
}

document.addEventListener("keydown", (event) => {
  const key = keyName(event);
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (isBlank.value || BLANK.has(key)) isBlank.value = !isBlank.value;
  else if (BACK.has(key)) room.goTo(room.state.cue.n - 1);
  else if (FORWARD.has(key)) room.next();
  else if (key === "t") toggleTheme();
  else return;
  event.preventDefault();
});
document.addEventListener("keydown", enterFullScreenOnF5);
startPage(
  () => viewer.lab ?? undefined,
  () => <Projector />,
);
startTooltips();
