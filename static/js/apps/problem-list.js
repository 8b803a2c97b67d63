// The header's count of problems, and the list that it opens.

import { h, render } from "preact";
import { because, many, number, t } from "../words.js";
import { headline } from "../state/headline.js";
import { rates } from "../state/history.js";
import { explanation, nameOf } from "./problems.js";

/** Fill the header's menu. It's hidden when nothing is wrong. */
export function problemList(menu, store, actions, now) {
  const problems = Object.entries(store.table("problem")).sort(([a, one], [b, other]) => one.level.localeCompare(other.level) || a.localeCompare(b));
  const outage = outageLabel(store, problems.length);
  menu.hidden = !problems.length && !outage;
  menu.open &&= !menu.hidden;
  const item = (key, go, ...content) => h("li", { key }, h("button", { type: "button", onclick: (event) => {
    menu.open = false;
    go(event.detail === 0);
  } }, content));
  render([
    h("summary", { class: `pill num ${outage ? "bad" : problems[0]?.[1].level}` }, outage || many("{n} problem", "{n} problems", problems.length)),
    h("ul", { class: "sheet-menu" },
      outage && item("outage", () => actions.view("nodes"), h("b", null, outage), h("span", { class: "explanation" }, headline(store, now))),
      problems.map(([id, problem]) => item(id, (byKey) => actions.showProblem(problem, byKey), heading(problem), explanation(problem, now)))),
  ], menu);
}

/** The cluster can't report a lost quorum, and needs a minute to notice a dead node. The header shows both right away. */
function outageLabel(store, problemCount) {
  if (store.table("office").etcd?.writes === false) return t("No quorum");
  const { errors } = rates(store.tables);
  return !problemCount && errors >= 0.5 && t("{n}/s failing", { n: number(errors) });
}

/** Lead with the app, because that's what the learner knows. Then name the object at fault and its symptom. */
function heading({ app, object, symptom }) {
  const [ns, , name] = app.split("/");
  const isOwn = !app || object.kind === "Pod" || app === object.key.replace("/", `/${object.kind}/`);
  return h("span", null,
    h("b", null, app ? `${ns === "default" ? "" : `${ns}/`}${name}` : nameOf(object)),
    h("small", null, " · ", !isOwn && `${object.kind} ${object.key.split("/").at(-1)}: `, because(symptom)));
}
