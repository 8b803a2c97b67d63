// Every figure, by the name that lessons use. clusterlab/content/figures/ declares their arguments.

import type { ComponentChildren } from "preact";
import "../../../css/figures/base.css";
import * as browser from "../../figures/browser.js";
import * as capacity from "../../figures/capacity.js";
import * as config from "../../figures/config.js";
import * as controlPlane from "../../figures/control-plane.js";
import * as deployment from "../../figures/deployment.js";
import * as drain from "../../figures/drain.js";
import * as gateway from "../../figures/gateway.js";
import * as heartbeats from "../../figures/heartbeats.js";
import * as ingress from "../../figures/ingress.js";
import * as job from "../../figures/job.js";
import * as layers from "../../figures/layers.js";
import * as manifest from "../../figures/manifest.js";
import * as permissions from "../../figures/permissions.js";
import * as placement from "../../figures/placement.js";
import * as pod from "../../figures/pod.js";
import * as policies from "../../figures/policies.js";
import * as probes from "../../figures/probes.js";
import * as report from "../../figures/report.js";
import * as scaling from "../../figures/scaling.js";
import * as secret from "../../figures/secret.js";
import * as servers from "../../figures/servers.js";
import * as service from "../../figures/service.js";
import * as startup from "../../figures/startup.js";
import * as statefulset from "../../figures/statefulset.js";
import * as traffic from "../../figures/traffic.js";
import * as usage from "../../figures/usage.js";
import * as volumes from "../../figures/volumes.js";
import * as workers from "../../figures/workers.js";
import type { FigureView } from "./parts.tsx";

interface Figure {
  draw(view: FigureView, ...words: string[]): ComponentChildren;
  /** The optional tables that it reads. */
  topics?: string[];
}

export const CATALOG: Record<string, Figure> = {
  browser, capacity, config, "control-plane": controlPlane, deployment, drain, gateway, heartbeats, ingress, job, layers, manifest, permissions, placement,
  pod, policies, probes, report, scaling, secret, servers, service, startup, statefulset, traffic, usage, volumes, workers,
};
