// The picture's buttons for scaling an app, and for adding apps and nodes.

import type { VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { appColor } from "../../cluster/color.ts";
import { scalableWorkloads } from "../../cluster/inventory.ts";
import { StatusIcon } from "../../cluster/pod.tsx";
import type { WorkloadRow } from "../../cluster/rows.ts";
import { scaler } from "../../inspect/scaler.js";
import { outcome, press, whyNot } from "../../panels/act.js";
import { t } from "../../words.js";
import styles from "./controls.module.css";
import { objectProps, type ViewOptions } from "./scene.ts";

/** There's one color for each. The Apps view has the rest. */
export const APPS_MAX = 6;
const ROW_MAX = 3;
const ADD_NODE = "add node";

/** A click that reaches the background clears the selection. */
const keepSelection = (event: Event) => event.stopPropagation();

export function WorkloadCard({ view, row }: { view: ViewOptions; row: WorkloadRow }): VNode {
  const { store, controls, shows } = view;
  const { kind, ns, name } = row;
  const isBroken = shows.includes("problems") && Object.values(store.table("problem")).some(({ app, level }) => level === "bad" && app === `${ns}/${kind}/${name}`);
  return (
    <div class={classes(styles.controls, styles.workload)} style={{ "--app": appColor(store, { ns, app: name }) }} data-workload={name} onClick={keepSelection}>
      <Box {...objectProps(view, kind, `${ns}/${name}`)} class={styles.name} title={`${kind} ${ns}/${name}`}>
        <small>{kind}</small> <b>{name} {isBroken && <StatusIcon status="bad" />}</b>
      </Box>
      {scaler(store, controls, row, { where: "picture" })}
    </div>
  );
}

export function AddButtons({ view: { store, controls }, hiddenApps }: { view: ViewOptions; hiddenApps: number }): VNode | null {
  const more = hiddenApps > 0 && t("+{n} more", { n: hiddenApps });
  if (!controls) return more ? <small class={styles.add}>{more}</small> : null;
  const { waiting, onclick } = press(store, controls, { place: ADD_NODE, label: t("Add a worker"), body: { do: "add-worker" } });
  return (
    <div class={classes(styles.controls, styles.add)} onClick={keepSelection}>
      {more && <button type="button" onClick={() => controls.view?.("apps")}>{more}</button>}
      {store.mayEver && (
        <>
          <button type="button" aria-label={t("Add an app")} onClick={(event) => controls.select("NewApp", "form", event.detail === 0)}>{t("+ App")}</button>
          <button
            type="button" class={classes(waiting && "waiting")} aria-label={t("Add a node")} disabled={!store.mayCommand} title={whyNot(store)}
            data-term="add-worker" data-command="add-worker" onClick={onclick}
          >
            {t("+ Node")}
          </button>
        </>
      )}
      {outcome(store, ADD_NODE)}
    </div>
  );
}

/** The same buttons in a row, for above a large cluster's tiles. */
export function ControlRow({ view }: { view: ViewOptions }): VNode {
  const workloads = scalableWorkloads(view.store);
  return (
    <div class={styles.row} role="group" aria-label={t("Workloads")}>
      {workloads.slice(0, ROW_MAX).map(([key, row]) => <WorkloadCard key={key} view={view} row={row} />)}
      <AddButtons view={view} hiddenApps={workloads.length - ROW_MAX} />
    </div>
  );
}
