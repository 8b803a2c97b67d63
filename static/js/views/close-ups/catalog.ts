// The close-ups, by the name of their figure. A replay's single file holds these, and no other figure.

import type { Catalog } from "../figures/kit/view.ts";

export const CLOSE_UPS: Catalog = {
  "close-up": () => import("./machine.tsx"),
  deployment: () => import("./deployment.tsx"),
  ingress: () => import("./ingress.tsx"),
  layers: () => import("./image.tsx"),
  pod: () => import("./pod.tsx"),
  scaling: () => import("./scaling.tsx"),
  servers: () => import("./machine.tsx"),
  service: () => import("./service.tsx"),
  vote: () => import("./vote.tsx"),
};
