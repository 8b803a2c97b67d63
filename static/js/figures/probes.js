// The `probes` figure: a workload's Service and pods, and the last minute of one pod, with a lane for each probe.

import { h } from "preact";
import { nameSuffix, podStatus, statusWord } from "../cluster/status.ts";
import { demandOf, healthOf } from "../state/demand.js";
import { podCard, serviceCard } from "./objects.tsx";
import { laneStyle, link, named, podsOf, state } from "./parts.tsx";
import { many, t } from "../words.js";
import "../../css/figures/probes.css";

export const topics = ["probes"];

const WINDOW_MS = 60_000;
/** Above this threshold, the failures are counted on a bar instead of one by one. */
const PIPS = 5;

export function draw(view, name, ...dependencies) {
  const pods = podsOf(view, [name]).map((key) => ({ key, ...view.store.table("pod")[key], history: view.store.table("probes")[key] }));
  const followed = podToFollow(view, pods);
  const key = `default/${name}`;
  const service = view.store.table("service")[key];
  const { level, text } = healthOf(demandOf(view.store)[key]);
  return h("div", { style: laneStyle(service) },
    service && serviceCard(view, key, { class: "spread front", isBroken: level === "bad" }, state(level, text)),
    h("div", { class: "replicas" }, pods.map((pod) => replica(view, pod, service, pod === followed))),
    followed?.history && timeline(view, followed),
    dependencies.map((each) => dependency(view, each)));
}

function dependency(view, name) {
  const isUp = podsOf(view, [name]).map((key) => view.store.table("pod")[key]).some((pod) => pod.ready && pod.deleting === null);
  return named(view, [`pod/${name}`], { key: name, class: `card spread dependency ${isUp ? "" : "bad"}` },
    h("b", null, name), isUp ? state("ok", t("running")) : state("bad", t("stopped")));
}

function podToFollow({ store: { selection } }, pods) {
  const alive = pods.filter((pod) => pod.deleting === null);
  const latest = alive.filter((pod) => pod.owner === alive.at(-1).owner);
  return pods.find((pod) => selection?.kind === "Pod" && selection.key === pod.key)
    ?? latest.find((pod) => pod.history?.is_frozen || !pod.ready || pod.restarts > 0) ?? latest.at(-1);
}

function replica(view, pod, service, isFollowed) {
  const phase = podStatus(pod, view.store);
  const isFrozen = pod.history?.is_frozen;
  const getsRequests = pod.ready && pod.deleting === null;
  const status = phase === "ok" ? state("ok", t("Ready")) : pod.phase === "Running" && phase !== "gone" ? state("warn", t("Not ready")) : state("", statusWord(phase));
  return h("div", { key: pod.key, class: `replica ${isFollowed ? "followed" : ""}` },
    service && link(!getsRequests ? "" : isFrozen ? "broken" : "flowing"),
    podCard(view, pod.key, {},
      h("span", { class: "spread" }, status, h("small", { class: pod.restarts ? "state warn" : "" }, many("{n} restart", "{n} restarts", pod.restarts))),
      h("small", { class: "trouble" }, isFrozen ? state("bad", t("app is frozen")) : phase === "bad" && state("bad", pod.status))));
}

function timeline(view, { name, history }) {
  const place = (instant) => Math.max(0, Math.min(100, 100 - ((view.now - instant) / WINDOW_MS) * 100));
  return h("div", { class: "card timeline" },
    h("div", { class: "row axis" },
      h("b", null, nameSuffix(name) || name),
      h("div", null, h("small", null, t("1 minute ago")), h("small", null, t("now"))),
      history.probes.length > 0 && h("small", null, t("failures in a row"))),
    h("div", { class: "row" }, h("b", null, t("Container")),
      h("div", { class: "track" }, history.runs.map(([started, ended]) => {
        const end = ended ?? view.now;
        const serves = Math.min(started + history.startup_ms, end);
        return [stretch("loading", t("starting up"), place(started), place(serves)), stretch("running", t("running"), place(serves), place(end))];
      }))),
    history.probes.map((probe) => lane(view, probe, history, place)),
    history.probes.length === 0 && h("p", { class: "vacant" }, t("No probes")));
}

const stretch = (kind, label, from, to) =>
  to > from && h("span", { class: `stretch ${kind}`, style: `left:${from}%;width:${to - from}%` }, h("small", null, label));

/** Return a probe's results within the window, as [instant, outcome]. */
function recentResults({ streaks, period_ms: period }, now) {
  return streaks.flatMap(([first, count, outcome]) => {
    const skipped = Math.max(0, Math.ceil((now - WINDOW_MS - first) / period));
    return Array.from({ length: Math.max(0, count - skipped) }, (_, i) => [first + (skipped + i) * period, outcome]);
  });
}

function lane(view, probe, history, place) {
  const results = recentResults(probe, view.now);
  const passed = results.filter(([, outcome]) => outcome === "passed").length;
  const title = { Startup: t("Startup"), Readiness: t("Readiness"), Liveness: t("Liveness") }[probe.kind];
  return named(view, [probe.kind.toLowerCase()], { class: "row probe", key: probe.kind },
    h("div", { class: "name" }, h("b", null, title), h("code", null, probe.target)),
    h("div", {
      class: "track", style: `--gap:${(probe.period_ms / WINDOW_MS) * 100}%`,
      role: "img", "aria-label": t("In the last minute, {passed} of {all} checks passed.", { passed, all: results.length }),
    },
    history.runs.map(([, ended]) => ended !== null && place(ended) > 0 && h("u", { style: `left:${place(ended)}%` })),
    results.map(([instant, outcome]) => h("i", { key: instant, class: `check ${outcome}`, style: `left:${place(instant)}%` }))),
    counter(view, probe, history));
}

function counter(view, { kind, failures, threshold, streaks }, history) {
  const isStartup = kind === "Startup";
  if (!isStartup && history.awaits_startup_probe) return state("", t("waiting"));
  if (isStartup && !history.awaits_startup_probe && streaks.at(-1)?.[2] === "passed") return state("ok", ["✓ ", t("passed")]);
  const isReached = failures >= threshold;
  const [consequence, warning] = kind === "Readiness"
    ? [t("no traffic"), t("at {n}: no traffic", { n: threshold })]
    : [t("restart"), t("at {n}: restart", { n: threshold })];
  return h("div", { class: `counter ${isReached ? "reached" : ""}` },
    h("span", { class: "count" },
      threshold > PIPS
        ? h("i", { class: "pip long", style: `--part:${(failures / threshold) * 100}%` })
        : Array.from({ length: threshold }, (_, i) => h("i", { class: "pip", style: `--part:${i < failures ? 100 : 0}%` })),
      h("small", { class: "num" }, `${failures}/${threshold}`)),
    // The consequence would answer a prediction, so it appears with the first failure.
    h("small", { class: view.explains || failures ? "" : "withheld" }, isReached ? `→ ${consequence}` : warning));
}
