// The lab's inspector on the lesson page. It's loaded when the learner first selects something.

import { h } from "preact";
import { SCALABLE_KINDS, scaler } from "../inspect/scaler.js";
import { sendCommand } from "../net/buttons.js";
import { inspector } from "../panels/inspector.js";
import { DETAIL_MS, learnDetail, learnVerdicts } from "../state/detail.js";
import { stylesheetUrl } from "../stylesheet.js";
import { t } from "../words.js";
import { splitAt } from "./sentences.js";
import { pressed } from "./texts.js";

const STYLES = ["cards", "toolbar", "inspector", "pod", "request", "workload", "why"];

/** Load the lab's styles. They're nested in the inspector's element, because figures use the same class names. */
export async function loadStyles() {
  const texts = await Promise.all(STYLES.map(async (name) => (await fetch(stylesheetUrl(name))).text()));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`#inspector { ${texts.join("\n")} }`);
  document.adoptedStyleSheets.push(sheet);
}

let asked = { selection: null, at: 0 };

/** Draw the selected object. Return null if it no longer exists. */
export function drawInspector(page, now) {
  const { lab } = page;
  if (lab.store.selection !== asked.selection || performance.now() - asked.at > DETAIL_MS) {
    asked = { selection: lab.store.selection, at: performance.now() };
    learnDetail(lab);
  }
  const [store, actions] = [restricted(page), actionsOf(page)];
  store.judged = null;
  const panel = inspector(store, actions, now, { hasOverview: false, extra: page.mayChange && ownerScaler(store, actions) });
  learnVerdicts(lab);
  return panel && [page.isDoing && h("p", { class: "task-reminder", key: "task" }, pressed(splitAt(page.run.phase.text[0], "first")[0])), panel];
}

/** Return the store as the step lets the inspector see it: read-only outside tasks, and without explanations that spoil one. */
function restricted({ lab, run, mayChange }) {
  const table = (name) => (name === "problem" && !run.explains ? {} : lab.store.table(name));
  const overrides = { mayEver: mayChange, table };
  return new Proxy(lab.store, { get: (store, name, proxy) => (Object.hasOwn(overrides, name) ? overrides[name] : Reflect.get(store, name, proxy)) });
}

function actionsOf(page) {
  const { lab, dock } = page;
  const { select } = page.stage.actions;
  return {
    select,
    ask: (question) => lab.ask(question),
    command: (body, place, label) => sendCommand(lab, body, place, label),
    trace: ({ url = "", from = "", attempt = 0, browser } = {}, byKey = false) => select("Request", JSON.stringify({ url, from, attempt, browser }), byKey),
    run: (line) => page.runInTerminal(line),
    edit: (kind, key, target) => dock.edit(kind, key, target),
    write: (name, text) => dock.write(name, text),
  };
}

/** Not every picture draws workloads, so the panel of a pod or a Service can scale the workload behind it. */
function ownerScaler(store, actions) {
  const { kind, key } = store.selection;
  const pods = { Pod: [key], Service: store.table("service")[key]?.endpoints }[kind] ?? [];
  const [workload, ...others] = new Set(pods.map((each) => store.table("pod")[each]?.workload));
  const owner = !others.length && store.table("workload")[workload];
  return SCALABLE_KINDS.includes(owner?.kind) && h("div", { class: "line", key: "owner" },
    h("button", { type: "button", class: "name", onclick: () => actions.select(owner.kind, `${owner.ns}/${owner.name}`) },
      h("b", null, t("Number of {name} pods", { name: owner.name }))),
    scaler(store, actions, owner));
}
