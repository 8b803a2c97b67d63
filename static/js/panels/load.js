// What users ask of a route: dragged, or on a course of its own.

import { h } from "preact";
import { number, t } from "../words.js";
import { act, outcome } from "./act.js";
import { shownAt, slider } from "./slider.js";

const MOST = 1_000;
/** The traffic that a new route starts with. One small pod can handle it. */
export const FIRST_RPS = 20;

/** Draw a route's request rate, and the slider that changes it. */
export function load(store, actions, name, route) {
  const place = `load ${name}`;
  return [h("div", { class: "line", key: place }, h("span", { class: "name" }, t("Requests to {name}", { name })),
    h("b", { class: "rate num" }, t("{n}/s", { n: number(route.rps / 1000) })),
    outcome(store, place)),
  drag(store, actions, name, route, place)];
}

const kept = (route) => (route.keeps ? { keeps: true } : {});

function drag(store, actions, name, route, place) {
  const label = t("Requests to {name}", { name });
  const rps = route.rps / 1000;
  const send = (value) => actions.command({ do: "load", route: name, rps: value, ...kept(route) }, place, label);
  return slider(place, rps, send, {
    min: 0, max: Math.max(MOST, rps), step: 10, "aria-label": label, "aria-valuetext": t("{n}/s", { n: number(shownAt(place, rps)) }), disabled: !store.mayCommand });
}

/** Draw the courses that users can take by themselves, and whether they keep their connections. */
export function courses(store, actions, name, route) {
  const place = `load ${name}`;
  const rps = Math.max(100, (route.rps / 1000) * 2);
  const one = (shape, over_s, time, label) => act(store, actions, {
    place, label, command: `load ${rps}/s ${name} --${shape}=${time}`,
    body: { do: "load", route: name, rps, shape, over_s, ...kept(route) },
  });
  const present = route.rps / 1000;
  return h("details", { class: "pairs", key: `courses ${name}` },
    h("summary", null, t("Load patterns")),
    h("div", { class: "acts" },
      one("ramp", 300, "5m", t("Double over 5 minutes")),
      one("wave", 600, "10m", t("Double, then return to normal, every 10 minutes")),
      one("spike", 60, "1m", t("Double for 1 minute")),
      act(store, actions, {
        place, label: route.keeps ? t("Use a new connection per request") : t("Keep connections open"),
        command: `load ${present}/s ${name}${route.keeps ? "" : " --keep"}`,
        body: { do: "load", route: name, rps: present, ...(route.keeps ? {} : { keeps: true }) },
      })),
    route.keeps && h("p", { class: "explain" }, t("Customers keep WebSockets open, so a new pod gets no requests until someone reconnects. With HTTP keep-alive, the ingress controller would still balance each request.")));
}
