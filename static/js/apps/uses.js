// The right column of a row: the ConfigMaps, Secrets, claims and ServiceAccount that the pods use, and a custom owner.

import { h } from "preact";
import { many, t } from "../words.js";
import { isSame, objectKey } from "./arrange.js";
import { kindLabel, pickable, symptom, wire, worst, wrappable } from "./cards.js";
import { withCode } from "../cluster/problems.js";

const WAYS_MAX = 2;

/** Draw everything that a row's pods use. */
export function uses(view, { row, problems }) {
  return h("div", { class: "uses" }, row.uses.map((use) => {
    const key = objectKey({ ns: row.ns, name: use.name });
    const problem = worst(problems.filter((each) => isSame(each.object, use.kind, key)));
    return h("div", { class: "use", key: `${use.kind} ${use.name}` },
      wire(problem?.level === "bad" && view.explains ? "broken" : "idle"), useCard(view, key, use, problem));
  }));
}

/** Draw one used object. `problem` is what's wrong with it, if anything. */
export function useCard(view, key, use, problem) {
  const look = { class: `box ${use.exists ? "" : "missing"} ${problem && view.explains ? problem.level : ""}` };
  return pickable(view, use.kind, key, look,
    kindLabel(use.kind),
    h("b", null, wrappable(use.name)),
    use.phase && h("span", null, [use.size, !problem && use.phase].filter(Boolean).join(" · ")),
    use.exists && ways(use.via),
    problem ? symptom(problem) : note(use));
}

function ways(via) {
  const lines = [...new Set(via.map(way))];
  return [
    lines.slice(0, WAYS_MAX).map((line) => h("span", null, withCode(line))),
    lines.length > WAYS_MAX && h("span", null, t("+{n} more", { n: lines.length - WAYS_MAX })),
  ];
}

function way({ how, at }) {
  return {
    "env": t("As the variable `{name}`", { name: at }),
    "env-from": t("As environment variables"),
    "mount": at ? t("Mounted at `{path}`", { path: at }) : t("As a volume"),
    "image-pull": t("To pull images"),
    "identity": t("The pods’ identity"),
    "owner": t("Owns this workload"),
    "tls": t("TLS certificate"),
  }[how];
}

function note({ exists, optional, stale }) {
  if (!exists) return h("span", { class: optional ? "" : "state bad" }, optional ? t("Optional, and doesn’t exist") : t("Does not exist"));
  return stale > 0 && h("span", { class: "state warn", "data-term": "old-value" },
    many("Changed. {n} pod still has the old value", "Changed. {n} pods still have the old value", stale));
}
