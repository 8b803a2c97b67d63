// The closing screen: the cause, three verdicts, and the learner's own lines beside the picture at each of them.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { sentence } from "../../cluster/sentence.tsx";
import { csrfToken, type Lab } from "../../core/lab.ts";
import { takeStep } from "../../core/next-step.ts";
import { sendAndWait } from "../../core/requests.ts";
import { phone } from "../../core/screen.ts";
import { Button } from "../../ui/button.tsx";
import { ClusterPicture } from "../../views/cluster-picture.tsx";
import { WHOLE_LAB } from "../../views/stage/view.ts";
import { number, stopwatch, t } from "../../words.js";
import { Waiting } from "../../workspace/lab/areas.tsx";
import { report } from "../../workspace/tools.tsx";
import { Workspace } from "../../workspace/workspace.tsx";
import { sinceAlert } from "./clock.ts";
import { RouteGraph } from "./graph.tsx";
import type { Investigation } from "./investigation.ts";
import type { Monitor } from "./monitor.ts";
import page from "./on-call.module.css";
import { Rebuttals } from "./rebuttals.tsx";
import { Replay } from "./replay.ts";
import styles from "./review.module.css";
import { selectionOf, WITH_CLOSE_UP } from "./suspects.ts";
import { Transcript } from "./transcript.tsx";
import type { Alert, Graph, Review, State } from "./types.ts";

interface Props {
  investigation: Investigation;
  review: Review;
  alert: Alert;
  monitor: Monitor;
  /** Missing once it has expired. */
  lab?: Lab;
  isProjected: boolean;
  /** Starts the same cause again. An assigned alert has none. */
  shareUrl: string;
}

/** The headline states the cause, so the components don't repeat it in speech bubbles. */
const SETUP = { layers: WHOLE_LAB.layers.filter((layer) => layer !== "speech") };

/** The button that led here has gone. */
const focusIfLost = (element: HTMLElement | null): void =>
  void (document.activeElement === document.body && element?.focus({ preventScroll: true }));

export function ReviewScreen({ investigation, review, alert, monitor, lab, isProjected, shareUrl }: Props): VNode {
  const since = investigation.state.opened_at;
  const hints = investigation.state.hints.taken;
  const [own, shortest] = useMemo(() => {
    const first = new Replay("own", review.lines, lab?.store.past);
    const opener = review.last_clue ?? review.lines.find(({ marks }) => marks.length)?.key;
    first.index = Math.max(
      0,
      review.lines.findIndex(({ key }) => key === opener),
    );
    return [first, new Replay("shortest", [], lab?.store.past)];
  }, []);
  const [replay, setReplay] = useState(own);
  useLayoutEffect(() => {
    const { kind, key } = selectionOf(review.object);
    // A phone has no room for the whole shop beside the review, so it starts at the thing that was broken.
    if (phone.matches && WITH_CLOSE_UP.includes(kind)) lab?.store.openCloseUp({ kind, key });
    else lab?.store.select(kind, key);
    replay.open(investigation.url);
    return () => replay.leave();
  }, [replay]);
  useLayoutEffect(() => void monitor.finish(), []);

  const { picture } = replay;
  const time = sinceAlert(replay.line?.at ?? since, since);
  const stage = { setup: SETUP, hasCaption: false, watchedRoutes: monitor.routes };
  const graph = !phone.matches && monitor.final && replay === own && (
    <RouteGraph monitor={monitor} state={investigation.state} now={monitor.final.until} cursor={picture?.at ?? since} />
  );
  const content = (
    <>
      <div id="alert" class={page.headline}>
        <p data-announce>
          <b>{sentence(review.cause)}</b>
        </p>
        {picture && (
          <span id="replay-time" class={styles.stamp}>
            {t("Replay at {time}", { time })}
          </span>
        )}
      </div>
      {graph}
      {picture && lab?.store.loaded ? (
        <div data-fills>
          <ClusterPicture
            lab={{ store: lab.store }}
            actions={null}
            view="nodes"
            isProjected={isProjected}
            stage={stage}
          />
        </div>
      ) : (
        <Waiting>{replay.error || !lab ? t("The replay isn’t available.") : t("Loading the replay…")}</Waiting>
      )}
    </>
  );
  const panel = (
    <div id="review" class={styles.review}>
      <h2 ref={focusIfLost} class="unseen" tabIndex={-1}>
        {t("Review")}
      </h2>
      {replay === own ? <Verdicts review={review} /> : <h2>{t("Shortest way")}</h2>}
      {replay === own && <Times review={review} graph={monitor.final} state={investigation.state} />}
      <Transcript replay={replay} since={since} />
      <p id="summary" data-announce>
        {replay === own ? (
          <>
            {sentence(summarize(review, own, since))} {hints > 0 && t("Hints used: {n}.", { n: hints })}
          </>
        ) : (
          <>
            {sentence(review.rule)} <a href={review.lesson.url}>{t("Lesson: {title}", review.lesson)}</a>
          </>
        )}
      </p>
    </div>
  );
  const again = { href: "", start: alert.night ? "/night" : shareUrl, fields: { after: alert.night?.after ?? "" } };
  const retry = (alert.night ? alert.night.after : shareUrl) ? () => takeStep(again) : null;
  const wayBack = review.next_step?.kind === "alert" ? null : review.next_step;
  const footer = (
    <form class={page.footer} method="post" action="/on-call">
      <input type="hidden" name="csrfmiddlewaretoken" value={csrfToken()} />
      {review.repeats_alert && <input type="hidden" name="alert" value={alert.name} />}
      <input type="hidden" name="after" value={investigation.url.split("/").at(-1)} />
      {review.includes_all && <input type="hidden" name="all" />}
      {review.has_rematch && <PreventButton url={investigation.url} />}
      <Button onClick={() => setReplay(replay === own ? shortest : own)}>
        {replay === own ? t("Shortest way") : t("Your way")}
      </Button>
      {retry && !Object.values(review.verdicts).every(Boolean) && <Button onClick={retry}>{t("Try again")}</Button>}
      {alert.assignment_url && (
        <Button look="filled" onClick={() => location.assign(alert.assignment_url!)}>
          {t("Back to the assignment")}
        </Button>
      )}
      {!(alert.night && wayBack) && !alert.assignment_url && (
        <Button look={wayBack ? "outlined" : "filled"} type="submit">
          {review.repeats_alert ? t("Same alert, new cause") : t("Next alert")}
        </Button>
      )}
      {wayBack && (
        <Button look="filled" onClick={() => takeStep(wayBack)}>
          {wayBack.label}
        </Button>
      )}
    </form>
  );
  return (
    <Workspace
      tools={{
        panels: [{ id: "review", label: t("Review"), content: panel }],
        shown: "review",
        closesItself: true,
        isExpanded: false,
        onShow() {},
        onExpand() {},
      }}
      picture={{ bar: null, content, footer }}
    />
  );
}

