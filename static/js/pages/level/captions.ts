// The sentence above a level's picture, at each point of its loop.

import { captionOf } from "../../views/stage/caption/caption.ts";
import type { Caption } from "../../views/stage/model/scene.ts";
import { t } from "../../words.js";
import type { LabSession } from "../../workspace/lab/session.ts";
import type { Attempt } from "../task/attempt.ts";
import { isOverBudget } from "./bars.tsx";
import type { Bench, Run } from "./bench.ts";
import { describeReturn, listEvents, zoneOf } from "./events.ts";
import type { Pieces } from "./pieces.ts";
import type { Show } from "./show.ts";
import type { LevelData, Report } from "./types.ts";

export const caption = (level: Caption["level"], happened: string, next = ""): Caption => ({
  level,
  happened,
  next,
  claims: [],
});

/** While the picture holds, the lab's own caption says what the disaster has come to. */
export function describeProgress({ trial, played, isSecond, recorded }: Show, { lab }: LabSession): Caption {
  if (trial.isSettingUp)
    return caption(
      "",
      t("First, the test runs a normal day."),
      t("Pods may be replaced, or scaled to the usual traffic."),
    );
  if (isSecond && !trial.index) return caption("warn", t("Now for the worst case that the test found."));
  const live = captionOf(lab.store);
  const event = listEvents(recorded.recording!).findLast(({ atMs }) => atMs < trial.elapsedMs);
  const zone = event?.kind === "on" && zoneOf(event);
  const result = zone ? describeReturn(lab.store, zone) : live.level && live.happened;
  return caption(live.level && "warn", trial.beat ?? `${played.title}…`, trial.isResting ? result : "");
}

export function describeOpening(report: Report, { day, goal }: LevelData): Caption {
  const level = report.outcome === "survived" ? "ok" : "bad";
  return caption(level, report.headline, report.demand || report.detail || (day ? "" : goal));
}

export const describeVerdict = ({ outcome, headline, detail }: Report): Caption =>
  caption(outcome === "won" ? "ok" : outcome === "lost" ? "bad" : "warn", headline, outcome === "won" ? "" : detail);

/** The goal stays, but it never hides trouble in the lab. */
export function describePreparation(
  data: LevelData,
  session: LabSession,
  { unappliedFile: name }: Attempt,
  pieces: Pieces,
  latest: Report | null,
  bench: Bench,
): Caption {
  const { store } = session.lab;
  const { goal } = data;
  const live = captionOf(store);
  if (!store.isProtected && !store.isPast && (live.level === "warn" || live.level === "bad"))
    return caption(live.level, goal, live.happened);
  if (session.panel === "hints") return caption("", goal);
  if (name) return caption("", goal, t("Your edits to {name} don’t count until you apply them.", { name }));
  return (
    describeObstacle(data, pieces, latest, bench) ??
    describeRun(data, latest, bench) ??
    describeGoal(data, pieces, latest, bench)
  );
}

/** Say what's wrong with the design, whatever its run does. */
function describeObstacle({ goal, day }: LevelData, pieces: Pieces, latest: Report | null, { run, ghost }: Bench) {
  if (run?.broken_rule) return caption("warn", t("That breaks one of the rules."), run.broken_rule);
  if (latest?.outcome === "disallowed" && !ghost) return caption("warn", goal, latest.detail);
  if (day && !pieces.pending && pieces.reading.drift.length) return caption("warn", goal, describeDrift(pieces));
  return undefined;
}

/** The day's first run has had its verdict already. */
function describeRun({ goal, budget }: LevelData, latest: Report | null, { run, ghost, isWaiting }: Bench) {
  if (isWaiting) return caption("", ghost ? t("Running it again…") : goal);
  if (!run) return undefined;
  const aim = describeAim(run, ghost);
  if (!run.trial.is_survived) return ghost || latest?.moment ? caption("bad", run.detail, aim) : undefined;
  return isOverBudget(run.cost, budget)
    ? caption("warn", t("It survives this run, but it’s over budget."), t("You’d pay for idle pods all day."))
    : caption("ok", t("It survives this run."), run.detail || aim || t("Does it pass the full test?"));
}

/** A changed shop's pods may start on other workers. The plug follows the app, or else luck would pass for a fix. */
function describeAim({ trial, events }: Run, ghost: Run | null): string {
  const isElsewhere = ghost && ghost.trial.id !== trial.id && events[0]?.kind === "off" && trial.strikes === "node";
  return isElsewhere ? t("The pods started on other workers, so {node} lost power.", { node: events[0].subject }) : "";
}

function describeGoal({ goal, day }: LevelData, pieces: Pieces, latest: Report | null, { run }: Bench): Caption {
  if (pieces.isBlamed || pieces.suspect) return caption("", goal, latest?.detail);
  const next = day && latest?.disaster ? t("Which piece would help?") : latest?.demand;
  return caption(run ? "warn" : "", goal, pieces.open ? "" : next);
}

function describeDrift({ file, reading: { drift } }: Pieces): string {
  const [{ object, field, file: old, cluster }] = drift;
  return drift.length === 1 && old !== null && cluster !== null && old !== "…"
    ? t("You changed {field} of {object} from {old} to {cluster}. A win saves that in {file}.", {
        object,
        field,
        cluster,
        file,
        old,
      })
    : t("{object} has drifted from {file}. A win saves your change there.", { object, file });
}
