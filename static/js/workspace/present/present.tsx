// Present: a lab that fills the screen, large enough to read from the back row.

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { useIsTyping } from "../../core/screen.ts";
import { IconButton } from "../../ui/button.tsx";
import { mount } from "../../ui/mount.ts";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { t } from "../../words.js";
import { dropFocus, useKeys } from "./keys.ts";
import { PodMenu } from "./pod-menu.tsx";
import { type BarProps, PresentBar } from "./present-bar.tsx";
import styles from "./present.module.css";
import type { Presentation } from "./presentation.ts";

/** Without `onBack` and `onForward`, the remote steps through the lab's events. */
export interface PresentProps extends Partial<BarProps> {
  presentation: Presentation;
}

export function Present(props: PresentProps): VNode {
  const { presentation, onBack = () => presentation.back(), onForward = () => presentation.forward() } = props;
  const {
    session: {
      lab,
      lab: { store },
      view,
      loop,
      actions,
    },
    tool,
  } = presentation;
  const controls = { ...props, onBack, onForward, onBlank: () => (presentation.isBlank = true) };
  const wake = () => presentation.wake();
  useLayoutEffect(() => presentation.start(), [presentation]);
  useKeys(controls);
  useIsTyping();
  return (
    <div
      class={styles.present}
      data-present
      onPointerMove={wake}
      onClick={({ detail }) => detail && wake()}
      onMouseDown={dropFocus}
    >
      {store.loaded && (
        <>
          <div id="picture" data-fills>
            <ClusterPicture
              lab={lab}
              actions={presentation.mayChange ? actions : null}
              stage={loop && presentation.hasControls ? presentation.session.narration : undefined}
              view={view}
              isProjected
              hidesForecasts={!presentation.showsForecasts}
            />
          </div>
          <PodMenu presentation={presentation} />
          {tool && <Tool key={tool} presentation={presentation} />}
          {loop?.narrator?.bar() || <PresentBar {...controls} />}
        </>
      )}
      {presentation.isBlank && (
        <button
          type="button"
          class={styles.blank}
          aria-label={t("Show the diagram again")}
          onClick={() => (presentation.isBlank = false)}
        />
      )}
    </div>
  );
}

/** The editor always covers the picture. */
function Tool({ presentation }: { presentation: Presentation }): VNode {
  const {
    session: { tools },
    isExpanded,
  } = presentation;
  const isEditor = presentation.tool === "editor";

  function toggle(): void {
    presentation.isExpanded = !isExpanded;
    tools.focusTerminal();
  }

  return (
    <div class={styles.tool} data-covers={isEditor || isExpanded || undefined}>
      <div data-fills ref={mount(isEditor ? tools.editorElement : tools.terminalElement)} />
      {!isEditor && <IconButton icon="expand" label={t("Expand")} aria-pressed={isExpanded} onClick={toggle} />}
    </div>
  );
}
