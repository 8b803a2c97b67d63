// On a phone, builds a task's commands and files from pieces instead of typing them.

import { lazy } from "../../../ui/lazy.tsx";
import { t } from "../../../words.js";
import type { Panel } from "../../../workspace/workspace.tsx";
import type { Player } from "../player.ts";

const Sheet = lazy(() => import("./sheet.tsx").then((module) => module.Sheet));

/** Return the builder's tab among the tools, if the screen has one. */
export function builderPanels(player: Player): Panel[] {
  const {
    challenge,
    dock,
    run: { state },
  } = player;
  const isOffered = challenge
    ? challenge.is_open && challenge.needs_typing
    : player.isDoing && dock.build.parts.length > 0;
  const isShown = dock.shown === "builder";
  if (!isOffered || !(player.isPhone || isShown)) return [];
  return [
    {
      id: "builder",
      label: t("Choose words"),
      content: isShown && <Sheet key={state.at} player={player} />,
      isUnlisted: !dock.shown && !challenge,
    },
  ];
}
