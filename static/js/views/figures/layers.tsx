// The `layers` figure: an image is built from a Dockerfile, pushed to a registry, and pulled by a server.

import type { ComponentChildren, VNode } from "preact";
import { PageFrame } from "../../browser/frame.js";
import { wrappable } from "../../cluster/labels.tsx";
import type { Rows, Tables } from "../../core/rows.ts";
import type { Layer } from "../../core/subject-rows.ts";
import { shownLayers, strata } from "../../state/layers.js";
import { number, t } from "../../words.js";
import { Container, containersOn, type KeyedContainer } from "./container.tsx";
import { Diagram } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Machine } from "./kit/machine.tsx";
import { Card, Chip, Note, Stack, Thing, Title } from "./kit/parts.tsx";
import { type FigureProps, nameOf, useView } from "./kit/view.ts";
import { cargoOf, identityOf, layersByLine } from "./layers-model.ts";
import styles from "./layers.module.css";

export const topics = ["workstation"];

const MB = 1e6;
const DEFAULT_PARTS = ["dockerfile", "image", "registry", "server"];
const COLORS = ["l-2", "l-4", "l-0", "l-3", "l-1", "l-5"];
const REGISTRY_NAMES_MAX = 3;
const WORKSTATION = "workstation";

interface Image {
  key: string;
  layers: Layer[];
  tag?: string;
  container?: KeyedContainer;
}

const arrange = (images: Image[]) =>
  strata(images) as unknown as { columns: Image[]; rows: { layer: Layer; from: number; to: number }[][] };
const megabytes = (bytes: number): string => t("{n} MB", { n: bytes < MB ? "<1" : number(bytes / MB) });
const layersOf = (tables: Tables, server: string, ids: string[]): Layer[] =>
  shownLayers(ids.map((id) => tables.table("layer")[`${server}/${id}`]).filter(Boolean));
const imagesOn = (tables: Tables, server: string) =>
  Object.values(tables.table("image")).filter((row) => row.server === server && row.names.length);
const layersIn = (work: Rows["work"], states: string[]): Layer[] =>
  shownLayers(work.layers.filter(({ state }) => states.includes(state)));

/** In a lab with a cluster, the learner's own computer builds the images. */
const dockerTables = (store: Tables): Tables =>
  Object.keys(store.table("server")).length
    ? store
    : ({ table: (name: string) => store.table("workstation")[name] ?? {} } as Tables);

/** A layer has the same color wherever it is, and a changed layer gets a new one. */
function useColor(): (layer: Layer) => string {
  const tables = dockerTables(useView().store);
  const layers: Layer[] = [
    ...Object.values(tables.table("image"))
      .sort((a, b) => a.created - b.created)
      .flatMap((row) => layersOf(tables, row.server, row.layers)),
    ...[...Object.values(tables.table("registry")), ...Object.values(tables.table("work"))].flatMap((row) =>
      shownLayers(row.layers),
    ),
  ];
  const known = [...new Set(layers.map(identityOf))];
  return (layer) => `var(--${COLORS.at(known.indexOf(identityOf(layer)) % COLORS.length)})`;
}

