// The `job` figure: a Job and its attempts, or a CronJob and its Jobs.

import { h } from "preact";
import { kindLabel, named, podsOf, state, thing } from "./parts.tsx";
import { many, span, t } from "../words.js";
import { timeline } from "./job-timeline.js";
import "../../css/figures/job.css";

export const topics = ["job"];

/** More retries or completions than this are only shown as a number. */
const PIPS = 10;
const HOUR = 3_600_000;

export function draw(view, name, ...words) {
  const kind = words.includes("cron") ? "CronJob" : "Job";
  const needed = words.find((word) => word !== "cron");
  const row = view.store.table("job")[`default/${kind}/${name}`];
  const title = [kindLabel(kind), h("b", null, name)];
  const { status, top, runs, bottom } = !row ? { status: state("", t("Not created yet")), runs: timeline(view, "Pod", { start: view.now, runs: [] }) }
    : kind === "Job" ? jobParts(view, row) : cronJobParts(view, row);
  return h("div", { class: `card ${row ? "" : "dashed"}` },
    h("div", { class: "spread" }, row ? thing(view, kind, `default/${name}`, { class: "title" }, title) : h("span", { class: "title" }, title), status),
    h("div", { class: `title settings ${kind === "CronJob" ? "tall" : ""}` }, top, needed && dependency(view, needed)),
    runs,
    h("div", { class: "tally" }, bottom));
}

function dependency(view, workload) {
  const isUp = podsOf(view, [workload]).some((key) => view.store.table("pod")[key].ready);
  return named(view, [`deployment/${workload}`], { class: `tag trailing ${isUp ? "ok" : "bad"}` },
    state(isUp ? "ok" : "bad", isUp ? t("✓ {name} is up", { name: workload }) : t("✕ {name} is down", { name: workload })));
}

const setting = (name, value) => h("code", null, `${name}: `, h("b", null, value));

function jobParts(view, job) {
  const isBatch = job.completions > 1;
  // Until the first retry, a countdown would give away that there are retries.
  const showsRetries = view.explains || job.retries > 0 || job.result === "failed";
  return {
    status: state({ succeeded: "ok", failed: "bad" }[job.result] ?? "", job.status),
    top: isBatch ? [setting("completions", job.completions), setting("parallelism", job.parallelism)] : setting("restartPolicy", job.restart_policy),
    runs: timeline(view, "Pod", { ...job, retry_at: showsRetries ? job.retry_at : null }),
    bottom: isBatch ? h("div", null, tally(t("Succeeded"), job.succeeded, job.completions))
      : showsRetries && job.runs.some((run) => run.result === "failed" || run.restarts) && named(view, ["retries"], { class: "spread" },
        tally(t("Retries left"), Math.max(job.backoff_limit - job.retries, 0), job.backoff_limit), setting("backoffLimit", job.backoff_limit)),
  };
}

const tally = (label, count, total) => h("span", { class: "title" }, label, h("b", { class: "num" }, count),
  total <= PIPS && h("span", { class: "pips", "aria-hidden": true }, Array.from({ length: total }, (_, i) => h("i", { class: i < count ? "full" : "" }))));

function cronJobParts(view, cronJob) {
  const { active, next_at: next, runs } = cronJob;
  const wait = next - view.now;
  const pods = runs.reduce((sum, run) => sum + run.pods, 0);
  return {
    status: active ? state(active > 1 ? "bad" : "", [many("{n} Job running", "{n} Jobs running", active), pods > active && ` · ${many("{n} pod", "{n} pods", pods)}`])
      : state("", next === null ? t("Suspended") : t("Next run in {span}", { span: wait > HOUR ? roughly(wait) : span(wait) })),
    top: schedule(view, cronJob.schedule),
    runs: timeline(view, "Job", cronJob),
    bottom: (cronJob.concurrency_policy !== "Allow" || runs.length > 1) && h("div", null, setting("concurrencyPolicy", cronJob.concurrency_policy)),
  };
}

function roughly(ms) {
  const hours = Math.round(ms / HOUR);
  return hours < 48 ? t("{n} h", { n: hours }) : t("{n} days", { n: Math.round(hours / 24) });
}

function schedule(view, text) {
  const fields = text.trim().split(/\s+/);
  const labels = [t("minute"), t("hour"), t("day"), t("month"), t("weekday")];
  return named(view, ["schedule"], { class: "even schedule" }, fields.length === labels.length
    ? fields.map((field, i) => h("span", { class: "tag neutral" }, h("code", null, field), h("small", null, labels[i])))
    : h("span", { class: "tag neutral" }, h("code", null, text)));
}
