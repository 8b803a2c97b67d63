// What the shapes of the tiles mean, and how many there are of each: pods, and workers.

import { h } from "preact";
import { statusWord } from "../cluster/status.ts";
import { number, t } from "../words.js";
import { paintTile, pod } from "./paint.js";
import { PHASES, standingWord } from "./reading.js";

const PODS = ["r", "s", "f", "t", "g"];
const WORKERS = ["well", "lost", "silent", "failing", "starting", "cordoned"];
const SIGN = { width: 18, height: 12 };
/** A worker as it looks among a thousand. */
const TILE = { x: 0.5, y: 0.5, w: 17, h: 11 };

/** Return the legend of the workers that are shown, as `standings` has them. */
export function legend(state, all) {
  const pods = state.table("census").pods ?? countOf(all.flatMap(({ letters }) => [...letters]));
  const workers = countOf(all.map(({ standing }) => standing));
  return h("div", { class: "tiles-legend", key: "legend", role: "group", "aria-label": t("Counts by status") },
    list("pods", t("Pods"), PODS.map((letter) => entry(letter, statusWord(PHASES[letter]), pods[letter], (context) => pod(context, letter, 4, 1, 10)))),
    list("workers", t("Workers"), WORKERS.map((standing) => entry(standing, standingWord(standing), workers[standing],
      (context) => paintTile(context, { name: "", standing, letters: "", at: TILE }, 1)))));
}

/** Pods start as workers do: each line says whose words these are. */
const list = (key, word, entries) => h("ul", { key, "aria-label": word }, h("li", { key: "whose", class: "whose", "aria-hidden": true }, word), entries);

function countOf(kinds) {
  const counts = {};
  for (const kind of kinds) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

function entry(key, word, count = 0, paint) {
  return h("li", { key, class: count ? "" : "none" },
    h("canvas", { width: 2 * SIGN.width, height: 2 * SIGN.height, "aria-hidden": true, ref: (canvas) => canvas && draw(canvas, paint) }),
    word, " ", h("b", { class: "num" }, number(count)));
}

function draw(canvas, paint) {
  const context = canvas.getContext("2d");
  context.setTransform(2, 0, 0, 2, 0, 0);
  context.clearRect(0, 0, SIGN.width, SIGN.height);
  paint(context);
}
