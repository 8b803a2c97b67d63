// The inspector's panel for objects of any kind that has no panel of its own.

import { h } from "preact";
import { splitKey } from "./parts.js";

export function object(store, actions, key) {
  if (store.detailRefused) return null;
  const [ns, name] = splitKey(key);
  return [h("header", null, h("b", { class: "mono" }, name), h("small", null, [store.selection.kind, ns].filter(Boolean).join(" · ")))];
}
