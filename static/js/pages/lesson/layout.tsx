// The player's layout: the guide always has the same place, and the open tool decides how the rest is shared.

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { phone, useIsTyping } from "../../core/screen.ts";
import { Divider } from "../../ui/divider.tsx";
import { t } from "../../words.js";
import { Dock, type ToolArea } from "../../workspace/workspace.tsx";
import styles from "./layout.module.css";
import type { Player } from "./player.ts";

/** "type" and a phone's "build" and "lever" have their tool below the picture, "write" before it and "inspect" after it. An ending has only the guide. */
type Mode = "watch" | "type" | "build" | "lever" | "write" | "inspect" | "ending";

interface Props {
  mode: Mode;
  hasLongOutput: boolean;
  guide: ComponentChildren;
  tools: ToolArea;
  picture: ComponentChildren;
}

export function modeOf({ run, dock, isPhone }: Player, tool: string): Mode {
  if (run.state.done) return "ending";
  if (!tool) return "watch";
  if (tool === "inspector") return "inspect";
  if (tool === "builder" && isPhone) return dock.build.file ? "lever" : "build";
  // In a step about a file, the tabs stay in place when the learner switches to the terminal.
  return tool === "terminal" && (isPhone || dock.wanted.id !== "editor") ? "type" : "write";
}

export function Layout({ mode, hasLongOutput, guide, tools, picture }: Props): VNode {
  /** Where the learner dragged the divider in each mode. */
  const [splits, setSplits] = useState<Partial<Record<Mode, number | null>>>({});
  const isResizable = !phone.matches && (mode === "type" || mode === "write");
  useIsTyping();

  function moveSplit(position: number | null): void {
    setSplits({ ...splits, [mode]: position });
    tools.onExpand(false);
  }

  return (
    <div
      class={styles.layout}
      data-layout={mode}
      data-tool={tools.shown || undefined}
      data-expanded={(mode === "type" && tools.isExpanded) || undefined}
    >
      {guide}
      <div
        class={styles.work}
        data-long-output={hasLongOutput || undefined}
        style={{ "--split": splits[mode] ? `${splits[mode]}%` : undefined }}
      >
        <Dock tools={tools} canExpand={mode === "type"} />
        {isResizable && (
          <Divider
            label={t("Resize the panels")}
            orientation={mode === "type" ? "horizontal" : "vertical"}
            onMove={moveSplit}
          />
        )}
        <div id="picture" class={styles.picture}>
          <h2 class="unseen">{t("Cluster")}</h2>
          {picture}
        </div>
      </div>
    </div>
  );
}
