// Where to look first among many machines.

import { h } from "preact";
import { t } from "../words.js";
import { problems } from "../tiles/reading.js";

/** Of many machines those that are not well, the gravest first. */
export function firstLooks(store, actions, found = problems(store)) {
  return [
    h("h2", { key: "first" }, t("Needs attention")),
    found.length === 0 && h("p", { key: "well", class: "quiet" }, t("All workers are healthy, and no pods are waiting.")),
    h("div", { key: "looks", class: "first-looks" }, found.map((each) => h("button", {
      key: each.key, class: each.tone, "data-kind": each.kind, "data-key": each.name, onclick: () => actions.select(each.kind, each.name, true),
    }, h("b", null, each.title), h("small", null, each.detail)))),
  ];
}

/** The same beside the picture, as long as there is something to look at. */
export function firstLooksBeside(store, actions) {
  const found = problems(store);
  return found.length > 0 && h("section", { key: "looks", class: "card looks-beside" }, firstLooks(store, actions, found));
}
