// Looks for causes in each moment that test_hidden_cause_laws.py sends. The whole frames prove that each search can find one.

import process from "node:process";
import { createInterface } from "node:readline";

import { buildScene } from "../../static/js/views/stage/model/build.ts";
import { WHOLE_LAB } from "../../static/js/views/stage/view.ts";

const print = (line) => process.stdout.write(`${line}\n`);
const viewOf = (tables, now, explains) => ({
  store: { table: (name) => tables[name] ?? {}, now: () => now, readAt: now, selection: null, follow: "" },
  setup: WHOLE_LAB,
  explains,
});

const partsOf = (value) => (value && typeof value === "object" ? [value, ...Object.values(value).flatMap(partsOf)] : []);

/** Each search looks at every part of a frame or a scene, so it doesn't depend on where a cause is kept. */
const IN_FRAMES = {
  "a door": (part) => "is_open" in part || "missed_by" in part,
  "a place where requests stop": (part) => ["ingress", "service", "pod"].includes(part.at) && "rate" in part,
  "a protection's action": (part) => part.probe === true || part.budget === true || part["pre-stop"] === true,
  "a root cause": (part) => "cause" in part && "failed" in part,
};
const IN_SCENES = {
  "a shutter": (part) => part.shutter,
  "a wrong door": (part) => part.isMissed || part.at === "wall",
  "a strained pod": (part) => part.load === "overloaded",
  "a pod that has left": (part) => part.marks?.includes("departed"),
  "an acting protection": (part) => part.isActing,
  "a pile": (part) => "isGrowing" in part,
  "a stream's stopping place": (part) => ["failed", "retried"].includes(part.outcome) && part.at !== "unknown",
  "a spoken line": (part) => part.speaker,
};

const find = (searches, value) => Object.keys(searches).filter((name) => partsOf(value).some(searches[name]));
const unproven = new Set(Object.keys({ ...IN_FRAMES, ...IN_SCENES }));

function report(name, where, causes) {
  if (!causes.length) return;
  print(`${name}: ${where} shows ${causes.join(", ")}`);
  process.exitCode = 1;
}

for await (const line of createInterface({ input: process.stdin })) {
  const { name, now, whole, hidden } = JSON.parse(line);
  for (const each of [...find(IN_FRAMES, whole), ...find(IN_SCENES, buildScene(viewOf(whole, now, true)))]) unproven.delete(each);
  for (const [viewer, tables] of Object.entries(hidden)) {
    report(name, `the frame for ${viewer}`, find(IN_FRAMES, tables));
    // An exam has no picture.
    if (tables.route) report(name, `the scene for ${viewer}`, find(IN_SCENES, buildScene(viewOf(tables, now, false))));
  }
}

for (const name of unproven) print(`The search for ${name} found none in the whole frames`);
if (unproven.size) process.exitCode = 1;
