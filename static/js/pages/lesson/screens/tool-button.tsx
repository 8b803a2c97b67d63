// A task's main button, which opens the tool that the task needs, and then runs or applies what's in it.

import type { ComponentChildren } from "preact";
import { t } from "../../../words.js";
import { mainButton } from "../../../workspace/text/prose.tsx";
import { isSettling } from "../coach/settling.ts";
import type { Player } from "../player.ts";
import { offer } from "./parts.tsx";

/** A screen reader user can't see that the tool is closed. */
const openButton = (label: string, open: () => void) => mainButton(label, open, { "data-announce": true });

export function toolButton({
  coach,
  dock,
  dock: { build, editor, files, wanted },
  isPhone,
  run,
}: Player): ComponentChildren {
  if (dock.shown === "builder") {
    const send = build.isReady ? () => build.send() : undefined;
    return build.needsButton && mainButton(build.label, send, { "data-build": true });
  }
  if (dock.shown === "editor" && editor.name) {
    // Saving a file changes nothing until a command uses it.
    const isSaved = editor.isFile && files.status === "saved" && files.text !== dock.file.opened?.original;
    const needsCommand = run.phase.solutions?.some((line) => /^(kubectl|docker|helm) /.test(line));
    if (isSaved && needsCommand) return openButton(t("Open the terminal"), () => dock.choose("terminal", true));
    return mainButton(editor.isFile ? t("Save") : t("Apply"), () => editor.send(), { "data-apply": true });
  }
  if (!dock.shown && wanted.id) {
    // While a good change takes effect, the learner only has to watch.
    const isUnderWay =
      build.isAllSent && coach.message?.tone !== "mistake" && isSettling((name) => dock.host.table(name));
    return (isUnderWay ? offer : openButton)(wanted.file ? t("Edit the file") : t("Write the command"), () =>
      dock.reopen(),
    );
  }
  if (dock.shown === "terminal" && build.isPreferred) return mainButton(t("Choose words"), () => dock.show("builder"));
  // A phone's terminal has its own button beside the field.
  return (
    dock.shown === "terminal" &&
    dock.prompt.isReadyToRun &&
    !isPhone &&
    mainButton(t("Run"), () => dock.prompt.submit(), { "data-run": true })
  );
}
