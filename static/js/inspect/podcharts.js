// The small charts inside a container's card: memory over time, CPU and probe results.

import { h } from "preact";
import { clock, lasting, quantity, t } from "../words.js";

/** The memory chart covers the shortest of these that includes all of the history, or else the last. */
const WINDOWS_MS = [1, 2, 5, 10, 30].map((minutes) => minutes * 60_000);
/** Room above the highest value, so that it doesn't touch the edge. */
const HEADROOM = 1.12;

const percent = (share) => `${(100 * share).toFixed(2)}%`;

/** Draw the legend for the lines that mark a request and a limit. */
function bounds({ request, limit }, format) {
  return h("span", { class: "bounds" },
    request ? h("span", { class: "at-request" }, t("request {amount}", { amount: format(request) })) : h("span", null, t("no request")),
    limit ? h("span", { class: "at-limit" }, t("limit {amount}", { amount: format(limit) })) : h("span", null, t("no limit")));
}

function heading(name, amounts, format) {
  return [
    h("dt", { "data-term": "limit" }, name),
    h("dd", { class: "amounts" }, amounts.used !== null && h("b", { class: "num" }, format(amounts.used)), bounds(amounts, format)),
  ];
}

/** Draw the rows for a container's memory. A cross marks each exit with an error. */
export function memoryChart({ memory, exits }, now) {
  const { samples, request, limit } = memory;
  if (!samples.length) return heading(t("Memory"), memory, quantity);
  // The chart of a container that has stopped stays on its last run.
  const [lastAt, lastAmount] = samples.at(-1);
  const end = lastAmount ? now : Math.min(now, lastAt + WINDOWS_MS[2]);
  const length = WINDOWS_MS.find((each) => each >= end - samples[0][0]) ?? WINDOWS_MS.at(-1);
  const peak = Math.max(...samples.map(([, amount]) => amount));
  const top = Math.max(peak, request ?? 0, limit ?? 0) * HEADROOM;
  const x = (at) => Math.max(0, 1 - (end - at) / length);
  const y = (amount) => 1 - amount / top;
  const steps = samples.map(([at, amount]) => `H${x(at)}V${y(amount)}`).join("");
  const line = `M${x(samples[0][0])} ${y(samples[0][1])}${steps}H1`;
  const amountBefore = (instant) => samples.findLast(([at, amount]) => amount && at <= instant)?.[1] ?? 0;
  const period = end === now ? t("last {span}", { span: lasting(length) }) : t("until {clock}", { clock: clock(end) });
  const isFlat = samples.length === 1;
  return [
    heading(t("Memory"), memory, quantity),
    h("dd", { class: `memory ${isFlat ? "flat" : ""}` },
      h("div", { role: "img", "aria-label": t("Memory usage, {period}. The peak was {amount}.", { period, amount: quantity(peak) }) },
        h("svg", { viewBox: "0 0 1 1", preserveAspectRatio: "none" },
          h("path", { class: "area", d: `${line}V1H${x(samples[0][0])}Z` }),
          request > 0 && h("path", { class: "at-request", d: `M0 ${y(request)}H1` }),
          limit > 0 && h("path", { class: "at-limit", d: `M0 ${y(limit)}H1` }),
          h("path", { class: "used", d: line })),
        exits.filter(({ code, finished }) => code && finished >= Math.max(end - length, samples[0][0])).map(({ finished }) =>
          h("i", { style: { left: percent(x(finished)), top: percent(y(amountBefore(finished))) } }, "✕"))),
      h("small", { "aria-hidden": true }, period)),
  ];
}

/** Draw the rows for a container's CPU. */
export function cpuBar(cpu) {
  const { used, request, limit } = cpu;
  const top = Math.max(used, request ?? 0, limit ?? 0) * HEADROOM;
  const mark = (name, amount) => amount > 0 && h("i", { class: name, style: { left: percent(amount / top) } });
  return [
    heading("CPU", cpu, (amount) => `${amount}m`),
    used !== null && (request > 0 || limit > 0) && h("dd", { class: "cpu", "aria-hidden": true },
      h("i", { class: "used", style: { width: percent(used / top) } }), mark("at-request", request), mark("at-limit", limit)),
  ];
}

/** Draw a probe's latest results, oldest first. */
export function probeResults({ results }) {
  if (!results) return null;
  if (!results.length) return h("div", { class: "faint" }, t("no results yet"));
  const looks = { passed: ["", t("Passed")], failed: ["✕", t("Failed")], errored: ["?", t("Couldn’t run")] };
  const label = t("{passed} of the last {all} probes passed. Latest result: {latest}.", {
    passed: results.filter(([, outcome]) => outcome === "passed").length, all: results.length, latest: looks[results.at(-1)[1]][1],
  });
  return h("div", { class: "results", role: "img", "aria-label": label }, results.map(([at, outcome]) =>
    h("i", { class: outcome, title: `${clock(at)} ${looks[outcome][1]}` }, looks[outcome][0])));
}
