// The `secret` figure: a Secret, the pods that hold its value, and the ways that the value can reach a user.

import { h } from "preact";
import { podStatus } from "../cluster/status.ts";
import { podBlock } from "./objects.tsx";
import { icon, kindLabel, link, named, podsOf, state, thing, wrappable } from "./parts.tsx";
import { t } from "../words.js";
import "../../css/figures/secret.css";

export const topics = ["secret"];

const PODS_SHOWN = 4;
const USER_PREFIX = "as=";
const ANYONE = "anyone";
const LATER = "later";
const USER_ICON = "M8 7.5a2.8 2.8 0 1 0 0-5.6 2.8 2.8 0 0 0 0 5.6M2.5 14.2c0-6 11-6 11 0";

export function draw(view, name, ...words) {
  const user = words.find((word) => word.startsWith(USER_PREFIX))?.slice(USER_PREFIX.length);
  const workloads = words.filter((word) => word !== LATER && !word.startsWith(USER_PREFIX)).map((word) => (word.includes("/") ? word.split("/") : ["default", word]));
  const namespaces = [...new Set(workloads.map(([ns]) => ns))];
  const isUndecided = words.includes(LATER) && !view.explains;
  // Before the table arrives, every Secret and permission would seem to be missing.
  const isLoaded = Object.keys(view.store.table("secret")).length > 0;
  return h("div", { class: `roomy label-on-wire ${isLoaded ? "" : "withheld"}` },
    h("div", { class: "even" }, namespaces.map((ns) =>
      zone(view, { ns, name, user, isUndecided, isAlone: namespaces.length === 1 }, workloads.filter(([each]) => each === ns).map(([, app]) => app)))),
    user && person(view, user, namespaces));
}

const allows = (users, user) => Boolean(users?.includes(user));
const masked = (look = "") => h("b", { class: `tag masked ${look}`, role: "img", "aria-label": t("Hidden value") }, "••••••");

/** Draw a namespace: its Secret, and a column for each way out of it. */
function zone(view, subject, apps) {
  const { ns, name, user, isAlone } = subject;
  const secret = view.store.table("secret")[`Secret/${ns}/${name}`];
  // Until a pod looks for the Secret, an empty place for it would give away where the pod looks.
  const isMissed = isAlone || podsOf(view, apps).some((key) => key.startsWith(`${ns}/`));
  return h("div", { class: "zone", key: ns },
    !isAlone && h("span", { class: "title" }, kindLabel("Namespace"), h("b", null, ns)),
    secret
      ? thing(view, "Secret", `${ns}/${name}`, { class: "card spread source" },
        h("span", { class: "title" }, kindLabel("Secret"), h("b", null, name)),
        h("span", { class: "title" }, isAlone && h("code", null, secret.keys[0]), masked()))
      : named(view, [`secret/${name}`], { class: `card vacant source ${isMissed ? "" : "withheld"}` }, t("No Secret named {name}", { name })),
    h("div", { class: "even" }, apps.map((app) => holder(view, subject, app)), user && isAlone && secret && directWay(view, subject, secret)));
}

function holder(view, { ns, name, user }, app) {
  const [table, podTable] = [view.store.table("secret"), view.store.table("pod")];
  const keys = podsOf(view, [app]).filter((key) => podTable[key].ns === ns && podTable[key].deleting === null);
  const pods = keys.slice(0, PODS_SHOWN).map((key) => podTable[key]);
  const copies = keys.flatMap((key) => table[`Pod/${key}`]?.copies.filter((each) => each.from === name) ?? []);
  const isOld = copies.some((each) => each.is_old);
  const isLeaked = view.explains && copies.some((each) => each.is_logged) && allows(table[`Namespace/${ns}`]?.read_logs, user);
  const stuck = !copies.length && pods.find((pod) => podStatus(pod, view.store) === "bad");
  return h("div", { class: `way ${isLeaked ? "leaked" : ""}`, key: app },
    link(copies.length ? "connected" : ""),
    named(view, [`pod/${app}`], { class: `card holder ${pods.length ? "" : "vacant"} ${stuck ? "bad" : isOld ? "warn" : ""}` },
      h("span", { class: "centered" }, keys.slice(0, PODS_SHOWN).map((key) => podBlock(view, key, { size: "compact", names: [] }))),
      !pods.length && [h("b", null, app), h("small", null, t("Not created yet"))],
      stuck && state("bad", stuck.status),
      copies.length > 0 && [h("code", null, wrappable(copies[0].at)), masked(isOld ? "warn dashed" : "")],
      copies.length > 0 && (isOld ? state("warn", ["! ", t("Old value")]) : !user && state("ok", ["= ", t("Same as the Secret")]))),
    user && link(isLeaked ? "flowing" : "", isLeaked && state("bad", t("Printed in the log"))));
}

/** Draw the way that needs no pod: a request to the API, or a copy of the Secret's YAML. */
function directWay(view, { user, isUndecided }, secret) {
  const way = (isOpen, ...label) => link(isOpen ? "flowing" : "idle", label);
  if (user === ANYONE) return way(true, h("b", null, t("A copy of the YAML")), view.explains && state("warn", t("Encoded, not encrypted")));
  const command = h("code", null, "kubectl get secret");
  if (isUndecided) return way(false, command, state("", "?"));
  return allows(secret.readers, user) ? way(true, command, state("ok", ["✓ ", t("Allowed")])) : way(false, command, state("bad", "✕ Forbidden"));
}

function person(view, user, namespaces) {
  const rights = [["create_pods", t("Create pods")], ["read_logs", t("Read logs")]];
  const rightsIn = (ns) => rights.map(([right, text]) =>
    (allows(view.store.table("secret")[`Namespace/${ns}`]?.[right], user) ? state("ok", `✓ ${text}`) : state("no", `✕ ${text}`)));
  return named(view, ["user"], { class: "card person" },
    h("b", { class: "centered" }, icon(USER_ICON), user === ANYONE ? t("A stranger with no cluster access") : user),
    user !== ANYONE && h("span", { class: "even rights" }, namespaces.map((ns) =>
      h("span", { key: ns, class: "centered" }, namespaces.length > 1 && h("small", null, t("In {namespace}", { namespace: ns })), rightsIn(ns)))));
}
