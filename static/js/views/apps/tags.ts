// The small labels on an app or a namespace: its status, its rules, what it depends on and what it calls.

import { termOfKind } from "../../cluster/labels.tsx";
import type { AppRow, Dependency, GroupPod } from "../../core/app-rows.ts";
import { callStatus } from "../../state/calls.js";
import { because, between, many, span, t } from "../../words.js";
import { type Level, present, type Tag } from "../stage/model/scene.ts";
import { type App, isSame, type Namespace, objectKey, type Problem, worst } from "./arrange.ts";
import { type AppsView, levelOf, thingOf } from "./view.ts";

const QUOTAS_MAX = 3;
const USAGES_MAX = 2;

const joined = (...parts: (string | false | undefined)[]): string => present(...parts).join(" · ");
const problemAt = ({ row, problems }: App, kind: string, name: string) =>
  worst(problems.filter(({ object }) => isSame(object, kind, objectKey(row.ns, name))));

function objectTag(view: AppsView, app: App, kind: string, name: string, rest?: Partial<Tag>): Tag {
  return {
    ...thingOf(view, kind, objectKey(app.row.ns, name)),
    text: `${kind} ${name}`,
    term: termOfKind(kind),
    level: levelOf(view, problemAt(app, kind, name)),
    ...rest,
  };
}

/** Describe a workload, or one run of a CronJob. */
export function statusTags({ status, attempts }: Pick<AppRow, "status" | "attempts">): Tag[] {
  const words: Record<string, [string, Level] | undefined> = {
    "rolling-out": [t("Rolling out"), ""],
    stuck: [t("Rollout stuck"), "bad"],
    paused: [t("Rollout paused"), "warn"],
    suspended: [t("Suspended"), "warn"],
    complete: ["Complete", "ok"],
    failed: ["Failed", "bad"],
  };
  const [text, level] = words[status] ?? [];
  return present<Tag>(
    text && { key: "status", text, level },
    attempts?.failed && {
      key: "attempts",
      term: "job",
      level: "warn",
      text: t("Failed attempts: {n} (retry limit {limit})", { n: attempts.failed, limit: attempts.limit }),
    },
  );
}

export function workloadTags(view: AppsView, app: App): Tag[] {
  const {
    row,
    row: { autoscaler, next_at: nextAt },
  } = app;
  return present<Tag>(
    ...statusTags(row),
    row.schedule && { key: "schedule", text: row.schedule, term: "cronjob" },
    nextAt !== null && {
      key: "next",
      look: "plain",
      text: (now) => t("Next run in {span}", { span: span(between(now, nextAt)) }),
    },
    row.assumed_pod && {
      key: "assumed",
      // The workload's inspector has the guesses about an image, and the pod's has those about a script.
      target: view.store.table("guess")[`${row.ns}/${row.kind}/${row.name}`]
        ? { kind: row.kind, key: objectKey(row.ns, row.name) }
        : { kind: "Pod", key: objectKey(row.ns, row.assumed_pod) },
      isMarked: false,
      look: "dashed",
      text: t("Not checked"),
      label: t("ClusterLab only assumes that this app works. Select this label to see what it assumes."),
    },
    row.release &&
      view.explains && {
        key: "release",
        target: { kind: "Helm", key: row.release },
        text: `Helm ${row.release.split("/")[1]}`,
      },
    autoscaler &&
      objectTag(view, app, "HorizontalPodAutoscaler", autoscaler.name, {
        text: t("Autoscaler {min}–{max}", autoscaler),
        term: "autoscaler",
      }),
    ...row.budgets.map(({ name, allowed }) =>
      objectTag(view, app, "PodDisruptionBudget", name, {
        text: t("Disruptions allowed: {n}", { n: allowed }),
        term: "budget",
      }),
    ),
    ...row.policies.map(({ name }) => objectTag(view, app, "NetworkPolicy", name)),
    ...(view.columns.includes("uses") ? row.uses.map((each) => dependencyTag(view, app, each)) : []),
    ...callTags(view, app),
  );
}

/** Describe an object that no workload uses. */
export function unusedTag(view: AppsView, app: App): Tag {
  const { kind, name, uses } = app.row;
  return uses.length ? dependencyTag(view, app, uses[0]) : objectTag(view, app, kind, name);
}

