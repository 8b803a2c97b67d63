// Reads a card's facts from what its commands printed, so a card can't know more than the terminal does.

import { t } from "../../words.js";

/** What a line printed when it last ran. */
export interface Reading {
  output: string;
  hasFailed: boolean;
}

const indentOf = (row: string): number => row.search(/\S/);

/** Return a field of `kubectl describe`: the rest of its first row, and the rows that are indented below it. */
export function field(output: string, name: string): string[] {
  const rows = output.split("\n");
  const start = rows.findIndex((row) => row.trimStart().startsWith(`${name}:`));
  if (start < 0) return [];
  const end = rows.findIndex((row, index) => index > start && indentOf(row) <= indentOf(rows[start]));
  return [rows[start].trimStart().slice(name.length + 1), ...rows.slice(start + 1, end < 0 ? undefined : end)]
    .map((row) => row.trim().replace(/\s+/g, " "))
    .filter((row) => row && row !== "<none>");
}

const first = (output: string, name: string): string => field(output, name)[0] ?? "";

/** Return the output from a heading on. An init container's fields come before those of "Containers". */
const from = (output: string, heading: string): string =>
  output.slice(Math.max(0, output.search(new RegExp(`^ *${heading}:`, "m"))));

export const containerField = (output: string, name: string): string[] => field(from(output, "Containers"), name);

export const lastRows = (output: string, count: number): string =>
  output.trimEnd().split("\n").slice(-count).join("\n");

/** Return a log's newest rows, below what they mean if the app gave up. */
export function logRows(output: string, count: number): string[] {
  if (!output) return [];
  const rows = lastRows(output, count);
  const [fatal, name] = / FATAL (?:([A-Z][A-Z_]+) (?:must|is) )?/.exec(rows) ?? [];
  if (!fatal) return [rows];
  const meaning = name ? t("The app exited because of its setting {name}.", { name }) : t("Exited with an error");
  return [meaning, rows.slice(rows.indexOf(fatal) + 1)];
}

/** Read rows of owner, revision and image. Return one owner's revisions, newest first. */
export const revisions = (output: string, name: string): { revision: number; image: string }[] =>
  output
    .split("\n")
    .map((row) => row.split(/\s+/))
    .flatMap(([owner, revision, image]) => (owner === name ? { revision: Number(revision), image } : []))
    .sort((a, b) => b.revision - a.revision);

export const withoutProtocol = (ports: string[]): string[] => ports.map((each) => each.replaceAll("/TCP", ""));

export function endpointCount(output: string): number {
  const [, listed, more = 0] = /^(\S*)(?: \+ (\d+) more)?/.exec(first(output, "Endpoints"))!;
  return (listed ? listed.split(",").length : 0) + Number(more);
}

export const servicePort = (output: string): number => Number(/(\d+)\/\w+$/.exec(first(output, "Port"))?.[1]);

export const ingressRules = (output: string): string[] =>
  field(output, "Rules").flatMap((row) => /^(\/\S*) ([^\s:]+)/.exec(row)?.slice(1).join(" → ") ?? []);

export function readyPods(output: string): string {
  const wanted = /(\d+) desired/.exec(first(output, "Replicas"))?.[1] ?? "0";
  const ready = /(\d+) available/.exec(first(output, "Replicas"))?.[1];
  return ready
    ? t("{n} of {total} available", { n: ready, total: wanted })
    : t("{n} of {total} running", { n: parseInt(first(output, "Pods Status")), total: wanted });
}

/** Return the workload that a pod belongs to. A Deployment names each ReplicaSet after itself and the template's hash. */
export function workloadOf(output: string): [kind: string, name: string] | null {
  const [kind, name] = first(output, "Controlled By").split("/");
  const hash = /pod-template-hash=(\S+)/.exec(output)?.[1];
  if (kind === "ReplicaSet" && hash) return ["Deployment", name.replace(`-${hash}`, "")];
  return name ? [kind, name] : null;
}

const conditions = (output: string): Record<string, string> =>
  Object.fromEntries(field(output, "Conditions").map((row) => row.split(" ", 2)));

export function podStatus(output: string): string {
  const [state, reason = ""] = containerField(output, "State");
  const word = reason.startsWith("Reason: ") ? reason.slice("Reason: ".length) : state;
  if (first(output, "Status").startsWith("Terminating")) return t("Terminating");
  if (!first(output, "Node")) return `${t("Waiting for a node")} (Pending)`;
  if (word === "Running")
    return conditions(output).Ready === "True" ? t("Running and ready") : t("Running, but not ready");
  const meaning = {
    CrashLoopBackOff: t("Keeps exiting"),
    Error: t("Exited with an error"),
    OOMKilled: t("Ran out of memory"),
    ErrImagePull: t("Can’t pull its image"),
    ImagePullBackOff: t("Can’t pull its image"),
  }[word];
  return meaning ? `${meaning} (${word})` : (word ?? first(output, "Status"));
}

export function nodeStatus(output: string): string {
  const ready = conditions(output).Ready;
  if (ready === "True") return `${t("Healthy")} (Ready)`;
  return `${ready === "False" ? t("Reports a problem") : t("Stopped reporting")} (NotReady)`;
}

export function nodePressure(output: string): string {
  const { DiskPressure: disk, MemoryPressure: memory } = conditions(output);
  const short = [disk === "True" && t("Low on disk space"), memory === "True" && t("Low on memory")].filter(Boolean);
  return short.join(", ") || (disk === "False" ? t("Enough") : t("Not known"));
}

/** Read `systemctl status` over SSH. */
export function unitStatus(output: string): string {
  if (/^ssh: connect/m.test(output)) return t("The machine doesn’t respond at all");
  const [state] = first(output, "Active").split(" ");
  const meaning = {
    active: t("It’s running"),
    inactive: t("It’s stopped"),
    activating: t("It keeps exiting as it starts"),
    failed: t("Exited with an error"),
  }[state];
  return meaning ? `${meaning} (${state})` : lastRows(output, 1);
}

/** Read `curl -i`. */
export function responseStatus(output: string): string {
  const status = /^HTTP\/\S+ (\d+)/m.exec(output)?.[1];
  if (!status) return t("No response");
  return `${Number(status) < 400 ? t("The page opens") : t("The page doesn’t open")} (${status})`;
}
