// The Chaos test view: starts a test, shows its table, and plays any cell.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { withCode } from "../../cluster/problems.js";
import { describePlace } from "../../core/queue-place.ts";
import type { InputQueue } from "../../core/input-queue.ts";
import type { Store } from "../../core/store.ts";
import { Button } from "../../ui/button.tsx";
import { Customer } from "../../views/stage/icons.tsx";
import { clock, t } from "../../words.js";
import styles from "./chaos.module.css";
import { useTests } from "./client.ts";
import { type Driver, useDriver } from "./driver.ts";
import { Fixes } from "./fixes.tsx";
import { Playback } from "./playback.tsx";
import { type Audience, type Place, type Report, type Watched, byline, cellAt, compare, wasPlayed } from "./report.ts";
import { Cause, ResultsTable } from "./results-table.tsx";

/** The table of more apps needs the whole width. */
const APPS_BESIDE_FIXES_MAX = 4;

interface Props {
  url: string;
  store: Store;
  mayRun: boolean;
  /** Runs the test right away, unless there already is one. */
  starts?: boolean;
  /** Runs before each test, and returns whether to go ahead. */
  prepare?(): Promise<boolean>;
  driver?: Driver;
  /** A test waits for the input that came before it. */
  inputs?: InputQueue;
  watched: Watched;
  onWatch?(watched: Watched): void;
  audience?: Audience;
}

export function ChaosView({
  url,
  store,
  mayRun,
  starts,
  prepare,
  driver,
  inputs,
  watched,
  onWatch,
  audience,
}: Props): VNode {
  const { tests, error, send } = useTests(url, audience);
  const { test, failure = "", app = "", x = 0, y = 0 } = watched;
  // A scroll event can arrive between a click and its redraw.
  const latest = useRef(watched);
  latest.current = watched;
  const scroller = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLElement>(null);
  const { current = null, previous = null } = tests ?? {};
  const isPlaying = current !== null && test === current.id && wasPlayed(cellAt(current, { failure, app }));
  useLayoutEffect(() => {
    if (!isPlaying) opener.current?.focus();
  }, [isPlaying]);
  useLayoutEffect(() => {
    const box = scroller.current;
    if (audience === "projector")
      box?.scrollTo(x * (box.scrollWidth - box.clientWidth), y * (box.scrollHeight - box.clientHeight));
  }, [x, y, current]);

  function reportScroll(): void {
    const box = scroller.current!;
    onWatch?.({
      ...latest.current,
      x: box.scrollLeft / (box.scrollWidth - box.clientWidth || 1),
      y: box.scrollTop / (box.scrollHeight - box.clientHeight || 1),
    });
  }

  function play(place: Place): void {
    opener.current = document.activeElement as HTMLElement;
    latest.current = { x, y, ...place, test: current!.id };
    onWatch?.(latest.current);
  }

  async function start(): Promise<void> {
    if (!prepare || (await prepare())) await inputs?.add(() => send("POST"));
  }

  useDriver(driver, tests, start, play);
  const isFirstRun = Boolean(starts && mayRun && tests && !current && !driver);
  useLayoutEffect(() => void (isFirstRun && start()), [isFirstRun]);

  const fixes = current && !current.is_running && !audience && <Fixes store={store} report={current} />;
  const label = !current
    ? t("Run the chaos test")
    : current.is_running
      ? t("Cancel")
      : current.author
        ? t("Test the shared lab")
        : t("Test again");
  // The second click of a double-click would cancel the test that the first one started.
  const onClick = ({ detail }: MouseEvent) =>
    detail < 2 && (current?.is_running ? send("DELETE") : driver ? driver.run() : start());
  return (
    <div
      id="chaos"
      class={styles.chaos}
      data-audience={audience}
      data-other-lab={Boolean(current?.author) || undefined}
      data-status={current?.is_running ? "pending" : current?.status}
    >
      {isPlaying && (
        <Playback
          key={`${test} ${failure} ${app}`}
          url={url}
          place={{ ...watched, failure, app }}
          current={current}
          previous={previous}
          audience={audience}
          onChange={(change) => onWatch?.({ ...watched, ...change })}
          onClose={() => onWatch?.({ x, y })}
        />
      )}
      <div class={styles.results} inert={isPlaying} data-empty={!current || undefined}>
        <header>
          <div data-announce>
            {current ? (
              <Headline maySelect={!audience} current={current} previous={previous} place={tests!.place} />
            ) : (
              tests && <Introduction />
            )}
          </div>
          {mayRun && tests && (
            <Button isLarge look={current?.is_running ? "outlined" : "filled"} onClick={onClick}>
              {label}
            </Button>
          )}
        </header>
        {error && (
          <p class={styles.alert} data-announce>
            {error}
          </p>
        )}
        {current && (
          <div
            ref={scroller}
            onScroll={reportScroll}
            class={styles.scroller}
            data-few-apps={current.apps.length <= APPS_BESIDE_FIXES_MAX || undefined}
            tabIndex={0}
            role="group"
            aria-label={t("Results")}
          >
            {current.apps.map(
              ({ key, name, broken }) =>
                broken && (
                  <p key={key} class={styles.alert}>
                    <b>{t("{app} is already broken.", { app: name })}</b> {withCode(broken)}
                  </p>
                ),
            )}
            {current.not_tested.map((text) => (
              <p key={text} class={styles.alert}>
                <b>{t("Not tested:")}</b> {withCode(text)}
              </p>
            ))}
            {!current.author && fixes}
            {current.failures.length > 0 && (
              <ResultsTable store={store} current={current} previous={previous} onPlay={onWatch && play} />
            )}
            {/* The class is looking at a student's table, so it comes first. */}
            {current.author && fixes}
            {!current.is_running && <Notes report={current} />}
          </div>
        )}
      </div>
    </div>
  );
}

