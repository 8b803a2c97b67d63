// The inside of a pod, drawn as a box. It needs only the `inside` field of the `object` query's answer.

import { h } from "preact";
import { StatusIcon } from "../cluster/pod.tsx";
import { between, clock, many, span, t } from "../words.js";
import { splitKey } from "../state/commands.js";
import { engineMessage } from "./engine-message.js";
import { link } from "./parts.js";
import { cpuBar, memoryChart, probeResults } from "./podcharts.js";

/** A pod with more long-running containers than this starts with the healthy ones collapsed. */
const OPEN_CONTAINERS_MAX = 2;
/** A source with more variables than this shows a count that expands to the list. */
const INLINE_VARIABLES_MAX = 3;

/** Draw how far a pod's startup has got. */
export function startupSteps({ progress: { steps, step, cause, is_stuck: isStuck } }) {
  const last = { succeeded: t("Completed"), finishing: t("Completed"), failed: t("Completed"), terminating: t("Terminating") }[cause] ?? t("Ready");
  const labels = { scheduled: t("Scheduled"), volumes: t("Volumes"), init: t("Init"), image: t("Image"), started: t("Started"), ready: last };
  const current = step ? steps.indexOf(step) : steps.length;
  const marks = { done: ["✓", t("done")], now: ["", t("in progress")], stuck: ["✕", t("stuck")], ahead: ["", t("not reached")] };
  return h("ol", { class: "pod-steps", key: "steps", "aria-label": t("Startup progress") }, steps.map((name, i) => {
    const state = i < current ? "done" : i > current ? "ahead" : isStuck ? "stuck" : "now";
    return h("li", { class: state, "data-step": name },
      h("i", { "aria-hidden": true }, marks[state][0]), labels[name], h("span", { class: "unseen" }, `: ${marks[state][1]}`));
  }));
}

/**
 * Draw a pod with its containers and volumes.
 * @param {any} inside
 * @param {{now?: number, actions?: any, buttons?: (container: any) => any[]}} [options] Without `actions`, names
 *   aren't links. `buttons` returns the buttons at the bottom of a container.
 */
export function podBox(inside, options = {}) {
  const view = { ...options, inside, expanded: expandedContainers(inside), now: Math.max(inside.at, options.now ?? 0) };
  const address = inside.host_network ? t("the node’s own address") : t("shared by all its containers");
  return h("div", { class: `pod-box ${inside.progress.is_stuck ? "stuck" : ""}`, key: `box ${inside.key}` },
    h("p", { class: "pod-address" }, inside.ip ? [h("b", { class: "mono" }, inside.ip), " ", address] : t("No IP address")),
    inside.containers.map((container) => containerCard(view, container)),
    inside.volumes.length > 0 && h("ul", { class: "pod-volumes", "aria-label": t("Volumes") }, inside.volumes.map((each) => volume(view, each))));
}

/** Return the containers whose cards start expanded: those in trouble, or else all but the init containers. */
function expandedContainers({ containers, progress }) {
  const troubled = containers.filter(({ name, state, restarts }) =>
    (restarts > 0 && state !== "done") || (progress.is_stuck && progress.container === name));
  const main = containers.filter(({ role }) => role !== "init");
  if (main.length === 1) return [...troubled, ...main];
  return troubled.length || main.length > OPEN_CONTAINERS_MAX ? troubled : main;
}

const exitLabel = ({ reason, code }) => t("{reason}, exit {code}", { reason, code });

/** Return a container's tone and the words for its state. */
function stateOf({ state, role, ready, reason, exits }) {
  const exit = exits.at(-1);
  switch (state) {
    case "running": return ready || role === "init" || role === "ephemeral" ? ["ok", "Running"] : ["warn", t("Running, not ready")];
    case "done": return ["done", t("Done in {span}", { span: span(exit.finished - exit.started) })];
    case "restarting":
    case "failed": return ["bad", exitLabel(exit)];
    case "blocked": return ["bad", reason];
    case "exited": return ["bad", t("Not running")];
    case "pulling": return ["warn", t("Pulling image")];
    case "starting": return ["warn", t("Starting")];
    case "stopping": return ["warn", t("Stopping")];
    default: return ["idle", t("Not started")];
  }
}

const STATUS_OF_TONE = { ok: "ok", done: "done", warn: "start", bad: "bad", idle: "pend" };

function containerCard(view, container) {
  const [tone, words] = stateOf(container);
  const role = {
    init: h("small", { "data-term": "init-container" }, t("Init")),
    sidecar: h("small", { "data-term": "sidecar" }, t("Sidecar")),
    ephemeral: h("small", null, t("Debug")),
  }[container.role];
  const buttons = view.buttons?.(container).filter(Boolean) ?? [];
  return h("details", { class: `pod-container ${tone}`, key: container.name, "data-container": container.name, open: view.expanded.includes(container) },
    h("summary", null, role, h("b", null, container.name),
      h("span", { class: "status" }, h(StatusIcon, { status: STATUS_OF_TONE[tone] }), " ", words)),
    assumptions(container.assumptions),
    h("dl", null,
      row(t("Image"), h("span", { class: "mono" }, container.image), "image"),
      container.ports.length > 0 && row(t("Ports"), h("span", { class: "mono" }, container.ports.join(", "))),
      memoryChart(container, view.now),
      cpuBar(container.cpu),
      probes(container),
      restartRow(container, view.now),
      container.env.length > 0 && row(t("Env"), container.env.map((group) => variables(view, group))),
      container.mounts.length > 0 && row(t("Mounts"), container.mounts.map(mount))),
    buttons.length > 0 && h("div", { class: "pod-buttons" }, buttons));
}

