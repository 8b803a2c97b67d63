// The workspace of a lab without a task. It adds the story to the panels.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { phone } from "../../core/screen.ts";
import { storage } from "../../storage.js";
import { IconButton } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { StoryContext } from "../story/object-why.tsx";
import { Story } from "../story/story.tsx";
import { type Panel, Workspace } from "../workspace.tsx";
import { labAreas, sidePanelOf } from "./areas.tsx";
import styles from "./lab.module.css";
import type { LabSession } from "./session.ts";
import { header } from "./view-bar.tsx";

export function FreeLab({ session }: { session: LabSession }): VNode {
  const { store } = session.lab;
  const events = store.loaded && <Story session={session}>{!store.clocks && <Suggestion session={session} />}</Story>;
  const panels: Panel[] = [{ id: "story", label: t("History"), content: events }];
  const goal = document.getElementById("class-goal")?.innerHTML;
  if (goal)
    panels.unshift({
      id: "goal",
      label: t("Task"),
      content: <div class={styles.goal} data-scrolls tabIndex={0} dangerouslySetInnerHTML={{ __html: goal }} />,
    });
  // "Break something" opens the chaos test. Viewers don't have that menu, and a class's tasks refer to the tab.
  const hasChaosTest = session.overlay?.name === "chaos" || !store.mayEver || Boolean(goal);
  const areas = labAreas(session, { panels, hasChaosTest, hasHistory: true });
  const { guide, tools, picture } = areas;
  return (
    <StoryContext.Provider value={session}>
      <h1 class="unseen">{t("Lab")}</h1>
      {header && picture.bar}
      <Workspace
        {...(session.hasSidePanel ? { tools: sidePanelOf(session, areas) } : { guide, tools })}
        picture={header ? { ...picture, bar: null } : picture}
      />
    </StoryContext.Provider>
  );
}

/** The starting point's one thing to try. */
function Suggestion({ session: { id, tools } }: { session: LabSession }): VNode | null {
  const key = `clusterlab.suggestion.${id}`;
  const [isHidden, setIsHidden] = useState(() => storage.getItem(key) !== null);
  const { before, command, after } = document.getElementById("starting-point")?.dataset ?? {};
  if (!command || isHidden) return null;

  async function run(line: string): Promise<void> {
    // A fault prints nothing, and a phone's terminal would take the place of the story.
    if (phone.matches && line.startsWith("power-off")) (await tools.loadTerminal())?.run(line);
    else await tools.run(line);
  }

  function hide(): void {
    storage.setItem(key, "hidden");
    setIsHidden(true);
  }

  return (
    <div id="suggestion" class={styles.suggestion}>
      <p>
        <b>{t("Try this")}:</b> {before}
        <button type="button" title={t("Run in the terminal")} onClick={() => run(command)}>
          {command}
        </button>
        {after}
      </p>
      <IconButton icon="close" label={t("Hide this suggestion")} onClick={hide} />
    </div>
  );
}
