// What keeps pods off each node: its taints, and why it rejects the selected Pending pod.

import { h } from "preact";
import { t } from "../words.js";
import { shortTaint, wordsFor } from "../panels/verdicts.js";
import { noteOf } from "./notes.js";
import { colour, fit, pill, pillSize, wrapped } from "./pen.js";

/** The diagram already shows these in other ways: as a role, a cordon or NotReady. */
const SHOWN_ELSEWHERE = /^(node-role\.kubernetes\.io\/control-plane|node\.kubernetes\.io\/(unschedulable|unreachable|not-ready)):/;
/** The inspector has room for more. */
const LINES_MAX = 2;

/** Draw a label at the bottom of each node that has a restriction. */
export function restrictions(places, state, now) {
  const rejected = rejectionsByNode(state);
  return h("g", { key: "restrictions", class: "restrictions" }, Object.entries({ ...places.members, ...places.workers }).map(([name, box]) => {
    const node = state.table("node")[name];
    if (!node) return null;
    const isWorker = name in places.workers;
    const reasons = rejected[name]?.slice(0, isWorker ? LINES_MAX : 1).map((each) => `✕ ${each}`);
    const lines = (reasons ?? ownRestrictions(node, isWorker)).map((line) => fit(isWorker || !places.tall ? line : line.replace(/[^✕ ]+: /, ""), box.w - 22, 11));
    if (!lines.length) return null;
    // A worker's own note comes first on the edge.
    const note = isWorker ? wrapped(noteOf(node, state.table("machine")[name], now), box.w - 30, 11) : [];
    // A control plane node's edge is taken by its leases.
    const bottom = box.y + box.h + (isWorker ? 8 : -11) - (note.length ? pillSize(note).h : 0);
    const ink = colour(reasons ? "bad" : "warn-text");
    const size = pillSize(lines);
    const middle = isWorker || places.tall ? box.x + box.w / 2 : box.x + box.w + 6 - size.w / 2;
    return pill(name, middle, bottom - size.h / 2, lines, { stroke: ink, fill: ink, class: reasons ? "rejected" : "tainted", term: reasons ? "scheduler" : "taint" });
  }));
}

function ownRestrictions(node, isWorker) {
  const taints = node.taints.filter((taint) => !SHOWN_ELSEWHERE.test(taint));
  const key = taints.length === 1 && isWorker ? taints[0].replace(/^.*\//, "") : taints.map(shortTaint).join(", ");
  const parts = [!isWorker && node.unschedulable && t("cordoned"), key && t("Taint: {key}", { key })].filter(Boolean);
  return parts.length ? [parts.join(" · ")] : [];
}

function rejectionsByNode({ selection, verdicts, isPast }) {
  if (isPast || selection?.kind !== "Pod" || verdicts?.key !== selection.key || verdicts.told?.state !== "pending") return {};
  return Object.fromEntries(verdicts.told.rejections.flatMap(({ nodes, reasons }) =>
    nodes.map((node) => [node, reasons.map((reason) => wordsFor(reason)[1]).filter(Boolean)])));
}
