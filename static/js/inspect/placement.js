// Why a pod is on its node, or on none.

import { h } from "preact";
import { t } from "../words.js";
import { verdicts } from "../panels/verdicts.js";
import { whyNotScheduled } from "../state/scheduling.js";

/** Why it has no node stands there at once; why it has this one, when that is asked. */
export function placement(store, key, row) {
  if (!row.node) return row.deleting === null && row.unfit && !whyNotScheduled(store) && verdicts(store, key);
  return h("details", { class: "pairs", key: `judged ${key}`, open: store.isAskedWhere === key, ontoggle: ({ target }) => {
    store.isAskedWhere = target.open ? key : "";
    store.changed();
  } },
    h("summary", null, t("Why on {node}?", { node: row.node })), store.isAskedWhere === key && verdicts(store, key));
}
