// Fills a workspace from a lab session. A page adds the first tabs of the guide.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { AppBrowser } from "../../browser/panel.js";
import { type Store, hasServers, labUrl } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { t } from "../../words.js";
import { InspectorContent } from "../inspector/content.tsx";
import { subjectsOf } from "../inspector/floating.ts";
import { Inspector } from "../inspector/inspector.tsx";
import { Charts } from "../charts/charts.tsx";
import { ChaosView, TraceView } from "../overlays.ts";
import { Clients } from "../time/clients.tsx";
import type { Panel, ToolArea, WorkspaceProps } from "../workspace.tsx";
import { AppsTools } from "./apps-tools.tsx";
import { BottomBar, PastNotice } from "./bottom-bar.tsx";
import styles from "./lab.module.css";
import { podsCommand } from "./first-command.ts";
import type { LabSession, Overlay } from "./session.ts";
import { ViewBar } from "./view-bar.tsx";

interface Options {
  /** The inspector's tab goes after the first of these. */
  panels: Panel[];
  /** False while explaining a problem would give away a task's answer. */
  explains?: boolean;
  /** The names in a task's text, which a small picture keeps in view. */
  mentioned?: string[];
  /** More buttons for the bar above the picture. */
  buttons?: ComponentChildren;
  hasChaosTest?: boolean;
  /** Adds the Trace view, "Copy lab", and the caption's link to the story. */
  hasHistory?: boolean;
}

export function labAreas(
  session: LabSession,
  { panels: [first, ...others], explains = true, mentioned, buttons, hasChaosTest, hasHistory }: Options,
): Required<WorkspaceProps> {
  const {
    lab,
    lab: { store },
    actions,
    tools,
  } = session;
  const isCluster = store.loaded && !hasServers(store);
  const wanted = session.panel;
  const details = store.loaded && wanted === "inspector" && (
    <InspectorContent store={store} actions={actions} explains={explains} />
  );
  const panels = [
    first,
    { id: "inspector", label: t("Inspector"), content: <Inspector lab={lab}>{details}</Inspector> },
    ...others,
  ];
  const toolArea = tools.area(
    [{ id: "browser", label: t("Browser"), content: <BrowserPanel session={session} /> }],
    isCluster && !session.hasSidePanel && (
      <Button look="plain" data-connect aria-haspopup="dialog">
        {t("Connect kubectl")}
      </Button>
    ),
  );
  const [terminal, ...otherTools] = toolArea.panels;
  const content = (
    <>
      {terminal.content}
      <FirstCommands store={store} />
    </>
  );
  const time = { store, actions, mayPause: store.mayEver, hasSpeed: true };
  const overlays = [
    ...(hasHistory ? [{ id: "trace", label: t("Trace") }] : []),
    ...(hasChaosTest ? [{ id: "chaos", label: t("Chaos test") }] : []),
  ];
  const bar = store.loaded && (
    <ViewBar session={session} explains={explains} overlays={overlays}>
      {buttons}
    </ViewBar>
  );
  const mayFloat = session.hasSidePanel && wanted === "inspector" && !tools.shown && !session.overlay;
  const hasWhatIf = Boolean(hasHistory) && store.mayEver;
  const replayBar = session.loop?.narrator?.bar();
  const footer = store.loaded && (replayBar || <BottomBar session={session} hasWhatIf={hasWhatIf} />);
  return {
    guide: {
      panels,
      shown: panels.some(({ id }) => id === wanted) ? wanted : first.id,
      onShow: (id) => session.showTab(id),
    },
    tools: {
      ...toolArea,
      panels: [{ ...terminal, content }, ...otherTools],
      floatsBeside: mayFloat ? subjectsOf(store) : undefined,
    },
    picture: session.overlay
      ? {
          bar,
          footer: session.hasSidePanel && footer,
          content: store.loaded && <OverlayView session={session} overlay={session.overlay} />,
        }
      : {
          bar,
          footer,
          content: store.loaded ? (
            <>
              <div data-fills>
                <ClusterPicture
                  lab={lab}
                  actions={actions}
                  stage={hasHistory || session.loop ? session.narration : undefined}
                  view={session.view}
                  explains={explains}
                  mentioned={mentioned}
                  sought={session.sought}
                />
                {store.isPast && !replayBar && <PastNotice session={session} hasWhatIf={hasWhatIf} />}
              </div>
              {isCluster && session.view === "apps" && (
                <div id="apps-tools" class={styles.appsTools}>
                  <AppsTools store={store} actions={actions} />
                </div>
              )}
              {session.hasCharts && <Charts store={store} onClose={() => session.toggleCharts()} />}
              <Clients {...time} />
            </>
          ) : (
            store.connection !== "gone" &&
            !store.trouble && <Waiting>{document.getElementById("main")!.dataset.loading}</Waiting>
          ),
        },
  };
}

/** Return the guide's tabs and the tools as one panel. */
export function sidePanelOf(session: LabSession, { guide, tools }: Required<WorkspaceProps>): ToolArea {
  const shown = session.panel;
  return {
    ...tools,
    panels: [...tools.panels, ...guide.panels],
    closesItself: shown === "inspector" && Boolean(session.lab.store.selection),
    // A remembered panel may be missing from this lab.
    shown: tools.panels.some(({ id }) => id === shown) || !shown ? shown : guide.shown,
  };
}

export function OverlayView({ session, overlay }: { session: LabSession; overlay: Overlay }): VNode {
  const { store } = session.lab;
  const change = (state: object) => session.showOverlay({ ...state, name: overlay.name });
  return overlay.name === "trace" ? (
    <TraceView url={labUrl("trace")} state={overlay} store={store} onChange={change} />
  ) : (
    <ChaosView
      driver={session.chaosDriver}
      inputs={session.lab.inputs}
      url={labUrl("chaos")}
      store={store}
      mayRun={store.mayEver}
      starts={overlay.starts}
      prepare={() => session.prepareChaosTest()}
      watched={overlay}
      onWatch={change}
    />
  );
}

/** The browser starts when its tab first opens, and keeps its page after that. */
function BrowserPanel({ session: { lab, actions, opening, tools } }: { session: LabSession }): VNode {
  const isShown = tools.shown === "browser";
  const [wasShown, setWasShown] = useState(false);
  useLayoutEffect(() => setWasShown((was) => was || isShown), [isShown]);
  return (
    <div id="browser" data-fills>
      {lab.store.loaded && (isShown || wasShown) && (
        <AppBrowser lab={lab} actions={actions} opening={opening} isHidden={!isShown} />
      )}
    </div>
  );
}

/** Suggests what to type, until the terminal has printed something. */
function FirstCommands({ store }: { store: Store }): VNode {
  const isCluster = !hasServers(store);
  return (
    <p class={styles.firstCommands}>
      {isCluster ? t("Run kubectl commands here. Try:") : t("Run docker commands here. Try:")}{" "}
      <code>{isCluster ? podsCommand(store) : "docker ps"}</code> · <code>help</code>
    </p>
  );
}

export function Waiting({ children }: { children: ComponentChildren }): VNode {
  return (
    <p class={styles.waiting} data-announce data-waiting>
      {children}
    </p>
  );
}
