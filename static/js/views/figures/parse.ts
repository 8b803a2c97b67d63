// Reads a step's rows of figures. Three layers of `stage` are drawn by figures that bring their own workers.

import { LAYERS } from "../stage/view.ts";

const FIGURE_OF_LAYER = new Map([
  ["placement", "placement"],
  ["drain", "drain"],
  ["disks", "zones"],
]);
/** The layers that those figures take as options. */
const OPTIONS = ["only", "symptoms"];
/** A stage that has no other layers would only repeat those figures. */
const REPEATED = [...OPTIONS, "workers", "alone", "control-plane", "queue", "zones", "taints", "caption", "recovery"];

const isLayer = (word: string): boolean => (LAYERS as readonly string[]).includes(word);

function separateLayers([name, ...words]: string[]): string[][] {
  if (name !== "stage") return [[name, ...words]];
  const figures = words.flatMap((word) => FIGURE_OF_LAYER.get(word) ?? []);
  const shared = words.filter((word) => !isLayer(word) || OPTIONS.includes(word));
  return [
    ...figures.map((figure) => [figure, ...shared]),
    [name, ...words.filter((word) => !FIGURE_OF_LAYER.has(word))],
  ];
}

/** Return each row's figures, each as a name and its arguments. */
export function parse(rows: string[]): string[][][] {
  const parsed = rows.map((row) => row.split("|").flatMap((figure) => separateLayers(figure.trim().split(/\s+/))));
  const hasWorkers = parsed.flat().some(([name]) => [...FIGURE_OF_LAYER.values()].includes(name));
  const isRepeat = ([name, ...words]: string[]) =>
    ["stage", "workers"].includes(name) && words.filter(isLayer).every((layer) => REPEATED.includes(layer));
  return hasWorkers ? parsed.map((row) => row.filter((figure) => !isRepeat(figure))) : parsed;
}
