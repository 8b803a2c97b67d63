// Plays the visits from record.py through the page's director, stage model and caption, and reports what breaks a law.

import process from "node:process";
import { createInterface } from "node:readline";

import { Director } from "../../static/js/core/director.ts";
import { apply } from "../../static/js/state/fold.js";
import { buildScene } from "../../static/js/views/stage/model/build.ts";
import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";
import { setOpened } from "../../static/js/words.js";
import { CONTROL_LAWS } from "./control-laws.mjs";
import { LAWS as PICTURE_LAWS } from "./laws.mjs";
import { SHOP_LAWS } from "./shop-laws.mjs";
import { OUTAGE_LAWS, STORY_LAWS } from "./story-laws.mjs";

const LAWS = { ...PICTURE_LAWS, ...SHOP_LAWS, ...CONTROL_LAWS, ...STORY_LAWS, ...OUTAGE_LAWS };
const TURN_MS = 100;
/** Controllers and proxies take a moment to follow each other, so a violation counts once it's on screen for a second. */
const FRAMES_MIN = 10;
const FLEET = { ...WHOLE_LAB, layers: [...WHOLE_LAB.layers, "only"], isFleet: true };
const print = (line) => process.stdout.write(`${line}\n`);

function draw(shot, tables, options) {
  const store = { ...shot, table: (name) => tables[name] ?? {}, selection: null, follow: "", mayCommand: true };
  return buildScene({ store, setup: tables.tile ? FLEET : WHOLE_LAB, explains: true, controls: {}, ...options });
}

/** Return each screen, with its number of frames. The truth travels as a table, so the director's delay isn't a violation. */
function screensOf({ frames: [first, ...frames], futures }) {
  const [director, screens] = [new Director(), []];
  let [tables, readAt, step] = [{ ...first.state, truth: first.truth }, first.at, -1];
  setOpened(tables.settings.lab.opened);
  director.cut({ at: readAt, readAt, tables, pace: { mode: "auto", running_at: 1 } });
  for (const [index, frame] of frames.entries()) {
    if (frame.step !== step) director.catchUp();
    ({ step } = frame);
    if (frame.d.length || frame.truth) tables = { ...apply(tables, frame.d), truth: { ...tables.truth, ...frame.truth } };
    if (frame.d.length) readAt = frame.at;
    director.receive({ at: frame.at, readAt, tables, pace: { mode: "auto", running_at: frame.speed } }, frame.messages, index * TURN_MS);
    const [{ shot }, last] = [director, screens.at(-1)];
    if (shot.tables === last?.tables && shot.beat === last.beat && step === last.step) last.frames += 1;
    else {
      const redraw = (changes, options) => draw(shot, { ...shot.tables, ...changes }, options);
      screens.push({ ...shot, index, step, frames: 1, redraw, scene: redraw(), truth: shot.tables.truth, future: futures[step] });
    }
  }
  return screens;
}

/** A step of Why? stays on screen, so any violation counts. */
const lasting = (visit, screen) => ({ ...screen, visit, step: Infinity, index: visit.frames.length, frames: FRAMES_MIN });
const stepsOf = (visit) => Object.values(visit.stories).flatMap((story) => story.map((step) => lasting(visit, { ...step, story })));
const outagesOf = (visit) =>
  visit.outage ? [lasting(visit, { ...visit.outage, story: visit.stories.outage, text: visit.stories.outage.map(({ text }) => text).join(" / ") })] : [];

/** Return the frames that a law applied to, and the first lasting violation of each of its claims. */
function judge(law, screens) {
  const violations = new Map();
  let [applied, streaks] = [0, new Map()];
  for (const screen of screens) {
    const verdicts = [...law.check(screen)];
    if (verdicts.length) applied += screen.frames;
    const before = streaks;
    streaks = new Map(verdicts.filter(([, holds]) => !holds).map(([what]) => [what, (before.get(what) ?? 0) + screen.frames]));
    for (const [what, frames] of streaks) if (frames >= FRAMES_MIN && !violations.has(what)) violations.set(what, screen);
  }
  return { applied, violations };
}

const quote = (speech) => (speech ? ` (${speech.speaker}: ${speech.text})` : "");
const wordsOf = ({ text, scene: { caption, speech } = {} }) =>
  text ?? `[${caption.level || "calm"}] ${caption.happened} ${caption.next}`.trim() + quote(speech);
const totals = { visits: 0, frames: 0, broken: 0 };
const applied = Object.fromEntries(Object.keys(LAWS).map((name) => [name, 0]));
const unproven = new Set(process.argv.includes("--plant") ? Object.keys(LAWS) : []);

for await (const line of createInterface({ input: process.stdin })) {
  const visit = JSON.parse(line);
  const screens = screensOf(visit);
  const scriptTo = (step) => `${visit.start}: ${visit.script.slice(0, step + 1).join("; ")}`;
  if (process.argv.includes("--captions")) {
    print(scriptTo(Infinity));
    for (const [i, screen] of screens.entries())
      if (!i || wordsOf(screen) !== wordsOf(screens[i - 1])) print(`  ${screen.index / 10} s ${wordsOf(screen)}`);
    for (const { text } of stepsOf(visit)) print(`  Why? ${text}`);
  }
  let isBroken = false;
  for (const [name, law] of Object.entries(LAWS)) {
    const judged = OUTAGE_LAWS[name] ? outagesOf(visit) : STORY_LAWS[name] ? stepsOf(visit) : screens;
    const result = judge(law, judged);
    applied[name] += result.applied;
    isBroken ||= result.violations.size > 0;
    for (const [what, screen] of [...result.violations].slice(0, 2))
      print(`${visit.name} breaks "${name}" (${what}) after ${screen.index / 10} s\n  ${wordsOf(screen)}\n  --script "${scriptTo(screen.step)}"`);
    if (result.applied && unproven.has(name) && judge(law, judged.map((each) => ({ ...each, ...law.plant(each) }))).violations.size)
      unproven.delete(name);
  }
  totals.visits += 1;
  totals.frames += visit.frames.length - 1;
  totals.broken += Number(isBroken);
}

for (const [name, frames] of Object.entries(applied)) print(`${String(frames).padStart(8)} frames: ${name}`);
for (const name of unproven) print(`"${name}" didn't notice its planted fault`);
print(`${totals.broken} of ${totals.visits} visits broke a law, in ${totals.frames} frames`);
process.exitCode = Number(totals.broken > 0 || unproven.size > 0);
