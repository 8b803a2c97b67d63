// The sentence above a level's picture, at each point of its loop.

import { captionOf } from "../../views/stage/caption/caption.ts";
import type { Caption } from "../../views/stage/model/scene.ts";
import { t } from "../../words.js";
import type { LabSession } from "../../workspace/lab/session.ts";
import type { Attempt } from "../task/attempt.ts";
import type { Bench } from "./bench.ts";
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
export function describeProgress({ trial, played, isSecond }: Show, { lab }: LabSession): Caption {
  if (trial.isSettingUp)
    return caption(
      "",
      t("First, the test runs a normal day."),
      t("Pods may be replaced, or scaled to the usual traffic."),
    );
  if (isSecond && !trial.index) return caption("warn", t("Now for the worst case that the test found."));
  const live = captionOf(lab.store);
  return caption(
    live.level && "warn",
    trial.beat ?? `${played.title}…`,
    trial.isResting && live.level ? live.happened : "",
  );
}

export function describeOpening(report: Report, { day, goal }: LevelData): Caption {
  const level = report.outcome === "survived" ? "ok" : "bad";
  return caption(level, report.headline, report.demand || report.detail || (day ? "" : goal));
}

export const describeVerdict = ({ outcome, headline, detail }: Report): Caption =>
  caption(outcome === "won" ? "ok" : outcome === "lost" ? "bad" : "warn", headline, outcome === "won" ? "" : detail);

/** The goal stays, but it never hides trouble in the lab. */
export function describePreparation(
  { goal, day, budget }: LevelData,
  session: LabSession,
  { unappliedFile: name }: Attempt,
  pieces: Pieces,
  latest: Report | null,
  { run, ghost, isWaiting }: Bench,
): Caption {
  const { store } = session.lab;
  const live = captionOf(store);
  if (!store.isProtected && !store.isPast && (live.level === "warn" || live.level === "bad"))
    return caption(live.level, goal, live.happened);
  if (session.panel === "hints") return caption("", goal);
  if (name) return caption("", goal, t("Your edits to {name} don’t count until you apply them.", { name }));
  if (run?.broken_rule) return caption("warn", t("That breaks one of the rules."), run.broken_rule);
  if (latest?.outcome === "disallowed" && !ghost) return caption("warn", goal, latest.detail);
  if (day && !pieces.pending && pieces.reading.drift.length) return caption("warn", goal, describeDrift(pieces));
  if (isWaiting) return caption("", ghost ? t("Running it again…") : goal);
  if (run?.trial.is_survived)
    return budget && (run.cost ?? 0) > budget.limit
      ? caption("warn", t("It survives this run, but it’s over budget."), t("What could you do without?"))
      : caption("ok", t("It survives this run."), run.detail || t("Does it pass the full test?"));
  if (run && (ghost || latest?.moment)) return caption("bad", run.detail);
  if (pieces.isBlamed || pieces.suspect) return caption("", goal, latest?.detail);
  const level = run ? "warn" : "";
  if (pieces.open) return caption(level, goal);
  return caption(level, goal, day && latest?.disaster ? t("There’s a new piece below.") : latest?.demand);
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
