// Panels that are fetched when they're first opened, which keeps them out of the first page load.

import { h } from "preact";
import { later } from "../later.js";
import { t } from "../words.js";

/** Return a panel that draws a module's export of this name once the module has loaded. */
export function deferred(load, name) {
  let getModule = null;
  return (store, ...rest) => {
    getModule ??= later(() => load(), () => store.changed());
    const module = getModule();
    return module ? module[name](store, ...rest) : [h("header", null, h("small", null, t("Loading…")))];
  };
}