const assumptions = (messages) => messages.length > 0 && h("div", { class: "pod-assumptions" },
  h("b", null, t("Assumed, not simulated")), messages.map((message) => h("p", null, engineMessage(message))));

const row = (name, value, term) => [h("dt", { "data-term": term }, name), h("dd", null, value)];

function probes({ probes: all, role }) {
  const labels = { Startup: t("Startup"), Readiness: t("Readiness"), Liveness: t("Liveness") };
  if (!all.length) return role === "app" && row(t("Probes"), h("span", { class: "faint" }, t("none")), "readiness-probe");
  return all.map((probe) => row(labels[probe.kind], [
    probeResults(probe),
    h("div", { class: "faint" }, h("span", { class: "mono" }, probe.action), " ", t("every {span}", { span: span(probe.period_s * 1000) })),
  ], `${probe.kind.toLowerCase()}-probe`));
}

function restartRow({ restarts: count, exits, retry_at: retryAt, state }, now) {
  const next = retryAt !== null && h("b", { class: "num" }, t("Next try in {span}", { span: span(between(now, retryAt)) }));
  if (!count && state !== "restarting") return next && row(t("Retry"), next);
  const list = exits.toReversed().map((exit) => h("li", null, h("time", { class: "num" }, clock(exit.finished)), " ", exitLabel(exit)));
  const summary = [h("span", { class: "num" }, count), " · ", next || (exits.length > 0 && exitLabel(exits.at(-1)))];
  return row(t("Restarts"), h("details", null, h("summary", null, summary), h("ul", null, list)), "restarts");
}

function source({ actions }, { kind, key, exists, optional }) {
  const name = splitKey(key)[1];
  return [
    kind === "PersistentVolumeClaim" ? "PVC" : kind, " ",
    actions && exists ? link(actions, kind, key) : h("span", { class: "mono" }, name),
    !exists && (optional ? flag("faint", t("optional, doesn’t exist")) : flag("bad", t("doesn’t exist"))),
  ];
}

const flag = (tone, words) => [" ", h("span", { class: `flag ${tone}` }, words)];
const stale = (words = t("old value")) => [" ", h("span", { class: "flag warn", "data-term": "old-value" }, words)];

function variables(view, { source: from, variables: shown, count }) {
  const origin = from && [" ", h("span", { class: "origin" }, "← ", source(view, from))];
  const one = ({ name, value, is_stale: isStale, missing_key: key }) => [
    h("span", { class: "mono" }, from ? name : `${name}=${value}`), isStale && stale(), key && flag("bad", t("no key {key}", { key }))];
  if (!count) return from && h("div", null, t("All keys"), origin);
  if (count <= INLINE_VARIABLES_MAX) return shown.map((each) => h("div", from ? null : { class: "literal", title: each.value }, one(each), origin));
  const [{ is_stale: isStale, missing_key: key }] = shown;
  return h("details", null,
    h("summary", null, many("{n} variable", "{n} variables", count), from && ` ← ${from.kind} ${splitKey(from.key)[1]}`,
      isStale && stale(), (key || (from && !from.exists && !from.optional)) && flag("bad", t("missing"))),
    h("ul", null, from && h("li", null, source(view, from)), shown.map((each) => h("li", null, one(each))),
      count > shown.length && h("li", { class: "faint" }, t("and {n} more", { n: count - shown.length }))));
}

const mount = ({ path, volume: name, is_stale: isStale, is_sub_path: isSubPath }) => h("div", null,
  h("span", { class: "mono" }, path), " ", h("span", { class: "origin" }, "← ", name), isStale && stale(isSubPath ? t("old files until a restart") : t("old files")));

function volume(view, { name, type, sources, path, claim, is_in_memory: isInMemory }) {
  const plain = {
    emptyDir: isInMemory ? t("emptyDir in memory: deleted with the pod") : t("emptyDir: deleted with the pod"),
    hostPath: t("hostPath: {path} on the node", { path }),
  }[type] ?? type;
  const isBroken = claim?.is_bound === false || sources.some(({ exists, optional }) => !exists && !optional);
  return h("li", { key: name, class: isBroken ? "bad" : "" }, h("b", null, name),
    sources.length ? sources.map((each) => h("div", null, source(view, each), claim && [` · ${claim.size}`, !claim.is_bound && flag("bad", t("not bound"))]))
      : h("div", null, plain));
}
