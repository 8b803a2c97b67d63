// The list of kubeconfigs in the Connect kubectl dialog.

import { h } from "preact";
import { language, t } from "../words.js";

const UNITS = [["day", 86_400], ["hour", 3_600], ["minute", 60]];

/**
 * Draw the kubeconfigs that the visitor may revoke.
 * @param {object[]} keys
 * @param {string} pending the name of the kubeconfig that is being revoked, if any
 * @param {(key: object) => void} revoke
 */
export function keyList(keys, pending, revoke) {
  return h("details", { class: "connect-keys" },
    h("summary", null, t("Manage kubeconfigs ({n})", { n: keys.length })),
    keys.length === 0 ? h("p", null, t("No kubeconfigs yet.")) : h("ul", null, keys.map((key) => h("li", { key: key.name },
      h("div", null, h("code", null, key.file), h("small", null, describe(key))),
      h("button", { type: "button", class: "connect-button", "aria-label": t("Revoke {file}", { file: key.file }), onclick: () => revoke(key) },
        pending === key.name ? t("Revoking…") : t("Revoke"))))));
}

function describe(key) {
  return [
    key.is_mine ? t("Yours") : key.holder || t("Someone else’s"),
    key.is_view_only && t("View only"),
    t("Created {when}", { when: ago(key.created_s) }),
    key.used_s === null ? t("Never used") : t("Last used {when}", { when: ago(key.used_s) }),
  ].filter(Boolean).join(" · ");
}

function ago(seconds) {
  const [unit, size] = UNITS.find(([, each]) => seconds >= each) ?? [];
  return unit ? new Intl.RelativeTimeFormat(language).format(-Math.floor(seconds / size), unit) : t("a moment ago");
}
