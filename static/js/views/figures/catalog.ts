// Every figure that isn't part of the stage, by the name that lessons use. clusterlab/content/figures/ declares their arguments.

import type { ComponentChildren } from "preact";
import "../../../css/figures/base.css";
import type { FigureView } from "../../figures/parts.tsx";

export interface Figure {
  draw(view: FigureView, ...words: string[]): ComponentChildren;
  /** The optional tables that it reads. */
  topics?: string[];
}

export const CATALOG: Record<string, () => Promise<Figure>> = {
  browser: () => import("../../figures/browser.js"),
  config: () => import("../../figures/config.js"),
  "control-loop": () => import("../../figures/control-loop.tsx"),
  gateway: () => import("../../figures/gateway.js"),
  ingress: () => import("../../figures/ingress.js"),
  job: () => import("../../figures/job.js"),
  layers: () => import("../../figures/layers.js"),
  manifest: () => import("../../figures/manifest.js"),
  permissions: () => import("../../figures/permissions.js"),
  pod: () => import("../../figures/pod.js"),
  policies: () => import("../../figures/policies.js"),
  probes: () => import("../../figures/probes.js"),
  report: () => import("../../figures/report.js"),
  scaling: () => import("../../figures/scaling.js"),
  secret: () => import("../../figures/secret.js"),
  security: () => import("../../figures/security.tsx"),
  servers: () => import("../../figures/servers.js"),
  service: () => import("../../figures/service.js"),
  shutdown: () => import("../../figures/shutdown.tsx"),
  startup: () => import("../../figures/startup.js"),
  statefulset: () => import("../../figures/statefulset.js"),
  usage: () => import("../../figures/usage.js"),
  volumes: () => import("../../figures/volumes.js"),
};
