// The parts of the shop that are dark until their command has run. They're the same in every cluster.

import { t } from "../../../words.js";

/** The kind of a dark part's target, whose key is a `Part`. */
export const DARK = "Dark";

export const COMMANDS = {
  ingress: "kubectl describe ingress,gateways",
  services: "kubectl get services",
  pods: "kubectl get pods -o wide --show-labels",
  nodes: "kubectl get nodes",
  workloads: "kubectl get deployments,statefulsets",
  system: "kubectl get deployments,pods -A -o wide",
};

export type Part = keyof typeof COMMANDS;

export const partName = (part: Part): string =>
  ({
    ingress: t("Ingress"),
    services: t("Services"),
    pods: t("Pods"),
    nodes: t("Workers"),
    workloads: t("Deployments"),
    system: t("System pods"),
  })[part];
