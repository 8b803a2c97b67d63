// An image's layers: as a stack, and on their way from one place to the next.

import type { ComponentChildren, VNode } from "preact";
import { wrappable } from "../../cluster/labels.tsx";
import type { Rows } from "../../core/rows.ts";
import type { Layer } from "../../core/subject-rows.ts";
import { strata } from "../../state/layers.js";
import { number, t } from "../../words.js";
import { nameOf } from "../figures/kit/view.ts";
import styles from "./image-layers.module.css";
import * as model from "./image-model.ts";
import { Cube, Plate } from "./kit/art.tsx";
import { Container } from "./machine-tenants.tsx";

const MB = 1e6;
const TENANTS_MAX = 3;
/** A box around layers has one color, so that theirs stand out. */
const BOX_COLOR = "var(--app-6)";
/** A longer tag may wrap. */
const UNBROKEN_MAX = 12;

export type ColorOf = (layer: Layer) => string;

const megabytes = (bytes: number): string => t("{n} MB", { n: bytes < MB ? "<1" : number(bytes / MB) });

interface LegProps {
  verb: string | false;
  work?: Rows["work"];
  colorOf: ColorOf;
  children: ComponentChildren;
}

/** A place, and the way to it. Each layer has a lane at its own height, and only the missing ones travel. */
export function Leg({ verb, work, colorOf, children }: LegProps): VNode {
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

function Tag({ name }: { name: string }): VNode {
  const short = name.replace(/^[^/]*\.[^/]*\//, "").replace(/@sha256:(\w{4}).*/, "@$1…");
  return <code title={name}>{short.length > UNBROKEN_MAX ? wrappable(short) : short}</code>;
}

interface LayersProps {
  stacks: model.Stack[];
  colorOf: ColorOf;
  hasSizes?: boolean;
  /** The colors are enough where the same layers are named beside it. */
  hasLabels?: boolean;
  isSmall?: boolean;
  /** Draws a container around its layers, if no other shares them. */
  isBoxed?: boolean;
  /** Draws a container's writable layer even if it has no files. */
  showsEmpty?: boolean;
}

/** A layer that images share is drawn once, below all of them. What runs from an image stands on its stack. */
export function Layers({ isBoxed, ...props }: LayersProps): VNode {
  const { stacks, colorOf, hasSizes, hasLabels, isSmall, showsEmpty } = props;
  const [{ tenants: [only] = [] } = {}] = stacks;
  if (isBoxed && stacks.length === 1 && only) {
    return (
      <Container tenant={{ ...only, color: BOX_COLOR }} class={styles.box}>
        <Plate>
          <span>
            {t("container")} <b>{only.name}</b>
          </span>
          {only.problem && <span data-level="warn">{only.problem}</span>}
        </Plate>
        <Layers {...props} stacks={[{ ...stacks[0], tag: undefined, tenants: [] }]} showsEmpty={hasLabels} />
      </Container>
    );
  }
  const { columns, rows } = strata(stacks) as unknown as {
    columns: model.Stack[];
    rows: { layer: Layer; from: number; to: number }[][];
  };
  return (
    <div class={styles.layers} data-small={isSmall || undefined}>
      {columns.map(({ key, tag, tenants = [], written, layers }, i) => (
        <div key={key} class={styles.top} style={{ gridArea: `1 / ${i + 1} / ${rows.length - layers.length + 2}` }}>
          {tag && (hasLabels || !tenants.length) && <Tag name={tag} />}
          {!isSmall && tenants[0]?.problem && <span data-level="warn">{tenants[0].problem}</span>}
          <div>
            {tenants.slice(0, TENANTS_MAX).map((tenant, j) => {
              const { object, color, status, label, name } = tenant;
              const count = j === TENANTS_MAX - 1 ? tenants.length - j : 1;
              return object[0] === "Pod" ? (
                <Cube key={object[1]} {...{ object, color, status, count }} aria-label={label} data-phase={status} />
              ) : (
                <Container key={object[1]} tenant={tenant} name={name} class={styles.container} />
              );
            })}
          </div>
          {written && (written.length > 0 || showsEmpty) && (
            <span class={styles.writable}>
              {t("writable layer")} <b>{written.map(nameOf).join(", ")}</b>
            </span>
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
              zIndex: height,
              gridArea: `${rows.length - height + 1} / ${from + 1} / auto / ${to + 1}`,
            }}
            title={`${layer.label}, ${megabytes(layer.size)}`}
            data-base={layer.base || undefined}
            data-top={!rows[height + 1]?.some((above) => above.from <= from && above.to >= to) || undefined}
            data-layer
          >
            {hasLabels && <b>{layer.label}</b>} {hasSizes && <span>{megabytes(layer.size)}</span>}
          </div>
        )),
      )}
    </div>
  );
}