export default function LayersFigure({ words }: FigureProps): VNode {
  const { store } = useView();
  const servers = Object.keys(store.table("server")).sort();
  const tables = dockerTables(store);
  const builder = servers.find((name) => store.table("server")[name].context) ?? servers[0] ?? WORKSTATION;
  const target = servers.find((name) => name !== builder) ?? builder;
  const has = (part: string) => (words.length ? words : DEFAULT_PARTS).includes(part);
  const built = latestImage(tables, builder);
  const [fileName = "", source] = Object.entries(tables.table("file")).find(([, row]) => !row.lines) ?? [];
  const colorOf = useColor();
  const lines =
    has("later") && !tables.table("work")[`${builder}/build`] ? undefined : tables.table("file").Dockerfile?.lines;
  const made = layersByLine(lines ?? [], built?.layers ?? []);
  const wires = made.map(
    (layer, i) => layer && { from: `line ${i}`, to: layer.id, color: colorOf(layer), hasArrow: true, share: 0.1 },
  );
  const local = ["code", "page", "dockerfile", "image"].some(has) && (
    <Diagram class={styles.local} wires={wires}>
      {has("code") && source && (
        <Stack names={["code"]}>
          <Title icon={<Glyph name="file" />} name={fileName} />
          <pre>{source.text.trim().replace(/\n{3,}/g, "\n\n")}</pre>
        </Stack>
      )}
      {has("page") && source && (
        <Stack names={["page"]} class={styles.preview}>
          <Note>{t("Preview of {file}", { file: fileName })}</Note>
          <PageFrame html={source.text.split('"""')[1] ?? ""} visit={0} />
        </Stack>
      )}
      {has("dockerfile") && <Dockerfile lines={lines} made={made} />}
      {has("image") &&
        (built ? (
          <Thing names={["image"]} class={styles.image}>
            <Layers images={[built]} hasSizes={!has("registry")} hasKind />
          </Thing>
        ) : (
          <Card names={["image"]} isVacant>
            {t("no image yet")}
          </Card>
        ))}
    </Diagram>
  );
  // What the lab's setup transferred doesn't count, and a newer build makes a transfer old news.
  const transfer = (key: string) => {
    const works = tables.table("work");
    return works[key]?.since >= Math.max(store.settings.opened ?? 0, works[`${builder}/build`]?.since ?? 0)
      ? works[key]
      : undefined;
  };
  return (
    <div class={styles.pipeline}>
      {local &&
        (servers.length ? (
          <Machine name={builder} class={styles.host}>
            {local}
          </Machine>
        ) : (
          <Card class={styles.host}>
            <Title icon={<Glyph name="laptop" />} name={t("Your computer")} />
            {local}
          </Card>
        ))}
      {has("registry") && (
        <Leg verb={local && "push"} work={transfer(`${builder}/push`)}>
          <Registry
            images={Object.values(tables.table("registry")).slice(-REGISTRY_NAMES_MAX)}
            base={built?.layers.find(({ base }) => base)}
          />
        </Leg>
      )}
      {has("server") && servers.length > 0 && (
        <Leg verb={has("registry") && "pull"} work={transfer(`${target}/pull`)}>
          <Target server={target} showsEmpty={has("writable")} hasSizes={!has("registry")} />
        </Leg>
      )}
    </div>
  );
}

function latestImage(tables: Tables, server: string): Image | undefined {
  const work = tables.table("work")[`${server}/build`];
  if (work && !work.done)
    return { key: server, tag: t("building…"), layers: layersIn(work, ["done", "cached", "exists"]) };
  const [latest] = imagesOn(tables, server).sort((a, b) => b.created - a.created);
  return latest && { key: server, tag: latest.names[0], layers: layersOf(tables, server, latest.layers) };
}

/** A place, and the way to it. Each layer has a lane at its own height, and only the missing ones travel. */
function Leg({
  verb,
  work,
  children,
}: {
  verb: string | false;
  work?: Rows["work"];
  children: ComponentChildren;
}): VNode {
  const colorOf = useColor();
  return (
    <div class={styles.leg}>
      {verb && (
        <div class={styles.lanes} role="group" aria-label={verb} data-idle={!work || undefined}>
          <b>{verb}</b>
          {!work && <div class={styles.lane} />}
          {work &&
            cargoOf(work)
              .reverse()
              .map((layer) => (
                <div
                  key={layer.id}
                  class={styles.lane}
                  style={{ "--tone": colorOf(layer) }}
                  data-trip={layer.trip}
                  data-base={layer.base || undefined}
                >
                  <span class="unseen">{layer.label}: </span>
                  {layer.trip === "skipped" ? <Note>{t("already there")}</Note> : <b>{megabytes(layer.size)}</b>}
                </div>
              ))}
        </div>
      )}
      {children}
    </div>
  );
}

