// The `permissions` figure: the bindings that connect a user to roles, and the permissions that they add up to.

import { h } from "preact";
import { icon, kindLabel, named, state, thing, wrappable } from "./parts.tsx";
import { t } from "../words.js";
import "../../css/figures/permissions.css";

export const topics = ["permissions"];

const VERBS = ["get", "list", "patch", "delete"];
const RESOURCES = ["pods", "deployments", "secrets"];
/** The lane colors that tell bindings apart. Their letters do so too. */
const COLORS = [2, 0, 4, 3, 1];
const PERSON_ICON = "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4 21a8 6.5 0 0 1 16 0";
const ROBOT_ICON = "M5 9h14v11H5zM12 9V4M9 13v2M15 13v2M2 13v3M22 13v3";

export function draw(view, subject, ...words) {
  const table = view.store.table("permissions");
  const namespaces = words.filter((word) => word !== "later");
  const isAccount = subject.includes(":");
  const user = table[`user/${isAccount ? "system:serviceaccount:" : ""}${subject}`] ?? table["user/"];
  const bindings = (user?.bindings ?? []).map((key, i) =>
    ({ ...table[key], letter: String.fromCharCode(65 + i), style: `--lane:var(--l-${COLORS[i % COLORS.length]})` }));
  const unbound = Object.keys(table).find((key) => key.startsWith("role/") && namespaces.includes(table[key].namespace));
  const isCovered = words.includes("later") && !view.explains;
  return [
    h("div", { class: "roomy access" },
      named(view, ["subject"], { class: "card subject" },
        icon(isAccount ? ROBOT_ICON : PERSON_ICON, 24),
        isAccount ? kindLabel("ServiceAccount") : h("span", { class: "kind" }, t("User")),
        h("b", null, wrappable(subject.split(":").at(-1)))),
      h("div", { class: "chains" }, bindings.length ? bindings.map((each) => chain(view, each)) : missingChain(view, unbound?.slice("role/".length), isCovered))),
    h("div", { class: "roomy grids" },
      h("div", { class: "resources", "aria-hidden": true }, RESOURCES.map((each) => h("small", null, each))),
      namespaces.map((each) => grid(view, each, bindings, isCovered))),
  ];
}

const nameOf = (key) => h("b", null, wrappable(key.split("/").at(-1)));
const kindOf = (kind) => h("span", { class: "kind", "data-term": kind.toLowerCase() }, kind);
const badge = ({ letter, style }) => h("i", { class: "badge", style }, letter);
const joint = () => h("span", { class: "joint", "aria-hidden": true });

function roleCard(view, { kind, key, exists }) {
  return exists ? thing(view, kind, key, { class: "card", names: ["roles"] }, kindOf(kind), nameOf(key))
    : named(view, ["roles"], { class: "card dashed bad" }, kindOf(kind), nameOf(key), state("bad", t("Not found")));
}

function chain(view, binding) {
  const { kind, key, namespace, style } = binding;
  return h("div", { class: "chain", key, style },
    joint(),
    thing(view, kind, key, { class: "card binding", names: ["bindings"] }, badge(binding), kindOf(kind), nameOf(key),
      h("small", null, namespace ? t("only in {namespace}", { namespace }) : t("in every namespace"))),
    joint(),
    roleCard(view, binding.role));
}

const missingChain = (view, role, isCovered) => h("div", { class: "chain missing" },
  joint(),
  named(view, ["bindings"], { class: "card vacant" }, h("small", null, isCovered ? "?" : t("No binding"))),
  joint(),
  role ? roleCard(view, { kind: "Role", key: role, exists: true })
    : named(view, ["roles"], { class: "card vacant" }, h("small", null, isCovered ? "?" : t("No role"))));

function grid(view, namespace, bindings, isCovered) {
  const here = bindings.filter((each) => !each.namespace || each.namespace === namespace);
  return named(view, [`namespace/${namespace}`], { key: namespace, class: "card" },
    h("span", { class: "centered" }, kindLabel("Namespace"), h("b", null, namespace)),
    h("div", { class: "cells" },
      VERBS.map((verb) => h("small", { "aria-hidden": true }, verb)),
      RESOURCES.flatMap((resource) => VERBS.map((verb) => cell(`${verb} ${resource}`, here, isCovered)))));
}

function cell(request, bindings, isCovered) {
  if (isCovered) return h("span", { class: "cell" }, "?");
  const granting = bindings.filter((each) => each.allows.includes(request));
  const label = granting.length ? t("{request}: allowed by {bindings}", { request, bindings: granting.map((each) => each.key).join(", ") })
    : t("{request}: not allowed", { request });
  return h("span", { class: `cell ${granting.length ? "allowed" : ""}`, role: "img", title: label, "aria-label": label },
    granting.length ? granting.map(badge) : "✕");
}
