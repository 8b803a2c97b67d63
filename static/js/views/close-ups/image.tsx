// An image's close-up: a Dockerfile builds its layers, a registry keeps them, and machines pull them.

import type { ComponentChildren, VNode } from "preact";
import { PageFrame } from "../../browser/frame.js";
import { wrappable } from "../../cluster/labels.tsx";
import type { Rows } from "../../core/rows.ts";
import type { Layer } from "../../core/subject-rows.ts";
import { strata } from "../../state/layers.js";
import { number, t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { type FigureProps, nameOf, useView } from "../figures/kit/view.ts";
import * as model from "./image-model.ts";
import styles from "./image.module.css";
import { Board, Building, Cube, Floor } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { subjectOf } from "./subjects.ts";

export const isCloseUp = true;
export const topics = ["workstation", "pulled"];

const MB = 1e6;
const DEFAULT_PARTS = ["dockerfile", "image", "registry", "server"];
const COLORS = ["l-2", "l-4", "l-0", "l-3", "l-1", "l-5"];
const MACHINES_MAX = 4;
const CUBES_MAX = 3;
const OWN_IMAGE = "owner/shop:1";

type ColorOf = (layer: Layer) => string;

const megabytes = (bytes: number): string => t("{n} MB", { n: bytes < MB ? "<1" : number(bytes / MB) });

export default function ImageCloseUp({ words }: FigureProps): VNode {
  const { store } = useView();
  const opened = subjectOf(words);
  const isInCluster = opened?.kind === "Image";
  const journey = isInCluster ? model.clusterJourney(store, opened.key) : model.dockerJourney(store, opened?.key);
  const { built, registry, machines, palette } = journey;
  const has = (part: string) => (words.length && !opened ? words : DEFAULT_PARTS).includes(part);
  const tables = model.dockerTables(store);
  const { builder, target } = model.serversOf(store);
  const [fileName = "", source] = Object.entries(tables.table("file")).find(([, row]) => !row.lines) ?? [];
  const lines = has("later") && !tables.table("work")[`${builder}/build`] ? [] : journey.lines;
  // A layer has the same color wherever it is, and a changed layer gets a new one.
  const colorOf: ColorOf = (layer) => `var(--${COLORS.at(palette.indexOf(model.identityOf(layer)) % COLORS.length)})`;
  const made = model.layersByLine(lines ?? [], (isInCluster ? registry[0] : built)?.layers ?? []);
  const hasSizes = store.hasDetails || !has("registry");
  const hasSource = isInCluster ? Boolean(lines?.length) : ["code", "page", "dockerfile", "image"].some(has);
  const host = model.registryOf(registry.at(-1)?.tag ?? built?.tag);
  const isMissing = isInCluster && opened.key in store.table("pulled") && !registry.length;
  return (
    <Frame
      claim={
        isMissing ? t("The registry has no image named {name}.", { name: opened.key }) : model.claimOf(journey).text
      }
      level={isMissing ? "bad" : ""}
      part="floor"
      lever={
        !isInCluster &&
        lines && (
          <Lever
            label={t("A new image")}
            isMomentary
            choices={[
              { label: "build", line: `docker build -t ${OWN_IMAGE} .` },
              { label: "push", line: `docker push ${OWN_IMAGE}` },
              { label: "run", line: `docker -c ${target} run -d ${OWN_IMAGE}` },
            ]}
          />
        )
      }
    >
      <div class={styles.journey}>
        {hasSource && (
          <Thing names={[builder]} class={styles.source} data-wide={!has("registry") || undefined}>
            {has("code") && source && (
              <Board names={["code"]} class={styles.file}>
                <b>{fileName}</b>
                <pre>{source.text.trim().replace(/\n{3,}/g, "\n\n")}</pre>
              </Board>
            )}
            {has("page") && source && (
              <Board names={["page"]} class={styles.preview}>
                <b>{t("Preview of {file}", { file: fileName })}</b>
                <PageFrame html={source.text.split('"""')[1] ?? ""} visit={0} />
              </Board>
            )}
            {has("dockerfile") && (
              <Board names={["dockerfile"]} class={styles.file}>
                <b>Dockerfile</b>
                {journey.lines?.length === 0 && <span data-level="warn">{t("Docker can’t read this file yet.")}</span>}
                {lines?.map(({ text }, i) => (
                  <code key={i} style={{ "--tone": made[i] ? colorOf(made[i]) : "transparent" }}>
                    {text}
                  </code>
                ))}
              </Board>
            )}
            {has("image") && !isInCluster && (
              <Thing names={["image"]} class={styles.image} data-empty={!built || undefined}>
                {built ? <Layers stacks={[built]} colorOf={colorOf} hasSizes={hasSizes} /> : t("no image yet")}
              </Thing>
            )}
          </Thing>
        )}
        {has("registry") && (
          <Leg verb={hasSource && (isInCluster ? "build, push" : "push")} work={journey.push} colorOf={colorOf}>
            <Thing names={["registry"]} class={styles.warehouse}>
              <b data-term="registry">
                <Glyph name="cloud" /> {host}
              </b>
              <Layers stacks={registry} colorOf={colorOf} hasSizes={store.hasDetails} />
            </Thing>
          </Leg>
        )}
        {has("server") && machines.length > 0 && (
          <Leg verb={has("registry") && "pull"} work={journey.pull} colorOf={colorOf}>
            <Building class={styles.machines} data-many={isInCluster || undefined}>
              {machines.slice(0, MACHINES_MAX).map(({ name, stacks }) => (
                <Floor
                  key={name}
                  names={[name]}
                  data-node={name}
                  office={name}
                  isOff={store.table("machine")[name]?.power === "off"}
                >
                  <Layers
                    stacks={stacks}
                    colorOf={colorOf}
                    hasSizes={hasSizes && !isInCluster}
                    isSmall={isInCluster}
                    showsEmpty={has("writable")}
                  />
                  {hasSizes && !isInCluster && (
                    <span class={styles.disk}>
                      {t("{n} MB on disk", { n: number(store.table("server")[name].disk / MB) })}
                    </span>
                  )}
                </Floor>
              ))}
              {machines.length > MACHINES_MAX && (
                <b>{t("and {n} more", { n: number(machines.length - MACHINES_MAX) })}</b>
              )}
            </Building>
          </Leg>
        )}
      </div>
    </Frame>
  );
}

interface LegProps {
  verb: string | false;
  work?: Rows["work"];
  colorOf: ColorOf;
  children: ComponentChildren;
}

/** A place, and the way to it. Each layer has a lane at its own height, and only the missing ones travel. */
function Leg({ verb, work, colorOf, children }: LegProps): VNode {
  return (
    <div class={styles.leg}>
      {verb && (
        <div class={styles.lanes} role="group" aria-label={verb} data-idle={!work || undefined}>
          <b>{verb}</b>
          {!work && <div class={styles.lane} />}
          {(work ? model.cargoOf(work).reverse() : []).map((layer) => (
            <div
              key={layer.id}
              class={styles.lane}
              style={{ "--tone": colorOf(layer) }}
              data-trip={layer.trip}
              data-base={layer.base || undefined}
            >
              <span class="unseen">{layer.label}: </span>
              {layer.trip === "skipped" ? <small>{t("already there")}</small> : <b>{megabytes(layer.size)}</b>}
            </div>
          ))}
        </div>
      )}
      {children}
    </div>
  );
}

interface LayersProps {
  stacks: model.Stack[];
  colorOf: ColorOf;
  hasSizes?: boolean;
  /** Leaves out the words, where the same image is drawn in full beside it. */
  isSmall?: boolean;
  /** Draws a container's writable layer even if it has no files. */
  showsEmpty?: boolean;
}

/** A layer that images share is drawn once, below all of them. What runs from an image stands on its stack. */
function Layers({ stacks, colorOf, hasSizes, isSmall, showsEmpty }: LayersProps): VNode {
  const { columns, rows } = strata(stacks) as unknown as {
    columns: model.Stack[];
    rows: { layer: Layer; from: number; to: number }[][];
  };
  return (
    <div class={styles.layers} data-small={isSmall || undefined}>
      {columns.map(({ key, tag, tenants = [], written, layers }, i) => (
        <div key={key} class={styles.top} style={{ gridArea: `1 / ${i + 1} / ${rows.length - layers.length + 2}` }}>
          <div>
            {tenants.slice(0, CUBES_MAX).map(({ object, color, status, label, name, problem }, j) => (
              <Cube
                key={object[1]}
                object={object}
                color={color}
                status={status}
                label={label}
                data-phase={status}
                count={j === CUBES_MAX - 1 ? tenants.length - j : 1}
              >
                {!isSmall && <b>{name}</b>} {!isSmall && problem && <span data-level="warn">{problem}</span>}
              </Cube>
            ))}
          </div>
          {written && (written.length > 0 || showsEmpty) && (
            <span class={styles.writable}>
              {t("writable layer")} <b>{written.map(nameOf).join(", ")}</b>
            </span>
          )}
          {tag && (
            <code title={tag}>
              {wrappable(tag.replace(/^[^/]*\.[^/]*\//, "").replace(/@sha256:(\w{4}).*/, "@$1…"))}
            </code>
          )}
        </div>
      ))}
      {rows.flatMap((row, height) =>
        row.map(({ layer, from, to }) => (
          <div
            key={`${model.identityOf(layer)} ${from}`}
            class={styles.layer}
            style={{
              "--tone": colorOf(layer),
              gridArea: `${rows.length - height + 1} / ${from + 1} / auto / ${to + 1}`,
            }}
            title={`${layer.label}, ${megabytes(layer.size)}`}
            data-base={layer.base || undefined}
            data-layer
          >
            {!isSmall && <b>{layer.label}</b>} {hasSizes && <span>{megabytes(layer.size)}</span>}
          </div>
        )),
      )}
    </div>
  );
}
