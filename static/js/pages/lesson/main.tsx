// The page of a lesson.

import { flush } from "../../core/draw.ts";
import "./styles.ts";
import { pageData } from "../../core/lab.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { t } from "../../words.js";
import { Banner } from "../../workspace/banner.tsx";
import { startConnect } from "../../workspace/tools.tsx";
import { startPage } from "../../workspace/page.tsx";
import { startKeys } from "./keys.ts";
import { LessonWorkspace } from "./lesson-workspace.tsx";
import { Player } from "./player.ts";
import { startRecovery } from "./recovery.tsx";
import { Run } from "./run.ts";

function jobError(error: string): string {
  return error === "too-busy"
    ? t("Your lab is too busy to test. Use fewer pods, and try again.")
    : error && t("The server couldn’t finish that. Try again.");
}

startPage(
  () => player.lab,
  () => {
    player.prepare();
    return (
      <>
        <Banner key={player.lab.address} lab={player.lab} message={run.problem || jobError(run.state.job_error)} />
        <LessonWorkspace player={player} />
      </>
    );
  },
  () => player.isAsking,
);
const run = new Run(pageData("lesson"), pageData("run"));
startRecovery(run);
const player: Player = new Player(run);

// A student who was waiting for the class continues with it (pages/class-bar/student.tsx).
document.addEventListener("class-went-on", () => run.state.waits && player.act("next"));
addEventListener("pagehide", () => player.history.save());
startKeys(player);
startConnect(() => player.lab);
startTooltips();
flush();
