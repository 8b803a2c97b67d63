// A workload that scales itself: a bar for what each pod uses, a line for the target, and the sum between.
//
// As the calm picture it is a function of what is known: drawScaling(svg, state, now, view). What users ask
// for stands above it as a slider, for which a place is kept free.

import { h, render } from "preact";
import { scalingOf } from "../state/scaling.js";
import { clock, many, t } from "../words.js";
import { colour, fit, path, rect, text, widthOf } from "./pen.js";
import { phaseOf } from "./phases.js";
import { glyph } from "./pods.js";
import { baselineOf, exact, isRounded } from "./scalinglabels.js";

/** A projector shows the picture of a desk, larger. */
const DESK = { width: 1_080, height: 700 };
const PHONE = { width: 390, height: 372 };
const NARROW_PX = 760;
/** Places for pods where no autoscaler says how many there may be. */
const PLACES = 10;
const PLACES_MAX = 24;

const WIDE = { side: 48, slider: 34, bars: 132, foot: 44, gap: 14, bar: 92, card: 176, bottom: 26, number: 42, label: 14.5 };
const NARROW = { side: 14, slider: 12, bars: 82, foot: 24, gap: 4, bar: 40, card: 124, bottom: 10, number: 22, label: 11 };

/** Where the parts of the sum stand, in shares of its card. */
const PARTS = { pods: 0.067, times: 0.155, used: 0.27, over: 0.385, target: 0.48, is: 0.57, exact: 0.665, up: 0.775, needed: 0.9 };

/**
 * Make an SVG group show a workload at an instant, and return where its slider has room.
 * @param {SVGGElement} svg
 * @param {{width: number, height: number, scales: string}} view scales: the Deployment
 */
export function drawScaling(svg, state, now, view) {
  const found = scalingOf(state, view.scales);
  const places = placesOf(view, Math.max(found.autoscaler?.max ?? PLACES, found.pods.length));
  render([
    h("g", { key: "bars" }, places.bars.map((box, i) => bar(places, box, found.pods[i], goalOf(found.autoscaler)))),
    target(places, goalOf(found.autoscaler)),
    card(places, found, now),
  ], svg);
  return places;
}

/** Return the percentage that pods should use, 0 if there is none. */
const goalOf = (autoscaler) => (autoscaler?.live[0]?.percent && autoscaler.live[0].target) || 0;

function placesOf({ width: wide, height: high }, wanted) {
  const isNarrow = wide < NARROW_PX;
  const frame = isNarrow ? NARROW : WIDE;
  const scale = isNarrow ? Math.min(wide / PHONE.width, high / PHONE.height) : Math.max(1, Math.min(wide / DESK.width, high / DESK.height));
  const [width, height] = isNarrow ? [PHONE.width, PHONE.height] : [wide / scale, high / scale];
  const count = Math.min(PLACES_MAX, wanted);
  const room = width - 2 * frame.side;
  const gap = Math.min(frame.gap, room / count / 6);
  const w = Math.min(frame.bar, (room - gap * (count - 1)) / count);
  const top = height - frame.bottom - frame.card;
  const h = top - frame.foot - frame.bars;
  const besides = (all, mine) => (isNarrow && Number.isFinite(all) ? (all - mine * scale) / 2 : 0);
  return {
    isNarrow, frame, scale, width, height, left: besides(wide, width), top: besides(high, height),
    slider: { x: frame.side, y: frame.slider, w: room },
    bars: Array.from({ length: count }, (_, i) => ({ x: frame.side + i * (w + gap), y: frame.bars, w, h })),
    card: { x: frame.side - 12, y: top, w: room + 24, h: frame.card },
    // Nothing else of the cluster stands here.
    workers: {}, machines: {}, members: {}, services: {}, slots: {},
  };
}

/** Draw one pod: what it uses of the CPU that is reserved for it; or a place that is free. */
function bar({ isNarrow }, box, found, goal) {
  const radius = Math.min(15, box.w / 4);
  if (!found) return rect(box, { key: `free ${box.x}`, rx: radius, fill: "none", stroke: colour("line") });
  const [key, pod] = found;
  const phase = phaseOf(pod);
  const [middle, foot] = [box.x + box.w / 2, box.y + box.h];
  const used = pod.cpu ? Math.round((pod.cpu_now * 100) / pod.cpu) : null;
  const heightOf = (percent) => foot - (box.h * Math.min(100, percent)) / 100;
  const level = heightOf(used ?? 0);
  const isOver = used > (goal || 100);
  const clip = `bar-${Math.round(box.x)}`;
  const ink = { ok: "ok", start: "ok", pend: "warn" }[phase] ?? "bad";
  const isReady = phase === "ok";
  const size = Math.min(isNarrow ? 12 : 18, box.w / 2.5);
  const said = used === null ? "?" : `${used}%`;
  return h("g", { key, class: "arriving", role: "img", "aria-label": isReady ? `${pod.name}, ${said}` : `${pod.name}, ${pod.status}` },
    rect(box, { rx: radius, fill: colour("surface"), stroke: colour(ink), "stroke-width": 1.7, "stroke-dasharray": isReady ? null : "6 6" }),
    isReady && used > 0 && h("g", { "clip-path": `url(#${clip})` },
      h("clipPath", { id: clip }, rect(box, { rx: radius })),
      rect({ ...box, y: level, h: foot - level }, { fill: colour("ok-soft") }),
      isOver && rect({ ...box, y: level, h: heightOf(goal || 100) - level }, { fill: colour("warn-soft") }),
      path(`M${box.x} ${Math.max(level, box.y + 1.5)}h${box.w}`, { stroke: colour(isOver ? "warn" : "ok"), "stroke-width": 3 })),
    isReady ? text(middle, baselineOf({ level, line: goal ? heightOf(goal) : null, size, foot }), said, { size, weight: 700, anchor: "middle" }) : glyph(middle, box.y + box.h / 3, phase, isNarrow ? 1.4 : 2.4),
    box.w > 60 ? [glyph(middle - widthOf(pod.app, 15) / 2 - 6, foot + 22, phase, 1.2), text(middle + 4, foot + 27, fit(pod.app, box.w - 20, 15), { size: 15, weight: 650, anchor: "middle" })]
      : glyph(middle, foot + (isNarrow ? 13 : 20), phase, isNarrow ? 0.8 : 1.1));
}

