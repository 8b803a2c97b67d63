// The time axis of the `job` figure. Each run has its own line, after the pause that preceded it.

import { h } from "preact";
import { StatusIcon } from "../cluster/pod.tsx";
import { podStatus } from "../cluster/status.ts";
import { named, thing } from "./parts.tsx";
import { lasting, many, t } from "../words.js";

/** A Job with the default backoffLimit makes seven attempts. */
const LINES = { Pod: 7, Job: 5 };
/** The lengths that the axis can have, and the distance between their ticks, in seconds. */
const SCALES = [[30, 10], [60, 20], [180, 60], [300, 60], [720, 240], [1800, 600], [3600, 1200]];
const MARKS = { succeeded: "✓", failed: "✕" };

/** Draw the latest runs of a row of the `job` table. `kind` is the kind of its runs. */
export function timeline(view, kind, { start, end, runs, retry_at: retryAt }) {
  const now = runs.length ? end ?? view.now : start;
  const lines = runs.map((run, i) => ({ ...run, pause: kind === "Pod" ? pauseBefore(run, runs[i - 1]) : null }));
  if (retryAt) lines.push({ key: "", start: Math.min(now, retryAt), pause: runs.at(-1).end, due: retryAt });
  const [length, tick] = scaleFor(Math.max(now, retryAt ?? 0) - start, kind === "Job" ? 300 : 0);
  const at = (instant) => Math.max(0, Math.min(1, (instant - start) / length));
  const ticks = Array.from({ length: length / tick + 1 }, (_, i) => i * tick);
  return named(view, ["attempts"], { class: `timeline of-${kind.toLowerCase()}s`, style: `--lines:${LINES[kind]};--ticks:${ticks.length - 1}` },
    h("div", { class: "runs" }, lines.length ? lines.slice(-LINES[kind]).map((run) => line(view, kind, run, at, now))
      : h("small", { class: "vacant none-yet" }, kind === "Pod" ? t("The Job’s pods will appear here.") : t("The CronJob’s Jobs will appear here."))),
    h("div", { class: "axis", "aria-hidden": true }, h("small", null, t("Time")),
      h("div", null, ticks.map((each, i) => h("small", { style: `left:${each / length * 100}%` },
        i === ticks.length - 1 ? lasting(each) : each / (length > 60_000 ? 60_000 : 1000))))));
}

/** Return when the wait for a run began, or null unless it replaces a failed one. */
const pauseBefore = (run, previous) => (previous?.result === "failed" && previous.end < run.start ? previous.end : null);

/** Return the length of the axis and the distance between its ticks, in milliseconds. */
function scaleFor(elapsed, shortest) {
  const seconds = Math.max(elapsed / 1000, shortest);
  const hours = Math.ceil(seconds / 3600);
  return (SCALES.find(([length]) => length >= seconds) ?? [hours * 3600, hours * 1200]).map((each) => each * 1000);
}

function line(view, kind, run, at, now) {
  const [from, to] = [at(run.start), at(run.due ? run.start : run.end ?? now)];
  const stretch = (left, right) => `--from:${left};--to:${right}`;
  // A status is shorter than the length of a pause, so it needs less room.
  const place = to < (run.pause === null ? 0.7 : 0.55) ? "after" : from > 0.4 ? "before" : "inside";
  const name = run.key.split("/")[1];
  return h("div", { class: "run", key: run.key },
    run.due ? h("small", null, t("Next attempt")) : thing(view, kind, run.key, { class: "run-name", label: `${name}, ${run.status}` }, kind === "Pod" && statusIcon(view, run), h("code", null, name)),
    h("div", { class: "track" },
      run.pause !== null && h("i", { class: "pause", style: stretch(at(run.pause), from) }),
      !run.due && h("i", { class: `bar ${run.result} ${run.restarts && !run.result ? "restarting" : ""}`, style: stretch(from, to), "aria-hidden": true }, MARKS[run.result]),
      h("span", { class: `caption ${place}`, style: stretch(from, to) }, caption(run, now))));
}

function statusIcon({ store }, { key }) {
  const pod = store.table("pod")[key];
  return h(StatusIcon, { status: pod ? podStatus(pod, store) : "gone" });
}

function caption(run, now) {
  if (run.due) return t("in {span}", { span: lasting(Math.max(run.due - now, 0)) });
  if (run.pause !== null) return t("after {span}", { span: lasting(run.start - run.pause) });
  if (run.restarts) return many("{n} restart", "{n} restarts", run.restarts);
  if (run.pods > 1) return many("{n} pod", "{n} pods", run.pods);
  return { ContainerCreating: t("Starting"), Replaced: t("Replaced") }[run.status] ?? run.status;
}
