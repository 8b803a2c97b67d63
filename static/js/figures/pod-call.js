// The latest request that the learner sent from the terminal, as an arrow with its result.

import { h } from "preact";
import { link, state } from "./parts.tsx";
import { t } from "../words.js";

/** The arrow of a call that reaches nothing in the picture ends after this share of the width. */
const DEAD_END = 0.25;
/** A container that calls itself gets a loop of twice this width. */
const LOOP = 0.06;
const LOCAL_HOST = /^(localhost|127\..*|\[?::1\]?)$/;

/** Return the latest call, unless the pod that responded has been deleted since. */
export function latestCall(store) {
  const call = store.sentRequest;
  if (!call || (call.receiver && !store.table("pod")[call.receiver])) return null;
  return { ...call, isLocal: Boolean(call.sender) && (LOCAL_HOST.test(call.host) || call.receiver === call.sender) };
}

/** Return where an arrow starts and ends, as shares of a row's width. `to` is -1 if no column is the target. */
function arrowEnds(weights, from, to) {
  const sum = (some) => some.reduce((total, each) => total + each, 0);
  const middle = (i) => (sum(weights.slice(0, i)) + weights[i] / 2) / sum(weights);
  const start = middle(from);
  if (to === from) return [start - LOOP, start + LOOP];
  return [start, to >= 0 ? middle(to) : start + (start > 0.5 ? -DEAD_END : DEAD_END)];
}

/** Draw a call between two columns of the row above it. */
export function arrow(call, weights, from, to) {
  const [start, end] = arrowEnds(weights, from, to);
  const style = `margin-left:${Math.min(start, end) * 100}%;width:${Math.abs(end - start) * 100}%`;
  return h("div", { class: `call ${call.code ? "answered" : "failed"}` },
    h("i", { class: end > start ? "rightward" : "leftward", style, "aria-hidden": true }), summary(call));
}

/** Draw the learner's computer above the cluster, with its call if it made one. */
export function computer(call) {
  return h("div", { class: "outside" },
    h("div", { class: "card centered" }, h("b", null, t("Your computer")), call ? summary(call) : h("small", null, t("outside the cluster"))),
    link(call ? (call.code ? "flowing" : "broken") : "idle"));
}

export function summary({ host, port, code, trouble }) {
  const failure = { "refused": t("Connection refused"), "no-name": t("Unknown host") }[trouble] ?? t("No response");
  return h("div", { class: "centered summary" }, h("code", null, `${host}:${port}`),
    code ? state(code < 400 ? "ok" : "warn", code < 400 ? ["✓ ", t("Got a response")] : `HTTP ${code}`) : state("bad", ["✕ ", failure]));
}
