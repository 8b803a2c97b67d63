// The workers or servers, with what really runs on them.

import type { ComponentChildren, VNode } from "preact";
import { Box } from "../../cluster/box.tsx";
import { t } from "../../words.js";
import type { Arrangement } from "./arrangement.ts";
import { CardView } from "./card.tsx";
import { type Row, type Scene, sum } from "./model/scene.ts";
import { Gauge, highlightProps, isSelected, Lines, Power, say, selectProps, Tags } from "./parts.tsx";
import { QueueView } from "./plane.tsx";
import { isFlying, Pods, share } from "./pods.tsx";
import type { View } from "./view.ts";
import styles from "./workers.module.css";

/** A pod that doesn't fit sticks out by at most this share of its worker. */
const EXCESS_MAX = 0.5;

const reserved = ({ system, blocks }: Row): number => Math.max(0, system.size) + sum(blocks.map(({ size }) => size));
const wantedOf = (row: Row): number => Math.min(row.wanted ?? 0, (1 + EXCESS_MAX) * row.capacity - reserved(row));
const chunk = <Item,>(items: Item[], size: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));

interface Props {
  view: View;
  scene: Scene;
  arrangement: Arrangement;
  children?: ComponentChildren;
}

export function Workers({ view, scene, arrangement, children }: Props): VNode {
  const { rows, zones, crowd, queue, plane } = scene;
  const { columns, hasSideLabels, isSized } = arrangement;
  const hasWalkways = columns === 1 && arrangement.hasRoads && Boolean(scene.traffic?.customers);
  const longest = Math.max(...rows.map((row) => Math.max(row.capacity, reserved(row) + wantedOf(row))));
  const lines = (some: Row[]) =>
    chunk(some, columns).map((line, i) => (
      <div key={i} class={styles.line}>
        {line.map((row) => (
          <Worker key={row.key} view={view} row={row} isSized={isSized} longest={longest} hasWalkway={hasWalkways} />
        ))}
      </div>
    ));
  const inZone = (name: string) => rows.filter(({ zone }) => zone === name);
  return (
    <div
      class={styles.workers}
      style={{ "--columns": columns, "--lines": Math.ceil(rows.length / columns) + zones.length / 3 }}
      data-part="workers"
      data-end="workers"
      data-anchor="workers"
      data-side={hasSideLabels || undefined}
      data-counters={arrangement.hasCounters || undefined}
      data-joined={arrangement.isBuilding || undefined}
    >
      {children}
      {crowd && <Crowd view={view} crowd={crowd} />}
      {lines(rows.filter(({ zone }) => !zones.some(({ name }) => name === zone)))}
      {zones.map(({ name, isDown, tags }) => (
        <div
          key={name}
          class={styles.zone}
          style={{ flexGrow: Math.ceil(inZone(name).length / columns) }}
          data-zone={name}
          data-off={isDown || undefined}
        >
          <header>
            <small data-term="zone">{t("Zone {zone}", { zone: name })}</small>
            <Tags view={view} tags={tags} />
          </header>
          {lines(inZone(name))}
        </div>
      ))}
      {queue && !plane && <QueueView view={view} queue={queue} />}
    </div>
  );
}

