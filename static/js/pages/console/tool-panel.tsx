// The instructor's terminal, editor or browser, below the picture. The class sees the one that's open.

import { type VNode, createPortal } from "preact";
import { AppBrowser } from "../../browser/panel.js";
import { Button, IconButton } from "../../ui/button.tsx";
import { Tabs } from "../../ui/tabs.tsx";
import { t } from "../../words.js";
import type { Presentation } from "../../workspace/present/presentation.ts";
import styles from "./console.module.css";
import type { DeskProps } from "./desk.ts";

export function ToolPanel({ desk, presentation }: DeskProps & { presentation: Presentation }): VNode {
  const { tool, isExpanded, session } = presentation;
  const { id, lab, tools, opening, actions } = session;
  // Following a request needs the inspector.
  const browserActions = { ...actions, trace: undefined };
  const browser = (
    <div id="browser" data-fills>
      {desk.viewer.store && <AppBrowser key={id} lab={lab} actions={browserActions} opening={opening} />}
    </div>
  );
  const { panels, onShow } = tools.area([{ id: "browser", label: t("Browser"), content: browser }]);

  function toggle(): void {
    presentation.isExpanded = !isExpanded;
    tools.focusTerminal();
  }

  return (
    <div class={styles.tool} data-covers={tool !== "terminal" || isExpanded || undefined}>
      <header>
        <Tabs label={t("Tools")} tabs={panels} selected={tool} onSelect={onShow} />
        {tool === "terminal" && (
          <IconButton icon="expand" label={t("Expand")} aria-pressed={isExpanded} onClick={toggle} />
        )}
        <IconButton icon="close" label={t("Close")} onClick={() => tools.show("")} />
      </header>
      <div key={tool} data-fills>
        {panels.find((panel) => panel.id === tool)?.content}
      </div>
      {createPortal(
        <Button onClick={() => desk.open("manifest")}>{t("Open a manifest")}</Button>,
        tools.editor.extraButtons,
      )}
    </div>
  );
}
