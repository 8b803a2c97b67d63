// RBAC in the inspector: what a ServiceAccount, user or group may do, and which binding allows it.

import { h } from "preact";
import { quote } from "../state/commands.js";
import { because, many, t } from "../words.js";
import { link, seeWithKubectl } from "./parts.js";

/** A role with more rows than this starts collapsed. */
const OPEN_ROWS_MAX = 6;
/** The other resources of a row start collapsed. The built-in view role has more than 40. */
const OPEN_RESOURCES_MAX = 8;

/** Draw the panel for a user or a group. */
export function subject(store, actions, name) {
  const isGroup = store.selection.kind === "UserGroup";
  const flags = isGroup ? `--as=anyone --as-group=${quote(name)}` : `--as=${quote(name)}`;
  return [
    h("header", { class: "object" }, h("b", { class: "mono" }, name), h("small", null, isGroup ? t("Group of users") : t("User"))),
    h("p", { class: "explain" }, isGroup
      ? t("A group isn’t a Kubernetes object. It’s a name in a user’s credentials, and its members get whatever is bound to that name.")
      : t("A user isn’t a Kubernetes object, only a name in a certificate or token. Groups in those credentials can add to the permissions below.")),
    store.detailRefused && h("p", { class: "quiet" }, because(store.detailRefused)),
    store.detail && !store.isPast && permissions(actions, store.detail, flags),
    userField(actions),
  ];
}

/** Draw grants by namespace, and the commands that list them. `flags` make kubectl act as the subject. */
export function permissions(actions, { grants, more }, flags) {
  const own = grants.filter((each) => !each.is_default);
  const namespaces = [...new Set(own.map((each) => each.namespace))];
  const everyone = grants.filter((each) => each.is_default);
  const commands = namespaces.filter(Boolean).map((ns) => ` -n ${ns}`);
  return [
    h("div", { class: "permissions", key: "permissions" },
      !own.length && [h("h2", null, t("Permissions")), h("p", null, t("No binding grants it anything beyond the defaults, so it can’t read or change any objects."))],
      namespaces.map((ns) => [
        h("h2", null, ns ? t("Allowed in namespace {ns}", { ns }) : t("Allowed in the whole cluster")),
        own.filter((each) => each.namespace === ns).map((each) => grant(actions, each)),
      ]),
      andMore(more),
      everyone.length > 0 && h("details", { class: "pairs" }, h("summary", null, t("What everyone may do")), everyone.map((each) => grant(actions, each)))),
    seeWithKubectl(actions, ...(commands.length ? commands : [""]).map((flag) => `kubectl auth can-i --list ${flags}${flag}`)),
  ];
}

function grant(actions, each) {
  return h("div", { class: "grant", key: each.binding.key },
    h("p", null, objectLink(actions, each.binding), " → ", roleLink(actions, each.role),
      each.group && h("span", { class: "via" }, t("As a member of"), " ", link(actions, "UserGroup", each.group, each.group))),
    each.rules.length > OPEN_ROWS_MAX
      ? h("details", { class: "pairs" }, h("summary", null, t("{n} rules", { n: each.rules.length })), rules(each))
      : rules(each));
}

/** Draw a link to an object or subject, with its kind in front. */
export function objectLink(actions, { kind, key }) {
  const isName = ["User", "UserGroup", "ServiceAccount"].includes(kind);
  return h("span", null, kind === "UserGroup" ? "Group" : kind, " ", link(actions, kind, key, isName ? key : undefined));
}

export const roleLink = (actions, role) => (role.exists ? objectLink(actions, role)
  : h("span", { class: "bad" }, t("{kind} {name} doesn’t exist, so this binding grants nothing.", { kind: role.kind, name: role.key })));

export const andMore = (n) => n > 0 && h("p", { class: "quiet" }, many("{n} more isn’t shown.", "{n} more aren’t shown.", n));

/** Draw a role's rules as a table of resources and verbs. */
export function rules({ rules: rows, is_cut: isCut, wrong_groups: wrongGroups }) {
  const list = (words) => words.map((word) => (word === "*" || word === "*.*" ? `${word} (${t("all")})` : word)).join(", ");
  const resourceList = (resources) => {
    const sorted = resources.filter((each) => each !== "*" || !resources.includes("*.*")).sort((a, b) => a.includes("/") - b.includes("/") || a.length - b.length);
    const rest = sorted.splice(OPEN_RESOURCES_MAX);
    return [list(sorted), rest.length > 0 && h("details", null, h("summary", null, t("+{n} more", { n: rest.length })), list(rest))];
  };
  return rows.length > 0 && [
    h("table", { class: "grants" },
      h("thead", null, h("tr", null, h("th", { scope: "col" }, t("Resources")), h("th", { scope: "col" }, t("Verbs")))),
      h("tbody", null, rows.map(({ resources, names, verbs }) => h("tr", null,
        h("td", null, resourceList(resources), names.length > 0 && h("small", null, t("only {names}", { names: names.join(", ") }))),
        h("td", null, list(verbs)))))),
    wrongGroups.map((each) => h("p", { class: "explain bad" }, t('This role doesn’t grant access to {resource}. It lists them under apiGroups: [""], but they’re in the {group} group.', each))),
    isCut && h("p", { class: "quiet" }, t("This role is too long to show in full.")),
  ];
}

/** Draw a field that opens any user's permissions. */
export function userField(actions) {
  const onsubmit = (event) => {
    event.preventDefault();
    const name = event.target.elements.user.value.trim();
    if (name) actions.select("User", name, true);
  };
  return h("form", { class: "user-field", key: "user field", onsubmit },
    h("label", null, t("Check a user’s permissions"),
      h("input", { name: "user", required: true, maxlength: 253, placeholder: "jane", autocomplete: "off", autocapitalize: "off", spellcheck: false })),
    h("button", { class: "act" }, t("Look up")));
}
