// The inspector's panel for a pod.

import { h } from "preact";
import { between, moment, quantity, span, t } from "../words.js";
import { phaseOf, phaseWord } from "../diagram/phases.js";
import { tile } from "../diagram/pods.js";
import { laneFinder } from "../diagram/scene.js";
import { act, outcome } from "../panels/act.js";
import { explained } from "../panels/terms.js";
import { whyNotScheduled } from "../state/scheduling.js";
import { kv } from "./parts.js";
import { placement } from "./placement.js";
import { notScheduled } from "./queue.js";

const LIFE = ["Created", "Bound", "Started", "Ready"];

function lifeOf(pod) {
  if (!pod.node) return 1;
  if (pod.reality === "running" || pod.ready) return pod.ready ? 4 : 3;
  return 2;
}

export function pod(store, actions, key, now) {
  const row = store.table("pod")[key];
  if (!row) return null;
  const place = `pod ${key}`;
  const flag = row.ns === "default" ? "" : ` -n ${row.ns}`;
  const step = lifeOf(row);
  const words = [t("Created"), t("Scheduled"), t("Started"), t("Ready")];
  const [, kind, workload] = row.workload.split("/");
  const isolated = store.detail?.isolated ?? {};
  return [
    h("header", null,
      h("svg", { width: 40, height: 40, viewBox: "-1 -1 49 49", "aria-hidden": true },
        tile(null, key, row, { x: 0, y: 0 }, 47, { lane: laneFinder(store)(row) })),
      h("div", null, h("b", { class: "mono" }, row.name), h("small", null, [...new Set([t("Pod"), phaseWord(phaseOf(row)), row.status])].join(" · ")))),
    h("ol", { class: "life" }, LIFE.map((name, i) =>
      h("li", { class: i < step ? "done" : i === step ? "now" : "" }, h("i"), h("span", null, words[i])))),
    h("div", { class: "acts" },
      act(store, actions, { place, danger: true, term: "kill-container", label: t("Kill a container"),
        disabled: row.reality !== "running",
        command: `kill-container ${row.name}`, body: { do: "kill-container", pod: key, container: "" } }),
      act(store, actions, { place, danger: true, term: "delete-pod", label: t("Delete pod"),
        command: `kubectl delete pod ${row.name}${flag}`, body: { do: "delete-pod", pod: key } })),
    outcome(store, place),
    explainPod(store, row),
    placement(store, key, row),
    kv(
      [t("Owner"), row.owner
        ? [h("div", { class: "mono" }, row.owner), kind === "Deployment"
          && h("button", { class: "link mono", onclick: () => actions.select(kind, `${row.ns}/${workload}`) }, `${kind}/${workload}`)]
        : t("none, so nothing will replace this pod"), "owner"],
      [t("Node"), row.node ? h("button", { class: "link mono", onclick: () => actions.select("Node", row.node) }, row.node) : t("none yet"), "node"],
      [t("Requests"), `${row.cpu}m CPU · ${quantity(row.memory)}`, "requested"],
      [t("Used"), `${row.used_cpu}m CPU`, "used"],
      [t("Endpoint of"), row.services.length ? row.services.map((each) => each.split("/")[1]).join(", ") : t("no Service"), "endpoint"],
      row.ip && [t("IP address"), h("span", { class: "mono" }, row.ip)],
      isolated.Ingress && [t("Inbound"), allowed(isolated.Ingress)],
      isolated.Egress && [t("Outbound"), allowed(isolated.Egress)],
      [t("Restarts"), String(row.restarts), "restarts"],
      [t("Created"), `${moment(row.created)} · ${t("{span} ago", { span: span(between(row.created, now)) })}`],
    ),
  ];
}

const allowed = (policies) => t("only traffic allowed by NetworkPolicy {names}", { names: policies.join(", ") });

function explainPod(store, row) {
  const phase = phaseOf(row);
  const words = {
    ghost: t("This pod is a ghost. The API still lists it as running, but it’s no longer running on its node."),
    orphan: t("This pod is running, but its node is cut off and can’t report its status."),
    gone: row.ghost || row.reality === "stopped" || row.reality === "none"
      ? t("This pod stays Terminating until the kubelet on {node} confirms that it has stopped.", { node: row.node })
      : t("This pod was told to stop. It has a grace period of {n} s to shut down.", { n: row.grace ?? 30 }),
    pend: t("This pod waits in the scheduling queue until a suitable node is available."),
  };
  const why = phase === "pend" && whyNotScheduled(store);
  return why ? notScheduled(why) : words[phase] && h("p", { class: "explain" }, explained(words[phase]));
}
