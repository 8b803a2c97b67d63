// Plays one cell of the table in the picture, beside the same cell of the previous test.

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Store } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { Button } from "../../ui/button.tsx";
// The page has loaded the camera with the picture. Borrowing only the picture would split them into two files for every lab to fetch.
import "../../views/close-ups/camera.tsx";
import { MachinesView } from "../../views/machines-view.tsx";
import { type Setup, WHOLE_LAB } from "../../views/stage/view.ts";
import { Viewport } from "../../views/viewport.ts";
import { span, t } from "../../words.js";
import { ReplayBar } from "../replay/replay-bar.tsx";
import { Replay } from "../replay/replay.ts";
import { fetchRecording } from "./client.ts";
import styles from "./playback.module.css";
import {
  type Audience,
  type Cell,
  type Place,
  type Report,
  type Watched,
  byline,
  cellAt,
  compare,
  wasPlayed,
} from "./report.ts";
import { Cause, Outcome } from "./results-table.tsx";

const SETUP: Setup = { layers: WHOLE_LAB.layers.filter((layer) => layer !== "usage") };

interface Props {
  url: string;
  place: Place & Watched;
  current: Report;
  previous: Report | null;
  audience?: Audience;
  onChange(change: Watched): void;
  onClose(): void;
}

export function Playback({ url, place, current, previous, audience, onChange, onClose }: Props): VNode {
  const [cell, before] = [cellAt(current, place)!, cellAt(previous, place)];
  // A phone has room for one run, so a student's stays on the current one.
  const isCompared =
    wasPlayed(before) &&
    (phone.matches ? !audience && Boolean(place.isCompared) : (place.isCompared ?? Boolean(compare(before, cell))));
  const isProjected = audience === "projector";
  const { replay, hasFailed } = useReplay(url, place.failure, wasPlayed(before) ? [current, previous!] : [current]);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    if (!audience) heading.current!.focus({ preventScroll: true });
  }, []);
  useEffect(() => {
    if (audience) replay?.seek(Math.min(place.frame ?? 0, replay.lastIndex), !place.isPaused);
  }, [replay, place.frame, place.isPaused, place.seeks]);
  const { title } = current.failures.find(({ id }) => id === place.failure)!;
  const { name } = current.apps.find(({ key }) => key === place.app)!;
  const cause = cell.cause ?? cell.cluster_cause;
  const back = t("Back to the table");
  return (
    <section class={styles.playback} onKeyDown={({ key }) => key === "Escape" && onClose()}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {byline(current)}
          {title} · {name}
        </h2>
        {wasPlayed(before) && !audience && (
          <Button isLarge aria-pressed={isCompared} onClick={() => onChange({ isCompared: !isCompared })}>
            {t("Previous test")}
          </Button>
        )}
        <p>{cause ? <Cause cause={cause} /> : t("{app} survived this failure.", { app: name })}</p>
      </header>
      {replay ? (
        <>
          <div class={styles.runs}>
            {isCompared && (
              <Run
                label={t("Previous test")}
                cell={before!}
                replay={replay}
                store={replay.stores[1]}
                isProjected={isProjected}
              />
            )}
            {!(isCompared && phone.matches) && (
              <Run label={t("This test")} cell={cell} replay={replay} store={replay.store} isProjected={isProjected} />
            )}
          </div>
          {audience ? (
            <footer>
              <time>{span(replay.elapsedMs)}</time> <code>{replay.commands.join("; ")}</code>
            </footer>
          ) : (
            <ReplayBar
              replay={replay}
              onSeek={() =>
                onChange({ frame: replay.index, isPaused: !replay.isPlaying, seeks: (place.seeks ?? 0) + 1 })
              }
              onClose={onClose}
              closeLabel={back}
            />
          )}
        </>
      ) : (
        <div class={styles.waiting}>
          <p data-announce>
            {hasFailed ? t("The replay didn’t load. Run the test again, and then watch.") : t("Loading…")}
          </p>
          {!audience && (
            <Button isLarge onClick={onClose}>
              {back}
            </Button>
          )}
        </div>
      )}
    </section>
  );
}

function useReplay(url: string, failure: string, reports: Report[]): { replay?: Replay; hasFailed?: boolean } {
  const [state, setState] = useState({});
  useEffect(() => {
    const loading = new AbortController();
    let replay: Replay | undefined;
    Promise.all(reports.map((report) => fetchRecording(url, report, failure, loading.signal))).then(
      ([first, ...others]) => {
        const hasFailed = [first, ...others].some(({ frames }) => !frames.length);
        setState(hasFailed ? { hasFailed } : { replay: (replay = new Replay(first, ...others)) });
      },
      () => setState({ hasFailed: true }),
    );
    return () => {
      loading.abort();
      replay?.close();
    };
  }, []);
  return state;
}

/** One run: its result, the periods in which the app was failing, and its picture. */
function Run({
  label,
  cell,
  replay,
  store,
  isProjected,
}: {
  label: string;
  cell: Cell;
  replay: Replay;
  store: Store;
  isProjected: boolean;
}): VNode {
  const place = useRef<HTMLDivElement>(null);
  const viewport = useSignal<Viewport | null>(null);
  useLayoutEffect(() => {
    viewport.value = new Viewport(place.current!);
    return () => viewport.value!.close();
  }, []);
  const { isPlaying } = replay;
  // The stage follows the replay's frames by itself.
  useLayoutEffect(
    () =>
      viewport.value!.show(
        "nodes",
        <MachinesView
          store={store}
          size={viewport.value!.size}
          setup={SETUP}
          explains
          isRunning={isPlaying}
          isProjected={isProjected}
        />,
      ),
    [store, isPlaying, isProjected, viewport.value?.size],
  );
  const percent = (frames: number) => `${(100 * frames) / replay.lastIndex}%`;
  return (
    <figure class={styles.run} data-status={cell.status}>
      <figcaption>
        <span>{label}</span> <Outcome cell={cell} />
      </figcaption>
      <div class={styles.outages} aria-hidden="true">
        {cell.outages.map(({ start, end, is_cluster: isCluster }) => {
          const [from, to] = [replay.indexAt(start), replay.indexAt(end)];
          return (
            <i
              key={`${start} ${isCluster}`}
              data-cluster={isCluster || undefined}
              style={{ left: percent(from), width: percent(to - from) }}
            />
          );
        })}
        <u style={{ left: percent(replay.index) }} />
      </div>
      <div ref={place} class={styles.picture} />
    </figure>
  );
}