function Worker({
  view,
  row,
  isSized,
  longest,
  hasWalkway,
}: {
  view: View;
  row: Row;
  isSized: boolean;
  longest: number;
  hasWalkway?: boolean;
}): VNode {
  const { key, name = key, look, light, blocks, notes, countdown, figures, capacity } = row;
  const title = selectProps(view, row);
  const onSelect = look === "spare" ? undefined : title.onSelect;
  // Buttons can't be nested, so the name is the button and the rest of the card only takes clicks.
  const onClick = (event: MouseEvent) => {
    event.stopPropagation();
    if (row.wallTarget) view.select?.(row.wallTarget.kind, row.wallTarget.key);
    else onSelect?.(false);
  };
  const unsized = blocks.filter(({ size }) => !size);
  const tags = <Tags view={view} tags={row.tags} />;
  const words = figures.length > 0 && (
    <div class={styles.figures}>
      <Lines view={view} lines={[figures]} />
    </div>
  );
  const system = row.system.size > 0 && (
    <Box
      {...highlightProps(view, ["system"])}
      class={styles.system}
      style={{ width: share(row.system.size, capacity) }}
      title={row.system.text}
    >
      <small data-optional>{row.system.text}</small>
    </Box>
  );
  const wanted = Boolean(row.wanted) && (
    <div class={styles.wanted} style={{ width: share(wantedOf(row), capacity) }} data-wanted>
      <small data-optional>{t("won’t fit")}</small>
    </div>
  );
  return (
    <Box
      {...highlightProps(view, row.names)}
      isSelected={Boolean(onSelect) && isSelected(view, row)}
      class={styles.worker}
      style={{ "--share": isSized ? (capacity / longest).toFixed(3) : undefined }}
      role="group"
      aria-label={name}
      onClick={onSelect && onClick}
      data-node={key}
      data-end={`worker ${key}`}
      data-look={look}
      data-light={light}
      // A floor that's lit at night looks as it does by day.
      data-theme={light && light !== "dark" ? "light" : undefined}
      data-office-dark={row.isOfficeDark || undefined}
      data-sized={isSized || undefined}
      data-over={row.isOver || undefined}
      data-member={row.isMember || undefined}
    >
      <header>
        <Power view={view} name={key} isShownOnly={row.isMember} />
        <Box {...title} onSelect={onSelect} label={onSelect && title.label} class={styles.title}>
          <b>{name}</b>{" "}
          {notes.length > 0 && (
            <em data-level={notes[0].level || undefined}>
              {notes.map(({ text, term }, i) => (
                <>
                  {i > 0 && ", "}
                  <span data-term={term}>{say(view, text)}</span>
                </>
              ))}
            </em>
          )}
        </Box>
      </header>
      <div class={styles.bay}>
        <div class={styles.wall} data-wall>
          {isSized && look !== "spare" && (
            <Pods
              view={view}
              blocks={blocks.filter(({ size }) => size)}
              capacity={capacity}
              before={system}
              after={wanted}
            />
          )}
          {!isSized && <Pods view={view} blocks={blocks} />}
        </div>
        {hasWalkway && <div class={styles.walkway} data-end={`walkway ${key}`} />}
        {isSized ? (
          <div class={styles.foot} data-fit="chips stacks">
            {unsized.length > 0 && <Pods view={view} blocks={unsized} />}
            {tags}
            {words}
          </div>
        ) : (
          tags
        )}
        {countdown ? (
          <p class={styles.countdown} data-countdown data-term={countdown.term}>
            {countdown.share ? (
              <>
                <b>{say(view, countdown.text)}</b> <Gauge view={view} share={countdown.share} />
              </>
            ) : (
              <span>{say(view, countdown.text)}</span>
            )}
          </p>
        ) : (
          row.hasGauge && !isSized && <Reservations view={view} row={row} longest={longest} />
        )}
        {!isSized && words}
      </div>
    </Box>
  );
}

/** A pod reserves its space only when it lands. */
function Reservations({ view, row, longest }: { view: View; row: Row; longest: number }): VNode {
  const { system, blocks, capacity } = row;
  return (
    <div class={styles.reservations} style={{ "--length": capacity / longest }} data-term="requested" data-bar>
      {system.size > 0 && <i style={{ width: share(system.size, capacity) }} />}
      {blocks.map(
        (block) =>
          block.size > 0 &&
          !isFlying(view, block) && (
            <i key={block.key} style={{ width: share(block.size, capacity), "--app": block.color }} />
          ),
      )}
      {Boolean(row.wanted) && <i style={{ width: share(wantedOf(row), capacity) }} data-wanted />}
    </div>
  );
}

function Crowd({ view, crowd }: { view: View; crowd: NonNullable<Scene["crowd"]> }): VNode {
  return (
    <div class={styles.crowd} data-crowd>
      <CardView view={view} card={crowd.card} />
      {crowd.squares.map(({ name, level, isNamed, hasGained }) => (
        <i
          key={name}
          title={name}
          data-level={level}
          data-named={isNamed || undefined}
          data-gained={hasGained || undefined}
        />
      ))}
    </div>
  );
}
