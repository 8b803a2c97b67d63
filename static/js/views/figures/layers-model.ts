// Which instruction made each layer, and which layers a push or a pull has to carry.

import type { Rows } from "../../core/rows.ts";
import type { Layer } from "../../core/subject-rows.ts";
import { shownLayers } from "../../state/layers.js";

export type Cargo = Layer & { trip: "skipped" | "waiting" | "moving" | "arrived" };

/** The layers of a base image are drawn as one. */
export const identityOf = ({ base, id }: Layer): string => base || id;

/** Return each instruction's layer. Edits move the lines that a build recorded, so a layer's name counts first. */
export function layersByLine(lines: NonNullable<Rows["file"]["lines"]>, layers: Layer[]): (Layer | undefined)[] {
  const candidates = lines.map(({ text }) =>
    layers.filter(({ base }) => (base ? /^FROM/i : /^(RUN|COPY|ADD)/i).test(text)),
  );
  const named = lines.map(({ text }, i) => {
    const found = candidates[i].filter(({ label }) => text.toLowerCase().includes(label.toLowerCase()));
    return found.find(({ id }) => id === lines[i].layer) ?? found[0];
  });
  return lines.map(
    ({ layer }, i) =>
      named[i] ?? candidates[i].find((each) => !each.base && each.id === layer && !named.includes(each)),
  );
}

/** Return a transfer's layers, lowest first. Each size counts only what has to travel. */
export function cargoOf({ layers }: Rows["work"]): Cargo[] {
  return (shownLayers(layers) as Layer[]).map((layer) => {
    const parts = layers.filter(
      (each) => identityOf(each) === identityOf(layer) && ["waiting", "moving", "done"].includes(each.state),
    );
    const areAll = (state: string) => parts.every((each) => each.state === state);
    return {
      ...layer,
      size: parts.reduce((total, { size }) => total + size, 0),
      trip: !parts.length ? "skipped" : areAll("done") ? "arrived" : areAll("waiting") ? "waiting" : "moving",
    };
  });
}