function PreventButton({ url }: { url: string }): VNode {
  const [isBusy, setBusy] = useState(false);
  function open(): void {
    setBusy(true);
    sendAndWait<{ url: string }>(`${url}/replay`, { which: "rematch" })
      .then((lab) => location.assign(lab.url), report)
      .finally(() => setBusy(false));
  }
  return (
    <Button aria-busy={isBusy} onClick={open}>
      {t("Try to prevent it")}
    </Button>
  );
}

/** Stopping the harm and removing its cause are two jobs, and the first is the urgent one. */
function Times({ review, graph, state }: { review: Review; graph: Graph | null; state: State }): VNode {
  const { recovers_at: recoversAt, rewound, opened_at: openedAt } = state;
  // A repair can take minutes to work, so the alert may end after the answer.
  const endedAfter = review.verdicts.restored && recoversAt > 0 && recoversAt + rewound - openedAt;
  const time = (name: string, label: string, after: number | null | undefined, otherwise: string) => (
    <div data-time={name} data-earned={typeof after === "number"}>
      <dt>{label}</dt>
      <dd>{typeof after === "number" ? stopwatch(after) : otherwise}</dd>
    </div>
  );
  return (
    <dl id="times" class={styles.times} data-announce>
      {graph?.was_hurt
        ? time("recovered", t("Customers recovered"), graph.recovered_after, t("Not yet"))
        : graph && endedAfter !== false && time("recovered", t("Alert ended"), endedAfter, "")}
      {time(
        "removed",
        review.removed_after === null ? t("Cause") : t("Cause removed"),
        review.removed_after,
        t("Not removed"),
      )}
    </dl>
  );
}

function Verdicts({ review }: { review: Review }): VNode {
  const { verdicts, answer } = review;
  const verdict = (name: keyof Review["verdicts"], earned: string, missed: string, why: ComponentChildren) => (
    <li data-verdict={name} data-earned={verdicts[name]}>
      <b>
        <span aria-hidden="true">{verdicts[name] ? "✓" : "✕"}</span> {verdicts[name] ? earned : missed}
        <span class="unseen">.</span>
      </b>{" "}
      {!verdicts[name] && why}
    </li>
  );
  return (
    <ul class={styles.verdicts} data-announce>
      {verdict("restored", t("Restored"), t("Not restored"), null)}
      {verdict("explained", t("Explained"), t("Not explained"), answer.object && <Rebuttals answer={answer} />)}
      {verdict("intact", t("Nothing left broken"), t("Left broken"), sentence(review.damage.join(" ")))}
    </ul>
  );
}

/** Say when the clues were complete, and what the time until the repair cost. */
function summarize(
  { lines, last_clue: clueKey, repair: repairKey, rule }: Review,
  { pictures }: Replay,
  since: number,
): string {
  const [clue, repair] = [clueKey, repairKey].map((key) => lines.find((line) => line.key === key));
  // There are more ways to find a cause than a list of clues has, so never say that evidence was missed.
  if (!clue) return rule;
  const time = sinceAlert(clue.at, since);
  if (repair && lines.indexOf(repair) < lines.indexOf(clue))
    return t("You restored service first, and had the evidence at {time}.", { time });
  const [from, to] = [clue, repair].map((line) =>
    line && !line.is_undone ? pictures.get(line.key)?.failed : undefined,
  );
  const failed = from === undefined || to === undefined ? 0 : to - from;
  return failed > 0
    ? t("You had the evidence at {time}. Failed requests from then until your repair: {n}.", {
        time,
        n: number(failed),
      })
    : t("You had the evidence at {time}.", { time });
}
