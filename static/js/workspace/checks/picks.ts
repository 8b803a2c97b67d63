// The checks that an instructor can pick. The server turns them into the task format (picked_checks.py).

import { type OnPlace, send, waitFor } from "../../core/requests.ts";
import { t } from "../../words.js";

export interface Pick {
  kind: string;
  points: number;
  app: string;
  count: number;
  image: string;
  url: string;
  contains: string;
  served_by: string;
  service: string;
  path: string;
  failure: string;
  object: string;
  field: string;
  value: string;
}

/** The objects in a lab, and the checks that suit it. */
export interface Options {
  apps: { name: string; count: number; image: string; paths: string[]; is_ready: boolean }[];
  /** A check for each value that the solution set. */
  fields: Pick[];
  files: string[];
  services: string[];
  routes: string[];
  working_routes: string[];
  service_urls: string[];
  failures: Record<string, string>;
  suggested: Pick[];
}

export const kinds = (): string[][] => [
  ["ready", t("App is ready")],
  ["answers", t("Answers requests")],
  ["keeps-data", t("Keeps its data")],
  ["blocked", t("Traffic is blocked")],
  ["has-value", t("Field has a value")],
  ["survives", t("Survives a failure")],
];

export const loadOptions = async (url: string, onPlace: OnPlace): Promise<Options> =>
  waitFor((await send<{ url: string }>(url, {})).url, onPlace);

/** Return the fields that follow from choosing an app. */
export function forApp(name: string, { apps }: Options): Partial<Pick> {
  const app = apps.find((each) => each.name === name);
  return app ? { app: name, count: app.count, image: "", path: app.paths[0] ?? "" } : { app: name };
}

/** Return the most likely check of a kind. */
export function newPick(kind: string, options: Options): Pick {
  const { apps, fields, routes, services, service_urls: urls, suggested } = options;
  const withVolume = kind === "keeps-data" ? apps.find((each) => each.paths.length) : undefined;
  const app =
    kind === "answers" && routes.length ? "" : (withVolume?.name ?? (suggested[0]?.app || apps[0]?.name) ?? "");
  return (
    [...suggested, ...fields].find((each) => each.kind === kind) ?? {
      kind,
      points: 2,
      app,
      count: 1,
      image: "",
      contains: "",
      served_by: "",
      path: "",
      failure: "node",
      object: "",
      field: "",
      value: "",
      url: routes[0] ?? urls[0] ?? "",
      service: services[0] ?? "",
      ...forApp(app, options),
    }
  );
}

/** Return a new goal for a class. If it could be about several apps, the instructor has to choose one. */
export function newGoal(kind: string, options: Options): Pick {
  const pick = newPick(kind, options);
  const needsApp = ["ready", "keeps-data", "blocked", "survives"].includes(kind);
  return needsApp && options.apps.length > 1 ? { ...pick, app: "", image: "" } : pick;
}

/** Return whether a check is known to pass before anyone does anything. */
export function isAlreadyMet(pick: Pick, { apps, working_routes: working }: Options): boolean {
  if (pick.kind === "answers") return working.includes(pick.url) && !pick.app && !pick.contains && !pick.served_by;
  return (
    pick.kind === "ready" &&
    apps.some(
      (app) => app.name === pick.app && app.is_ready && pick.count <= app.count && ["", app.image].includes(pick.image),
    )
  );
}
