// Parses the editor's text into YAML documents, and finds places in them.

import * as YAML from "yaml";

import { isGap } from "./schema.js";

/** Longer texts get no help, because parsing them would delay typing. */
const CHARACTERS_MAX = 20_000;
/** Deeper values are skipped, so that they can't overflow the stack. */
const DEPTH_MAX = 50;
const LONE_GAP = /^( *)(_{3,})(?= *(#.*)?$)/gm;
// Every scalar stays a string, because kubectl's rules for numbers and booleans match neither YAML 1.1 nor 1.2.
const OPTIONS = { schema: "failsafe", prettyErrors: false, uniqueKeys: (a, b) => a.value === b.value && a.value !== "<<" && !isGap(a.value) };
let last = { text: "", documents: [] };

export const isTooLong = (text) => text.length > CHARACTERS_MAX;

/** Return the documents of a text, as far as they can be parsed. A gap on a line of its own counts as a blank line. */
export function parse(text) {
  if (text !== last.text) {
    const filled = text.replace(LONE_GAP, (gap) => " ".repeat(gap.length));
    last = { text, documents: isTooLong(text) ? [] : YAML.parseAllDocuments(filled, OPTIONS) };
  }
  return last.documents;
}

/**
 * Yield every scalar in a text with its `document`, the collection that is its `parent`, and whether it `isKey`.
 * `path` lists the keys and indexes that lead to a value, or to the map that holds a key.
 */
export function* scalarsOf(text) {
  for (const document of parse(text)) yield* walk(document.contents, { document, path: [], parent: null, isKey: false });
}

function* walk(node, place) {
  if (YAML.isScalar(node)) yield { ...place, node };
  if (!YAML.isCollection(node) || place.path.length > DEPTH_MAX) return;
  for (const [index, item] of node.items.entries()) {
    const inside = { ...place, parent: node };
    if (YAML.isPair(item)) {
      yield* walk(item.key, { ...inside, isKey: true });
      yield* walk(item.value, { ...inside, path: [...place.path, String(item.key?.value)] });
    } else {
      yield* walk(item, { ...inside, path: [...place.path, index] });
    }
  }
}

/** Return where the line around a position starts and ends. */
export function lineAround(text, position) {
  const end = text.indexOf("\n", position);
  return { from: text.slice(0, position).lastIndexOf("\n") + 1, to: end < 0 ? text.length : end };
}
