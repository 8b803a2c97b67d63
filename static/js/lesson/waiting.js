// Time passes: what is waited for, how long it still takes, and the moments at which the clock stopped.

import { h } from "preact";
import { isWithin } from "../core/clock.ts";
import { Live } from "../core/signals.ts";
import { between, lasting, span, stopwatch, t } from "../words.js";
import { DeadEnd } from "../pages/lesson/dead-end.tsx";
import { hintCard, solvedCard } from "./help.js";
import { goOn, paragraphs, sentence } from "./parts.js";
import { splitAt } from "./sentences.js";
import { pressed, written } from "./texts.js";

/** Faster than this the lab no longer shows what happens as it would be felt. */
const FAST = 1.5;
/** From here on a wait sounds like one that nobody wants to sit through. */
const LONG_MS = 60_000;
/** The lab also pauses briefly between phases. */
const STALLED_MS = 3_000;

/** Draw a run: while it goes on, and where it stops by itself. */
export function waiting(page) {
  return [solvedCard(page), ...progress(page), hintCard(page)];
}

function progress(page) {
  const { run } = page;
  if (run.told.stop === "late") return [h(DeadEnd, { player: page, reason: paragraphs(page, run.phase.late) })];
  if (run.told.dead_end) return [h(DeadEnd, { player: page })];
  if (run.told.stop) return [yourWords(page), stopped(page), run.told.stop in run.phase.ways && tryAgain(page), goOn(page)];
  if (run.phase.asks && !run.told.asked && !run.asking) {
    return [yourWords(page), goOn(page, run.phase.button ? h("span", null, pressed(run.phase.button)) : t("Run it"))];
  }
  return [yourWords(page), h(Live, { draw: () => wait(page) }), resumeButton(page), past(page)];
}

let pace = { moment: "", isPaused: false, since: 0 };

/** The learner may have paused the lab, or the message to run it may have been lost in an outage. */
function resumeButton(page) {
  const { moment, lab: { store } } = page;
  const isPaused = Boolean(store.pace?.paused);
  if (moment !== pace.moment || isPaused !== pace.isPaused) pace = { moment, isPaused, since: performance.now() };
  return isPaused && !isWithin(pace.since, STALLED_MS) && h("button", { type: "button", class: "offer", onclick: () => page.lab.order({ pace: { paused: false } }).catch(page.changed) }, t("The lab is paused. Resume"));
}

/** The step ended in another way than the lesson intends. */
const tryAgain = (page) => h("button", { type: "button", class: "offer", onclick: () => page.act("reset") }, t("Try again"));

/** What the learner said stays in sight until it is answered by what happens. */
function yourWords({ run }) {
  const said = run.said();
  return said?.text && !run.told.verdicts.length && h("p", { class: "yours" }, t("You predicted"), h("b", null, written(said.text)));
}

/** The clock stopped here: how long after the beginning, and why this moment matters. */
function stopped(page) {
  const { run } = page;
  const since = run.phase.from && run.since(run.phase.from, run.told.stop, page.watch?.came);
  return [
    since && h("p", { class: "big num" }, stopwatch(since), " ", run.phase.since && h("small", null, written(run.phase.since))),
    paragraphs(page, run.stop?.text ?? run.phase.ways[run.told.stop]),
  ];
}

/** What the cluster waits for, in a sentence; null for what has none: how long such a thing takes says nothing. */
function reasonOf({ key, params }) {
  return {
    "waiting-for-lease": t("The cluster is waiting for a heartbeat from {node}.", params),
    "waiting-for-toleration": t("The cluster is still waiting for {node} to come back.", params),
    "waiting-for-ready": t("A new pod is starting on {node}.", params),
    "waiting-for-image": t("{node} is pulling an image.", params),
    "waiting-for-boot": t("{node} is booting.", params),
    "waiting-for-scale-down": t("The autoscaler is waiting in case traffic picks up again."),
    "waiting-for-office": t("The standby instances are waiting for the lease to expire.", params),
  }[key] ?? null;
}

/** What to look for where the lesson says nothing of its own: what was predicted, or what changes. */
function toWatch({ run }) {
  if (run.said()?.text) return t("Watch the diagram to see if you were right.");
  return run.step.do?.terminal ? t("Watch the terminal and the diagram.") : t("Watch what changes in the diagram.");
}

function wait(page) {
  const { store } = page.lab;
  const now = store.now();
  const { waiting: awaited, running_at: speed = 1 } = store.pace ?? {};
  const begun = page.run.told.marks[page.run.told.step] ?? page.watch?.begun;
  const end = page.run.phase.for && begun !== undefined ? begun + page.run.phase.for : null;
  // Unless the run times them, heartbeats aren't worth mentioning, and neither is anything else while a prediction is open.
  const isDistraction = !page.run.phase.from && (awaited?.reason?.key === "waiting-for-lease" || page.run.said()?.text);
  const reason = awaited?.reason && !isDistraction && reasonOf(awaited.reason);
  // A number is shown for what the run ends with, not for one of several things that happen meanwhile.
  const due = end ? { due: end, since: end - page.run.phase.for } : page.run.phase.from && reason && awaited;
  const [own] = page.run.phase.waiting ?? [];
  if (!due || due.due <= now) {
    return [
      sentence(own ? written(own) : reason || toWatch(page), { class: "sentence watching" }),
      h("p", { class: "more" }, t("The lesson will continue by itself.")),
    ];
  }
  const left = between(now, due.due);
  const share = Math.max(0, Math.min(1, (now - due.since) / (due.due - due.since)));
  // A long wait of the lab alone is told as the learner's own: nobody is to think of half an hour.
  const isLong = due.due - due.since >= LONG_MS;
  const isShown = !due.reason && speed > FAST && isLong;
  return h("div", { class: "wait" },
    h("h2", { class: "sentence small", tabindex: -1 }, own ? written(own) : due.reason ? reason : toWatch(page)),
    // Counting down a few seconds would look like a time limit.
    (due.reason || isLong) && h("p", { class: "big num", role: "timer" }, span(isShown ? left / speed : left), " ", h("small", null, t("left"))),
    h("i", { class: "meter", "aria-hidden": true }, h("u", { style: `width:${(share * 100).toFixed(1)}%` })),
    due.reason && h("p", { class: "more" }, speed > FAST ? t("A real cluster takes this long too. The lab is just fast-forwarding.") : t("A real cluster takes this long too.")),
    isShown && h("p", { class: "more" }, t("Fast-forwarding through {span} of lab time.", { span: lasting(due.due - due.since) })));
}

/** The moments that were stopped at, in their first sentences. */
function past(page) {
  const { run } = page;
  const { from, stops = {} } = run.phase;
  const since = (id) => run.since(from, id, page.watch?.came);
  const seen = Object.entries(stops).filter(([id]) => from && since(id) !== null);
  return seen.length > 0 && h("ol", { class: "seen" }, seen.map(([id, { text }]) =>
    h("li", { key: id }, h("time", { class: "num" }, stopwatch(since(id))), h("span", null, written(splitAt(text[0], "first")[0])))));
}
