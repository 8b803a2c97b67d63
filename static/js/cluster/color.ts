// Each app has its own color. An app shares it with its Service, whose color the lab assigns, so it's the same in every view and browser.

import type { PodRow, ServiceRow, Tables } from "../core/rows.ts";

const COLORS = 10;
/** The first three lanes usually belong to the shop. */
const SHOP_LANES = new Map([
  ["web", 0],
  ["cart", 1],
  ["pay", 2],
]);
const SYSTEM_COLOR = "var(--app-system)";

export const serviceColor = ({ lane }: { lane: number }): string => `var(--app-${lane % COLORS})`;

/** Return the color of something that only has a name, such as a container on a plain server. */
export const nameColor = (name: string): string => serviceColor({ lane: laneOfName(name) });

export const laneOfName = (name: string): number =>
  SHOP_LANES.get(name) ??
  3 + ([...name].reduce((sum, character) => (sum * 31 + character.charCodeAt(0)) % 9973, 0) % (COLORS - 3));

interface App {
  ns: string;
  app: string;
  labels?: Record<string, string>;
  workload?: string;
}

/** A pod without a workload shares its color with the pods that have the same `app` label. */
const colorName = ({ app, labels, workload }: App): string => (!workload && labels?.app) || app;

/** Return an app's Service: the one that's named for it, or else one that selects its labels. */
function serviceOf(store: Tables, { ns, app, labels = {} }: App): ServiceRow | undefined {
  const services = Object.values(store.table("service")).filter((service) => !service.system && service.ns === ns);
  const selects = ({ selector }: ServiceRow) =>
    Object.keys(selector).length > 0 && Object.entries(selector).every(([key, value]) => labels[key] === value);
  return services.find((service) => (service.selector.app ?? service.name) === app) ?? services.find(selects);
}

const cache = new WeakMap<object, { services: object; lanes: Map<string, number> }>();

/** A Service gives its lane to one app. Each other app takes a free lane, starting from one that its name picks, so it rarely changes. */
function lanesOf(store: Tables): Map<string, number> {
  const [pods, services] = [store.table("pod"), store.table("service")];
  const cached = cache.get(pods);
  if (cached?.services === services) return cached.lanes;
  const apps = new Map<string, PodRow>();
  for (const pod of Object.values(pods).sort((a, b) => a.created - b.created)) {
    const key = `${pod.ns}/${colorName(pod)}`;
    if (!pod.system && !apps.has(key)) apps.set(key, pod);
  }
  const taken = new Set(
    Object.values(services)
      .filter((service) => !service.system)
      .map(({ lane }) => lane % COLORS),
  );
  const lanes = new Map<string, number>();
  const owners = new Set([...apps].filter(([key]) => services[key]).map(([key]) => services[key]));
  for (const [key, pod] of apps) {
    const service = serviceOf(store, pod);
    let lane = services[key]?.lane ?? (service && !owners.has(service) ? service.lane : undefined);
    if (lane === undefined) {
      lane = laneOfName(colorName(pod));
      for (let tries = 0; tries < COLORS && taken.has(lane); tries++) lane = (lane + 1) % COLORS;
      taken.add(lane);
    } else if (service) owners.add(service);
    lanes.set(key, lane);
  }
  cache.set(pods, { services, lanes });
  return lanes;
}

/** Return the CSS color of an app, or of one of its pods. */
export function appColor(store: Tables, app: App & { system?: boolean }): string {
  if (app.system) return SYSTEM_COLOR;
  return serviceColor({
    lane:
      lanesOf(store).get(`${app.ns}/${colorName(app)}`) ?? serviceOf(store, app)?.lane ?? laneOfName(colorName(app)),
  });
}
