// Each app has the color of its Service. The lab assigns the colors, so they're the same in every view and browser.

import type { ServiceRow, Tables } from "./rows.ts";

const COLORS = 6;

export const serviceColor = ({ lane }: { lane: number }): string => `var(--l-${lane % COLORS})`;

interface App {
  ns: string;
  app: string;
  labels?: Record<string, string>;
}

/** Return an app's Service: the one that's named for it, or else one that selects its labels. */
export function serviceOf(store: Tables, { ns, app, labels = {} }: App): ServiceRow | undefined {
  const services = Object.values(store.table("service")).filter((service) => !service.system && service.ns === ns);
  const selects = ({ selector }: ServiceRow) =>
    Object.keys(selector).length > 0 && Object.entries(selector).every(([key, value]) => labels[key] === value);
  return services.find((service) => (service.selector.app ?? service.name) === app) ?? services.find(selects);
}

/** Return the CSS color of a pod's app, or undefined if the app has no Service. */
export function appColor(store: Tables, app: App): string | undefined {
  const service = serviceOf(store, app);
  return service && serviceColor(service);
}
