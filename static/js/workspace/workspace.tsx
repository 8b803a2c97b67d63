// The layout of a lab, a task or an exam: a guide above the tools, and the picture beside them.
// Without a guide, the tools are a side panel that can be closed. On a phone, the picture is on top, and the guide and the tools share one sheet below it.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Selection } from "../core/lab.ts";
import { phone, useIsTyping } from "../core/screen.ts";
import { lasting } from "../storage.js";
import { IconButton } from "../ui/button.tsx";
import { Divider } from "../ui/divider.tsx";
import { type Tab, Tabs } from "../ui/tabs.tsx";
import { t } from "../words.js";
import { useFloating } from "./inspector/floating.ts";
import styles from "./workspace.module.css";

const WIDTH_KEY = "clusterlab.sidebar-width";
const HALF = 50;
const NO_GUIDE: Guide = { panels: [], shown: "" };

export interface Panel extends Tab {
  content: ComponentChildren;
  /** Keeps the panel mounted without offering a tab for it. */
  isUnlisted?: boolean;
}

export interface Guide {
  panels: Panel[];
  shown: string;
  onShow?(id: string): void;
  /** Whether the guide has instructions, which stay visible beside a tool even on a phone. */
  isPinned?: boolean;
  /** Take room from the tools until the guide's text fits, but leave them usable. */
  fits?: "text";
  /** When this turns true, a phone's sheet returns to its usual height, so that the user sees the news. */
  hasNews?: boolean;
}

export interface ToolArea {
  panels: Panel[];
  /** Empty while the tools are folded away. */
  shown: string;
  onShow(id: string, isPointer: boolean): void;
  isExpanded: boolean;
  onExpand(isExpanded: boolean): void;
  buttons?: ComponentChildren;
  /** Whether the open panel has its own close button. */
  closesItself?: boolean;
  /** Shows the open panel as a card beside these objects, if the picture has room. */
  floatsBeside?: Selection[];
}

export interface WorkspaceProps {
  guide?: Guide;
  tools?: ToolArea;
  /** An exam has no picture, so its tools take that side. A `bar` of null takes no room. */
  picture?: { bar?: ComponentChildren; content: ComponentChildren; footer?: ComponentChildren };
}

const listed = (panels: Panel[] = []) => panels.filter((panel) => !panel.isUnlisted);
const percent = (value?: number | null) => (value ? `${value}%` : undefined);

