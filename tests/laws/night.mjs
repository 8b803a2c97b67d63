// Draws the night after each line that test_on_call_laws.py sends, and reports whatever no line has shown.

import process from "node:process";
import { createInterface } from "node:readline";

import { findingOf } from "../../static/js/pages/on-call/night/findings.ts";
import { DARK } from "../../static/js/pages/on-call/night/parts.ts";
import { tablesOf } from "../../static/js/pages/on-call/night/rows.ts";
import { buildNight } from "../../static/js/pages/on-call/night/scene.ts";
import { Sight } from "../../static/js/pages/on-call/night/sight.ts";

const partsOf = (value) => (value && typeof value === "object" ? [value, ...Object.values(value).flatMap(partsOf)] : []);
const wordsOf = (text) => new Set(text.split(/[^\w-]+/));

function draw(lines, tables, now) {
  const store = { table: (name) => tables[name] ?? {}, now: () => now, readAt: now };
  const scene = buildNight({ sight: new Sight(lines), now, changedAt: 0, store, routes: [] });
  // The customers are the monitoring, which needs no command.
  return { ...scene, traffic: { ...scene.traffic, customers: undefined, flows: undefined } };
}

/** Yield what breaks a law. `names` are those of the cluster's objects. */
function* check(lines, { tables, now, names }) {
  const scene = draw(lines, tables, now);
  const shown = new Set(lines.flatMap((line) => line.shown));
  const printed = lines.map(({ text, output }) => `${text}\n${output}`).join("\n") + [...shown].join(" ");
  for (const { target, light } of partsOf(scene).filter((part) => part.target && part.target.kind !== DARK)) {
    const isShown = shown.has(`${target.kind}/${target.key}`) || (target.kind === "Node" && printed.includes(target.key));
    if (!isShown || !light) yield `${target.kind}/${target.key} is drawn`;
  }
  const texts = partsOf([scene, tablesOf(new Sight(lines)), findingOf(lines.at(-1))]).flatMap((part) => Object.values(part));
  const words = wordsOf(texts.filter((each) => typeof each === "string").join(" "));
  for (const name of names) if (words.has(name) && !printed.includes(name)) yield `${name} is named`;
}

const silhouettes = new Set();
let lines = [];
for await (const text of createInterface({ input: process.stdin })) {
  const moment = JSON.parse(text);
  lines = [...(moment.is_first ? [] : lines), moment.line];
  silhouettes.add(JSON.stringify(draw([], moment.tables, moment.now)));
  for (const problem of check(lines, moment)) {
    process.stdout.write(`${moment.name}: ${problem}\n`);
    process.exitCode = 1;
  }
}
if (silhouettes.size !== 1) {
  process.stdout.write(`The dark shop has ${silhouettes.size} looks\n`);
  process.exitCode = 1;
}
