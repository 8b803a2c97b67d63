// Every figure that isn't part of the stage, by the name that lessons use. clusterlab/content/figures/ declares their arguments.

import { CLOSE_UPS } from "../close-ups/catalog.ts";
import type { Catalog } from "./kit/view.ts";

export const CATALOG: Catalog = {
  ...CLOSE_UPS,
  browser: () => import("./browser.tsx"),
  config: () => import("./config.tsx"),
  "control-loop": () => import("./control-loop.tsx"),
  drain: () => import("./drain.tsx"),
  forwarding: () => import("./forwarding.tsx"),
  gateway: () => import("./gateway.tsx"),
  job: () => import("./job.tsx"),
  manifest: () => import("./manifest.tsx"),
  migration: () => import("./migration.tsx"),
  permissions: () => import("./permissions.tsx"),
  placement: () => import("./placement.tsx"),
  policies: () => import("./policies.tsx"),
  probes: () => import("./probes.tsx"),
  release: () => import("./release.tsx"),
  report: () => import("./report.tsx"),
  room: () => import("./room.tsx"),
  routing: () => import("./routing.tsx"),
  secret: () => import("./secret.tsx"),
  security: () => import("./security.tsx"),
  shutdown: () => import("./shutdown.tsx"),
  startup: () => import("./startup.tsx"),
  statefulset: () => import("./statefulset.tsx"),
  usage: () => import("./usage.tsx"),
  volumes: () => import("./volumes.tsx"),
  zones: () => import("./zones.tsx"),
};