export function Workspace({ guide = NO_GUIDE, tools, picture }: WorkspaceProps): VNode {
  const [width, setWidth] = useState<number | null>(() => Number(lasting.getItem(WIDTH_KEY)));
  /** Where the user dragged the horizontal divider while each tool was open. */
  const [splits, setSplits] = useState<Record<string, number | null>>({});
  const isTyping = useIsTyping();
  const isPhone = phone.matches;
  const side = useFloating(isPhone ? undefined : tools?.floatsBeside);
  const tool = tools?.shown ?? "";
  const hasGuide = guide !== NO_GUIDE;
  const isClosed = !hasGuide && !tool;
  const hasGuideTabs = guide.panels.length > 1;
  const sharesTabs = isPhone && hasGuideTabs;
  const splitKey = `${isPhone} ${tool} ${guide.fits}`;
  const split = isTyping || tools?.isExpanded ? null : splits[splitKey];

  useLayoutEffect(() => {
    if (isPhone && guide.hasNews) setSplits({});
  }, [guide.hasNews]);

  function moveSide(position: number | null): void {
    setWidth(position);
    lasting.setItem(WIDTH_KEY, String(position ?? ""));
  }

  function moveSplit(position: number | null): void {
    setSplits({ ...splits, [splitKey]: position });
    if (tools?.isExpanded) tools.onExpand(false);
  }

  function showTab(id: string, isPointer: boolean): void {
    const isGuide = guide.panels.some((panel) => panel.id === id);
    if (sharesTabs) tools?.onShow(isGuide ? "" : id, isPointer);
    // A tap on a tab raises a sheet that was dragged down.
    if (sharesTabs && split && split > HALF) moveSplit(null);
    if (isGuide) guide.onShow?.(id);
  }

  // It stays mounted, because adding or removing the picture's sibling makes Chromium restyle the whole picture.
  const sideDivider = !isPhone && (
    <Divider label={t("Resize the columns")} orientation="vertical" onMove={moveSide} isHidden={picture && isClosed} />
  );
  const splitDivider = <Divider label={t("Resize the panels")} orientation="horizontal" onMove={moveSplit} />;
  return (
    <div
      class={styles.workspace}
      style={{ "--side": percent(width), "--split": percent(split) }}
      data-tool={tool || undefined}
      data-guide={guide.shown || undefined}
      data-fits={guide.fits}
      data-pinned={guide.isPinned || undefined}
      data-dragged={split ? true : undefined}
      data-expanded={(tool && tools?.isExpanded) || undefined}
      data-picture={Boolean(picture)}
    >
      <div ref={side} class={styles.side} hidden={isClosed}>
        <div class={styles.guide} hidden={!hasGuide}>
          {hasGuideTabs && (
            <div class={styles.bar}>
              <Tabs
                label={t("Panels")}
                tabs={[...guide.panels, ...listed(sharesTabs ? tools?.panels : [])]}
                selected={(sharesTabs && tool) || guide.shown}
                onSelect={showTab}
              />
            </div>
          )}
          <Panels
            panels={guide.panels}
            shown={sharesTabs && tool ? guide.isPinned && guide.panels[0].id : guide.shown}
            hasTabs={hasGuideTabs}
          />
        </div>
        {picture ? hasGuide && !isPhone && tool && splitDivider : sideDivider}
        {tools && (
          <Dock tools={tools} hasBar={!sharesTabs} canFold={isPhone || Boolean(picture)} canExpand={hasGuide} />
        )}
      </div>
      {picture && (isPhone ? !isClosed && splitDivider : sideDivider)}
      {picture && (
        <div class={styles.picture}>
          {picture.bar !== null && <div class={styles.bar}>{picture.bar}</div>}
          <div id="picture" class={styles.canvas}>
            <h2 class="unseen">{t("Cluster")}</h2>
            {picture.content}
          </div>
          <div class={styles.footer}>{picture.footer}</div>
        </div>
      )}
    </div>
  );
}

/** The tools, with their tabs. */
export function Dock({
  tools,
  hasBar = true,
  canFold = true,
  canExpand,
}: {
  tools: ToolArea;
  hasBar?: boolean;
  canFold?: boolean;
  canExpand: boolean;
}): VNode {
  const shown = tools.panels.find(({ id }) => id === tools.shown && ["terminal", "editor"].includes(id));
  return (
    <div id="dock" class={styles.tools} hidden={!listed(tools.panels).length}>
      {hasBar && <ToolBar tools={tools} canFold={canFold} canExpand={canExpand} />}
      {shown && <h2 class="unseen">{shown.label}</h2>}
      <Panels panels={tools.panels} shown={tools.shown} hasTabs />
    </div>
  );
}

/** Hidden panels stay mounted, so that they keep their text and their scroll position. */
function Panels({ panels, shown, hasTabs }: { panels: Panel[]; shown?: string | false; hasTabs: boolean }): VNode[] {
  return panels.map(({ id, label, content }) => (
    <div
      key={id}
      id={`pane-${id}`}
      class={styles.panel}
      hidden={id !== shown}
      {...(hasTabs && { role: "tabpanel", "aria-label": label })}
    >
      {content}
    </div>
  ));
}

function ToolBar({ tools, canFold, canExpand }: { tools: ToolArea; canFold: boolean; canExpand: boolean }): VNode {
  function fold(): void {
    const find = (selector: string) => document.querySelector<HTMLElement>(selector);
    (find(`[data-opens=${tools.shown}]`) ?? find("[data-opens=terminal]") ?? find("#dock [role=tab]"))!.focus();
    tools.onShow("", false);
  }

  return (
    <div class={styles.bar}>
      <Tabs label={t("Tools")} tabs={listed(tools.panels)} selected={tools.shown} onSelect={tools.onShow} />
      {tools.buttons}
      {canFold && tools.shown && !tools.closesItself && (
        <>
          {canExpand && (
            <IconButton
              id="taller"
              icon="expand"
              label={t("Expand")}
              aria-pressed={tools.isExpanded}
              onClick={() => tools.onExpand(!tools.isExpanded)}
            />
          )}
          <IconButton id="fold" icon="close" label={t("Close")} onClick={fold} />
        </>
      )}
    </div>
  );
}