function Introduction(): VNode {
  return (
    <>
      <span class={styles.crowd} aria-hidden="true">
        <Customer mood="happy" />
        <Customer mood="waiting" />
        <Customer mood="angry" />
      </span>
      <h2>{t("Will your apps survive?")}</h2>
      <p>{t("The test tries each failure on a separate copy of your lab, and counts what it costs each app.")}</p>
    </>
  );
}

function Headline({
  current,
  previous,
  place,
  maySelect,
}: {
  current: Report;
  previous: Report | null;
  place: number;
  maySelect: boolean;
}): VNode {
  const { failures, apps, counts } = current;
  const numbers = {
    n: counts.survived,
    done: failures.filter((each) => each.status !== "pending").length,
    total: failures.length,
  };
  if (current.is_running) {
    const heading = numbers.total ? t("Tried {done} of {total} failures…", numbers) : t("Copying your lab…");
    // Every step is first in the queue for a moment, even on an idle server, which would make the text flicker.
    const waiting = place > 1 || !numbers.total ? describePlace(place) : "";
    return (
      <>
        <h2>
          {byline(current)}
          {heading}
        </h2>
        <progress aria-label={heading} max={numbers.total || 1} value={numbers.done} /> <small>{waiting}</small>
      </>
    );
  }
  const changes = failures.flatMap(({ id, cells }) =>
    apps.map(({ key }) => compare(cellAt(previous, { failure: id, app: key }), cells[key])),
  );
  const [fixed, worse] = ["fixed", "worse"].map((change) => changes.filter((each) => each === change).length);
  const doubt = current.doubts?.[0];
  let heading =
    maySelect && !byline(current)
      ? t("Your apps survive {n} of {total} failures", numbers)
      : t("The apps survive {n} of {total} failures", numbers);
  if (counts.accepted) heading += ` · ${t("Accepted outages: {n}", { n: counts.accepted })}`;
  if (counts.cluster_outages) heading += ` · ${t("Cluster outages: {n}", { n: counts.cluster_outages })}`;
  if (doubt) heading = t("An app may be failing already");
  if (current.is_canceled) heading = t("Test canceled");
  else if (current.status === "broken") heading = t("Fix what’s already broken, then test again");
  else if (!numbers.total) heading = t("Nothing was tested");
  return (
    <>
      <h2>
        {byline(current)}
        {heading}
      </h2>
      <p>
        {doubt ? withCode(doubt) : t("Tested as of {at}.", { at: clock(current.at) })}{" "}
        {fixed + worse > 0 && <b>{t("{fixed} fixed, {worse} worse.", { fixed, worse })} </b>}
        {numbers.done > 0 &&
          (maySelect
            ? t("Select a result to watch it.")
            : t("Numbers are lost requests. Those lost by the cluster don’t count against an app."))}
      </p>
      {current.budget && <Cost {...current.budget} />}
    </>
  );
}

function Cost({ unit, ...numbers }: NonNullable<Report["budget"]>): VNode {
  const isOver = numbers.cost > numbers.limit;
  return (
    <p class={styles.cost} data-over={isOver || undefined}>
      <b>{isOver ? t("Over budget") : t("Within budget")}</b>
      {" · "}
      {unit === "cpu"
        ? t("CPU: {cost}m of {limit}m · Lowest known cost: {best}m", numbers)
        : t("Workers: {cost} of {limit} · Lowest known cost: {best}", numbers)}
    </p>
  );
}

function Notes({ report: { failures, notes, assumptions } }: { report: Report }): VNode {
  const weaknesses = new Map(failures.flatMap((each) => each.cluster_weaknesses).map((each) => [each.key, each]));
  const titles = (key: string) =>
    failures.filter((each) => each.cluster_weaknesses.some((one) => one.key === key)).map((each) => each.title);
  return (
    <div class={styles.notes}>
      {weaknesses.size > 0 && <h3>{t("Weaknesses of the cluster, which don’t count against your apps")}</h3>}
      {[...weaknesses].map(([key, cause]) => (
        <p key={key}>
          <Cause cause={cause} /> <small>{titles(key).join(" · ")}</small>
        </p>
      ))}
      <h3>{t("About this test")}</h3>
      {[...notes, ...assumptions].map((note) => (
        <p key={note}>{withCode(note)}</p>
      ))}
    </div>
  );
}
