// The `scaling` figure: a Deployment's traffic, a bar for each pod's usage, and its autoscaler's formula.

import { h } from "preact";
import { podStatus, statusWord } from "../cluster/status.ts";
import { shownAt, slider } from "../panels/slider.js";
import { demandOf, healthOf } from "../state/demand.js";
import { namesOf } from "../state/names.js";
import { scalingOf } from "../state/scaling.js";
import { podBlock, serviceCard } from "./objects.tsx";
import { kindLabel, laneStyle, link, named, state } from "./parts.tsx";
import { number, t } from "../words.js";
import { TOLERANCE, decimal, metricOf, statusOf } from "./scaling-facts.js";
import "../../css/figures/scaling.css";

/** How many bars there's room for when no autoscaler sets a maximum, and at most. */
const SLOTS = { usual: 10, max: 24 };
/** Without a target, a pod counts as overloaded above this CPU usage. */
const BUSY_PERCENT = 85;
const SLIDER = { place: "traffic", max: 600, step: 20 };

export function draw(view, name, ...options) {
  const scaling = scalingOf(view.store, name);
  const { autoscaler, pods, rate } = scaling;
  const metric = metricOf(scaling);
  const isFailing = healthOf(demandOf(view.store)[`default/${name}`]).level === "bad";
  const slots = Math.min(SLOTS.max, Math.max(autoscaler?.max ?? SLOTS.usual, pods.length));
  return h("div", { style: laneStyle(view.store.table("service")[`default/${name}`]) },
    rate && [customers(view, scaling, options.includes("slider")), link(rate.rps ? "flowing" : "idle", rate.rps > 0 && experience(view, name, rate))],
    named(view, [`service/${name}`, `deployment/${name}`], { class: "card" },
      h("div", { class: "title" },
        rate ? serviceCard(view, `default/${name}`, { names: [] }) : [kindLabel("Deployment", t("Deployment")), h("b", null, name)], h("small", null, metric.caption),
        metric.target > 0 && h("small", { class: "legend" }, t("target"), " ", metric.format(metric.target))),
      rate?.keeps && connections(scaling, slots),
      h("div", { class: "bars" },
        Array.from({ length: slots }, (_, i) => (pods[i] ? bar(view, pods[i], metric, isFailing) : h("div", { key: i, class: "slot unused" }))),
        metric.target > 0 && h("i", { key: "target", class: "target", style: `bottom:${metric.heightOf(metric.target)}%` }))),
    named(view, ["formula"], { class: `calculation ${autoscaler ? "card" : ""}` },
      metric.sum && !metric.sum.trouble && formula(metric),
      h("p", null, statusOf(scaling, metric.sum, view.now).map((sentence) => [h("span", null, sentence), " "]))));
}

/** Draw a wire to each pod that holds open connections. */
function connections({ rate, pods }, slots) {
  const connected = new Set(rate.pods.filter(([, rps]) => rps > 0).map(([key]) => key));
  return h("div", { class: "even" }, Array.from({ length: slots }, (_, i) => link(connected.has(pods[i]?.[0]) ? "flowing" : "")));
}

/** Show what the load means for customers: first they wait longer, and then their requests fail. */
function experience(view, name, rate) {
  const { level, text } = healthOf(demandOf(view.store)[`default/${name}`]);
  return level === "bad" ? state(level, text) : t("wait {n} ms", { n: rate.latency_ms });
}

/** Unless it `isAlwaysOn`, the slider can only be dragged while a task highlights the customers. */
function customers(view, { route, rate }, isAlwaysOn) {
  const rps = rate.rps / 1000;
  const shown = shownAt(SLIDER.place, rps);
  const max = Math.max(SLIDER.max, rps);
  const text = t("{n} requests per second", { n: number(shown) });
  const send = (value) => view.lab.press({ do: "load", route, rps: value, ...(rate.keeps && { keeps: true }) }, SLIDER.place);
  return named(view, ["users"], { tag: "label", class: "card demand" },
    h("b", null, t("Customers")),
    slider(SLIDER.place, rps, send, {
      min: 0, max, step: SLIDER.step, style: `--part:${((shown / max) * 100).toFixed(1)}%`,
      disabled: !view.lab || !(isAlwaysOn || view.light.includes("users")), "aria-label": t("Customers"), "aria-valuetext": text,
    }),
    h("b", { class: "num" }, t("{n}/s", { n: number(shown) })));
}

function bar(view, [key, pod], metric, isFailing) {
  const phase = podStatus(pod, view.store);
  const usage = metric.usageOf(key, pod);
  const text = phase !== "ok" ? statusWord(phase) : usage === null ? "?" : metric.format(usage);
  const names = [...namesOf(view.store, "Pod", key), ...(pod.node ? [] : ["queue"])];
  const isOver = usage > (metric.target * (1 + TOLERANCE) || BUSY_PERCENT);
  const children = [phase === "ok" && usage > 0 && h("i", { style: `height:${metric.heightOf(usage)}%` }), h("b", { class: "num" }, text)];
  return podBlock(view, key, { names, size: "dot", class: `slot pod-bar ${isOver ? (isFailing ? "is-failing" : "is-over") : ""}`, label: `${pod.name}, ${text}`, onSelect: undefined, children });
}

function formula({ sum, label, format, formatSum = format, fromSum }) {
  const term = (name, value, caption) => h("span", { class: `operand ${name}` }, h("b", { class: "num" }, value), h("small", null, caption));
  const sign = (text) => h("span", { class: "operator" }, text);
  const isExact = decimal(sum.exact) === String(sum.replicas);
  return h("div", { class: "formula" },
    term("", sum.pods, t("pods")), sign("×"),
    term("used", formatSum(fromSum(sum.used)), label), sign("÷"),
    term("wanted", formatSum(fromSum(sum.target)), t("target")), sign("="),
    term("", decimal(sum.exact), !isExact && (sum.kept ? t("close enough") : t("round up"))), sign("→"),
    term("needed", sum.replicas, t("needed")));
}
