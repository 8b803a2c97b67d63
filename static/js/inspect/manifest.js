// Buttons that open the selected object's manifest in the editor, or download it.

import { h } from "preact";
import { because, t } from "../words.js";
import { say } from "../panels/notice.js";

export function manifest(store, actions) {
  const { kind, key } = store.selection;
  const whenPast = store.isPast && { disabled: true, title: t("Go back to now to see the YAML.") };
  return h("div", { class: "manifest", key: "manifest" },
    h("button", { class: "tool", onclick: () => actions.edit(kind, key), ...whenPast }, store.mayEver ? t("Edit YAML") : t("View YAML")),
    h("button", { class: "tool", onclick: () => download(actions, { kind, key }), ...whenPast }, t("Download as YAML")));
}

/**
 * Save manifests that a real cluster accepts.
 * @param {{kind: string, key: string}} [object] without it, the file has all of the user's objects
 */
export async function download(actions, object = {}) {
  const file = await actions.ask({ ask: "download", ...object }).catch((problem) => say(because(problem.reason)));
  if (!file) return;
  if (!file.yaml) {
    say(t("There’s nothing to download yet. Add an app first."));
    return;
  }
  const href = URL.createObjectURL(new Blob([file.yaml], { type: "application/yaml" }));
  Object.assign(document.createElement("a"), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href));
}
