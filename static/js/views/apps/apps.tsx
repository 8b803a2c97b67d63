// The Apps view: one row for each workload, in the order that a request travels. It's made of the stage's parts.

import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { Box, classes } from "../../cluster/box.tsx";
import { kindLabel, wrappable } from "../../cluster/labels.tsx";
import type { Store } from "../../core/lab.ts";
import { many, number, t } from "../../words.js";
import { FontFitter } from "../font-fitter.ts";
import { CaptionView } from "../stage/caption.tsx";
import { captionOf } from "../stage/caption/caption.ts";
import { blockMaker } from "../stage/model/pods.ts";
import { sum } from "../stage/model/scene.ts";
import { buildTraffic } from "../stage/model/traffic.ts";
import { Tags, thingProps } from "../stage/parts.tsx";
import stage from "../stage/stage.module.css";
import type { StageProps } from "../stage/stage.tsx";
import { TrafficView } from "../stage/traffic.tsx";
import type { Setup } from "../stage/view.ts";
import styles from "./apps.module.css";
import { type App, arrange, type Filter, type Namespace } from "./arrange.ts";
import { Fronts } from "./fronts.tsx";
import { namespaceTags, unusedTag } from "./tags.ts";
import { type AppsView, followedSteps, thingOf } from "./view.ts";
import { Problems, Workload } from "./workload.tsx";

const SETUP: Setup = { layers: ["customers", "usage", "containers"] };
const FONT_PX = { min: 16, max: 20 };
const PROJECTED_FONT_PX = { min: 18, max: 36 };
/** A workload's card is roomy with six pods beside its name. Below `least`, its Services go above it. */
const WIDTHS_EM = { sources: 13, services: 10, roomy: 46, beside: 34, least: 22 };
/** In a shorter picture, a caption that stayed at the top would cover too much. */
const STICKY_MIN_PX = 400;

interface Props extends Omit<StageProps, "setup">, Filter {
  store: Store;
  columns?: string[];
}

export function Apps({ columns = ["sources", "services", "uses"], only = [], search, size, ...props }: Props): VNode {
  const { store, isProjected, hidesForecasts } = props;
  const base = { ...props, setup: SETUP, explains: props.explains && !hidesForecasts };
  // A close-up of a few apps has room for their details.
  const view: AppsView = {
    ...base,
    columns,
    hasDetails: store.hasDetails || only.length > 0,
    steps: followedSteps(store),
    toBlock: blockMaker(base, "cpu"),
  };
  const namespaces = arrange(store.tables, { only, search });
  const system = namespaces.filter((each) => each.system);
  const own = namespaces.filter((each) => !each.system);
  // An empty default namespace would only push the others down.
  if (own.length > 1 && own[0].name === "default" && !own[0].rows.length && !own[0].quotas.length) own.shift();
  const hasServices = columns.includes("services");
  const hasSources = hasServices && columns.includes("sources");
  const traffic = hasServices && buildTraffic(view);
  const hasCaption = props.explains && props.hasCaption !== false && !props.isQuestionOpen;

  const font = isProjected ? PROJECTED_FONT_PX : FONT_PX;
  const frontsEm = (hasSources ? WIDTHS_EM.sources : 0) + (hasServices ? WIDTHS_EM.services : 0);
  const cardEm = size.width / font.min - frontsEm;
  const shape = cardEm < WIDTHS_EM.least ? "narrow" : cardEm < WIDTHS_EM.beside ? "tight" : "wide";
  const root = useRef<HTMLDivElement>(null);
  const fitter = useMemo(() => new FontFitter(), []);
  useLayoutEffect(() => {
    const max = Math.min(font.max, size.width / (frontsEm + WIDTHS_EM.roomy));
    fitter.fit(
      root.current!,
      [size.width, size.height, max, only, view.hasDetails, store.showSystem],
      { ...font, max },
      () => root.current!.offsetHeight <= size.height,
    );
  });

  return (
    <div
      ref={root}
      class={classes(stage.stage, styles.apps)}
      data-apps
      data-shape={shape}
      data-projected={isProjected || undefined}
      data-sticky={(shape !== "narrow" && size.height >= STICKY_MIN_PX) || undefined}
    >
      {hasCaption && (
        <CaptionView
          caption={props.caption ?? captionOf(store, { foretells: !hidesForecasts })}
          actionsFor={props.captionActions}
        />
      )}
      <div
        class={styles.list}
        style={{ "--fronts": `${frontsEm}em`, "--sources": `${hasSources ? WIDTHS_EM.sources : 0}em` }}
        data-customers={traffic ? "" : undefined}
      >
        {traffic && (
          <div class={styles.customers}>
            <TrafficView view={view} traffic={traffic} form="strip" />
          </div>
        )}
        {own.map((each) => (
          <NamespaceView key={each.name} view={view} namespace={each} />
        ))}
        {system.length > 0 && (
          <SystemNamespaces view={view} namespaces={system} isFiltered={Boolean(search) || only.length > 0} />
        )}
        {search && !namespaces.length && <p class={styles.aside}>{t("No apps match your search.")}</p>}
      </div>
    </div>
  );
}

