// Who manages the selected object: a Helm release, or the controller of a custom resource.

import { h } from "preact";
import { t } from "../words.js";
import { link } from "./parts.js";
import { sentence } from "./sentence.js";

/** Draw what would undo a change to the object, if anything would. */
export function origin(store, actions) {
  const { release, owner } = (!store.isPast && store.detail?.origin) || {};
  return (release || owner) && h("p", { class: "explain origin", key: "origin" }, owner
    ? sentence(t("It belongs to the custom resource {owner}. That resource’s controller may undo your changes, and deleting the resource deletes this too."),
      { owner: link(actions, owner.kind, owner.key, `${owner.kind}/${owner.key.split("/").at(-1)}`) })
    : sentence(t("It’s part of the Helm release `{release}`. The next `helm upgrade` may undo your changes."), { release }));
}