function dependencyTag(view: AppsView, app: App, dependency: Dependency): Tag {
  const { kind, name, exists, stale, size, via } = dependency;
  const problem = problemAt(app, kind, name);
  const isDisk = kind === "PersistentVolumeClaim" && exists;
  const usages = [...new Set(via.map(describeUsage))];
  const details =
    view.hasDetails && exists
      ? [
          size,
          ...usages.slice(0, USAGES_MAX),
          usages.length > USAGES_MAX && t("+{n} more", { n: usages.length - USAGES_MAX }),
        ]
      : [];
  // The tag only shows a reference. In a task, a missing object is the diagnosis, so the learner has to inspect it.
  const { selection } = view.store;
  const isKnown =
    exists || view.explains || (selection?.kind === kind && selection.key === objectKey(app.row.ns, name));
  return objectTag(view, app, kind, name, {
    text: joined(isDisk ? name : `${kind} ${name}`, ...details, isKnown && describeTrouble(dependency, problem)),
    label: joined(kind, ...usages),
    look: isDisk ? "disk" : exists || !isKnown ? undefined : "dashed",
    ...(stale > 0 && !problem && { level: "warn", term: "old-value" }),
  });
}

function describeUsage({ how, at }: Dependency["via"][number]): string {
  return {
    env: t("As the variable `{name}`", { name: at }),
    "env-from": t("As environment variables"),
    mount: at ? t("Mounted at `{path}`", { path: at }) : t("As a volume"),
    "image-pull": t("To pull images"),
    identity: t("The pods’ identity"),
    owner: t("Owns this workload"),
    tls: t("TLS certificate"),
  }[how].replaceAll("`", "");
}

function describeTrouble({ exists, optional, stale, phase }: Dependency, problem?: Problem): string | undefined {
  if (problem) return because(problem.symptom);
  if (!exists) return optional ? t("Optional, and doesn’t exist") : t("doesn’t exist");
  if (stale)
    return many("Changed. {n} pod still has the old value", "Changed. {n} pods still have the old value", stale);
  return phase === "Bound" ? undefined : phase;
}

export function claimTags(view: AppsView, app: App, { claims }: GroupPod): Tag[] {
  return claims.map(({ name, size, phase }) =>
    objectTag(view, app, "PersistentVolumeClaim", name, {
      look: "disk",
      text: joined(name, view.hasDetails && size, phase !== "Bound" && phase),
    }),
  );
}

/** A working call already shows at the Service that it goes to. A tag selects that Service, or the caller if there is none. */
function callTags(view: AppsView, { key: app, row }: App): Tag[] {
  const calls = Object.entries(view.store.table("call"))
    .filter(([, call]) => call.app === app)
    .sort(([a], [b]) => a.localeCompare(b));
  return calls.flatMap(([key, call]): Tag[] => {
    const { isFailing, text } = callStatus(call, view.explains);
    if (!isFailing && !view.hasDetails) return [];
    const name = call.service.startsWith(`${row.ns}/`) ? call.service.slice(row.ns.length + 1) : call.host;
    const target = call.service
      ? { kind: "Service", key: call.service }
      : { kind: row.kind, key: objectKey(row.ns, row.name) };
    const isMarked = view.steps.some((step) => step.app === app && step.name === call.name);
    return [
      {
        key: `call ${key}`,
        target,
        isMarked,
        label: t("Calls"),
        text: joined(`→ ${name}`, text),
        level: isFailing ? "bad" : "",
      },
    ];
  });
}

export function namespaceTags(view: AppsView, { name: ns, quotas, terminating }: Namespace): Tag[] {
  const problems = view.explains ? Object.values(view.store.table("problem")) : [];
  const fullest = quotas.toSorted((a, b) => Number(b.full) - Number(a.full)).slice(0, QUOTAS_MAX);
  const tags = fullest.map(({ name, resource, used, hard, full }): Tag => {
    const key = objectKey(ns, name);
    const isExceeded = problems.some(
      ({ object, reason }) => isSame(object, "ResourceQuota", key) && reason.params.resource === resource,
    );
    return {
      ...thingOf(view, "ResourceQuota", key),
      key: `${key} ${resource}`,
      term: "quota",
      text: t("Quota: {resource} {used} of {hard}", { resource, used, hard }),
      level: isExceeded ? "bad" : full ? "warn" : "",
    };
  });
  return present<Tag>(terminating && { key: "status", text: "Terminating", level: "warn" }, ...tags);
}