/** The cluster's own apps stay collapsed. Failing ones are shown, unless that would be a hint. */
function SystemNamespaces({
  view,
  namespaces,
  isFiltered,
}: {
  view: AppsView;
  namespaces: Namespace[];
  isFiltered: boolean;
}): VNode {
  const { store } = view;
  const isShown = ({ problems }: App) => store.showSystem || isFiltered || (view.explains && problems.length > 0);
  const [ready, wanted] = [sum(namespaces.map((each) => each.ready)), sum(namespaces.map((each) => each.pods))];
  return (
    <>
      {view.select && !view.isProjected && !isFiltered && (
        <div class={styles.aside}>
          <button
            type="button"
            class={styles.system}
            aria-expanded={store.showSystem}
            onClick={() => (store.showSystem = !store.showSystem)}
          >
            {t("System namespaces")}{" "}
            {ready < wanted && (
              <b>{t("{ready} of {wanted} ready", { ready: number(ready), wanted: number(wanted) })}</b>
            )}
          </button>
        </div>
      )}
      {namespaces.map(
        (each) =>
          each.rows.some(isShown) && (
            <NamespaceView key={each.name} view={view} namespace={{ ...each, rows: each.rows.filter(isShown) }} />
          ),
      )}
    </>
  );
}

const isUnused = ({ row }: App): boolean => !row.is_workload && !row.fronts.length;

function NamespaceView({ view, namespace }: { view: AppsView; namespace: Namespace }): VNode {
  const { name, rows, omitted } = namespace;
  const unused = view.columns.includes("uses") ? rows.filter(isUnused) : [];
  return (
    <section class={styles.namespace} aria-label={name ? `Namespace ${name}` : t("Cluster-wide objects")}>
      <div class={styles.aside}>
        <h2>
          {name ? (
            <Box {...thingProps(view, thingOf(view, "Namespace", name))}>
              {kindLabel("Namespace")} <b>{wrappable(name)}</b>
            </Box>
          ) : (
            t("Cluster-wide objects")
          )}
        </h2>
        <Tags view={view} tags={namespaceTags(view, namespace)} />
      </div>
      {rows
        .filter((app) => !isUnused(app))
        .map((app) => (
          <div
            key={app.key}
            class={styles.app}
            data-app={app.key}
            role="group"
            aria-label={`${app.row.kind} ${app.row.name}`}
          >
            {view.columns.includes("services") && app.row.fronts.length > 0 && <Fronts view={view} app={app} />}
            <div class={styles.end}>
              {app.row.is_workload ? (
                <Workload view={view} app={app} />
              ) : (
                <Problems view={view} problems={app.problems} />
              )}
            </div>
          </div>
        ))}
      {unused.length > 0 && (
        <div class={styles.aside}>
          <h3>{t("Not connected to a workload")}</h3>
          {unused.map((app) => (
            <div key={app.key} data-app={app.key}>
              <Tags view={view} tags={[unusedTag(view, app)]} />
              <Problems view={view} problems={app.problems} />
            </div>
          ))}
        </div>
      )}
      {omitted > 0 && (
        <p class={styles.aside}>
          {many(
            "{n} more object isn’t shown. Use kubectl to list it.",
            "{n} more objects aren’t shown. Use kubectl to list them.",
            omitted,
          )}
        </p>
      )}
      {!rows.length && !omitted && <p class={styles.aside}>{t("This namespace has no apps yet.")}</p>}
    </section>
  );
}
