// What the `service` and `ingress` figures share: their arguments, a Service's pods, and a pod that calls it.

import { Component, h } from "preact";
import { TROUBLES } from "../inspect/request.js";
import { sentence } from "../inspect/sentence.js";
import { podBlock } from "./objects.tsx";
import { link, named, podsOf, state } from "./parts.tsx";
import { t } from "../words.js";
import { browser } from "./browser.js";
import "../../css/figures/service-parts.css";

/** The shortest time between two of a caller's requests. */
const CALL_MS = 500;

/** Return the workload that `from=WORKLOAD` names. */
export const callerIn = (words) => words.find((word) => word.startsWith("from="))?.slice("from=".length);

/** Draw a figure below a compact browser if one of its words is a URL. `draw` gets the address and the page. */
export function belowBrowser(view, words, draw) {
  const url = words.find((word) => word.includes("://"));
  if (!url) return draw(null, null);
  return browser(view, url, ["compact", ...words], (address, page) => draw(parseUrl(address), page));
}

function parseUrl(address) {
  try {
    return new URL(address);
  } catch {
    return null;
  }
}

/** Return whether a Service's selector matches a pod. */
export function selects({ selector }, pod) {
  const pairs = Object.entries(selector);
  return pairs.length > 0 && pairs.every(([key, value]) => pod.labels[key] === value);
}

/** Return the pods that a Service selects, and those that are named after it, whether or not it exists. */
export function podsBehind(view, key) {
  const [namespace, name] = key.split("/");
  const service = view.store.table("service")[key];
  return podsOf(view).filter((each) => {
    const pod = view.store.table("pod")[each];
    const isNamesake = pod.app === name || (!pod.workload && pod.name.startsWith(`${name}-`));
    return pod.ns === namespace && (isNamesake || (service && selects(service, pod)));
  });
}

/** Draw pods in a row, with a ring around the one that served a page. `hasNodes` puts each pod's node below it. */
export function podMarks(view, keys, page, { hasNodes = false, size = "compact" } = {}) {
  return h("div", { class: "centered pod-marks" }, keys.map((key) => {
    const pod = view.store.table("pod")[key];
    const hasResponded = !page?.stopped_by && page?.responder?.key === key;
    const mark = podBlock(view, key, { size, class: hasResponded ? "responded" : "" });
    return h("div", { key, class: "placed" }, mark, hasNodes && h("small", null, t("on {node}", { node: pod.node })));
  }));
}

/** Props: `view`, `app` and `service`. Draws a workload's call to a Service. */
export class Caller extends Component {
  state = { result: null };
  /** What the latest request was about. */
  asked = [];
  isBusy = false;

  componentDidMount() {
    this.componentDidUpdate();
  }

  async componentDidUpdate() {
    const { view, app, service } = this.props;
    const { lab, store } = view;
    const from = podsOf(view, [app]).find((key) => store.table("pod")[key].ready);
    const now = [store.live, from, service];
    if (!lab || store.connection !== "open" || this.isBusy || now.every((each, i) => each === this.asked[i])) return;
    [this.asked, this.isBusy] = [now, true];
    const answer = from && await lab.ask({ ask: "request", url: `http://${service}/`, from }).catch(() => null);
    this.setState({ result: answer?.result && { ...answer.result, service } });
    this.timer = setTimeout(() => {
      this.isBusy = false;
      this.forceUpdate();
    }, CALL_MS);
  }

  componentWillUnmount() {
    clearTimeout(this.timer);
  }

  render({ view, app, service }) {
    const result = view.lab && !view.store.isPast && this.state.result?.service === service && this.state.result;
    const hasFailed = result && (!result.code || result.code >= 400);
    const outcome = result && (result.code ? `${result.code} ${result.phrase}` : TROUBLES[result.trouble]());
    return [
      named(view, [`pod/${app}`], { class: `card spread caller ${hasFailed ? "bad" : ""}` },
        h("span", null, sentence(t("`{app}` calls `{url}`"), { app, url: `http://${service}/` })),
        result && state(hasFailed ? "bad" : "ok", `${hasFailed ? "✕" : "✓"} ${outcome}`)),
      link(result ? (hasFailed ? "broken" : "flowing") : "idle"),
    ];
  }
}
