// The `startup` figure: a pod on its way to Ready, and the events and logs that say why it has stopped.

import { h } from "preact";
import { podTile } from "./objects.tsx";
import { named, podsOf, state } from "./parts.tsx";
import { many, t } from "../words.js";
import "../../css/figures/startup.css";

export const topics = ["startup"];

const NO_POD = { stages: ["node", "image", "start", "ready"].map((stage) => ({ stage })), log: null, previous_log: null };

const stageName = (stage) =>
  ({ node: t("Node"), init: t("Init"), sidecar: t("Sidecar"), image: t("Image"), start: t("Start"), ready: t("Ready") })[stage];

export function draw(view, workload, ...cards) {
  const key = podsOf(view, [workload]).at(-1);
  const row = view.store.table("startup")[key] ?? NO_POD;
  const pod = row === NO_POD ? null : view.store.table("pod")[key];
  const unfinished = row.stages.findIndex((each) => !each.is_done);
  const isReady = unfinished < 0;
  const at = isReady ? row.stages.length - 1 : unfinished;
  const level = row.is_stuck ? "bad" : isReady ? "ok" : "warn";
  return [
    h("div", { class: `card roomy ${pod ? "" : "dashed"}` },
      h("div", { class: "spread" },
        h("span", { class: "title" }, h("span", { class: "kind" }, t("Pod")), h("b", null, workload),
          row.restarts > 0 && h("small", null, many("{n} restart", "{n} restarts", row.restarts)),
          Number.isInteger(row.exit_code) && h("small", null, t("exit code {code}", { code: row.exit_code }))),
        pod ? state(level, pod.status) : state("", t("No pods"))),
      named(view, ["stages"], { tag: "ol", class: "even stages" }, row.stages.map(({ stage, detail }, i) =>
        h("li", { class: !pod || i > at ? "ahead" : i < at ? "passed" : `reached ${level}` },
          h("div", { class: "spot" }, pod && i === at ? podTile(view, key) : h("i", { "aria-hidden": true }, i < at && "✓")),
          h("b", null, stageName(stage)),
          h("small", null, (i <= at || stage !== "image") && detail))))),
    cards.length > 0 && h("div", { class: "cards" }, cards.map((card, i) => finding(view, card, row, !i && !view.explains))),
  ];
}

function finding(view, card, row, isCovered) {
  const container = !isCovered && row.init_container ? ` -c ${row.init_container}` : "";
  const [title, command, content] = {
    events: [t("Events"), "describe", eventText(row.event)],
    log: [t("Logs"), `logs${container}`, logText(row.log, t("No container has started yet."))],
    previous: [t("Previous logs"), "logs --previous", logText(row.previous_log, t("The container hasn’t restarted."))],
  }[card];
  return named(view, [card], { key: card, class: "card finding" },
    h("div", { class: "spread" }, h("b", null, title), h("code", null, `kubectl ${command}`)),
    isCovered ? h("p", { class: "card vacant covered" }, "?") : content);
}

const blank = (text) => h("p", { class: "card vacant" }, h("small", null, text));
const output = (text) => h("pre", { class: "output" }, text);
const eventText = (event) => (event ? output(event) : blank(t("No recent events.")));
const logText = (lines, reason) => (lines?.length ? output(lines.join("\n")) : blank(lines ? t("The logs are empty.") : reason));
