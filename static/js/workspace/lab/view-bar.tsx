// Chooses what the picture shows. It's part of the site's header if that has room for it, and above the picture otherwise.

import type { ComponentChildren, VNode } from "preact";
import { hasServers } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { Button } from "../../ui/button.tsx";
import { Portal } from "../../ui/portal.ts";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { t } from "../../words.js";
import { ProblemMenu } from "./problem-menu.tsx";
import type { LabSession, View } from "./session.ts";
import styles from "./view-bar.module.css";

export const header = document.getElementById("view-bar");

interface Props {
  session: LabSession;
  explains: boolean;
  overlays: Tab[];
  children: ComponentChildren;
}

export function ViewBar({ session, explains, overlays, children }: Props): VNode {
  const {
    lab: { store },
    actions,
  } = session;
  const isCluster = !hasServers(store);
  const views = isCluster
    ? [{ id: "nodes", label: t("Cluster") }, { id: "apps", label: t("Apps") }, ...overlays]
    : [{ id: "nodes", label: t("Machines") }];
  const selected = session.overlay?.name ?? (isCluster ? session.view : "nodes");
  const show = (view: string) =>
    view === "chaos"
      ? session.showOverlay({ name: "chaos" })
      : view === "trace"
        ? session.showTrace()
        : actions.view(view as View);
  const tabs = <Tabs label={t("View")} tabs={views} selected={selected} onSelect={show} />;
  const problems = isCluster && session.overlay?.name !== "chaos" && (
    <ProblemMenu session={session} explains={explains} />
  );
  const details = (
    <button
      type="button"
      id="details"
      class={styles.switch}
      role="switch"
      aria-checked={store.hasDetails}
      onClick={() => session.toggleDetails()}
    >
      {t("Details")}
    </button>
  );
  const layers = !session.overlay && (
    <>
      <Button look="plain" id="show-charts" aria-pressed={session.hasCharts} onClick={() => session.toggleCharts()}>
        {t("Charts")}
      </Button>
      {isCluster && (
        <Button look="plain" id="system" aria-pressed={store.showSystem} onClick={actions.toggleSystem}>
          {t("System pods")}
        </Button>
      )}
    </>
  );
  if (!header)
    return (
      <>
        {tabs}
        {problems}
        {children}
        {layers}
        {!session.overlay && details}
      </>
    );
  return (
    <>
      <Portal into={header}>
        {phone.matches ? (
          problems
        ) : (
          <div class={styles.bar}>
            {tabs}
            {problems}
            {details}
          </div>
        )}
      </Portal>
      <Portal into={document.getElementById("view-menu")!}>
        <div class={styles.menu}>
          {phone.matches && (
            <>
              {tabs}
              {details}
            </>
          )}
          {layers}
          {isCluster && (session.hasSidePanel || phone.matches) && (
            <Button look="plain" data-connect aria-haspopup="dialog">
              {t("Connect kubectl")}
            </Button>
          )}
        </div>
      </Portal>
    </>
  );
}
