// Commands that the learner can tap instead of typing.

import { h } from "preact";
import { command } from "../panels/terms.js";
import { t } from "../words.js";
import { filled } from "./sentences.js";

/** Where to start looking in an incident. They suit every incident, so they give nothing away. */
export const INCIDENT_COMMANDS = [
  "kubectl get pods", "kubectl get deployments", "kubectl get services", "kubectl get endpointslices", "kubectl get nodes",
  "kubectl events", "kubectl get pods -n kube-system",
];

/** Return the task's commands, with the values of the learner's run filled in. */
export const commandsOf = ({ phase, told }) => (phase.commands ?? []).map((line) => filled(line, told.values, told.step));

/** Draw a button for each command, which runs it in the terminal. */
export function chips(page, lines) {
  return lines.length > 0 && h("div", { class: "command-chips", role: "group", "aria-label": t("Commands") }, lines.map((line) =>
    h("button", { type: "button", key: line, title: t("Run in the terminal"), onclick: () => page.dock.run(line) }, command(line))));
}
