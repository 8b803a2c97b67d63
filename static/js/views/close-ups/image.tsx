// An image's close-up: a Dockerfile builds its layers, a registry keeps them, and machines pull them.

import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { PageFrame } from "../../browser/frame.js";
import type { Rows } from "../../core/rows.ts";
import { number, t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { type FigureProps, useView } from "../figures/kit/view.ts";
import { imageChoices } from "./deployment-model.ts";
import { type ColorOf, Layers, Leg } from "./image-layers.tsx";
import * as model from "./image-model.ts";
import styles from "./image.module.css";
import { Board, Building, Floor, Ground } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { freeName } from "./machine-model.ts";
import { subjectOf } from "./subjects.ts";

export const isCloseUp = true;
export const topics = ["workstation", "pulled"];

const MB = 1e6;
const DEFAULT_PARTS = ["dockerfile", "image", "registry", "server"];
const COLORS = ["l-2", "l-4", "l-0", "l-3", "app-7", "l-1"];
const MACHINES_MAX = 4;
const OWN_IMAGE = "owner/shop:1";

/** Follow an image to the version that its Deployment asks for now, once a pod uses that. */
function useVersions(key: string | undefined) {
  const { store } = useView();
  const [workloads, pulled] = [store.table("workload"), store.table("pulled")];
  const seen = useRef<{
    key?: string;
    workload?: string;
    tag?: string;
    row?: Rows["pulled"];
    earlier?: Rows["pulled"] & { tag: string };
  }>({});
  if (seen.current.key !== key) seen.current = { key, tag: key };
  const state = seen.current;
  state.workload ??= Object.keys(workloads).find(
    (each) => workloads[each].kind === "Deployment" && workloads[each].images[0] === key,
  );
  const workload = state.workload ? workloads[state.workload] : undefined;
  const wanted = workload?.images[0];
  if (wanted && wanted !== state.tag && pulled[wanted]) {
    state.earlier = state.row && { ...state.row, tag: state.tag! };
    state.tag = wanted;
  }
  state.row = pulled[state.tag!] ?? state.row;
  return { ...state, workload };
}

export default function ImageCloseUp({ words }: FigureProps): VNode {
  const { store } = useView();
  const opened = subjectOf(words);
  const isInCluster = opened?.kind === "Image";
  const { tag = "", earlier, workload } = useVersions(isInCluster ? opened.key : undefined);
  const journey = isInCluster ? model.clusterJourney(store, tag, earlier) : model.dockerJourney(store, opened?.key);
  const { built, registry, machines, palette } = journey;
  const has = (part: string) => (words.length && !opened ? words : DEFAULT_PARTS).includes(part);
  const tables = model.dockerTables(store);
  const { builder, target } = model.serversOf(store);
  const [fileName = "", source] = Object.entries(tables.table("file")).find(([, row]) => !row.lines) ?? [];
  const lines = has("later") && !tables.table("work")[`${builder}/build`] ? [] : journey.lines;
  // A layer has the same color wherever it is, and a changed layer gets a new one.
  const colorOf: ColorOf = (layer) => `var(--${COLORS.at(palette.indexOf(model.identityOf(layer)) % COLORS.length)})`;
  const made = model.layersByLine(lines ?? [], built?.layers ?? []);
  // A lesson teaches each transfer. Elsewhere, they are details.
  const isFull = !opened || store.hasDetails;
  const underWay = (work?: Rows["work"]) => (isFull || work?.done === false ? work : undefined);
  const hasSizes = store.hasDetails || !has("registry");
  const hasSource = isInCluster ? Boolean(lines?.length) : ["code", "page", "dockerfile", "image"].some(has);
  const host = model.registryOf(registry.at(-1)?.tag ?? built?.tag);
  const isMissing = isInCluster && tag in store.table("pulled") && !registry.length;
  return (
    <Frame
      claim={isMissing ? t("The registry has no image named {name}.", { name: tag }) : model.claimOf(journey).text}
      level={isMissing ? "bad" : ""}
      part="floor"
      lever={
        isInCluster
          ? workload && <Lever label={t("Image")} choices={imageChoices(workload)} />
          : lines && (
              <Lever
                label={t("A new image")}
                isMomentary
                choices={[
                  { label: "build", line: `docker build -t ${OWN_IMAGE} .` },
                  { label: "push", line: `docker push ${OWN_IMAGE}` },
                  {
                    label: "run",
                    line: `docker -c ${target} run -d --name ${freeName(store, target, "shop")} ${OWN_IMAGE}`,
                  },
                ]}
              />
            )
      }
    >
      <div class={styles.journey} data-brief={!isFull || undefined}>
        <Ground />
        {opened && store.hasDetails && <p class={styles.note}>{t("Sizes are before compression.")}</p>}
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
              <Board names={["dockerfile"]} class={styles.file} data-recipe>
                <b>Dockerfile</b>
                {journey.lines?.length === 0 && <span data-level="warn">{t("Docker can’t read this file yet.")}</span>}
                {lines?.map(({ text }, i) => (
                  <code key={i} style={{ "--tone": made[i] ? colorOf(made[i]) : "transparent" }}>
                    {text}
                  </code>
                ))}
              </Board>
            )}
            {has("image") && (
              <Leg verb={has("dockerfile") && "build"} colorOf={colorOf}>
                <Thing names={["image"]} class={styles.image} data-empty={!built || undefined}>
                  {built && <b>{t("Image")}</b>}
                  {built ? (
                    <Layers
                      stacks={[built]}
                      colorOf={colorOf}
                      hasSizes={hasSizes && !(has("registry") && journey.push)}
                      hasLabels
                    />
                  ) : (
                    t("no image yet")
                  )}
                </Thing>
              </Leg>
            )}
          </Thing>
        )}
        {has("registry") && (
          <Leg verb={hasSource && "push"} work={underWay(journey.push)} colorOf={colorOf}>
            <Thing names={["registry"]} class={styles.warehouse}>
              <b data-term="registry">
                {host === model.DOCKER_HUB ? <Glyph name="cloud" /> : <small>{t("Registry")}</small>} {host}
              </b>
              <Layers
                stacks={registry}
                colorOf={colorOf}
                hasSizes={store.hasDetails && !built}
                hasLabels={isFull || !built || !hasSource}
              />
            </Thing>
          </Leg>
        )}
        {has("server") && machines.length > 0 && (
          <Leg verb={has("registry") && "pull"} work={underWay(journey.pull)} colorOf={colorOf}>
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
                    hasSizes={!has("registry")}
                    hasLabels={isFull && !isInCluster}
                    isSmall={isInCluster}
                    isBoxed={Boolean(opened) && !isInCluster}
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