/** The line that all bars are compared with. */
function target({ bars, isNarrow, frame }, wanted) {
  if (!wanted) return null;
  const [first, last] = [bars[0], bars.at(-1)];
  const y = first.y + first.h * (1 - Math.min(100, wanted) / 100);
  const said = t("target {n}%", { n: wanted });
  const size = isNarrow ? 11 : 15;
  const right = last.x + last.w - 4;
  return h("g", { key: "target", "data-term": "autoscaler" },
    path(`M${first.x - frame.side / 4} ${y}H${last.x + last.w + frame.side / 4}`, { stroke: colour("accent"), "stroke-width": 2.4, "stroke-dasharray": "8 7", "stroke-linecap": "round" }),
    rect({ x: right - widthOf(said, size) - 8, y: y - size * 1.9, w: widthOf(said, size) + 12, h: size * 1.6 }, { rx: 6, fill: colour("stage") }),
    text(right, y - size * 0.7, said, { size, weight: 650, anchor: "end", fill: colour("accent") }));
}

/** The sum, and below it what the autoscaler makes of it. */
function card(places, { autoscaler, pods }, now) {
  const { card: box, frame, isNarrow } = places;
  const live = autoscaler?.live[0];
  const isDone = live && !live.trouble;
  const said = sentences(autoscaler, live, pods, now);
  const first = isDone ? box.y + box.h - (isNarrow ? 32 : 24) : box.y + box.h / 2 + 5;
  const size = isNarrow ? 11.5 : 14.5;
  const lines = isNarrow ? said : [said.join(" ")];
  return h("g", { key: "sum", class: "sum" },
    autoscaler && rect(box, { rx: 18, fill: colour("surface"), stroke: colour("line") }),
    isDone && sum(box, frame, live, isNarrow),
    lines.map((line, i) => text(box.x + box.w / 2, first + i * 17, fit(line, box.w - 16, size, { weight: 500 }), { size, anchor: "middle", fill: colour("text2") })));
}

const amount = (each, value) => (each.percent ? `${value}%` : exact(value));

/** pods × use ÷ target = so many, rounded up if need be */
function sum(box, frame, live, isNarrow) {
  const y = box.y + frame.number * 1.85;
  const at = (part) => box.x + box.w * PARTS[part];
  const value = (part, content, label, ink = "text") => [
    text(at(part), y, content, { size: frame.number, weight: 700, anchor: "middle", fill: colour(ink) }),
    label && text(at(part), y + frame.label * 2.1, label, { size: frame.label, weight: 550, anchor: "middle", fill: colour("text2") })];
  const sign = (part, content) => text(at(part), y, content, { size: frame.number * 0.76, anchor: "middle", fill: colour("muted") });
  return [
    value("pods", live.pods, t("pods")), sign("times", "×"),
    value("used", amount(live, live.used), t("CPU usage"), "warn-text"), sign("over", "÷"),
    value("target", amount(live, live.target), t("target"), "accent"), sign("is", "="),
    value("exact", exact(live.exact), ""), sign("up", "→"),
    !isNarrow && isRounded(live) && text(at("up"), y + frame.label * 2.1, live.kept ? t("close enough") : t("rounded up"), { size: frame.label, weight: 550, anchor: "middle", fill: colour("text2") }),
    value("needed", live.replicas, t("needed"), "ok"),
  ];
}

/** What comes of the sum, in one or two sentences. */
function sentences(autoscaler, live, pods, now) {
  if (!autoscaler) return [many("The Deployment asks for {n} pod.", "The Deployment asks for {n} pods.", pods.length)];
  const next = autoscaler.next_at === null ? "" : t("Next check in {n} s.", { n: Math.max(0, Math.ceil((autoscaler.next_at - now) / 1000)) });
  return [verdict(autoscaler, live, pods), next].filter(Boolean);
}

function verdict(autoscaler, live, pods) {
  if (!live || live.trouble) {
    return pods.some(([, pod]) => !pod.cpu) ? t("These pods have no CPU request to compare usage against.") : t("No metrics yet.");
  }
  if (autoscaler.held_until) return t("It won’t scale down until {time}, in case the load returns.", { time: clock(autoscaler.held_until) });
  if (live.replicas > autoscaler.max) return t("The maximum is {n} pods.", { n: autoscaler.max });
  if (live.unready) return many("{n} new pod counts as idle until it’s ready.", "{n} new pods count as idle until they’re ready.", live.unready);
  if (live.kept) return t("Usage is within 10% of the target, so nothing changes.");
  return live.replicas > 2 * pods.length ? t("Only a limited number of pods can be added in one step.") : t("The autoscaler recalculates every 15 s.");
}