function Dockerfile({ lines, made }: { lines: Rows["file"]["lines"]; made: (Layer | undefined)[] }): VNode {
  const colorOf = useColor();
  return (
    <Stack names={["dockerfile"]} class={styles.dockerfile}>
      <Title icon={<Glyph name="file" />} name="Dockerfile" />
      {lines?.length === 0 && <Note level="warn">{t("Docker can’t read this file yet.")}</Note>}
      {lines?.map(({ text }, i) => (
        <code key={i} data-end={`line ${i}`} style={{ "--tone": made[i] ? colorOf(made[i]) : "transparent" }}>
          {text}
        </code>
      ))}
    </Stack>
  );
}

interface Options {
  hasSizes?: boolean;
  hasKind?: boolean;
  /** Draws a container's writable layer even if it has no files. */
  showsEmpty?: boolean;
}

/** A layer that images share is drawn once, below all of them. Each stack ends in its container or its tag. */
function Layers({ images, hasSizes, hasKind, showsEmpty }: Options & { images: Image[] }): VNode {
  const colorOf = useColor();
  const { columns, rows } = arrange(images);
  return (
    <div class={styles.layers}>
      {columns.map(({ key, tag = "", container, layers }, i) => (
        <div key={key} class={styles.top} style={{ gridArea: `1 / ${i + 1} / ${rows.length - layers.length + 2}` }}>
          {container && (
            <Container row={container} form="open">
              {(container.own.length > 0 || showsEmpty) && (
                <Chip isVacant>
                  <Note>{t("writable layer")}</Note> {container.own.length > 0 && <Glyph name="file" />}
                  <b>{container.own.map(nameOf).join(", ")}</b>
                </Chip>
              )}
            </Container>
          )}
          {tag && (
            <span title={tag}>
              {hasKind && <Note>{t("image")}</Note>}{" "}
              {wrappable((hasKind ? tag : nameOf(tag)).replace(/@sha256:(\w{4}).*/, "@$1…"))}
            </span>
          )}
        </div>
      ))}
      {rows.flatMap((row, height) =>
        row.map(({ layer, from, to }) => (
          <div
            key={`${identityOf(layer)} ${from}`}
            class={styles.layer}
            style={{
              "--tone": colorOf(layer),
              gridArea: `${rows.length - height + 1} / ${from + 1} / auto / ${to + 1}`,
            }}
            title={`${layer.label}, ${megabytes(layer.size)}`}
            data-end={layer.id}
            data-base={layer.base || undefined}
            data-layer
          >
            <b>{layer.label}</b> {hasSizes && <span>{megabytes(layer.size)}</span>}
          </div>
        )),
      )}
    </div>
  );
}

/** The base image came from the registry, so it's there before anything is pushed. */
function Registry({ images, base }: { images: Rows["registry"][]; base?: Layer }): VNode {
  const stacks = images.map(({ name, layers }): Image => ({ key: name, tag: name, layers: shownLayers(layers) }));
  return (
    <Card names={["registry"]} class={styles.host}>
      <Title icon={<Glyph name="cloud" />} name={t("registry")} data-term="registry" />
      <Layers images={stacks.length || !base ? stacks : [{ key: "", layers: [base] }]} />
    </Card>
  );
}

function Target({ server, ...options }: Options & { server: string }): VNode {
  const { store } = useView();
  const builtAt = (layers: string[]) =>
    Object.values(store.table("image")).find((row) => row.layers.at(-1) === layers.at(-1))?.created ?? 0;
  // The newest image is next to the lanes, and stays there when its container starts.
  const images = [
    ...containersOn(store, server).map((container) => ({
      key: container.key,
      container,
      tag: container.image,
      layers: container.layers,
    })),
    ...imagesOn(store, server)
      .filter((row) => !row.containers)
      .map(({ names: [tag], layers }) => ({ key: tag, tag, layers })),
  ]
    .sort((a, b) => builtAt(b.layers) - builtAt(a.layers))
    .map((each): Image => ({ ...each, layers: layersOf(store, server, each.layers) }));
  return (
    <Machine
      name={server}
      class={styles.host}
      note={options.hasSizes && t("{n} MB on disk", { n: number(store.table("server")[server].disk / MB) })}
    >
      {images.length ? <Layers images={images} {...options} /> : <Card isVacant>{t("no image yet")}</Card>}
    </Machine>
  );
}
