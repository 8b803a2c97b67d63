// Reads a step's rows of figures. Some layers of `stage` are drawn by figures that bring their own workers.

import { LAYERS } from "../stage/view.ts";
import { separateVote } from "./vote-options.ts";

const FIGURE_OF_LAYER = new Map([
  ["placement", "placement"],
  ["drain", "drain"],
  ["disks", "zones"],
]);
/** The layers that those figures take as options. */
const OPTIONS = ["only", "symptoms"];
/** A stage that has no other layers would only repeat those figures. */
const REPEATED = [...OPTIONS, "workers", "alone", "control-plane", "queue", "zones", "taints", "caption", "recovery"];

/** The layers that ask for a Deployment's close-up, each with its option there. */
const DEPLOYMENT_OPTIONS = new Map([
  ["controller", "loop"],
  ["replicasets", "replicasets"],
  ["rollout", "rollout"],
]);
/** The other layers that it draws. */
const IN_DEPLOYMENT = "workers alone control-plane deployments replicas template versions suffixes customers".split(
  " ",
);

const isLayer = (word: string): boolean => (LAYERS as readonly string[]).includes(word);

function separateLayers([name, ...words]: string[]): string[][] {
  if (name !== "stage") return [[name, ...words]];
  const options = words.flatMap((word) => DEPLOYMENT_OPTIONS.get(word) ?? []);
  const apps = words.filter((word) => !isLayer(word));
  if (options.length && apps.length) {
    const rest = words.filter((word) => !DEPLOYMENT_OPTIONS.has(word));
    const closeUp = ["deployment", ...apps, ...options, ...rest.filter((word) => /^(customers|suffixes)$/.test(word))];
    const isWhole = rest.filter(isLayer).every((layer) => IN_DEPLOYMENT.includes(layer));
    return isWhole ? [closeUp] : [closeUp, ...separateLayers([name, ...rest])];
  }
  const figures = words.flatMap((word) => FIGURE_OF_LAYER.get(word) ?? []);
  const shared = words.filter((word) => !isLayer(word) || OPTIONS.includes(word));
  return [
    ...figures.map((figure) => [figure, ...shared]),
    [name, ...words.filter((word) => !FIGURE_OF_LAYER.has(word))],
  ];
}

/** A Deployment's close-up has the workers already, so the apps that `workers` names stand on its floors. */
function mergeWorkers(rows: string[][][]): string[][][] {
  if (!rows.flat().some(([name]) => name === "deployment")) return rows;
  const apps = rows.flat().flatMap(([name, ...words]) => (name === "workers" ? words : []));
  return rows.map((row) =>
    row.flatMap((figure) =>
      figure[0] === "workers" ? [] : [figure[0] === "deployment" ? [...figure, ...apps] : figure],
    ),
  );
}

/** Return each row's figures, each as a name and its arguments. */
export function parse(rows: string[]): string[][][] {
  const parsed = mergeWorkers(
    rows.map((row) =>
      row.split("|").flatMap((figure) => separateVote(figure.trim().split(/\s+/)).flatMap(separateLayers)),
    ),
  );
  const hasWorkers = parsed.flat().some(([name]) => [...FIGURE_OF_LAYER.values()].includes(name));
  const isRepeat = ([name, ...words]: string[]) =>
    ["stage", "workers"].includes(name) && words.filter(isLayer).every((layer) => REPEATED.includes(layer));
  return hasWorkers ? parsed.map((row) => row.filter((figure) => !isRepeat(figure))) : parsed;
}
