// Every figure that isn't part of the stage, by the name that lessons use. clusterlab/content/figures/ declares their arguments.

import type { FunctionComponent } from "preact";
import type { FigureProps } from "./kit/view.ts";

export interface Figure {
  default: FunctionComponent<FigureProps>;
  /** The optional tables that it reads. */
  topics?: string[];
  isCloseUp?: boolean;
}

export const CATALOG: Record<string, () => Promise<Figure>> = {
  browser: () => import("./browser.tsx"),
  "close-up": () => import("../close-ups/machine.tsx"),
  config: () => import("./config.tsx"),
  "control-loop": () => import("./control-loop.tsx"),
  deployment: () => import("../close-ups/deployment.tsx"),
  drain: () => import("./drain.tsx"),
  forwarding: () => import("./forwarding.tsx"),
  gateway: () => import("./gateway.tsx"),
  ingress: () => import("../close-ups/ingress.tsx"),
  job: () => import("./job.tsx"),
  layers: () => import("../close-ups/image.tsx"),
  manifest: () => import("./manifest.tsx"),
  migration: () => import("./migration.tsx"),
  permissions: () => import("./permissions.tsx"),
  placement: () => import("./placement.tsx"),
  pod: () => import("../close-ups/pod.tsx"),
  policies: () => import("./policies.tsx"),
  probes: () => import("./probes.tsx"),
  release: () => import("./release.tsx"),
  report: () => import("./report.tsx"),
  room: () => import("./room.tsx"),
  routing: () => import("./routing.tsx"),
  scaling: () => import("../close-ups/scaling.tsx"),
  secret: () => import("./secret.tsx"),
  security: () => import("./security.tsx"),
  servers: () => import("../close-ups/machine.tsx"),
  service: () => import("../close-ups/service.tsx"),
  shutdown: () => import("./shutdown.tsx"),
  startup: () => import("./startup.tsx"),
  statefulset: () => import("./statefulset.tsx"),
  usage: () => import("./usage.tsx"),
  volumes: () => import("./volumes.tsx"),
  vote: () => import("../close-ups/vote.tsx"),
  zones: () => import("./zones.tsx"),
};
